import { keepPreviousData, queryOptions } from '@tanstack/react-query'
import { api, unwrap, omitEmpty } from './client'
import type { components, operations } from './schema'

export type Query = NonNullable<operations['getCampaignOverview']['parameters']['query']>
export type Progress = components['schemas']['CampaignProgress']
export type Allowance = components['schemas']['Allowance']
export type Week = components['schemas']['WeekOverview']

export const pollInterval = 30_000

/** Campaign progress. The server sorts and counts, because one page may miss campaigns that need attention. */
export const campaigns = (query: Query) => queryOptions({
  queryKey: ['campaigns', 'overview', query],
  queryFn: ({ signal }) => unwrap(api.GET('/v1/overview/campaigns', { signal, params: { query: omitEmpty(query) } })),
  placeholderData: keepPreviousData,
  refetchInterval: pollInterval,
})

export const week = queryOptions({
  queryKey: ['campaigns', 'week'],
  queryFn: async ({ signal }) => {
    const overview = await unwrap(api.GET('/v1/overview/week', { signal }))
    return { ...overview, recent_days: overview.recent_days ?? [] } // a v1.3.0 node may respond during an upgrade
  },
  refetchInterval: pollInterval,
})
