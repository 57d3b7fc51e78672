// After all other tests: both sides are read through their APIs, and compared.
import assert from 'node:assert/strict'
import { before, it } from 'node:test'
import { merchant, ORDER, staff } from './rig/people.mjs'
import { scrip, settled, world } from './rig/world.mjs'

const sum = (numbers) => numbers.reduce((a, b) => a + b, 0)
const inScrip = (order, amount) => (order.currencyCode === 'JPY' ? Math.round(amount / 100) : amount)
const isOver = (order) => order.state === 'Cancelled' && (order.fulfillments.length === 0 || order.shippingCancelled)
const cardsOf = (order) => order.payments.filter(({ method, state }) => method === 'gift-card' && state === 'Settled')
const paidBy = (payments) => sum(payments.map(({ amount, refunds }) => amount - sum(refunds.map(({ total }) => total))))

export function audit() {
  let all, sold, beyond
  before(async () => {
    await settled()
    const { items, totalItems } = await staff.ask(`{ orders(options: { take: 200 }) { totalItems items { ${ORDER} orderPlacedAt fulfillments { state } } } }`)
    assert.equal(items.length, totalItems)
    const cancelled = await world.database.sql(`SELECT "orderId" FROM shipping_line WHERE adjustments LIKE '%CANCEL_ORDER%'`)
    all = items.map((order) => ({ ...order, shippingCancelled: cancelled.some(({ orderId }) => String(orderId) === order.id) }))
    sold = all.filter((order) => order.orderPlacedAt && !isOver(order))
    beyond = (await scrip.api('sold-beyond-limit?limit=100')).data
  })

  it('Scrip has the orders that were placed, and no others', async () => {
    const { orders } = await scrip.api('orders?limit=100')
    const states = (list) => Object.fromEntries(list)
    assert.ok(sold.length >= 25)
    assert.deepEqual(
      states(orders.map((order) => [order.source_id, order.status === 'CANCELED'])),
      states(all.filter((order) => order.orderPlacedAt).map((order) => [order.code, isOver(order)])),
    )
  })

  it('each order has the same cents on both sides', async () => {
    const net = new Set((await world.database.sql('SELECT "orderId" FROM order_line WHERE NOT "listPriceIncludesTax"')).map(({ orderId }) => String(orderId)))
    for (const order of sold) {
      const known = await scrip.api(`orders/${order.code}`)
      const ours = order.discounts.filter(({ adjustmentSource }) => adjustmentSource.startsWith('SCRIP:'))
      const off = inScrip(order, sum(ours.map((discount) => -(net.has(order.id) ? discount.amount : discount.amountWithTax))))
      const cards = paidBy(cardsOf(order))
      assert.deepEqual(
        { left: known.total_amount - (known.returned_amount ?? 0), off: known.total_discount_amount ?? 0 },
        { left: inScrip(order, order.totalWithTax) - cards, off: off + cards },
        `${JSON.stringify(order)}\n${JSON.stringify(known)}`,
      )
    }
  })

  it('each code is redeemed once for each order that has it, or stands in the list of the merchant', async () => {
    for (const code of merchant.codes) {
      const orders = sold.filter((order) => order.couponCodes.some((typed) => typed.toUpperCase() === code))
      assert.equal(await merchant.uses(code) + beyond.filter((entry) => entry.code === code).length, orders.length, code)
    }
    assert.deepEqual(beyond.map(({ code }) => code).sort(), ['CONTESTED', 'REPORTED'])
  })

  it('each card has lost what it has paid in the shop', async () => {
    for (const [code, issued] of Object.entries(merchant.cards)) {
      const payments = sold.flatMap(cardsOf).filter(({ metadata }) => code.endsWith(metadata.public.card.slice(1)))
      assert.equal(await merchant.balance(code), issued - paidBy(payments), code)
    }
  })

  it('Scrip has refused nothing else, and no process has logged an error', async () => {
    const { problems } = await staff.ask('{ scripOutbox { problems { problem } } }')
    assert.deepEqual(problems.filter(({ problem }) => !problem.includes('REPORTED')), [])
    assert.deepEqual(world.log.slice(1).flatMap(({ said }) => said.split('\n')).filter((line) => line.startsWith('error')), [])
  })
}
