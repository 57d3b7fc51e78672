import assert from 'node:assert/strict'
import { it } from 'node:test'
import { cartWith, FREE_SHIPPING, merchant, ONCE, staff, SURCHARGE, TEN_PERCENT, unitsOf } from './rig/people.mjs'
import { scrip, webhook } from './rig/world.mjs'

export function cards() {
  it('8: a card with a PIN pays everything', async () => {
    await merchant.card('CARD-0008', 5000, { pin: '4711' })
    const shopper = await cartWith({ POT: 1 })
    await shopper.toPayment()
    assert.match((await shopper.payByCard('CARD-0008')).paymentErrorMessage, /PIN/)
    assert.match((await shopper.payByCard('HELLO')).paymentErrorMessage, /not a gift card/)
    const order = await shopper.payByCard('CARD-0008', '4711')
    assert.deepEqual([order.state, order.payments.find(({ state }) => state === 'Settled').metadata], ['PaymentSettled', { public: { card: '…0008' } }])
    assert.equal(await merchant.balance('CARD-0008'), 5000 - 1999 - 490)
  })

  it('6: the other payment fails: the card keeps its money, and the next attempt asks for the right rest', async () => {
    await merchant.card('CARD-0006', 1000)
    const shopper = await cartWith({ POT: 1 }, 'HELLO')
    assert.match((await shopper.type('CARD-0006')).message, /gift card/)
    await shopper.toPayment()
    await shopper.payByCard('CARD-0006')
    await shopper.pay({ state: 'Declined' })
    assert.equal(await merchant.balance('CARD-0006'), 1000)
    const order = await shopper.pay()
    assert.equal(order.payments.find(({ method, state }) => method === 'provider' && state === 'Settled').amount, 1799 + 490 - 1000)
    assert.equal(await merchant.balance('CARD-0006'), 0)
  })

  it('a card is free again when she goes back to the cart, and one that was spent meanwhile does not pay', async () => {
    await merchant.card('CARD-TWICE', 1000)
    const [first, second] = await Promise.all([1, 2].map(async () => (await cartWith({ POT: 1 })).toPayment()))
    await first.payByCard('CARD-TWICE')
    assert.equal((await second.payByCard('CARD-TWICE')).errorCode, 'PAYMENT_DECLINED_ERROR')
    await first.go('AddingItems')
    const { code } = await second.payByCard('CARD-TWICE')
    await merchant.lapse({ code: `${code}:card:${code}-card-1` })
    await first.go('ArrangingPayment')
    await first.payByCard('CARD-TWICE')
    await first.pay()
    assert.match((await second.pay()).paymentErrorMessage, /^…WICE: /)
    assert.deepEqual((await second.pay()).payments.filter(({ state }) => state === 'Settled').map(({ amount }) => amount), [1999 + 490])
    assert.equal(await merchant.balance('CARD-TWICE'), 0)
  })

  it('7: of a refund the provider and each card get their own part', async () => {
    await merchant.card('CARD-0071', 2500)
    await merchant.card('CARD-0072', 500)
    const order = await (await cartWith({ POT: 2, BOOK: 2 }, 'HELLO')).checkOut('CARD-0071', 'CARD-0072')
    const [card, money] = [order.payments.find(({ amount }) => amount === 2500), order.payments.find(({ method }) => method === 'provider')]
    assert.equal(await merchant.balance('CARD-0071'), 0)
    await staff.cancel(order, unitsOf(order, 'POT', 1))
    await staff.refund(money, 1000, unitsOf(order, 'POT', 1))
    assert.equal(await merchant.balance('CARD-0071'), 0)
    await staff.refund(card, 799, unitsOf(order, 'POT', 1))
    assert.deepEqual([await merchant.balance('CARD-0071'), await merchant.balance('CARD-0072')], [799, 0])
  })

  it('staff lower a quantity whose discount has odd cents: the card gets its refund', async () => {
    await merchant.card('CARD-LESS', 5000)
    const order = await (await cartWith({ TEA: 3 }, 'HELLO')).checkOut('CARD-LESS')
    const edited = await staff.edit(order, { adjustOrderLines: unitsOf(order, 'TEA', 2) })
    assert.ok(edited.totalWithTax < order.totalWithTax)
    assert.equal(await merchant.balance('CARD-LESS'), 5000 - edited.totalWithTax)
  })

  it('the only item comes back, and the shop keeps the shipping: the card gets the item', async () => {
    await merchant.card('CARD-SENT', 5000)
    const order = await (await cartWith({ POT: 1 }, 'HELLO')).checkOut('CARD-SENT')
    await staff.ship(order)
    assert.equal((await staff.cancel(order, unitsOf(order, 'POT', 1))).state, 'Cancelled')
    await staff.refund(order.payments[0], order.subTotalWithTax)
    assert.equal(await merchant.balance('CARD-SENT'), 5000 - order.shippingWithTax)
  })

  it('the only item comes back, and its shipping was free: the code stays used, and the card gets what staff refund', async () => {
    await merchant.card('CARD-FREE', 5000)
    await merchant.code('SENT-FREE', FREE_SHIPPING, ONCE)
    const order = await (await cartWith({ POT: 1 }, 'SENT-FREE')).checkOut('CARD-FREE')
    await staff.ship(order)
    assert.equal((await staff.cancel(order, unitsOf(order, 'POT', 1))).totalWithTax, 0)
    assert.deepEqual([await merchant.balance('CARD-FREE'), await merchant.uses('SENT-FREE')], [5000 - order.totalWithTax, 1])
    await staff.refund(order.payments[0], order.totalWithTax)
    assert.deepEqual([await merchant.balance('CARD-FREE'), await merchant.uses('SENT-FREE')], [5000, 1])
  })

  it('a shipped order with a surcharge is cancelled with its shipping: the code is free, and the card is refilled once', async () => {
    await merchant.card('CARD-WRAP', 3000)
    await merchant.code('WRAPPED', TEN_PERCENT, ONCE)
    const order = await (await cartWith({ POT: 3 }, 'WRAPPED')).checkOut('CARD-WRAP')
    const card = order.payments.find(({ method }) => method === 'gift-card')
    await staff.ship(await staff.edit(order, { surcharges: [SURCHARGE] }))
    await staff.refund(card, 500)
    assert.equal(await merchant.balance('CARD-WRAP'), 500)
    assert.equal((await staff.cancel(order)).totalWithTax, SURCHARGE.price)
    assert.deepEqual([(await merchant.order(order)).status, await merchant.uses('WRAPPED'), await merchant.balance('CARD-WRAP')], ['CANCELED', 0, 3000])
    await staff.refund(card, 2500)
    assert.equal(await merchant.balance('CARD-WRAP'), 3000)
  })

  it('5: cancelled by staff, by the provider and in Scrip, and refunded: the card is credited once', async () => {
    await merchant.card('CARD-0005', 1500)
    const order = await (await cartWith({ POT: 1 }, 'HELLO')).checkOut('CARD-0005')
    assert.equal(await merchant.balance('CARD-0005'), 0)
    await staff.cancel(order)
    await webhook({ orderId: order.id, cancel: true })
    await scrip.api('orders', { source_id: order.code, status: 'CANCELED' })
    assert.equal(await merchant.balance('CARD-0005'), 1500)
    await staff.refund(order.payments.find(({ method }) => method === 'gift-card'), 1500)
    assert.equal(await merchant.balance('CARD-0005'), 1500)
  })
}
