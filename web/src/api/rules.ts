import { keepPreviousData, queryOptions } from '@tanstack/react-query'
import { change, readOnly, type Key } from './mutation'
import { api, unwrap } from './client'
import type { components } from './schema'

type Schemas = components['schemas']
/** The OpenAPI schema leaves rules untyped. */
type With<Body> = Omit<Body, 'rules'> & { rules: object }

const keys = {
  lists: (...inputs: unknown[]): Key => ['rules', 'list', ...inputs],
  one: (id: string): Key => ['rules', 'one', id],
  followers: (id: string): Key => ['rules', 'one', id, 'followers'],
}
const at = (ruleId: string) => ({ params: { path: { ruleId } } })

export const page = (search: string, page: number) => queryOptions({
  queryKey: keys.lists(search, page),
  queryFn: ({ signal }) => unwrap(api.GET('/v1/validation-rules', { signal, params: { query: { limit: 50, page, ...(search && { search }) } } })),
  placeholderData: keepPreviousData,
})
/** Rules to choose from. */
export const all = queryOptions({ queryKey: keys.lists('all'), queryFn: ({ signal }) => unwrap(api.GET('/v1/validation-rules', { signal, params: { query: { limit: 100 } } })) })
export const one = (id: string) => queryOptions({ queryKey: keys.one(id), queryFn: ({ signal }) => unwrap(api.GET('/v1/validation-rules/{ruleId}', { signal, ...at(id) })) })
/** The campaigns, codes and promotion tiers that use a rule. */
export const assignments = (ruleId: string) => queryOptions({ queryKey: keys.followers(ruleId), queryFn: ({ signal }) => unwrap(api.GET('/v1/validation-rules/{ruleId}/assignments', { signal, params: { path: { ruleId }, query: { limit: 20 } } })) })

export const create = change((body: With<Schemas['ValidationRuleCreate']>) => unwrap(api.POST('/v1/validation-rules', { body: body as Schemas['ValidationRuleCreate'] })), 'rules')
export const save = (id: string) => change((body: With<Schemas['ValidationRuleUpdate']>) => unwrap(api.PUT('/v1/validation-rules/{ruleId}', { ...at(id), body: body as Schemas['ValidationRuleUpdate'] })), 'rules')
/** The deleted rule is still on screen, so it is not refetched. */
export const remove = (id: string) => change(() => unwrap(api.DELETE('/v1/validation-rules/{ruleId}', at(id))), keys.lists())
/** Counts the recent redemptions that would satisfy the rules. */
export const test = (id: string) => readOnly((rules: object | undefined) => unwrap(api.POST('/v1/validation-rules/{ruleId}/test', { ...at(id), body: { last: 100, ...(rules && { rules }) } })))
