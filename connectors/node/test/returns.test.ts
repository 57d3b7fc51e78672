import assert from 'node:assert/strict'
import { test } from 'node:test'
import { openShop, paidOrder } from './shop'

test("each return of a partly discounted line takes the shop's average", async (t) => {
  const { server, scrip, settle } = await openShop(t)
  const discount = { type: 'PERCENT', percent_off: 50, effect: 'APPLY_TO_ITEMS' }

  await server.api('/v1/campaigns', {
    name: 'Flash',
    campaign_type: 'PROMOTION',
    automatic: true,
    limits: [{ scope: 'per_campaign', units: 2 }],
    promotion: { tiers: [{ name: 'Flash', action: { discount } }] },
  })

  const shoes = { id: '1', productId: 'shoe', quantity: 4, amount: 40_000 }
  const cart = { id: 'cart', currency: 'USD', lines: [shoes], automaticPromotions: true, paying: true }
  const order = { ...paidOrder('17', cart, await scrip.quote(cart)), cartId: cart.id }

  for (let kept = shoes.quantity; kept >= 0; kept--) {
    const stored = await settle({ ...order, lines: [{ ...shoes, returned: shoes.quantity - kept }] })
    const paid = Number(stored.total_amount) - Number(stored.returned_amount ?? 0)

    assert.deepEqual([paid, stored.total_discount_amount], [kept * 7500, kept * 2500], `${kept} kept`)
  }
})

test('keepCodesOfCancelled keeps a code used, although Scrip rolls back the cancellation', async (t) => {
  const { server, scrip, settle } = await openShop(t, { keepCodesOfCancelled: true })
  await server.api('/v1/vouchers/TEN', { discount: { type: 'PERCENT', percent_off: 10 } })

  const cart = {
    id: 'cart',
    currency: 'USD',
    lines: [{ id: '1', productId: 'shoe', quantity: 1, amount: 10_000 }],
    codes: ['TEN'],
  }
  const order = { ...paidOrder('17', cart, await scrip.quote(cart)), cartId: cart.id }
  await settle(order)

  const {
    status,
    refunded_amount: refunded,
    total_discount_amount: discount,
  } = await settle({ ...order, status: 'cancelled' })
  assert.deepEqual([status, refunded, discount], ['CANCELED', 9000, 1000])
})

for (const codes of [[], ['TEN']]) {
  test(`goodwill is recorded once, and lowered if its goods come back: ${codes.length} codes`, async (t) => {
    const { server, scrip, settle } = await openShop(t)
    await server.api('/v1/vouchers/TEN', { discount: { type: 'AMOUNT', amount_off: 1000 } })

    const shoes = { id: '1', productId: 'shoe', quantity: 2, amount: 10_000 }
    const cart = { id: 'cart', currency: 'USD', lines: [shoes], codes }
    const order = { ...paidOrder('17', cart, await scrip.quote(cart)), cartId: cart.id }
    const half = order.total / 2

    for (const [goodwill, returned, refunded] of [
      [300, 0, 300],
      [300, 0, 300],
      [300 + half, 0, 300 + half],
      [300, 1, 300 + half],
      [300, 2, order.total],
    ]) {
      const stored = await settle({ ...order, goodwill, lines: [{ ...shoes, returned }] })

      assert.deepEqual([stored.paid_amount, stored.refunded_amount], [order.total, refunded])
    }
  })
}

test("a change keeps the goodwill that Scrip's own users have given", async (t) => {
  const { server, settle } = await openShop(t)

  const shoes = { id: '1', productId: 'shoe', quantity: 2, amount: 10_000 }
  const order = { ...paidOrder('17', { currency: 'USD', lines: [shoes] }, { discounts: [] }), goodwill: 300 }

  await settle(order)
  await server.api('/v1/orders/17/returns', { amount: 200 })

  const stored = await settle({ ...order, lines: [{ ...shoes, returned: 1 }] })

  assert.deepEqual([stored.paid_amount, stored.refunded_amount], [10_000, 5500])
})

test('an order without codes follows edits that undo each other', async (t) => {
  const { settle } = await openShop(t)

  for (const quantity of [2, 1, 2, 1, 3, 2]) {
    const lines = [{ id: '1', productId: 'shoe', quantity, amount: quantity * 5000 }]
    const stored = await settle(paidOrder('17', { currency: 'USD', lines }, { discounts: [] }))

    assert.equal(Number(stored.paid_amount) - Number(stored.refunded_amount), quantity * 5000)
  }
})
