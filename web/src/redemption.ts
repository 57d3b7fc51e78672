import type { Voucher } from './api/client'
import { useText } from './text'

/** The fields shared by redemptions and rollbacks. */
type Entry = { object: string; status?: string; replaced_by?: string; result?: string; amount?: number; rest_discount_amount?: number; rolled_back_amount?: number; returned_discount_amount?: number; order?: { currency?: string | null; total_applied_discount_amount?: number } | null }

export function useOutcomeLabel() {
  const { t } = useText()
  return (r: Entry) => {
    if (r.object === 'redemption_rollback') return t.desk.givenBack
    if (r.replaced_by) return t.desk.replaced
    if (r.status === 'ROLLED_BACK') return t.rolledBack
    return r.result === 'SUCCESS' ? t.redeemed : t.refused
  }
}

export const currencyOf = (r: Entry, v?: Pick<Voucher, 'gift' | 'discount'> | null) => r.order?.currency ?? v?.gift?.currency ?? v?.discount?.currency

/** The amount charged to a card or discounted. Each stacked code has its own share. */
export const redeemedAmount = (r: Entry) => r.amount ?? r.rest_discount_amount ?? r.order?.total_applied_discount_amount ?? 0

/** The refunded part of an active redemption, in the unit of redeemedAmount. */
export const refundedAmount = (r: Entry) => (r.status === 'SUCCEEDED' ? (r.rolled_back_amount ?? r.returned_discount_amount ?? 0) : 0)
