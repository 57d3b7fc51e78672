// Vendure's own Stripe and Mollie plugins, and reservations that expire or are never confirmed.
import assert from 'node:assert/strict'
import { afterEach, it } from 'node:test'
import { askedAgain, cartWith, FREE_SHIPPING, merchant, ONCE, staff, TEN_PERCENT } from './rig/people.mjs'
import { until } from './rig/processes.mjs'
import { scrip, settled, stripe, world } from './rig/world.mjs'

const createIntent = async (shopper) => stripe.intent(await shopper.ask('mutation { createStripePaymentIntent }'))
const paymentsOf = (order) => Object.fromEntries(order.payments.filter(({ state }) => state === 'Settled').map(({ method, amount }) => [method, amount]))
const reservedUses = async (code) => (await scrip.api(`vouchers/${code}`)).redemption.locked_quantity

async function pay(intent) {
  await stripe.notify(stripe.confirm(intent), `http://127.0.0.1:${world.port}/payments/stripe`)
  return staff.order({ id: intent.metadata.orderId })
}

/** Asserts that the admin page lists the order, and dismisses it. */
async function dismiss({ code }) {
  const listed = async () => {
    await settled()
    return (await staff.ask('{ scripOutbox { problems { orderCode } } }')).problems.some(({ orderCode }) => orderCode === code)
  }
  assert.equal(await listed(), true)
  await staff.ask(`mutation { retryScripOrder(orderCode: "${code}") }`)
  assert.equal(await listed(), false)
}

export function payments() {
  afterEach(() => Object.assign(scrip, { away: false, meanwhile: undefined }))

  it('Stripe charges only what a gift card leaves', async () => {
    await merchant.card('CARD-REST', 3000)
    const shopper = await (await cartWith({ POT: 3 })).toPayment()
    assert.equal((await createIntent(shopper)).amount, 6487)
    await shopper.payByCard('CARD-REST')
    const order = await pay(await createIntent(shopper))
    assert.deepEqual([order.state, paymentsOf(order), await merchant.balance('CARD-REST')], ['PaymentSettled', { 'gift-card': 3000, stripe: 3487 }, 0])
  })

  it('an outdated Stripe intent is paid: gift cards cover only the remainder, and the order is listed', async () => {
    await merchant.card('CARD-OLD1', 3000)
    await merchant.card('CARD-OLD2', 500)
    const shopper = await (await cartWith({ POT: 2 })).prepare()
    const outdated = await createIntent(shopper)
    await (await shopper.add({ POT: 1 })).go('ArrangingPayment')
    await shopper.payByCard('CARD-OLD1')
    await shopper.payByCard('CARD-OLD2')
    const order = await pay(outdated)
    assert.deepEqual([order.state, paymentsOf(order)], ['PaymentSettled', { 'gift-card': 1999, stripe: 4488 }])
    assert.deepEqual([await merchant.balance('CARD-OLD1'), await merchant.balance('CARD-OLD2')], [1001, 500])
    await dismiss(order)
  })

  it('Stripe and Mollie payments start only if the code can still be reserved', async () => {
    await merchant.code('INTENT', TEN_PERCENT, ONCE)
    const shoppers = []
    for (let n = 0; n < 3; n++) {
      shoppers.push(await (await cartWith({ POT: 1 }, 'INTENT')).prepare())
      await merchant.lapse(await shoppers[n].cart())
    }
    const [first, second, third] = shoppers
    const intent = await createIntent(first)
    await assert.rejects(createIntent(second), { message: /^INTENT: / })
    assert.equal((await createIntent(second)).amount, 2489)
    const mollie = await third.ask('mutation { createMolliePaymentIntent(input: {}) { ... on MolliePaymentIntentError { message } } }')
    assert.match(mollie.message, /^INTENT: /)
    assert.deepEqual([paymentsOf(await pay(intent)), await merchant.uses('INTENT')], [{ stripe: 2289 }, 1])
  })

  it('a code that became invalid during the payment raises an event', async () => {
    await merchant.code('TOO-LATE', TEN_PERCENT)
    const intent = await createIntent(await (await cartWith({ POT: 1 }, 'TOO-LATE')).prepare())
    await scrip.api('vouchers/TOO-LATE/disable', {})
    const order = await pay(intent)
    await dismiss(order)
    await until('the event', () => world.server.said.includes(`event ${order.code} TOO-LATE 200 voucher_disabled`))
  })

  it('during an outage, expired reservations of a gift card and a limited code are not honored', async () => {
    await scrip.api('campaigns', { name: 'Brief codes', session_ttl_max: 1, voucher: { type: 'DISCOUNT_VOUCHER', discount: TEN_PERCENT } })
    await scrip.api('campaigns', { name: 'Brief cards', session_ttl_max: 1, voucher: { type: 'GIFT_VOUCHER', gift: { amount: 500 } } })
    await merchant.code('FLASH', TEN_PERCENT, { campaign: 'Brief codes' })
    await merchant.card('CARD-BRIEF', 500, { campaign: 'Brief cards' })
    const shopper = await (await cartWith({ POT: 1 }, 'FLASH')).toPayment()
    await shopper.payByCard('CARD-BRIEF')
    await until('the reservation to expire', async () => !(await scrip.api('vouchers/CARD-BRIEF')).gift.locked_balance)
    scrip.away = true
    await assert.rejects(createIntent(shopper), { message: /^FLASH: .* …RIEF: / })
    assert.equal((await createIntent(shopper)).amount, 2489)
    scrip.away = false
    await askedAgain()
  })

  it('a reservation whose response was lost is released', async () => {
    await merchant.code('UNHEARD', TEN_PERCENT, ONCE)
    const shopper = await cartWith({ POT: 1 })
    let reserved
    scrip.meanwhile = async (line) => line === 'POST /v1/validations' && Boolean(reserved = await reservedUses('UNHEARD'))
    assert.deepEqual([(await shopper.type('UNHEARD')).errorCode, reserved], ['COUPON_CODE_INVALID_ERROR', 1])
    await until('the release', async () => await reservedUses('UNHEARD') === 0)
  })

  it('a free order without a payment counts as paid', async () => {
    await merchant.code('ALL-OFF', { type: 'PERCENT', percent_off: 100 })
    await merchant.code('NO-POSTAGE', FREE_SHIPPING)
    const shopper = await (await cartWith({ POT: 1 }, 'ALL-OFF', 'NO-POSTAGE')).toPayment()
    assert.equal((await merchant.order(await shopper.go('PaymentSettled'))).status, 'PAID')
  })
}
