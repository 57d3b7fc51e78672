import assert from 'node:assert/strict'
import { test } from 'node:test'
import { openShop, paidOrder } from './shop'

const cheese = { id: '1', productId: 'cheese', quantity: 2.5, amount: 6000 }
const empties = { id: '2', productId: 'empties', quantity: 3, amount: -330 }

for (const automaticPromotions of [true, false]) {
  test(`weighed goods and a returned deposit are sold and returned, automatic promotions ${automaticPromotions}`, async (t) => {
    const { server, scrip, settle } = await openShop(t)
    await server.api('/v1/vouchers/KILO', { discount: { type: 'FIXED', fixed_amount: 1800, effect: 'APPLY_TO_ITEMS' } })

    const cart = { id: 'cart', currency: 'USD', lines: [cheese, empties], codes: ['KILO'], automaticPromotions }
    const quote = await scrip.quote(cart)
    assert.deepEqual([quote.source, quote.discounts[0]?.lines], ['scrip', { 1: 1500 }])

    const order = { ...paidOrder('17', cart, quote), cartId: cart.id }

    for (const [returned, toPay] of [
      [0, 4170],
      [0.35, 3540],
      [0.5, 3270],
    ]) {
      const stored = await settle({ ...order, lines: [{ ...cheese, returned }, empties] })

      assert.equal(Number(stored.total_amount) - Number(stored.returned_amount ?? 0), toPay, `${returned} kg returned`)
    }

    const stored = await settle({ ...order, lines: [{ ...cheese, returned: 2.5 }, empties] })
    assert.equal(stored.total_discount_amount, 0)
  })
}
