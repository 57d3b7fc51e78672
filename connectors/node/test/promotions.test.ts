import assert from 'node:assert/strict'
import { after, before, test } from 'node:test'
import fc from 'fast-check'
import { type Cart, describe, MemoryStore, type Order, Outbox, type Quote, Scrip, split, type Transport } from '../src'
import { allocate } from '../src/allocation'
import { httpTransport, noResponse } from '../src/http'
import { sum } from '../src/money'
import { patientMs, Server } from './server'
import { seed } from './seed'

let server: Server

const line = (id: string, amount: number, quantity = 1) => ({ id, productId: id, quantity, amount })
const savings = ({ discounts }: Quote) =>
  Object.fromEntries(discounts.map(({ promotion, code, amount }) => [promotion?.name ?? code, amount]))

// Enough lines for the sparse form of a sale.
const pins = Array.from({ length: 10 }, (_, at) => line(`pin-${at}`, 100))
const cart: Cart = {
  id: 'cart',
  currency: 'USD',
  lines: [line('pot', 6000, 2), line('tea', 1000), ...pins],
  codes: ['ten'],
  automaticPromotions: true,
}
const expected = { Pots: 1200, Kitchen: 100, ten: 670 }

function client(transport?: Transport): Scrip {
  return new Scrip({ ...server.shop, transport, timeoutMs: patientMs, log: () => undefined })
}

async function promote(name: string, percent: number, products: string[], limits?: object[]): Promise<void> {
  const targets = products.map((id) => ({ source_id: id }))
  const discount = { type: 'PERCENT', percent_off: percent, effect: 'APPLY_TO_ITEMS', applicable_to: targets }
  const promotion = { tiers: [{ name, limits, action: { discount } }] }

  await server.api('/v1/campaigns', { name, campaign_type: 'PROMOTION', automatic: true, promotion })
}

before(async () => {
  server = await Server.open()

  await promote('Kitchen', 10, ['pot', 'tea'])
  await promote('Pots', 20, ['pot'])
  await server.api('/v1/vouchers/TEN', {
    discount: { type: 'PERCENT', percent_off: 10 },
    redemption: { quantity: null },
  })
})

after(() => server.close())

test('promotions are sold, recalculated, returned and rolled back', async () => {
  const scrip = client()
  const quote = await scrip.quote({ ...cart, paying: true })
  assert.deepEqual(savings(quote), expected)

  const store = new MemoryStore()
  const settle = async (changes: Partial<Order>) => {
    const order: Order = {
      ...cart,
      id: '1',
      cartId: cart.id,
      status: 'paid',
      discounts: quote.discounts,
      total: 6030,
      ...changes,
    }
    await store.mark('1')
    await new Outbox(scrip, store, { readOrder: async () => order, changedSince: async () => ({ items: [] }) }).drain()

    const row = await store.get('1')
    assert.ok(row)
    assert.equal(describe(row).problem, null)

    return server.api('/v1/orders/1')
  }

  const edit = { ...cart, orderId: '1', placed: true, lines: [line('pot', 9000, 3), ...cart.lines.slice(1)] }
  assert.deepEqual(savings(await scrip.quote(edit, { last: quote })), expected, 'an unknown order keeps its prices')

  assert.equal((await settle({})).total_amount, 6030)
  assert.deepEqual(savings(await scrip.quote(edit, { last: quote })), { Pots: 1800, Kitchen: 100, ten: 910 })

  const lines = cart.lines.map((one) => ({ ...one, returned: one.id === 'pot' ? 1 : 0 }))
  const returned = await settle({ lines })
  assert.equal(Number(returned.total_amount) - Number(returned.returned_amount), 6030 - 2160)

  assert.equal((await settle({ status: 'cancelled' })).total_discount_amount ?? 0, 0)
})

test('only a paying cart reserves a promotion', async () => {
  await promote('Last lamp', 50, ['lamp'], [{ scope: 'per_code', redemptions: 1 }])
  const scrip = client()
  const first = { ...cart, id: 'first', lines: [line('lamp', 1000)], codes: [] }
  const second = { ...first, id: 'second' }

  assert.deepEqual(savings(await scrip.quote(second)), { 'Last lamp': 500 })
  const last = await scrip.quote({ ...first, paying: true })
  assert.deepEqual([savings(last), savings(await scrip.quote(second))], [{ 'Last lamp': 500 }, {}])

  assert.deepEqual(savings(await scrip.quote(first, { last })), { 'Last lamp': 500 })
  assert.deepEqual(savings(await scrip.quote(second)), { 'Last lamp': 500 })
})

test('a cart without offers gets a fresh quote', async () => {
  for (const paying of [false, true]) {
    const quote = await client().quote({ ...cart, id: 'plain', lines: pins, codes: [], paying })

    assert.deepEqual([quote.source, quote.discounts], ['scrip', []])
  }
})

test('declined codes, gift cards and outages do not affect promotions', async () => {
  await server.api('/v1/vouchers/CARD', { gift: { amount: 500 } })
  const last = await client().quote({ ...cart, id: 'declined', codes: ['TYPO', 'CARD'] })
  assert.deepEqual(last.refused.map(({ key }) => key).sort(), ['gift_card', 'not_found'])
  assert.deepEqual(savings(last), { Pots: 1200, Kitchen: 100 })

  last.basis.reservedUntil = 0
  const kept = await client(async () => noResponse('Unavailable.')).quote({ ...cart, codes: [] }, { last })
  assert.deepEqual([kept.source, kept.discounts], ['last', last.discounts])
})

test('codes apply on a server that cannot select promotions', async () => {
  const send = httpTransport(server.shop)
  const scrip = client(async (request, timeoutMs) => {
    const selects = JSON.stringify(request).includes('automatic_promotions')

    return selects ? { status: 400, body: { key: 'not_supported' } } : send(request, timeoutMs)
  })

  assert.deepEqual(savings(await scrip.quote({ ...cart, id: 'unsupported' })), { ten: 800 })
})

test('free units that join a purchased line are a gift', async () => {
  await server.api('/v1/vouchers/CUPS', {
    discount: { type: 'UNIT', unit_off: 3, unit_type: 'cup', effect: 'ADD_MISSING_ITEMS' },
  })
  const quote = await client().quote({ ...cart, id: 'cups', lines: [line('cup', 500), ...pins], codes: ['CUPS'] })

  assert.deepEqual([savings(quote), quote.gifts], [{ CUPS: 500 }, [{ code: 'CUPS', id: 'cup', quantity: 2 }]])
})

test('shares of order discounts add up by offer and by item', () => {
  const amounts = fc.array(fc.nat(500), { minLength: 1, maxLength: 40 })

  fc.assert(
    fc.property(amounts, amounts, (byOffer, weights) => {
      const byItem = split(sum(byOffer), weights)
      const items = byItem.map((amount) => ({ amount, total_applied_discount_amount: amount }))
      const offers = byOffer.map((amount, at) => ({ id: `${at}`, object: 'voucher', level: 'ORDER' as const, amount }))

      const shares = allocate({ offers, items }, items, () => false).map((allocation) => allocation.shares)

      assert.deepEqual(shares.map(sum), byOffer)
      assert.deepEqual(
        items.map((_, at) => sum(shares.map((ofOffer) => ofOffer[at] ?? 0))),
        byItem,
      )
    }),
    { seed },
  )
})
