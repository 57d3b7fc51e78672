import assert from 'node:assert/strict'
import { after, before, test } from 'node:test'
import { type Listing, MemoryStore, type Order, Outbox, Scrip, totals, type Transport } from '../src'
import { httpTransport, noResponse } from '../src/http'
import { patientMs, Server } from './server'

let server: Server

// The lace is in the second request.
const caps = Array.from({ length: 200 }, () => ({ productId: 'cap', price: 2000 }))
const listing: Listing = { currency: 'usd', items: [...caps, { productId: 'lace', price: 95 }] }

function client(transport?: Transport, staleMaxAgeMs?: number): Scrip {
  return new Scrip({ ...server.shop, transport, staleMaxAgeMs, timeoutMs: patientMs, log: () => undefined })
}

before(async () => {
  server = await Server.open()

  const discount = {
    type: 'PERCENT',
    percent_off: 30,
    effect: 'APPLY_TO_ITEMS',
    applicable_to: [{ source_id: 'lace' }],
  }
  const promotion = { tiers: [{ name: 'Laces', action: { discount } }] }

  await server.api('/v1/campaigns', {
    name: 'Laces',
    campaign_type: 'PROMOTION',
    automatic: true,
    sale: true,
    promotion,
  })
})

after(() => server.close())

test('the page, the cart and the order have the same price', async () => {
  const scrip = client(undefined, 1000)

  const { source, items } = await scrip.prices(listing)
  assert.equal(source, 'scrip')
  assert.deepEqual(items.slice(199), [
    { price: 2000, salePrice: 2000 },
    { price: 95, salePrice: 66 },
  ])

  const basket = { currency: 'USD', lines: [{ id: '1', productId: 'lace', quantity: 10, amount: 950 }] }
  const { discounts } = await scrip.quote({ ...basket, id: 'cart', codes: [] })
  assert.equal(totals(discounts).amount, 290)

  const order: Order = { ...basket, id: '1', status: 'paid', discounts, total: 660 }
  const store = new MemoryStore()

  await store.mark(order.id)
  await new Outbox(scrip, store, { readOrder: async () => order, changedSince: async () => ({ items: [] }) }).drain()
  assert.equal((await server.api('/v1/orders/1')).total_amount, 660)
})

test('a failure gives list prices for the whole page', async () => {
  const reversed = { ...listing, items: [...listing.items].reverse() }
  const expected = { source: 'list', items: reversed.items.map(({ price }) => ({ price, salePrice: price })) }

  const invalid = [undefined, -1, 0.5, 2001].map((price) => ({ status: 200, body: { data: [{ sale_price: price }] } }))

  for (const failure of [noResponse('Unavailable.'), { status: 404, body: { key: 'not_found' } }, ...invalid]) {
    let requests = 0
    const failsSecond: Transport = async (...args) => (requests++ === 0 ? httpTransport(server.shop)(...args) : failure)

    assert.deepEqual(await client(failsSecond).prices(reversed), expected)
  }
})

test('empty and malformed listings do not throw', async () => {
  assert.deepEqual(await client().prices({ ...listing, items: [] }), { source: 'scrip', items: [] })
  assert.deepEqual(await client().prices({} as Listing), { source: 'list', items: [] })
})
