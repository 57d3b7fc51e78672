// The shop's whole integration with Scrip. docs/guides/checkout.md explains each call.
import { randomUUID } from 'node:crypto'
import { Declined } from './scrip.mjs'

/**
 * @typedef {import('./scrip.mjs').Api} Api
 * @typedef {{ product_id: string, quantity: number, price: number }} Line
 * @typedef {{ number: string, customer: string, items: Line[], codes: string[] }} Cart
 * @typedef {{ id: string, object: string, name?: string, level: string, amount: number }} Offer
 * @typedef {{ total_amount: number, items: Line[], offers?: Offer[] }} PricedOrder
 * @typedef {{ id: string, status: string, result: { details?: { shopper_message?: string } } }} CodeResult
 * @typedef {{ valid: boolean, order: PricedOrder, redeemables: CodeResult[] }} Quote
 */

/**
 * Returns the sale price of each line, for product pages.
 *
 * @param {Api} api
 * @param {Line[]} items
 * @returns {Promise<number[]>}
 */
export async function salePrices(api, items) {
  /** @type {{ data: { sale_price: number }[] }} */
  const prices = await api('/v1/prices', { body: { order: { items } } })

  return prices.data.map((price) => price.sale_price)
}

/** @param {Cart} cart */
function requestOf(cart) {
  return {
    options: { automatic_promotions: true },
    redeemables: cart.codes.map((id) => ({ object: 'voucher', id })),
    customer: { source_id: cart.customer },
    order: { source_id: cart.number, items: cart.items },
  }
}

/**
 * Prices a cart without reserving anything.
 *
 * @param {Api} api
 * @param {Cart} cart
 * @returns {Promise<Quote>}
 */
export function price(api, cart) {
  return api('/v1/validations', { body: requestOf(cart) })
}

/**
 * Quotes a cart, charges the customer and redeems the cart as paid.
 *
 * @param {Api} api
 * @param {Cart} cart
 * @param {number} shownTotal the total that the customer has agreed to
 * @param {(amount: number) => Promise<boolean>} charge reports whether the payment succeeded
 * @returns {Promise<'paid' | 'changed' | 'failed'>}
 */
export async function checkOut(api, cart, shownTotal, charge) {
  const request = { ...requestOf(cart), session: { key: cart.number, paying: true } }

  /** @type {Quote} */
  const quote = await api('/v1/validations', { body: request })
  const total = quote.order.total_amount
  const isAgreed = quote.valid && total === shownTotal

  if (!isAgreed || !(await charge(total))) {
    await api(`/v1/sessions/${cart.number}`, { method: 'DELETE' })

    return isAgreed ? 'failed' : 'changed'
  }

  const paid = { ...request, order: { ...request.order, status: 'PAID' } }

  try {
    await api('/v1/redemptions', { body: { ...paid, expected_total: total }, key: `${cart.number}-payment` })
  } catch (error) {
    if (!(error instanceof Declined)) throw error

    await reportAsQuoted(api, paid, quote.order)
  }

  return 'paid'
}

/**
 * Records a sale that Scrip has declined after the customer paid for it.
 *
 * @param {Api} api
 * @param {{ customer: object, order: object }} paid
 * @param {PricedOrder} quoted
 * @returns {Promise<void>}
 */
async function reportAsQuoted(api, paid, quoted) {
  const items = quoted.items.map((line) => ({
    product_id: line.product_id,
    quantity: line.quantity,
    price: line.price,
  }))
  const order = { ...paid.order, items } // with any gifts; also copy tax, variants and metadata if your lines have them

  const redeemables = (quoted.offers ?? []).map(({ id, object, level, amount }) =>
    level === 'PAYMENT' ? { id, object, gift: { credits: amount } } : { id, object, given: { amount } },
  )

  if (redeemables.length > 0) {
    await api('/v1/redemptions', { body: { ...paid, order, redeemables, sold: true } })
  } else {
    await api('/v1/orders', { body: { ...order, customer: paid.customer } })
  }
}

/**
 * Returns one unit of a product. Scrip credits any gift card.
 *
 * @param {Api} api
 * @param {string} orderNumber
 * @param {string} productId
 * @returns {Promise<number>} the amount to refund through the payment provider
 */
export async function returnUnit(api, orderNumber, productId) {
  /** @type {{ amount: number }} */
  const refund = await api(`/v1/orders/${orderNumber}/returns`, {
    body: { items: [{ product_id: productId, quantity: 1 }] },
    key: randomUUID(),
  })

  return refund.amount
}
