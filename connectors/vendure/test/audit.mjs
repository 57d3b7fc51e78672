// After all other tests: both sides are read through their APIs, and compared.
import assert from 'node:assert/strict'
import { before, it } from 'node:test'
import { assertEqual, cardsOf, COMPARED, paidBy, withStatus } from './rig/comparison.mjs'
import { merchant, staff } from './rig/people.mjs'
import { scrip, settled, world } from './rig/world.mjs'

export function audit() {
  let placed, sold, beyond
  before(async () => {
    await settled()
    const { items, totalItems } = await staff.ask(`{ orders(options: { take: 200 }) { totalItems items { ${COMPARED} } } }`)
    assert.equal(items.length, totalItems)
    placed = []
    for (const order of items.filter(({ orderPlacedAt }) => orderPlacedAt)) placed.push(await withStatus(order))
    sold = placed.filter(({ status }) => status !== 'CANCELED')
    beyond = (await scrip.api('sold-beyond-limit?limit=100')).data
  })

  it('Scrip has the orders that were placed, and no others', async () => {
    const { orders } = await scrip.api('orders?limit=100')
    assert.ok(sold.length >= 25)
    assert.deepEqual(orders.map((order) => order.source_id).sort(), placed.map((order) => order.code).sort())
  })

  it('each order has the same status, units and cents on both sides', async () => {
    for (const order of placed) await assertEqual(order)
  })

  it('each code is redeemed once for each order that has it, or stands in the list of the merchant', async () => {
    for (const code of merchant.codes) {
      const orders = sold.filter((order) => order.couponCodes.some((typed) => typed.normalize('NFKC').toUpperCase() === code))
      assert.equal(await merchant.uses(code) + beyond.filter((entry) => entry.code === code).length, orders.length, code)
    }
    assert.deepEqual(beyond.map(({ code }) => code).sort(), ['CONTESTED', 'REPORTED', 'TOO-LATE'])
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
