// Renders the shop's only page.
import { products } from './catalog.mjs'

/**
 * @typedef {import('./checkout.mjs').Quote} Quote
 * @typedef {import('./checkout.mjs').Line} Line
 * @typedef {import('./shop.mjs').Order} Order
 */

/** @param {number} cents */
export const money = (cents) => `$${(cents / 100).toFixed(2)}`

/** @param {string} text */
const escape = (text) => text.replace(/[&<>"']/g, (c) => `&#${c.charCodeAt(0)};`)

/** @param {Line} line */
const nameOf = (line) => escape(products.get(line.product_id)?.name ?? line.product_id)

/** @param {string[]} cells HTML */
const row = (...cells) => `<li>${cells.map((cell) => `<div>${cell}</div>`).join('')}</li>`

/**
 * @param {string} action
 * @param {Record<string, string>} fields
 * @param {string} label HTML
 */
function button(action, fields, label) {
  const inputs = Object.entries(fields).map(
    ([name, value]) => `<input type="hidden" name="${name}" value="${escape(value)}">`,
  )

  return `<form method="post" action="/${action}">${inputs.join('')}<button>${label}</button></form>`
}

/** @param {number[]} salePrices in the order of the catalog */
function productList(salePrices) {
  const rows = [...products].map(([product, { name, price }], i) => {
    const shown = salePrices[i] < price ? `<s>${money(price)}</s> ${money(salePrices[i])}` : money(price)

    return row(name, shown, button('add', { product }, `Add ${name}`))
  })

  return `<ul>${rows.join('')}</ul>`
}

/** @param {Quote} quote */
function cart({ valid, order, redeemables }) {
  const lines = order.items.map((line) => row(`${line.quantity} × ${nameOf(line)}`, money(line.quantity * line.price)))
  const offers = (order.offers ?? []).map((offer) => row(escape(offer.name ?? offer.id), `−${money(offer.amount)}`))

  const declined = redeemables
    .filter((code) => code.status !== 'APPLICABLE')
    .map(({ id, result }) =>
      row(escape(`${id}: ${result.details?.shopper_message}`), button('remove-code', { code: id }, 'Remove')),
    )

  const total = String(order.total_amount)
  const payment =
    button('pay', { total, card: 'valid' }, `Pay ${money(order.total_amount)}`) +
    button('pay', { total, card: 'declined' }, 'Pay with a declined card')

  return `<ul>${[...lines, ...offers, ...declined, row('<b>Total</b>', `<b>${money(order.total_amount)}</b>`)].join('')}</ul>
    <form method="post" action="/add-code">
      <label>Code <input name="code" required maxlength="40" placeholder="TEN or CARD-25"></label> <button>Apply</button>
    </form>
    <div class="payment">${valid ? payment : 'Remove the declined code to pay.'}</div>`
}

/** @param {Order} order */
function pastOrder({ number, items, paid, refunded }) {
  const lines = items
    .filter((line) => line.quantity > 0)
    .map((line) =>
      row(
        `${line.quantity} × ${nameOf(line)}`,
        button('return', { number, product: line.product_id }, `Return ${nameOf(line)}`),
      ),
    )

  return `<h2>Order ${number}</h2><p>Paid ${money(paid)}, refunded ${money(refunded)}</p><ul>${lines.join('')}</ul>`
}

/**
 * @param {{ salePrices: number[], quote?: Quote, orders: Order[], notice: string }} view
 * @returns {string}
 */
export function renderPage({ salePrices, quote, orders, notice }) {
  return `<!doctype html>
<html lang="en">
  <meta charset="utf-8">
  <meta name="viewport" content="width=device-width">
  <link rel="icon" href="data:,">
  <title>Example storefront</title>
  <style>
    body { font: 1rem/1.5 system-ui; max-width: 36rem; margin: 2rem auto; padding: 0 1rem }
    ul { padding: 0 }
    li, .payment { display: flex; gap: 1rem; align-items: center; padding: .5rem 0 }
    li { border-bottom: 1px solid #ddd }
    li > :first-child { flex: 1; overflow-wrap: anywhere }
    button, input { font: inherit; padding: .25rem .75rem; max-width: 14rem }
    [role=status] { background: #eef4ff; padding: .75rem }
  </style>
  <main>
    <h1>Example storefront</h1>
    ${notice && `<p role="status">${escape(notice)}</p>`}
    ${productList(salePrices)}
    <h2>Cart</h2>
    ${quote ? cart(quote) : '<p>Your cart is empty.</p>'}
    ${orders.map(pastOrder).join('')}
  </main>
</html>`
}
