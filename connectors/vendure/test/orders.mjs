// What happens to an order after the sale.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { cartWith, merchant, offOf, ONCE, orderWith, staff, TEN_EUROS, TEN_PERCENT, unitsOf, VARIANTS } from './rig/people.mjs'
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

  it('15: items come back, with and without being cancelled: each is worth what she paid for it', async () => {
    await merchant.code('RETURNED', TEN_EUROS, ONCE)
    const order = await orderWith({ POT: 2, BOOK: 1 }, 'RETURNED')
    assert.equal(await merchant.uses('RETURNED'), 1)
    // Of 10.00 the pots have 8.01 and the book 1.99.
    await staff.refund(order.payments[0], 796, unitsOf(order, 'BOOK', 1))
    const known = await merchant.order(order)
    assert.equal(known.total_amount - known.returned_amount, order.totalWithTax - 796)
    await staff.cancel(order, unitsOf(order, 'BOOK', 1))
    const less = await staff.cancel(order, unitsOf(order, 'POT', 1))
    assert.equal(less.subTotalWithTax, 1599)
    assert.equal((await staff.edit(less, { updateShippingAddress: { city: 'Kiel' } })).totalWithTax, less.totalWithTax)
    assert.equal(await merchant.uses('RETURNED'), 1)
  })
}
