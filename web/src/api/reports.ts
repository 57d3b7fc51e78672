import { keepPreviousData, queryOptions } from '@tanstack/react-query'
import { api, unwrap } from './client'
import type { Key } from './mutation'
import type { operations } from './schema'

type Query = operations['getCampaignReport']['parameters']['query']

const keyOf = (campaignId: string, query: Query): Key => ['campaigns', 'one', campaignId, 'report', query]

/** A campaign's totals per interval. Monthly reports scan years of data, so they are not polled. */
export const campaign = (campaignId: string, query: Query) => queryOptions({
  queryKey: keyOf(campaignId, query),
  queryFn: ({ signal }) => unwrap(api.GET('/v1/campaigns/{campaignId}/report', { signal, params: { path: { campaignId }, query } })),
  placeholderData: keepPreviousData,
  refetchInterval: query?.interval === 'month' ? false : 10_000,
})
