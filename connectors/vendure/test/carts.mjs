// From the typed code to the payment. A number names one of 22 situations from public reports about shops.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { cartWith, FREE_SHIPPING, literal, merchant, offOf, ONCE, orderWith, Shopper, staff, TEN_EUROS, TEN_PERCENT, unitsOf } from './rig/people.mjs'
import { scrip, webhook } from './rig/world.mjs'

const skusOf = (order) => Object.fromEntries(order.lines.map((line) => [line.productVariant.sku, line.quantity]))

export function carts() {
  it('1: of those who type the last use at the same moment one has it', async () => {
    await merchant.code('LAST', TEN_EUROS, ONCE)
    const shoppers = await Promise.all([1, 2, 3].map(() => cartWith({ POT: 1 })))
    const answers = await Promise.all(shoppers.map((shopper) => shopper.type('LAST')))
    assert.deepEqual(answers.map((answer) => answer.errorCode).sort(), ['COUPON_CODE_INVALID_ERROR', 'COUPON_CODE_INVALID_ERROR', undefined])
  })

  it('1: of two who pay with the last use at the same moment the other learns it before she pays', async () => {
    await merchant.code('LAST-2', TEN_EUROS, ONCE)
    const slow = await (await cartWith({ POT: 1 }, 'LAST-2')).toPayment()
    await merchant.lapse(await slow.cart())
    const quick = await (await cartWith({ POT: 1 }, 'LAST-2')).toPayment()
    const [refused, paid] = await Promise.all([slow.pay(), quick.pay()])
    assert.deepEqual([refused.errorCode, offOf(paid)], ['COUPON_REMOVED_DURING_CHECKOUT_ERROR', { 'LAST-2': 1000 }])
    assert.deepEqual((await slow.cart()).payments, [])
    assert.equal(await merchant.uses('LAST-2'), 1)
  })

  it('2, 3, 11: typed in other capitals, left at the payment page, declined, and paid: one redemption', async () => {
    await merchant.code('TOMORROW', TEN_EUROS, ONCE)
    const shopper = await cartWith({ POT: 1 })
    assert.deepEqual(offOf(await shopper.type(' ToMorrow ')), { ToMorrow: 1000 })
    assert.deepEqual((await shopper.type('TOMORROW')).couponCodes, ['ToMorrow'])
    await shopper.toPayment()
    await merchant.lapse(await shopper.cart())
    assert.equal((await shopper.pay({ state: 'Declined' })).errorCode, 'PAYMENT_DECLINED_ERROR')
    assert.equal(await merchant.uses('TOMORROW'), 0)
    assert.deepEqual(offOf(await shopper.pay()), { ToMorrow: 1000 })
    assert.equal(await merchant.uses('TOMORROW'), 1)
  })

  it('9, 10: with tax on top of the prices, lines and shipping add up to what the provider gets and Scrip has', async (t) => {
    await staff.channel({ pricesIncludeTax: false })
    t.after(() => staff.channel({ pricesIncludeTax: true }))
    const order = await orderWith({ LAMP: 1, POT: 3 }, 'HELLO')
    // 33.33 less 3.33 with 25 %, and 59.97 less 6.00 with 19 %, which is 64.2243.
    assert.deepEqual(order.lines.map((line) => line.proratedLinePriceWithTax).sort(), [3750, 6422])
    assert.equal(order.payments[0].amount, 3750 + 6422 + 583)
    assert.equal((await merchant.order(order)).total_amount, 3750 + 6422 + 583)
  })

  it('12: a guest signs in and has an older cart: her code stays, and her gift stays one', async () => {
    await merchant.code('SIGN-IN', TEN_PERCENT, ONCE)
    await merchant.code('WELCOME-MUG', { type: 'UNIT', unit_off: 1, unit_type: 'MUG', effect: 'ADD_NEW_ITEMS' }, ONCE)
    const earlier = new Shopper()
    await earlier.register()
    await (await earlier.signIn()).add({ BOOK: 1 })
    const guest = Object.assign(await cartWith({ POT: 1 }, 'SIGN-IN', 'WELCOME-MUG'), { email: earlier.email })
    const order = await (await guest.signIn()).checkOut()
    assert.deepEqual([skusOf(order), offOf(order)], [{ BOOK: 1, POT: 1, MUG: 1 }, { 'SIGN-IN': 299, 'WELCOME-MUG': 700 }])
    assert.equal(await merchant.uses('SIGN-IN'), 1)
  })

  it('13: the code ends between cart and payment: she is told, and decides', async () => {
    await merchant.code('ENDING', TEN_EUROS)
    const shopper = await (await cartWith({ POT: 1 }, 'ENDING')).toPayment()
    await scrip.api('vouchers/ENDING', { expiration_date: '2020-01-01T00:00:00Z' }, 'PUT')
    const told = await shopper.pay()
    assert.equal(told.errorCode, 'COUPON_REMOVED_DURING_CHECKOUT_ERROR')
    assert.match(told.message, /^ENDING: .*(expired|ended)/)
    const order = await shopper.pay()
    assert.deepEqual([order.state, order.subTotalWithTax, order.couponCodes], ['PaymentSettled', 1999, []])
  })

  it('16, 17: free shipping typed before the address is free later, and goes with a word in another country', async () => {
    await merchant.code('SHIPPING', FREE_SHIPPING)
    assert.equal((await orderWith({ TEA: 1 }, 'SHIPPING')).totalWithTax, 453)

    await merchant.code('INLAND', FREE_SHIPPING, await merchant.rule({ name: 'order.metadata', property: 'country', conditions: { $is_not: ['CH'] } }))
    const shopper = await cartWith({ TEA: 1 })
    await shopper.shipTo('DE')
    await shopper.type('INLAND')
    assert.equal((await (await shopper.prepare()).cart()).shippingWithTax, 0)
    await shopper.shipTo('CH')
    const cart = await shopper.cart()
    assert.deepEqual([cart.shippingWithTax, cart.scripNotices.map(({ code }) => code)], [490, ['INLAND']])
    assert.equal((await shopper.go('ArrangingPayment')).transitionError, `INLAND: ${cart.scripNotices[0].message}`)
    assert.deepEqual((await shopper.go('ArrangingPayment')).couponCodes, [])
  })

  it('18: in another currency a code takes off its amount in that, or says why not', async () => {
    await merchant.code('YEN', { ...TEN_EUROS, currency: 'EUR', amounts: [{ currency: 'JPY', amount_off: 800 }] })
    const shopper = await cartWith({ POT: 1 }, 'YEN')
    const switchTo = async (currency) => {
      await shopper.must(`setCurrencyCodeForOrder(currencyCode: ${currency})`)
      shopper.query = `currencyCode=${currency}`
      return shopper.cart()
    }
    const dollars = await switchTo('USD')
    assert.deepEqual([dollars.totalWithTax, dollars.scripNotices[0].key], [2500, 'currency_mismatch'])
    // Vendure counts hundredths of yen, and Scrip whole ones.
    assert.deepEqual(offOf(await switchTo('JPY')), { YEN: 80000 })
    assert.equal((await merchant.order(await shopper.checkOut())).total_discount_amount, 800)
  })

  it('19: staff take an order by phone, with a code', async () => {
    await merchant.code('PHONE', TEN_EUROS, ONCE)
    const draft = await staff.ask('mutation { createDraftOrder { id } }')
    const of = `orderId: ${draft.id}`
    await staff.must(`addItemToDraftOrder(${of}, input: { productVariantId: 1, quantity: 1 })`)
    await staff.must(`applyCouponCodeToDraftOrder(${of}, couponCode: "PHONE")`)
    await staff.must(`setCustomerForDraftOrder(${of}, input: { emailAddress: "caller@example.com", firstName: "A", lastName: "Caller" })`)
    await staff.must(`setDraftOrderShippingMethod(${of}, shippingMethodId: 1)`)
    await staff.move(draft, 'ArrangingPayment')
    await staff.payByHand(draft)
    assert.deepEqual(offOf(await staff.order(draft)), { PHONE: 1000 })
    assert.equal(await merchant.uses('PHONE'), 1)
  })

  it('20: the provider reports money: if the shop fails nothing is taken, and a code that has ended does not keep the order open', async () => {
    await merchant.code('REPORTED', TEN_EUROS, ONCE)
    const cart = await (await (await cartWith({ POT: 1 }, 'REPORTED')).prepare()).cart()
    assert.equal(await webhook({ orderId: cart.id, fail: true }), 'The shop cannot close the order.')
    assert.deepEqual([await merchant.uses('REPORTED'), (await staff.order(cart)).payments], [0, []])
    await scrip.api('vouchers/REPORTED', { active: false }, 'PUT')
    assert.equal(await webhook({ orderId: cart.id }), 'PaymentSettled')
    assert.equal((await staff.order(cart)).payments[0].amount, cart.totalWithTax)
    assert.equal((await merchant.order(cart)).total_amount, cart.totalWithTax)
  })

  it('21: once for each customer holds for a guest with the same address', async () => {
    await merchant.code('ONE-EACH', TEN_EUROS, { redemption: { quantity: null, per_customer: 1 } })
    const [first, second] = await Promise.all(['twice@example.com', 'Twice@Example.com'].map((email) => new Shopper(email).add({ POT: 1 })))
    await first.name()
    await first.type('ONE-EACH')
    await first.checkOut()
    assert.equal(await merchant.uses('ONE-EACH'), 1)
    await second.name()
    assert.equal((await second.type('ONE-EACH')).errorCode, 'COUPON_CODE_INVALID_ERROR')
  })

  it('a gift comes with its minimum and goes with it, beside the same item that she buys', async () => {
    const from = await merchant.rule({ name: 'order.amount', conditions: { $more_than_or_equal: [4000] } })
    await merchant.code('MUG', { type: 'UNIT', unit_off: 1, unit_type: 'MUG', effect: 'ADD_NEW_ITEMS' }, from)
    const shopper = await cartWith({ POT: 2, MUG: 1 })
    const cart = await shopper.type('MUG')
    assert.deepEqual([skusOf(cart), cart.totalWithTax], [{ POT: 2, MUG: 2 }, 4698])
    const less = await shopper.change(`adjustOrderLine(orderLineId: ${unitsOf(cart, 'POT')[0].orderLineId}, quantity: 1)`)
    assert.deepEqual([skusOf(less), less.totalWithTax], [{ POT: 1, MUG: 1 }, 2699])
    const order = await (await shopper.add({ POT: 1 })).checkOut()
    assert.deepEqual([skusOf(order), offOf(order)], [{ POT: 2, MUG: 2 }, { MUG: 700 }])
  })

  it("the shop's own code comes first, and Scrip takes off what it leaves", async () => {
    const actions = [{ code: 'order_percentage_discount', arguments: [{ name: 'discount', value: '50' }] }]
    await staff.must(`createPromotion(input: { enabled: true, couponCode: "OWN", conditions: [], actions: ${literal(actions)}, translations: [{ languageCode: en, name: "Own" }] })`)
    assert.deepEqual(offOf(await orderWith({ MUG: 10 }, 'HELLO', 'OWN')), { Own: 3500, HELLO: 350 })
  })

  it('a refusal is a sentence in her language, and a code that she takes out is free for others', async () => {
    await merchant.code('FREED', TEN_EUROS, ONCE)
    const [first, second] = [await cartWith({ POT: 1 }, 'FREED'), await cartWith({ POT: 1 })]
    for (const typed of ['', 'A,B', 'x'.repeat(500), '<b>"{nothing}"</b>']) assert.equal((await second.type(typed)).errorCode, 'COUPON_CODE_INVALID_ERROR')
    second.query = 'languageCode=de'
    assert.match((await second.type('FREED')).message, /Dieser Code/)
    assert.equal((await first.ask('mutation { removeCouponCode(couponCode: "freed") { totalWithTax } }')).totalWithTax, 1999)
    assert.deepEqual(offOf(await second.type('FREED')), { FREED: 1000 })
  })
}
