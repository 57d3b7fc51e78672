import { useQueries } from '@tanstack/react-query'
import * as campaigns from './api/campaigns'
import type { Voucher } from './api/client'
import { stateOf, type State } from './parts'
import { usePermission } from './session'

/** Returns the effective status of codes, including their campaign's status. */
export function useCodeState(codes: Voucher[]): (v: Voucher) => State {
  const may = usePermission()
  const ids = [...new Set(codes.flatMap((v) => (v.campaign_id ? [v.campaign_id] : [])))]
  const found = useQueries({
    queries: ids.map((campaignId) => ({ ...campaigns.one(campaignId), staleTime: 10_000, enabled: may('offers') })),
  })
  return (v) => {
    const own = stateOf(v)
    const limit = v.redemption?.quantity
    if (own === 'running' && v.gift?.balance === 0) return 'noMoney' // spent, deducted or unsold
    if (own === 'running' && limit != null && (v.redemption?.redeemed_quantity ?? 0) >= limit) return 'usedUp'
    const campaign = found.find((c) => c.data?.id === v.campaign_id)?.data
    const its = campaign ? stateOf(campaign) : 'running'
    return own === 'running' ? its : own
  }
}

/** Reports whether credit added to a card could be spent, now or after its start date. */
export function useCouldPay(cards: Voucher[]): (v: Voucher) => boolean {
  const state = useCodeState(cards)
  return (v) => v.gift !== undefined && ['running', 'scheduled'].includes(state({ ...v, gift: { ...v.gift, balance: 1 } }))
}
