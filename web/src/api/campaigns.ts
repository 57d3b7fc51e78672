import { keepPreviousData, queryOptions } from '@tanstack/react-query'
import { change, readOnly, type Key } from './mutation'
import { api, ignoreNotFound, unwrap } from './client'
import type { components } from './schema'

type Update = components['schemas']['CampaignUpdate']

const keys = {
  lists: (...asked: unknown[]): Key => ['campaigns', 'list', ...asked],
  one: (id: string, ...part: unknown[]): Key => ['campaigns', 'one', id, ...part],
  preflight: (id: string, asked: object): Key => ['preflight', id, asked],
}
const at = (campaignId: string) => ({ params: { path: { campaignId } } })

/** Campaigns matching a JSON filter, newest first. */
export const matching = (filters: string, limit = 100) => queryOptions({
  queryKey: keys.lists('matching', filters, limit),
  queryFn: ({ signal }) => unwrap(api.GET('/v1/campaigns', { signal, params: { query: { limit, filters } } })),
})

/** Active campaigns. Filtered on the server, because an unfiltered page may contain none. */
export const running = { ...matching('{"status":{"conditions":{"$active":true}}}'), refetchInterval: 30_000 }

export const search = (search: string, type: string | undefined) => queryOptions({
  queryKey: keys.lists('found', search, type),
  queryFn: ({ signal }) => unwrap(api.GET('/v1/campaigns', { signal, params: { query: { limit: 20, ...(search && { search }), ...(type && { campaign_type: type as never }) } } })),
  placeholderData: keepPreviousData,
})

export const withCards = queryOptions({ queryKey: keys.lists('cards'), queryFn: ({ signal }) => unwrap(api.GET('/v1/campaigns', { signal, params: { query: { limit: 100, campaign_type: 'GIFT_VOUCHERS' } } })) })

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
