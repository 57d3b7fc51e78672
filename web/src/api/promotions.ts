import { queryOptions } from '@tanstack/react-query'
import { batched, oneOf } from './batch'
import { change, quiet, type Key } from './mutation'
import { api, unwrap } from './client'
import type { components } from './schema'

export type Tier = components['schemas']['PromotionTier']
export type TierUpdate = components['schemas']['PromotionTierUpdate']

const keys = { tier: (id: string): Key => ['promotions', 'tier', id] }
const at = (promotionTierId: string) => ({ params: { path: { promotionTierId } } })

export const readTier = (id: string, signal: AbortSignal | null = null) => unwrap(api.GET('/v1/promotions/tiers/{promotionTierId}', { signal, ...at(id) }))
export const tier = (id: string) => queryOptions({ queryKey: keys.tier(id), queryFn: ({ signal }) => readTier(id, signal) })

/** Reorders a campaign's tiers, updating only those that moved. */
export const order = change(async (tiers: Tier[]) => {
  for (const [i, tier] of tiers.entries()) {
    if (tier.hierarchy !== i + 1) await unwrap(api.PUT('/v1/promotions/tiers/{promotionTierId}', { ...at(tier.id), body: { hierarchy: i + 1 } }))
  }
}, 'promotions', 'campaigns')
export const setEnabled = (id: string, on: boolean) => change(() => unwrap(api.POST(on ? '/v1/promotions/tiers/{promotionTierId}/enable' : '/v1/promotions/tiers/{promotionTierId}/disable', at(id))), 'promotions', 'campaigns')

/** Changes with a tier or the assignment of its rule. */
export const tierVersion = (of: Tier) => JSON.stringify([of.updated_at, of.validation_rule_assignments?.data ?? []])

/** Saves changes to base, or returns the newer tier. The server's own check omits the name and the rule. */
export const updateTier = quiet(change(async ({ base, changes }: { base: Tier; changes: TierUpdate }) => {
  const current = await readTier(base.id)
  if (tierVersion(current) !== tierVersion(base)) return { isSaved: false, tier: current }

  const body = { ...changes, created_at: base.created_at, updated_at: base.updated_at }

  return { isSaved: true, tier: await unwrap(api.PUT('/v1/promotions/tiers/{promotionTierId}', { ...at(base.id), body })) }
}, 'promotions', 'campaigns', 'requests'))

export const addTier = (campaignId: string, key: string) => quiet(change((body: components['schemas']['PromotionTierCreate']) => {
  const params = { path: { campaignId }, header: { 'Idempotency-Key': key } }

  return unwrap(api.POST('/v1/promotions/{campaignId}/tiers', { params, body }))
}, 'promotions', 'campaigns', 'requests'))

export const removeTier = (id: string) => change(() => unwrap(api.DELETE('/v1/promotions/tiers/{promotionTierId}', at(id))), 'promotions', 'campaigns', 'requests')

export type Results = components['schemas']['PromotionResults']

const readResults = batched(async (ids) => (await unwrap(api.GET('/v1/promotions/results', { params: { query: { campaign_ids: ids.join(',') } } }))).data)

/** The results of promotions, without deleted ones. */
export const results = (campaignIds: string[]) => queryOptions({
  queryKey: ['promotions', 'results', campaignIds] as Key,
  queryFn: async () => (await Promise.all(new Set(campaignIds.map(readResults)))).flat(), // the IDs of a batch share a promise
})

const readCampaigns = batched(async (ids) => (await unwrap(api.GET('/v1/campaigns', { params: { query: { filters: oneOf('id', ids), limit: ids.length } } }))).campaigns)

/** The campaign of a promotion, or null if it was deleted. */
export const campaign = (id: string) => queryOptions({
  queryKey: ['campaigns', 'promotion', id] as Key,
  queryFn: async () => (await readCampaigns(id)).find((found) => found.id === id) ?? null,
})

export const ofProduct = (productId: string, query: { page: number; limit: number }) => queryOptions({
  queryKey: ['promotions', 'product', productId, query] as Key,
  queryFn: ({ signal }) => unwrap(api.GET('/v1/products/{productId}/promotions', { signal, params: { path: { productId }, query } })),
})
