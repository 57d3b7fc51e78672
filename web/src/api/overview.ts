import { keepPreviousData, queryOptions } from '@tanstack/react-query'
import { choicesPerPage, type Source } from './choices'
import { api, omitEmpty, unwrap, type Campaign } from './client'
import type { components, operations } from './schema'

export type Query = NonNullable<operations['getCampaignOverview']['parameters']['query']>
export type Progress = components['schemas']['CampaignProgress']
export type Allowance = components['schemas']['Allowance']
export type Week = components['schemas']['WeekOverview']

export const pageSize = 50
export const pollInterval = 30_000

/** Campaign progress. The server sorts and counts, because one page may miss campaigns that need attention. */
export const campaigns = (query: Query) => queryOptions({
  queryKey: ['campaigns', 'overview', query],
  queryFn: ({ signal }) => unwrap(api.GET('/v1/overview/campaigns', { signal, params: { query: omitEmpty(query) } })),
  placeholderData: keepPreviousData,
  refetchInterval: pollInterval,
})

/** One campaign's progress. Callers match the ID, because a v1.4.0 node applies only the search. */
export const ofCampaign = (id: string, state?: Query['state']) => campaigns({ campaign_id: id, search: id, ...(state && { state }) })

/** The campaigns that match a filter, in the overview's order. */
export const choices = (filter: Query): Source<Campaign> => ({
  key: ['campaigns', 'overview', filter],
  read: async (search, cursor, signal) => {
    const page = Number(cursor || 1)
    const query = omitEmpty({ ...filter, search, page, limit: choicesPerPage })
    const found = await unwrap(api.GET('/v1/overview/campaigns', { signal, params: { query } }))

    return { items: found.data.map((row) => row.campaign), next: found.has_more ? String(page + 1) : undefined }
  },
})

export const week = queryOptions({
  queryKey: ['campaigns', 'week'],
  queryFn: async ({ signal }) => {
    const overview = await unwrap(api.GET('/v1/overview/week', { signal }))
    return { ...overview, recent_days: overview.recent_days ?? [] } // a v1.3.0 node may respond during an upgrade
  },
  refetchInterval: pollInterval,
})
