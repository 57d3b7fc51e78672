import { keepPreviousData, queryOptions } from '@tanstack/react-query'
import { api, unwrap, omitEmpty } from './client'
import type { components, operations } from './schema'

export type Query = NonNullable<operations['getCampaignOverview']['parameters']['query']>
export type Progress = components['schemas']['CampaignProgress']
export type Allowance = components['schemas']['Allowance']
export type Week = components['schemas']['WeekOverview']

/** How often a page that stays open looks again. */
export const pollInterval = 30_000

/** How campaigns are going. The server sorts and counts: a page of them may have none that needs somebody. */
export const campaigns = (query: Query) => queryOptions({
  queryKey: ['campaigns', 'overview', query],
  queryFn: ({ signal }) => unwrap(api.GET('/v1/overview/campaigns', { signal, params: { query: omitEmpty(query) } })),
  placeholderData: keepPreviousData,
  refetchInterval: pollInterval,
})

/** This week beside the last one. */
export const week = queryOptions({ queryKey: ['campaigns', 'week'], queryFn: ({ signal }) => unwrap(api.GET('/v1/overview/week', { signal })), refetchInterval: pollInterval })
