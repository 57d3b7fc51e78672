// Medusa can refund only to payments. When an order has become cheaper, its gift cards get their part here: as a credit line below
// zero, which the outbox then gives back. What the order still shows as outstanding is the customer's part, for staff to refund.

import { createOrderCreditLinesWorkflow } from '@medusajs/medusa/core-flows'
import type { MedusaContainer } from '@medusajs/framework/types'
import { MathBN } from '@medusajs/framework/utils'
import { cardShares, type CardPayment, type Minor } from '../connector'
import { type Exact, minor, upTo } from './basket'
import { cardReference } from './cart-cards'
import type { ShopOrder } from './order'

/** Says whether it has changed the order. `soldFor` is what the order cost at the checkout, before its cards paid. */
export async function refundCards(container: MedusaContainer, order: ShopOrder, cards: CardPayment[], soldFor: Minor): Promise<boolean> {
  const currency = order.currency_code
  const costsNow = minor(MathBN.sum(order.total, ...order.credit_lines.map((line) => line.amount)), currency)
  if (costsNow >= soldFor) return false
  const shares = cardShares({ total: soldFor, cards: cards.map((card) => ({ ...card, refunded: 0 })) }, soldFor - costsNow)
  // Never more than she is owed: staff may have refunded all of it in money.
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
 * With tax in the prices Medusa counts 19.990000000000000001, but its workflow reads 19.99, and refuses a line that is larger.
 * So this is read as a number too, and cut well above the last digit of one.
 */
function owedBy(order: ShopOrder): Exact {
  const owed = MathBN.convert(MathBN.mult(order.summary.pending_difference, -1).toNumber())
  return owed.minus(owed.mod('1e-8'))
}
