import type { Voucher } from './api/client'
import { useText } from './text'

/** What redemptions and rollbacks have in common. */
type Entry = { object: string; status?: string; replaced_by?: string; result?: string; amount?: number; rest_discount_amount?: number; rolled_back_amount?: number; returned_discount_amount?: number; order?: { currency?: string | null; total_applied_discount_amount?: number } | null }

/** What became of a redemption, in a word. */
export function useOutcomeLabel() {
  const { t } = useText()
  return (r: Entry) => {
    if (r.object === 'redemption_rollback') return t.desk.givenBack
    if (r.replaced_by) return t.desk.replaced
    if (r.status === 'ROLLED_BACK') return t.rolledBack
    return r.result === 'SUCCESS' ? t.redeemed : t.refused
  }
}

/** The currency of what a redemption took off. */
export const currencyOf = (r: Entry, v?: Pick<Voucher, 'gift' | 'discount'> | null) => r.order?.currency ?? v?.gift?.currency ?? v?.discount?.currency

/** What a redemption took from a card or off the order. Of several codes each has its own part. */
export const redeemedAmount = (r: Entry) => r.amount ?? r.rest_discount_amount ?? r.order?.total_applied_discount_amount ?? 0

/** What was given back of a redemption that still stands, in the unit of tookOff. */
export const refundedAmount = (r: Entry) => (r.status === 'SUCCEEDED' ? (r.rolled_back_amount ?? r.returned_discount_amount ?? 0) : 0)
