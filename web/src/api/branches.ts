import { queryOptions } from '@tanstack/react-query'
import { change, type Key } from './mutation'
import { api, unwrap } from './client'
import type { components } from './schema'

type Schemas = components['schemas']
export type Branch = Schemas['Branch']
export type Till = Schemas['Till']

const keys = { of: (...part: string[]): Key => ['branches', ...part], budgets: (id: string): Key => ['campaigns', 'one', id, 'branches'] }

/** Reads every page. The server limits the number of stores and registers. */
async function readAll<T extends { name: string }>(read: (page: number) => Promise<{ data: T[]; has_more: boolean }>): Promise<T[]> {
  const found: T[] = []
  for (let page = 1, more = true; more; page++) {
    const list = await read(page)
    found.push(...list.data)
    more = list.has_more
  }
  return found.sort((a, b) => a.name.localeCompare(b.name, undefined, { numeric: true }))
}

export const all = queryOptions({ queryKey: keys.of('all'), queryFn: ({ signal }) => readAll((page) => unwrap(api.GET('/v1/branches', { signal, params: { query: { limit: 100, page } } }))) })
export const tills = queryOptions({ queryKey: keys.of('tills'), queryFn: ({ signal }) => readAll((page) => unwrap(api.GET('/v1/tills', { signal, params: { query: { limit: 100, page } } }))) })
/** Daily totals by store and register. */
export const day = (date: string) => queryOptions({
  queryKey: keys.of('day', date),
  queryFn: ({ signal }) => unwrap(api.GET('/v1/day-sums', { signal, params: { query: { date } } })),
  refetchInterval: ({ state }) => (state.data && isFinal(state.data) ? false : 15_000),
})
export const isFinal = (sums: Schemas['DaySums']) => Date.parse(sums.as_of) >= Date.parse(sums.to)
/** Each store's usage of a campaign's limits. */
export const budgets = (campaignId: string) => queryOptions({ queryKey: keys.budgets(campaignId), queryFn: ({ signal }) => unwrap(api.GET('/v1/campaigns/{campaignId}/branches', { signal, params: { path: { campaignId } } })) })

/** Creates a store if there is no ID. */
export const save = (branchId: string | undefined) => change((body: Schemas['BranchPut']) => unwrap(branchId ? api.PUT('/v1/branches/{branchId}', { params: { path: { branchId } }, body }) : api.POST('/v1/branches', { body })), 'branches', 'campaigns')
export const saveTill = (tillId: string | undefined) => change((body: Schemas['TillPut']) => unwrap(tillId ? api.PUT('/v1/tills/{tillId}', { params: { path: { tillId } }, body }) : api.POST('/v1/tills', { body })), 'branches')
