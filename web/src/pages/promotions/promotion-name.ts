import { useQueries } from '@tanstack/react-query'
import * as promotions from '../../api/promotions'
import { shortName } from '../../campaign-name'
import { usePermission } from '../../session'

type Tier = { name?: string | undefined; campaign_id?: string | undefined }

/**
 * Names tiers after their promotion, followed by their own name if it has several. A tier keeps its
 * name while its campaign cannot be read.
 */
export function usePromotionNames<T extends Tier>(tiers: T[]): T[] {
  const enabled = usePermission()('offers')

  const ids = [...new Set(tiers.flatMap((tier) => tier.campaign_id || []))]
  const campaigns = useQueries({ queries: ids.map((id) => ({ ...promotions.campaign(id), enabled })) })

  return tiers.map((tier) => {
    const campaign = campaigns[ids.indexOf(tier.campaign_id ?? '')]?.data
    if (!campaign) return tier

    const hasSeveralTiers = (campaign.promotion?.tiers?.length ?? 0) > 1
    const name = shortName(campaign.name)

    return { ...tier, name: hasSeveralTiers ? `${name}: ${tier.name}` : name }
  })
}

export function PromotionName({ tier }: { tier: Tier }) {
  return usePromotionNames([tier])[0]?.name
}
