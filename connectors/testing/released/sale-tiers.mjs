// The largest cart with a sale tier on every line, through the Node.js library.

import assert from 'node:assert/strict'

const lineCount = 500
const tiersPerCampaign = 100
const price = 1000
const saving = 300

async function startSales(server, lines) {
  const tiers = lines.map(({ productId }) => ({
    name: productId,
    action: {
      discount: {
        type: 'PERCENT',
        percent_off: 30,
        effect: 'APPLY_TO_ITEMS',
        applicable_to: [{ source_id: productId }],
      },
    },
  }))

  for (let first = 0; first < tiers.length; first += tiersPerCampaign) {
    const promotion = { tiers: tiers.slice(first, first + tiersPerCampaign) }

    await server.api('/v1/campaigns', {
      name: `sale-${first}`,
      campaign_type: 'PROMOTION',
      automatic: true,
      sale: true,
      promotion,
    })
  }
}

/** Sells the cart and takes one line back. */
export async function sellSaleTiers({ library: { MemoryStore, Outbox }, server, scrip }) {
  const lines = Array.from({ length: lineCount }, (_, at) => ({
    id: `${at}`,
    productId: `product-${at}`,
    quantity: 1,
    amount: price,
  }))
  await startSales(server, lines)

  const basket = { currency: 'USD', lines }
  const { discounts } = await scrip.quote({ ...basket, id: 'cart', codes: [], automaticPromotions: true, paying: true })
  assert.equal(discounts.length, lineCount)

  const order = { ...basket, id: '17', cartId: 'cart', status: 'paid', discounts, total: lineCount * (price - saving) }
  const store = new MemoryStore()
  const outbox = new Outbox(scrip, store, { readOrder: async () => order, changedSince: async () => ({ items: [] }) })

  const settledDiscount = async () => {
    await store.mark(order.id)
    await outbox.drain()
    assert.equal((await store.get(order.id)).problem, null)

    return (await server.api('/v1/orders/17')).total_discount_amount ?? 0
  }
  assert.equal(await settledDiscount(), lineCount * saving)

  lines[0].returned = 1
  assert.equal(await settledDiscount(), (lineCount - 1) * saving)
}
