// A unit-limited flash sale, as a shop runs it through the Node.js library.

import assert from 'node:assert/strict'

const shoePrice = 10_000
const savingPerShoe = 5000
const units = 9 // odd, so that the sale ends in the middle of a line
const unitsPerCustomer = 2
const customers = 8
const ordersPerCustomer = 2
const cardPayment = 2500

/** The ways in which a reported order can differ from its quote. The library also sorts its lines. */
export const shops = {
  plain: {},
  'with tax': { taxRate: 0.19 },
  'with a gift line': { hasGift: true },
  'with a card': { paysByCard: true },
  'with all of them': { taxRate: 0.19, hasGift: true, paysByCard: true },
}

const sum = (amounts) => amounts.reduce((total, amount) => total + amount, 0)

function createPromotion(server, name, discount, limits) {
  const promotion = { tiers: [{ name, action: { discount } }] }

  return server.api('/v1/campaigns', { name, campaign_type: 'PROMOTION', automatic: true, limits, promotion })
}

/** Returns the ID of the flash sale's tier. */
async function setUp(server, shop) {
  await server.api('/v1/vouchers/TEN', {
    discount: { type: 'AMOUNT', amount_off: 1000 },
    redemption: { quantity: null },
  })
  await server.api('/v1/vouchers/CARD', { gift: { amount: 100_000 } })

  if (shop.hasGift) {
    await server.api('/v1/products', { source_id: 'bag', name: 'Bag', price: 1200 })
    await createPromotion(server, 'bag', { type: 'UNIT', unit_off: 1, unit_type: 'bag', effect: 'ADD_NEW_ITEMS' })
  }

  const halfPrice = {
    type: 'PERCENT',
    percent_off: 50,
    effect: 'APPLY_TO_ITEMS',
    applicable_to: [{ source_id: 'shoe' }],
  }
  const campaign = await createPromotion(server, 'flash', halfPrice, [
    { scope: 'per_campaign', units },
    { scope: 'per_customer_per_campaign', units: unitsPerCustomer },
  ])

  return campaign.promotion.tiers[0].id
}

/** Quotes three shoes and a cap, and returns the paid order. */
async function checkOut(scrip, shop, id, customer) {
  const lines = [
    { id: 'z', productId: 'shoe', quantity: 3, amount: 3 * shoePrice },
    { id: 'c', productId: 'cap', quantity: 1, amount: 1995 },
  ]
  const basket = { currency: 'USD', shipping: 490, customer: { id: customer }, lines }
  const cart = { ...basket, id: `cart-${id}`, codes: ['TEN'], automaticPromotions: true, paying: true }

  let quote = await scrip.quote(cart, { last: null })
  if (shop.hasGift) {
    lines.push({ id: 'a', productId: 'bag', quantity: 1, amount: 1500, giftOf: quote.gifts[0].code })
    quote = await scrip.quote(cart, { last: quote })
  }
  assert.equal(quote.source, 'scrip')

  let total = basket.shipping
  for (const line of lines) {
    const net = line.amount - sum(quote.discounts.map((discount) => discount.lines[line.id] ?? 0))
    line.tax = Math.round(net * (shop.taxRate ?? 0))
    total += net + line.tax
  }

  const cards = shop.paysByCard ? [{ id: `payment-${id}`, code: 'CARD', amount: cardPayment }] : []

  return { ...basket, id, cartId: cart.id, status: 'paid', discounts: quote.discounts, total, cards }
}

async function report({ MemoryStore, Outbox }, scrip, order) {
  const store = new MemoryStore()
  const outbox = new Outbox(scrip, store, { readOrder: async () => order, changedSince: async () => ({ items: [] }) })

  await store.mark(order.id)
  assert.equal((await outbox.drain()).settled, 1)
}

/** Returns all of an order, and resolves to the refund in cash. */
async function returnEverything(server, order) {
  const stored = await server.api(`/v1/orders/${order.id}`)
  const items = stored.items.map(({ quantity }, line) => ({ line, quantity }))
  const [redemption] = Object.keys(stored.redemptions)

  return (await server.api(`/v1/redemptions/${redemption}/returns`, { items, rest: true })).amount
}

/** Sells to concurrent customers, and then takes everything back. */
export async function flashSale({ library, server, scrip }, shop) {
  const tier = await setUp(server, shop)
  const usedUnits = async () => (await server.api('/v1/campaigns/flash/summary')).limits[0].used
  const unitsOf = (order) => (order.discounts.find(({ code }) => code === tier)?.amount ?? 0) / savingPerShoe

  const buy = async (_, customer) => {
    const placed = []

    for (let i = 0; i < ordersPerCustomer; i++) {
      placed.push(await checkOut(scrip, shop, `${customer}-${i}`, `customer-${customer}`))
      await report(library, scrip, placed[i])
    }

    const bought = sum(placed.map(unitsOf))
    assert.ok(bought <= unitsPerCustomer, `customer ${customer} got ${bought} units`)

    return placed
  }
  const orders = (await Promise.all(Array.from({ length: customers }, buy))).flat()

  assert.equal(sum(orders.map(unitsOf)), units)
  assert.equal(await usedUnits(), units)
  assert.deepEqual((await server.api('/v1/sold-beyond-limit')).data, [])

  for (const order of orders) {
    assert.equal(await returnEverything(server, order), order.total - sum(order.cards.map(({ amount }) => amount)))
  }

  assert.equal(await usedUnits(), 0)
  assert.equal(await server.balance('CARD'), 100_000)
}
