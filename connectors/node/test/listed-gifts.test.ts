import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { Cart, Line } from '../src'
import { openShop, paidOrder } from './shop'

const pots = (quantity: number): Line => ({ id: 'pots', productId: 'pot', quantity, amount: 2000 * quantity })
const mugs = (quantity: number): Line => ({ id: 'mugs', productId: 'mug', quantity, amount: 700 * quantity })
const gift: Line = { ...mugs(1), id: 'gift', giftOf: 'MUG' }

test("a paid unit of a gift's product gets the order's other discounts", async (t) => {
  const { server, scrip, settle } = await openShop(t)
  await server.api('/v1/vouchers/TENTH', { discount: { type: 'PERCENT', percent_off: 10 } })
  await server.api('/v1/vouchers/MUG', {
    discount: { type: 'UNIT', unit_off: 1, unit_type: 'mug', effect: 'ADD_NEW_ITEMS' },
  })

  let cart: Cart = { id: 'cart', currency: 'USD', codes: ['TENTH', 'MUG'], lines: [pots(2), gift] }
  let last = await scrip.quote(cart)

  const edits: [Line[], number][] = [
    [[pots(2), mugs(1), gift], 470],
    [[pots(3), mugs(1), gift], 670],
    [[pots(3), mugs(2), gift], 740],
    [[pots(3), gift], 600],
  ]
  for (const [lines, tenth] of edits) {
    await settle({ ...paidOrder('order', cart, last), cartId: 'cart' })

    cart = { ...cart, lines, placed: true, orderId: 'order' }
    last = await scrip.quote(cart, { last })

    const amounts = Object.fromEntries(last.discounts.map(({ code, amount }) => [code, amount]))
    assert.deepEqual([last.source, amounts, last.gifts.length], ['scrip', { TENTH: tenth, MUG: 700 }, 1])
  }
})
