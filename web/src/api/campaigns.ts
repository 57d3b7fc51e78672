import { queryOptions } from '@tanstack/react-query'
import { oneOf } from './batch'
import { inOrder } from './catalog-search'
import { choicesPerPage, type Source } from './choices'
import { change, readOnly, type Key } from './mutation'
import { api, ignoreNotFound, omitEmpty, unwrap, type Campaign } from './client'
import * as overview from './overview'
import type { components } from './schema'

type Update = components['schemas']['CampaignUpdate']

const keys = {
  lists: (...asked: unknown[]): Key => ['campaigns', 'list', ...asked],
  one: (id: string, ...part: unknown[]): Key => ['campaigns', 'one', id, ...part],
  preflight: (id: string, asked: object): Key => ['preflight', id, asked],
}
const at = (campaignId: string) => ({ params: { path: { campaignId } } })

export type Type = NonNullable<overview.Query['campaign_type']>

/** Campaigns of any age, newest first. A search lists an exact name first. */
export const choices = (type?: Type): Source<Campaign> => ({
  key: keys.lists(type),
  read: async (search, cursor, signal) => {
    const query = omitEmpty({ limit: choicesPerPage, search, cursor, ...(type && { campaign_type: type }) })
    const list = (order: { order?: 'relevance' }) => unwrap(api.GET('/v1/campaigns', { signal, params: { query: { ...query, ...order } } }))
    const found = await (search ? inOrder('relevance', list) : list({}))

    return { items: found.campaigns, next: found.next_cursor }
  },
})

/** A page of gift card campaigns, or only the one with an ID. */
export const withCards = (id: string, cursor: string) => queryOptions({
  queryKey: keys.lists('cards', id, cursor),
  queryFn: ({ signal }) => {
    const query = omitEmpty({ limit: 25, cursor, campaign_type: 'GIFT_VOUCHERS' as const, filters: id && oneOf('id', [id]) })

    return unwrap(api.GET('/v1/campaigns', { signal, params: { query } }))
  },
})

/** The campaign with a name, or null. */
export const named = (name: string) => queryOptions({
  queryKey: keys.lists('named', name),
  queryFn: async ({ signal }) => (await read(name, signal).catch(ignoreNotFound)) ?? null,
})

export const read = (id: string, signal: AbortSignal | null = null) => unwrap(api.GET('/v1/campaigns/{campaignId}', { signal, ...at(id) }))
export const one = (id: string) => queryOptions({ queryKey: keys.one(id), queryFn: ({ signal }) => read(id, signal) })
export const summary = (id: string) => queryOptions({ queryKey: keys.one(id, 'summary'), queryFn: async ({ signal }) =>
  await unwrap(api.GET('/v1/campaigns/{campaignId}/summary', { signal, params: { ...at(id).params, query: { defaults: 'scrip' } } })) as components['schemas']['CampaignSummary'] })
/** Live statistics. The server samples at the same rate, so the total delay is at most a second. */
export const live = (id: string) => queryOptions({
  queryKey: keys.one(id, 'live'),
  queryFn: ({ signal }) => unwrap(api.GET('/v1/campaigns/{campaignId}/live', { signal, ...at(id) })),
  refetchInterval: 500, refetchIntervalInBackground: true, retry: false,
})
/** Previews a campaign with a code count or unsaved changes. */
export const preflight = (id: string, { codes, changes, orders, first }: { codes?: number; changes?: Update; first?: boolean; orders?: components['schemas']['Order'][] }) => queryOptions({
  queryKey: keys.preflight(id, { codes, changes, orders, first }),
  queryFn: ({ signal }) => unwrap(api.POST('/v1/campaigns/{campaignId}/preflight', { signal, ...at(id), body: { ...(codes !== undefined && { vouchers_count: codes }), ...(changes && { changes }), ...(orders && { orders }), ...(first !== undefined && { first_order: first }) } })),
  staleTime: 0,
})

/** Loads a campaign to duplicate. */
export const copySource = readOnly((id: string) => read(id))
/** The server rejects this if the campaign has been launched meanwhile. */
export const removeDraft = (campaignId: string) => unwrap(api.DELETE('/v1/campaigns/{campaignId}', { params: { path: { campaignId }, query: { draft_only: true } } })).catch(ignoreNotFound)
export const deleteDraft = (id: string) => change(() => removeDraft(id), keys.lists(), ['campaigns', 'overview'], 'promotions', 'requests')
export const save = (id: string) => change((body: Update) => unwrap(api.PUT('/v1/campaigns/{campaignId}', { ...at(id), body })), 'campaigns', 'promotions', 'requests')
export const setEnabled = (id: string, on: boolean) => change(() => unwrap(api.POST(on ? '/v1/campaigns/{campaignId}/enable' : '/v1/campaigns/{campaignId}/disable', at(id))), 'campaigns', 'promotions', 'requests')
