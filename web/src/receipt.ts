// Labels the server's figures for an order. The console and the POS show these rows, and calculate none.
import type { components } from './api/schema'
import type { en } from './text/receipt'

export type Receipt = components['schemas']['Receipt']
export type ReceiptRow = { label: string; amount: number; isTotal?: boolean }

/** Reports whether the customer keeps the goods that were not returned. */
export const isLive = ({ state }: Receipt): boolean => state === 'PAID' || state === 'UNPAID'

/** Returns the price of the goods, its deductions and their total. */
export function priceRows(receipt: Receipt, t: typeof en): ReceiptRow[] {
  const amount = { label: t.amount, amount: receipt.amount }
  if (!isLive(receipt)) return [amount]

  const deductions = [
    { label: t.returned, amount: -receipt.returned_amount },
    { label: t.discounts, amount: -receipt.discount_amount },
    { label: t.goodwill, amount: -receipt.goodwill_amount },
    { label: t.cards, amount: -receipt.card_amount },
  ]
  const total = { label: receipt.state === 'PAID' ? t.total : t.due, amount: receipt.total_amount, isTotal: true }

  return [amount, ...deductions.filter((row) => row.amount !== 0), total]
}

/** Returns the cash that was paid and refunded, or nothing if no payment is known. */
export function paymentRows({ paid_amount: paid, refunded_amount: refunded = 0 }: Receipt, t: typeof en): ReceiptRow[] {
  if (paid === undefined) return []

  return [
    { label: t.paid, amount: paid },
    { label: t.refunded, amount: refunded },
  ]
}
