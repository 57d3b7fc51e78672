// The table "Reconciliation" of the README. Each side is read through its API.
import assert from 'node:assert/strict'
import { ORDER } from './people.mjs'
import { scrip, world } from './world.mjs'

export const COMPARED = `${ORDER} orderPlacedAt fulfillments { state }`

export const sum = (numbers) => numbers.reduce((a, b) => a + b, 0)
export const cardsOf = (order) => order.payments.filter(({ method, state }) => method === 'gift-card' && state === 'Settled')
export const paidBy = (payments) => sum(payments.map(({ amount, refunds }) => amount - sum(refunds.map(({ total }) => total))))

/** With what only the database tells, and the status that Scrip is to have. */
export async function withStatus(order) {
  const [{ net, shippingCancelled }] = await world.database.sql(`SELECT
    EXISTS (SELECT 1 FROM order_line WHERE "orderId" = $1 AND NOT "listPriceIncludesTax") AS net,
    EXISTS (SELECT 1 FROM shipping_line WHERE "orderId" = $1 AND adjustments LIKE '%CANCEL_ORDER%') AS "shippingCancelled"`, [order.id])
  const cameBack = order.fulfillments.length > 0 && !shippingCancelled
  const statuses = { PaymentAuthorized: 'CREATED', Shipped: 'FULFILLED', Delivered: 'FULFILLED', Cancelled: cameBack ? 'FULFILLED' : 'CANCELED' }
  const refunds = await world.database.sql(`SELECT r.total, p.method = 'gift-card' AS "toCard",
    EXISTS (SELECT 1 FROM order_line_reference WHERE "refundId" = r.id) AS "forItems"
    FROM refund r JOIN payment p ON p.id = r."paymentId" WHERE p."orderId" = $1 AND p.state = 'Settled' AND r.state = 'Settled'`, [order.id])
  const refunded = (counts) => sum(refunds.filter(counts).map(({ total }) => total))
  const paid = sum(order.payments.filter(({ state }) => state === 'Settled').map(({ amount }) => amount))
  const owed = paid - order.totalWithTax - refunded(({ forItems }) => forItems)
  const goodwill = Math.max(refunded(({ forItems, toCard }) => !forItems && !toCard) - Math.max(owed, 0), 0)

  return { ...order, net, goodwill, status: statuses[order.state] ?? 'PAID' }
}

/** `order` is one of `withStatus`. */
export async function assertEqual(order, story = '') {
  const known = await scrip.api(`orders/${order.code}`)
  const both = `${story}\n${JSON.stringify(order)}\n${JSON.stringify(known)}`
  assert.equal(known.status, order.status, both)
  assert.ok(known.items.length > 0, both)
  if (order.status === 'CANCELED') return

  const inScrip = (amount) => (order.currencyCode === 'JPY' ? Math.round(amount / 100) : amount)
  const ours = order.discounts.filter(({ adjustmentSource }) => adjustmentSource.startsWith('SCRIP:'))
  const codes = inScrip(sum(ours.map((discount) => -(order.net ? discount.amount : discount.amountWithTax))))
  const total = inScrip(Math.max(order.totalWithTax, 0))
  const cards = Math.min(paidBy(cardsOf(order)), total)
  const units = (lines) => lines.reduce((all, [sku, quantity]) => (sku && quantity ? { ...all, [sku]: (all[sku] ?? 0) + quantity } : all), {})
  const goodwill = Math.min(inScrip(order.goodwill), total - cards)
  const payment = known.applied_payment_amount ?? 0
  const figures = {
    amount: [known.amount, total + codes],
    codes: [(known.total_discount_amount ?? 0) - payment, codes + goodwill],
    cards: [payment, cards],
    rest: [known.total_amount, total - cards - goodwill],
    units: [units(known.items.map((item) => [item.sku?.source_id ?? item.sku_id, item.quantity])), units(order.lines.map((line) => [line.productVariant.sku, line.quantity]))],
  }
  for (const [name, [there, here]] of Object.entries(figures)) assert.deepEqual(there, here, `${name}: ${JSON.stringify({ there, here })} ${both}`)
}
