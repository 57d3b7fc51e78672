import { queryOptions } from '@tanstack/react-query'
import { allPages } from '../pagination'
import { batched, oneOf } from './batch'
import type { Key } from './mutation'
import { api, unwrap, omitEmpty } from './client'

const readByCampaigns = batched(async (ids) => {
  const filters = oneOf('parameters.campaign.id', ids)
  const pages = await allPages((cursor) => unwrap(api.GET('/v1/rewards', { params: { query: omitEmpty({ filters, limit: 100, cursor }) } })))

  return pages.flatMap((page) => page.data)
})

/** Whether customers get a campaign's codes as rewards. */
export const isReward = (campaignId: string) => queryOptions({
  queryKey: ['campaigns', 'is reward', campaignId] as Key,
  queryFn: async () => (await readByCampaigns(campaignId)).some((reward) => reward.parameters.campaign?.id === campaignId),
  staleTime: 60_000,
})
