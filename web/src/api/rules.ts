import { keepPreviousData, queryOptions } from '@tanstack/react-query'
import { allPages } from '../pagination'
import { batched, oneOf } from './batch'
import { choicesPerPage, type Source } from './choices'
import { change, readOnly, type Key } from './mutation'
import { api, omitEmpty, unwrap } from './client'
import { queries } from './queries'
import type { components } from './schema'

type Schemas = components['schemas']
export type Rule = Schemas['ValidationRule']
/** The OpenAPI schema leaves rules untyped. */
type With<Body> = Omit<Body, 'rules'> & { rules: object }

const keys = {
  lists: (...inputs: unknown[]): Key => ['rules', 'list', ...inputs],
  one: (id: string): Key => ['rules', 'one', id],
  followers: (id: string, cursor: string): Key => ['rules', 'one', id, 'followers', cursor],
}
const at = (ruleId: string) => ({ params: { path: { ruleId } } })

export const pageSize = 50

export const page = (search: string, page: number) => queryOptions({
  queryKey: keys.lists(search, page),
  queryFn: ({ signal }) => unwrap(api.GET('/v1/validation-rules', { signal, params: { query: { limit: pageSize, page, ...(search && { search }) } } })),
  placeholderData: keepPreviousData,
})

async function matching(filters: string): Promise<Rule[]> {
  const pages = await allPages((cursor) => unwrap(api.GET('/v1/validation-rules', { params: { query: omitEmpty({ filters, limit: 100, cursor }) } })))

  return pages.flatMap((found) => found.data)
}

function lookupBy(field: 'id' | 'name') {
  const read = batched((values) => matching(oneOf(field, values)))

  return (value: string) => queryOptions({
    queryKey: keys.lists('by', field, value),
    queryFn: async () => (await read(value)).find((rule) => rule[field] === value) ?? null,
  })
}

export const byId = lookupBy('id')
export const byName = lookupBy('name')

/** Lets a form describe a rule as soon as it is selected. */
function remember(rule: Rule): Rule {
  queries.setQueryData(byId(rule.id).queryKey, rule)

  return rule
}

export const choices: Source<Rule> = {
  key: keys.lists(),
  read: async (search, cursor, signal) => {
    const found = await unwrap(api.GET('/v1/validation-rules', { signal, params: { query: omitEmpty({ limit: choicesPerPage, search, cursor }) } }))

    return { items: found.data.map(remember), next: found.next_cursor }
  },
}

export const one = (id: string) => queryOptions({ queryKey: keys.one(id), queryFn: ({ signal }) => unwrap(api.GET('/v1/validation-rules/{ruleId}', { signal, ...at(id) })) })
/** The campaigns, codes and promotion tiers that use a rule. */
export const assignments = (ruleId: string, cursor: string) => queryOptions({ queryKey: keys.followers(ruleId, cursor), queryFn: ({ signal }) => unwrap(api.GET('/v1/validation-rules/{ruleId}/assignments', { signal, params: { path: { ruleId }, query: omitEmpty({ limit: 20, cursor }) } })) })

export const create = change((body: With<Schemas['ValidationRuleCreate']>) => unwrap(api.POST('/v1/validation-rules', { body: body as Schemas['ValidationRuleCreate'] })), 'rules')

type Reusable = { body: With<Schemas['ValidationRuleCreate']>; namePrefixes: string[]; isEquivalent: (rule: Rule) => boolean }

/** Creates a rule, unless one whose name has one of the prefixes is equivalent. */
export const findOrCreate = change(async ({ body, namePrefixes, isEquivalent }: Reusable) => {
  const candidates = await matching(JSON.stringify({ name: { conditions: { $starts_with: namePrefixes } } }))

  return remember(candidates.find(isEquivalent) ?? (await create.mutationFn(body)))
}, 'rules')

export const save = (id: string) => change((body: With<Schemas['ValidationRuleUpdate']>) => unwrap(api.PUT('/v1/validation-rules/{ruleId}', { ...at(id), body: body as Schemas['ValidationRuleUpdate'] })), 'rules')
/** The deleted rule is still on screen, so it is not refetched. */
export const remove = (id: string) => change(() => unwrap(api.DELETE('/v1/validation-rules/{ruleId}', at(id))), keys.lists())
/** Counts the recent redemptions that would satisfy the rules. */
export const test = (id: string) => readOnly((rules: object | undefined) => unwrap(api.POST('/v1/validation-rules/{ruleId}/test', { ...at(id), body: { last: 100, ...(rules && { rules }) } })))
