// The shop's whole integration with Scrip. docs/guides/checkout.md explains each call.
import { randomUUID } from 'node:crypto'

/**
 * @typedef {import('./scrip.mjs').Api} Api
 * @typedef {{ product_id: string, quantity: number, price: number }} Line
 * @typedef {{ number: string, customer: string, items: Line[], codes: string[] }} Cart
 * @typedef {{ id: string, object: string, name?: string, level: string, amount: number }} Offer
 * @typedef {{ total_amount: number, items: Line[], offers?: Offer[] }} PricedOrder
 * @typedef {{ id: string, status: string, result: { details?: { shopper_message?: string } } }} CodeResult
 * @typedef {{ valid: boolean, order: PricedOrder, redeemables: CodeResult[], quote_token?: string }} Quote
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
 * Quotes a cart, charges the customer and pays the quote.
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

  // The sale is recorded as charged, even if an offer has changed during the payment.
  await api('/v1/redemptions', { body: { quote_token: quote.quote_token }, key: `${cart.number}-payment` })

  return 'paid'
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
