// What happens to an order after the sale.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { A_MUG, askedAgain, cartWith, merchant, offOf, ONCE, orderWith, staff, SURCHARGE, TEN_EUROS, TEN_PERCENT, unitsOf, VARIANTS } from './rig/people.mjs'
import { scrip, webhook } from './rig/world.mjs'

export function orders() {
  it('4: the provider cancels an order that it had authorized: the code is free again', async () => {
    await merchant.code('AUTHORIZED', TEN_EUROS, ONCE)
    const order = await (await (await cartWith({ POT: 1 }, 'AUTHORIZED')).toPayment()).pay({ state: 'Authorized' })
    assert.deepEqual([await merchant.uses('AUTHORIZED'), (await merchant.order(order)).status], [1, 'CREATED'])
    assert.equal(await webhook({ orderId: order.id, cancel: true }), 'Cancelled')
    assert.deepEqual([await merchant.uses('AUTHORIZED'), (await merchant.order(order)).status], [0, 'CANCELED'])
  })

  it('14: staff add an item to a paid order: a code that may be used once stays', async () => {
    await merchant.code('EDITED', TEN_EUROS, ONCE)
    const order = await orderWith({ POT: 2 }, 'EDITED')
    assert.equal(await merchant.uses('EDITED'), 1)
    const edited = await staff.edit(order, { addItems: [{ productVariantId: VARIANTS.BOOK, quantity: 1 }], couponCodes: ['EDITED'] })
    assert.deepEqual([edited.totalWithTax - order.totalWithTax, offOf(edited)], [995, { EDITED: 1000 }])
    assert.equal((await merchant.order(order)).total_amount, edited.totalWithTax)
  })

  it('an exchange has the terms of the day of the sale', async () => {
    await merchant.code('EXCHANGE', TEN_PERCENT, ONCE)
    const order = await orderWith({ POT: 3 }, 'EXCHANGE')
    assert.equal(await merchant.uses('EXCHANGE'), 1)
    await scrip.api('vouchers/EXCHANGE', { active: false }, 'PUT')
    const edited = await staff.edit(order, { adjustOrderLines: unitsOf(order, 'POT', 2), addItems: [{ productVariantId: VARIANTS.MUG, quantity: 1 }] })
    assert.deepEqual([edited.subTotalWithTax, offOf(edited)], [4698 - 470, { EXCHANGE: 470 }])
  })

  it('staff give a paid order another code; a refused one and a dry run change nothing', async () => {
    await merchant.code('BEFORE', TEN_PERCENT, ONCE)
    await merchant.code('AFTER', TEN_EUROS, ONCE)
    const order = await orderWith({ POT: 2 }, 'BEFORE')
    assert.equal(await merchant.uses('BEFORE'), 1)
    await staff.move(order, 'Modifying')
    assert.equal((await staff.modify(order, { couponCodes: ['NO-SUCH-CODE'] })).errorCode, 'COUPON_CODE_INVALID_ERROR')
    assert.deepEqual(offOf(await staff.modify(order, { couponCodes: ['AFTER'], dryRun: true })), { AFTER: 1000 })
    assert.deepEqual([await merchant.uses('BEFORE'), await merchant.uses('AFTER')], [1, 0])
    await staff.move(order, 'PaymentSettled')
    await staff.edit(order, { couponCodes: ['AFTER'] })
    assert.deepEqual([await merchant.uses('BEFORE'), await merchant.uses('AFTER')], [0, 1])
  })

  it('staff add a gift code: it is refused without its gift, and makes it free with it', async () => {
    await merchant.code('LATE-MUG', A_MUG, ONCE)
    await merchant.code('TWO-MUGS', { ...A_MUG, unit_off: 2, effect: 'ADD_MISSING_ITEMS' })
    const order = await orderWith({ POT: 2 }, 'HELLO')
    await merchant.order(order)
    const [couponCodes, addItems] = [['HELLO', 'LATE-MUG'], [{ productVariantId: VARIANTS.MUG, quantity: 1 }]]
    await staff.move(order, 'Modifying')
    assert.match((await staff.modify(order, { couponCodes })).message, /^LATE-MUG gives 1 × "MUG", which is not in the order/)
    assert.match((await staff.modify(order, { couponCodes: ['TWO-MUGS'], addItems })).message, /^TWO-MUGS gives 2 × "MUG"/)
    await staff.move(order, 'PaymentSettled')
    assert.deepEqual([(await staff.order(order)).couponCodes, await merchant.uses('LATE-MUG')], [['HELLO'], 0])

    const given = await staff.edit(order, { couponCodes, addItems })
    assert.deepEqual([given.totalWithTax, offOf(given), await merchant.uses('LATE-MUG')], [order.totalWithTax, { 'HELLO': 400, 'LATE-MUG': 700 }, 1])
    assert.equal((await merchant.order(order)).total_discount_amount, 1100)
    const more = await staff.edit(given, { addItems })
    assert.deepEqual(offOf(more), { 'HELLO': 470, 'LATE-MUG': 700 })
  })

  it('staff remove a gift code: its gift stays and has its price, until the code comes back', async () => {
    await merchant.code('MUG-GOES', A_MUG, ONCE)
    const order = await orderWith({ POT: 1 }, 'MUG-GOES')
    assert.equal(await merchant.uses('MUG-GOES'), 1)
    const charged = await staff.edit(order, { couponCodes: [] })
    assert.deepEqual([charged.totalWithTax, await merchant.uses('MUG-GOES')], [order.totalWithTax + 700, 0])
    const free = await staff.edit(charged, { couponCodes: ['MUG-GOES'], refunds: [{ paymentId: order.payments[0].id, amount: 700 }] })
    assert.deepEqual([free.totalWithTax, await merchant.uses('MUG-GOES')], [order.totalWithTax, 1])
  })

  it('while Scrip is away, an edit is refused if its discount would have to be computed anew', async () => {
    await merchant.code('WAITS', TEN_EUROS)
    const order = await orderWith({ POT: 2, LAMP: 1 }, 'WAITS', 'HELLO')
    const plain = await orderWith({ POT: 2 }, 'WAITS')
    assert.equal(await merchant.uses('WAITS'), 2)
    const less = { adjustOrderLines: unitsOf(order, 'LAMP', 0) }
    scrip.away = true
    try {
      await staff.move(order, 'Modifying')
      for (const input of [less, { adjustOrderLines: unitsOf(order, 'POT', 3) }, { couponCodes: ['HELLO'] }, { shippingMethodIds: [1] }]) {
        const { message } = await staff.modify(order, { ...input, refunds: [{ paymentId: order.payments[0].id }] })
        assert.match(message, /^Scrip is unavailable.*Nothing was changed/, JSON.stringify(input))
      }
      await staff.move(order, 'PaymentSettled')
      const same = await staff.order(order)
      assert.deepEqual([same.totalWithTax, offOf(same), same.payments[0].refunds], [order.totalWithTax, offOf(order), []])

      const moved = await staff.edit(plain, { updateShippingAddress: { city: 'Kiel' }, surcharges: [SURCHARGE] })
      assert.deepEqual([moved.totalWithTax, offOf(moved)], [plain.totalWithTax + SURCHARGE.price, { WAITS: 1000 }])
      // Without a code there is nothing to ask.
      assert.equal((await staff.edit(moved, { couponCodes: [] })).totalWithTax, moved.totalWithTax + 1000)
    } finally {
      scrip.away = false
    }
    await askedAgain()
    assert.deepEqual(offOf(await staff.edit(order, less)), { WAITS: 1000, HELLO: 300 })
  })

  it('15: items leave the order when they are cancelled, each with what she paid for it, and not when they are refunded', async () => {
    await merchant.code('RETURNED', TEN_EUROS, ONCE)
    const order = await orderWith({ POT: 2, BOOK: 1 }, 'RETURNED')
    assert.equal(await merchant.uses('RETURNED'), 1)
    // Of 10.00 the pots have 8.01 and the book 1.99.
    await staff.refund(order.payments[0], 796, unitsOf(order, 'BOOK', 1))
    assert.equal((await merchant.order(order)).total_amount, order.totalWithTax)
    await staff.cancel(order, unitsOf(order, 'BOOK', 1))
    assert.equal((await merchant.order(order)).total_amount, order.totalWithTax - 796)
    const less = await staff.cancel(order, unitsOf(order, 'POT', 1))
    assert.equal(less.subTotalWithTax, 1599)
    assert.equal((await staff.edit(less, { updateShippingAddress: { city: 'Kiel' } })).totalWithTax, less.totalWithTax)
    assert.equal(await merchant.uses('RETURNED'), 1)
  })

  it('a refund without items is goodwill, until items are cancelled for it', async () => {
    const order = await orderWith({ POT: 2 })
    const pot = order.lines[0].proratedUnitPriceWithTax
    const cash = async () => {
      const { total_amount: total, refunded_amount: refunded } = await merchant.order(order)

      return [total, refunded]
    }

    await staff.refund(order.payments[0], 300)
    assert.deepEqual(await cash(), [order.totalWithTax - 300, 300])

    await staff.refund(order.payments[0], pot)
    await staff.cancel(order, unitsOf(order, 'POT', 1))
    assert.deepEqual(await cash(), [order.totalWithTax - 300 - pot, 300 + pot])
  })

  it('an edit after a return restores a fixed amount in full, unless the order is repriced as sold', async () => {
    await merchant.code('ANEW', TEN_EUROS)
    const order = await orderWith({ POT: 2, LAMP: 1 }, 'ANEW')
    const left = await staff.cancel(order, unitsOf(order, 'LAMP', 1))
    assert.deepEqual(offOf(left), { ANEW: 545 })
    await staff.refund(order.payments[0], order.totalWithTax - left.totalWithTax)
    await merchant.order(order)
    assert.deepEqual(offOf(await staff.edit(left, { adjustOrderLines: unitsOf(order, 'POT', 1) })), { ANEW: 545 })
  })

  it('a card has all its money back, and equal refunds go to the other payment: each pot that is cancelled leaves once', async () => {
    await merchant.card('CARD-EQUAL', 1799)
    const order = await (await cartWith({ POT: 4 }, 'HELLO')).checkOut('CARD-EQUAL')
    for (const [at, method] of ['gift-card', 'provider', 'provider'].entries()) {
      await staff.refund(order.payments.find((payment) => payment.method === method), 1799, unitsOf(order, 'POT', 1))
      const left = await staff.cancel(order, unitsOf(order, 'POT', 1))
      const { items: [pots], total_amount: total, total_discount_amount: off, returned_amount: returned } = await merchant.order(order)
      assert.deepEqual([pots.quantity, total, off, returned], [3 - at, left.totalWithTax, offOf(left).HELLO, undefined])
    }
    assert.equal(await merchant.balance('CARD-EQUAL'), 1799)
  })

  it('items are cancelled before the card has its refund: the order costs the same on both sides', async () => {
    await merchant.card('CARD-OVER', 10_000)
    const order = await (await cartWith({ POT: 3 }, 'HELLO')).checkOut('CARD-OVER')
    const left = await staff.cancel(order, unitsOf(order, 'POT', 2))
    for (const [refund, balance] of [[1000, 4113], [2598, 5113], [0, 7711]]) {
      const known = await merchant.order(order)
      assert.deepEqual([known.amount, known.applied_payment_amount, known.total_amount], [1999 + 490, left.totalWithTax, 0])
      assert.equal(await merchant.balance('CARD-OVER'), balance)
      if (refund) await staff.refund(order.payments[0], refund)
    }
  })

  it('an order is placed and cancelled while Scrip is away: it arrives with its lines, and their names', async () => {
    const shopper = await (await cartWith({ POT: 2, TEA: 1 }, 'HELLO')).toPayment()
    scrip.away = true
    const order = await shopper.pay()
    await staff.cancel(order).finally(() => (scrip.away = false))
    const { status, amount, items } = await merchant.order(order)
    assert.deepEqual([status, amount], ['CANCELED', 3998 + 453 + 490])
    assert.deepEqual(items.map((item) => [item.product?.name ?? item.product_id, item.quantity]).sort(), [['Green tea', 1], ['Pot', 2], ['prod_5h1pp1ng', 1]])
    await askedAgain()
  })

  it('a code in full-width letters is the same code, in the cart and when staff edit the order', async () => {
    await merchant.code('WIDE', TEN_PERCENT)
    const shopper = await cartWith({ POT: 1 }, 'WIDE')
    assert.deepEqual(offOf(await shopper.type('ＷＩＤＥ')), { WIDE: 200 })
    const order = await orderWith({ POT: 1 }, 'ＷＩＤＥ')
    assert.equal(await merchant.uses('WIDE'), 1)
    assert.deepEqual(offOf(await staff.edit(order, { adjustOrderLines: unitsOf(order, 'POT', 2) })), { ＷＩＤＥ: 400 })
  })
}
