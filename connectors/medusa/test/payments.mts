// Medusa's own Stripe provider, and reservations that expire or are never confirmed.

import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { before, it } from 'node:test'
import { back } from './outages.mts'
import { medusa, postgres, scrip, stripe, until, wire } from './servers.mts'
import { agreed, balance, card, Cart, cents, code, known, post, sent, staff, tenPercent } from './shop.mts'

const provider = 'pp_stripe_stripe'
const createIntent = async (cart: Cart) => stripe.intent((await cart.pay(undefined, provider)).data.client_secret)
const released = (name: string) => until('the reservation to end', async () => !(await scrip.api('GET', `vouchers/${name}`)).gift.locked_balance)
const storesPin = (pin: string) => postgres.sql(`select count(*) from scrip_cart where held::text like '%"${pin}"%'`) !== '0'

/** A cart whose code was disabled after its Stripe payment began. */
async function invalidated() {
  const name = await code(tenPercent)
  const cart = await (await Cart.of({ POT: 1 })).type(name)
  const intent = await createIntent(cart)
  await scrip.api('POST', `vouchers/${name}/disable`)
  return { name, cart, intent }
}

export function payments(): void {
  before(async () => {
    await staff('POST', `regions/${known.regions.gross}`, { payment_providers: ['pp_till_test', provider] })
    await scrip.api('POST', 'campaigns', { name: 'Brief codes', session_ttl_max: 1, voucher: { type: 'DISCOUNT_VOUCHER', discount: tenPercent } })
    await scrip.api('POST', 'campaigns', { name: 'Brief cards', session_ttl_max: 1, voucher: { type: 'GIFT_VOUCHER', gift: { amount: 500 } } })
  })

  it('Stripe charges only what a gift card leaves, and starting the payment renews the reservation', async () => {
    const gift = await card(3000)
    const cart = await (await Cart.of({ POT: 3 })).type(gift)
    const expiry = () => Number(postgres.sql(`select held #>> '{cards,0,payment,reservedUntil}' from scrip_cart where id = '${cart.now.id}'`))
    const first = expiry()
    const intent = await createIntent(cart)
    assert.deepEqual([intent.amount, expiry() > first], [3487, true])
    await stripe.notify(stripe.confirm(intent), `${medusa.url}/hooks/payment/stripe_stripe`)
    await agreed(await until('the order', async () => postgres.sql(`select order_id from order_cart where cart_id = '${cart.now.id}'`)))
    assert.equal(await balance(gift), 0)
  })

  it('a cart that was paid in the browser becomes an order before the webhook, although its code is invalid', async () => {
    const { name, cart, intent } = await invalidated()
    stripe.confirm(intent)
    stripe.unavailable = true
    await assert.rejects(cart.complete().finally(() => { stripe.unavailable = false }))
    const { order } = await cart.complete()
    assert.deepEqual([cents(order.total), (await sent(order.id)).state], [intent.amount, 'attention'])
    await until('the event', async () => readFileSync(medusa.log, 'utf8').includes(`event ${order.id} ${name} 200 voucher_disabled`))
  })

  it('a bank debit in progress becomes an order, although its code is invalid', async () => {
    const { cart, intent } = await invalidated()
    Object.assign(intent, { status: 'processing', payment_method: { type: 'sepa_debit' } })
    assert.equal(cents((await cart.complete()).order.total), intent.amount)
  })

  it('an unpaid intent is cancelled when its code is invalid', async () => {
    const { cart, intent } = await invalidated()
    await assert.rejects(cart.complete(), { code: 'scrip_total_changed' })
    assert.equal(intent.status, 'canceled')
  })

  it('a PIN is deleted when its reservation expires, and can be entered again', async () => {
    const [brief, lasting] = [await card(500, { campaign: 'Brief cards', pin: '731942' }), await card(500, { pin: '640228' })]
    const cart = await (await Cart.of({ POT: 1 })).type(`${brief} 731942`, `${lasting} 640228`)
    postgres.sql(`insert into scrip_cart (id, held, updated_at) values ('without-expiry', '{"codes": [], "cards": [{"code": "X", "pin": "518306"}]}', now() - interval '16 minutes')`)
    await released(brief)
    await post('/test/job', {})
    assert.deepEqual(['731942', '518306', '640228'].map(storesPin), [false, false, true])
    assert.equal((await cart.type(`${brief} 731942`)).total, 1489)
  })

  it('a reservation whose response was lost is released', async () => {
    const [gift, cart] = [await card(500, { pin: '905512' }), await Cart.of({ POT: 1 })]
    // Stopping Scrip also fails the transport's own retry.
    await Promise.all([wire.cutOff('POST /v1/validations', () => scrip.stop()), assert.rejects(cart.type(`${gift} 905512`), { code: 'scrip_unchecked' })])
    await back()
    await released(gift)
  })

  it('during an outage, expired reservations of a gift card and a limited code are not honored', async () => {
    await scrip.api('POST', 'vouchers/FLASH', { campaign: 'Brief codes' })
    const gift = await card(500, { campaign: 'Brief cards' })
    const cart = await (await Cart.of({ POT: 1 })).type('FLASH', gift)
    await released(gift)
    await scrip.stop()
    await assert.rejects(cart.pay(), { code: 'scrip_total_changed' })
    assert.equal((await cart.read()).total, 2489)
    await back()
  })
}
