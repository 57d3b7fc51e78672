import { queryOptions } from '@tanstack/react-query'
import { change, type Key } from './mutation'
import { api, unwrap } from './client'
import type { components } from './schema'

type Tier = components['schemas']['PromotionTier']

const keys = { tier: (id: string): Key => ['promotions', 'tier', id] }
const at = (promotionTierId: string) => ({ params: { path: { promotionTierId } } })

export const tier = (id: string) => queryOptions({ queryKey: keys.tier(id), queryFn: ({ signal }) => unwrap(api.GET('/v1/promotions/tiers/{promotionTierId}', { signal, ...at(id) })) })

/** Reorders a campaign's tiers, updating only those that moved. */
export const order = change(async (tiers: Tier[]) => {
  for (const [i, tier] of tiers.entries()) {
    if (tier.hierarchy !== i + 1) await unwrap(api.PUT('/v1/promotions/tiers/{promotionTierId}', { ...at(tier.id), body: { hierarchy: i + 1 } }))
  }
}, 'promotions', 'campaigns')
export const setEnabled = (id: string, on: boolean) => change(() => unwrap(api.POST(on ? '/v1/promotions/tiers/{promotionTierId}/enable' : '/v1/promotions/tiers/{promotionTierId}/disable', at(id))), 'promotions', 'campaigns')
