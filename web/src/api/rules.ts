import { keepPreviousData, queryOptions } from '@tanstack/react-query'
import { change, readOnly, type Key } from './mutation'
import { api, unwrap } from './client'
import type { components } from './schema'

type Schemas = components['schemas']
/** The description leaves open what rules have. */
type With<Body> = Omit<Body, 'rules'> & { rules: object }

const keys = {
  lists: (...asked: unknown[]): Key => ['rules', 'list', ...asked],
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
/** The campaigns, codes and promotion tiers that follow a rule. */
export const assignments = (ruleId: string) => queryOptions({ queryKey: keys.followers(ruleId), queryFn: ({ signal }) => unwrap(api.GET('/v1/validation-rules/{ruleId}/assignments', { signal, params: { path: { ruleId }, query: { limit: 20 } } })) })

export const create = change((body: With<Schemas['ValidationRuleCreate']>) => unwrap(api.POST('/v1/validation-rules', { body: body as Schemas['ValidationRuleCreate'] })), 'rules')
export const save = (id: string) => change((body: With<Schemas['ValidationRuleUpdate']>) => unwrap(api.PUT('/v1/validation-rules/{ruleId}', { ...at(id), body: body as Schemas['ValidationRuleUpdate'] })), 'rules')
/** Who removes a rule still has it before her: it is not read again. */
export const remove = (id: string) => change(() => unwrap(api.DELETE('/v1/validation-rules/{ruleId}', at(id))), keys.lists())
/** For how many of the last redemptions the rules would have held. */
export const test = (id: string) => readOnly((rules: object | undefined) => unwrap(api.POST('/v1/validation-rules/{ruleId}/test', { ...at(id), body: { last: 100, ...(rules && { rules }) } })))
