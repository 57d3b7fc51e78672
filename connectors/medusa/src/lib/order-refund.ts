// Medusa refunds only to payments. When an order's total drops, its gift cards get their share as a negative credit line, which the
// outbox refunds. Staff refund the remaining outstanding amount.

import { createOrderCreditLinesWorkflow } from '@medusajs/medusa/core-flows'
import type { MedusaContainer } from '@medusajs/framework/types'
import { MathBN } from '@medusajs/framework/utils'
import { cardShares, type CardPayment, type Minor } from '../connector'
import { type Exact, minor, upTo } from './basket'
import { cardReference } from './cart-cards'
import type { ShopOrder } from './order'

/** Returns whether the order changed. `soldFor` is the checkout total before gift cards. */
export async function refundCards(container: MedusaContainer, order: ShopOrder, cards: CardPayment[], soldFor: Minor): Promise<boolean> {
  const currency = order.currency_code
  const costsNow = minor(MathBN.sum(order.total, ...order.credit_lines.map((line) => line.amount)), currency)
  if (costsNow >= soldFor) return false
  const shares = cardShares({ total: soldFor, cards: cards.map((card) => ({ ...card, refunded: 0 })) }, soldFor - costsNow)
  // Cap at the amount owed: staff may already have refunded it to another payment.
  let owed = owedBy(order)
  const lines = cards.flatMap(({ id, refunded = 0 }) => {
    const due = (shares[id] ?? 0) - refunded
    if (due <= 0 || minor(owed, currency) <= 0) return []
    const amount = upTo(owed, due, currency)
    owed = owed.minus(amount)
    return [{ reference: cardReference, reference_id: id, amount: amount.negated().toFixed() }]
  })
  if (lines.length === 0) return false
  await createOrderCreditLinesWorkflow(container).run({ input: { id: order.id, credit_lines: lines } })
  return true
}

/**
 * With tax-inclusive prices Medusa computes 19.990000000000000001, but its workflow reads 19.99 and rejects a larger line. So
 * convert to a number too, and truncate well within its precision.
 */
function owedBy(order: ShopOrder): Exact {
  const owed = MathBN.convert(MathBN.mult(order.summary.pending_difference, -1).toNumber())
  return owed.minus(owed.mod('1e-8'))
}
