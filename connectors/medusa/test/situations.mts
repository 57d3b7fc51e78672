// What has gone wrong with codes in other shops, by their public reports.

import assert from 'node:assert/strict'
import { it } from 'node:test'
import { type Json, postgres, scrip, until, wire } from './servers.mts'
import {
  account, address, agreed, balance, card, Cart, cents, code, edit, freeShipping, itemsOf, known, lineOf, once, order, outstanding, post, refund,
  returnGoods, ruled, sent, ship, staff, tenPercent, unique, uses, withoutEvents,
} from './shop.mts'

const fiveOff = { type: 'AMOUNT', amount_off: 500 }

async function oncePerCustomer(): Promise<string> {
  const campaign = await scrip.api('POST', 'campaigns', {
    name: unique('campaign'), campaign_type: 'DISCOUNT_COUPONS', voucher: { type: 'DISCOUNT_VOUCHER', discount: tenPercent, redemption: { quantity: 100 } },
    limits: [{ scope: 'per_customer_per_campaign', redemptions: 1 }],
  })
  return (await scrip.api('POST', `campaigns/${campaign.id}/vouchers/${unique('HERS')}`, {})).code
}

/** The provider says that it has taken the money. */
async function reportPayment(session: Json): Promise<void> {
  await post('/hooks/payment/till_test', { action: 'captured', session_id: session.id, amount: session.amount })
}

export function situations(): void {
  it('1: two customers want the last use at the same moment', async () => {
    const last = await code(tenPercent, once)
    const both = [await Cart.of({ POT: 1 }), await Cart.of({ POT: 1 })]
    const typed = await Promise.allSettled(both.map((cart) => cart.type(last)))
    assert.deepEqual(typed.map((one) => (one.status === 'rejected' ? one.reason.code : 'taken')).sort(), ['scrip_locked_by_session', 'taken'])
    assert.deepEqual(both.map((cart) => cart.total).sort(), [2289, 2489])
    for (const id of await Promise.all(both.map((cart) => cart.buy()))) await agreed(id)
    assert.equal(await uses(last), 1)
  })

  it('2: she closes the payment page, and comes back when her reservation is over', async () => {
    const last = await code(tenPercent, once)
    const cart = await (await Cart.of({ POT: 1 })).type(last)
    await cart.pay()
    await scrip.api('DELETE', `sessions/${cart.now.id}`)
    assert.equal((await agreed(await cart.buy())).total_discount_amount, 200)
    assert.equal(await uses(last), 1)
  })

  it('3: her payment fails, and she pays in another way', async () => {
    const last = await code(tenPercent, once)
    const cart = await (await Cart.of({ POT: 1 })).type(last)
    await cart.pay('error')
    await assert.rejects(cart.complete(), /not authorized/)
    await staff('POST', 'scrip/send')
    assert.equal(await uses(last), 0)
    assert.equal((await agreed(await cart.buy())).total_amount, 2289)
    assert.equal(await uses(last), 1)
  })

  it('4: the order is cancelled, and no event says so', async () => {
    const last = await code(tenPercent, once)
    const id = await (await (await Cart.of({ POT: 1 })).type(last)).buy()
    await agreed(id)
    await withoutEvents(() => staff('POST', `orders/${id}/cancel`))
    await until('the scheduled job', async () => await uses(last) === 0, 150)
  })

  it('5: a cancellation arrives by two ways', async () => {
    const gift = await card(1000)
    const id = await (await (await Cart.of({ POT: 1 })).type(gift)).buy()
    const written = await agreed(id)
    assert.equal(await balance(gift), 0)
    await Promise.all([staff('POST', `orders/${id}/cancel`), scrip.api('PUT', `orders/${written.id}`, { status: 'CANCELED' })])
    assert.equal((await sent(id, true)).problem, null)
    await staff('POST', `scrip/orders/${id}`)
    assert.equal(await balance(gift), 1000)
  })

  it('6: the other payment fails after a gift card was taken', async () => {
    const gift = await card(1000)
    const cart = await (await Cart.of({ POT: 1 })).type(gift)
    await cart.pay('error')
    await assert.rejects(cart.complete(), /not authorized/)
    await staff('POST', 'scrip/send')
    assert.equal(await balance(gift), 1000)
    assert.equal(cents((await cart.pay()).amount), 1489)
    await agreed((await cart.complete()).order.id)
    assert.equal(await balance(gift), 0)
  })

  it('7: a refund goes to the payment and to the gift card', async () => {
    const gift = await card(1122)
    const id = await (await (await Cart.of({ POT: 2 })).type(gift)).buy()
    await ship(id)
    await returnGoods(id, { POT: 1 })
    await agreed(id, true)
    // The card has paid a quarter of 44.88, and gets a quarter of 19.99.
    assert.deepEqual([await balance(gift), await outstanding(id)], [500, -1499])
    await refund(id, 1499)
    await agreed(id, true)
    assert.deepEqual([await balance(gift), await outstanding(id)], [500, 0])
  })

  it('8: a gift card pays everything', async () => {
    const gift = await card(5000)
    const cart = await (await Cart.of({ POT: 1, BOOK: 1 })).type(gift)
    assert.equal(cart.now.total, 0)
    assert.equal(cart.now.tax_total, cart.now.original_tax_total)
    assert.equal((await agreed(await cart.buy())).status, 'PAID')
    assert.equal(await balance(gift), 5000 - 3484)
  })

  it('9: ten per cent off, with 25 % tax on top and shipping', async () => {
    const cart = await (await Cart.of({ POT: 3, TEA: 1 }, { region: 'net', country: 'se' })).type(await code(tenPercent))
    // (64.50 - 6.45 + 4.90) × 1.25 = 78.6875
    assert.equal(cents((await cart.pay()).data.asked), 7869)
    const written = await agreed((await cart.complete()).order.id)
    assert.deepEqual([written.total_discount_amount, written.total_amount], [645, 7869])
  })

  it('10: a total with many digits is the same everywhere', async () => {
    const gift = await card(5000)
    const cart = await (await Cart.of({ POT: 1, TEA: 1 }, { region: 'net', country: 'lu' })).type(await code({ type: 'AMOUNT', amount_off: 465 }))
    assert.equal(cart.now.total.toFixed(4), '28.9809')
    await cart.type(gift)
    assert.equal(cart.now.total, 0)
    await agreed(await cart.buy())
    assert.equal(await balance(gift), 5000 - 2898)
  })

  it('11: a code is typed in other capitals', async () => {
    const name = await code(tenPercent)
    const cart = await (await Cart.of({ POT: 1 })).type(name.toLowerCase())
    await cart.type(name)
    assert.deepEqual([cart.codes, cart.total], [[name.toLowerCase()], 2289])
    await agreed(await cart.buy())
    assert.equal(await uses(name), 1)
  })

  it('12: a guest with a code signs in, and has an older cart', async () => {
    const hers = await oncePerCustomer()
    const headers = await account()
    await (await Cart.of({ TEA: 1 }, { headers, email: null })).type(hers)
    const cart = await (await Cart.of({ POT: 1 })).type(hers)
    cart.headers = headers
    await cart.change('POST', '/customer', {})
    assert.deepEqual([cart.codes, cart.total], [[hers], 2289])
    await agreed(await cart.buy())
    assert.equal(await uses(hers), 1)
  })

  it('13: the code ends between cart and payment', async () => {
    for (const opened of [false, true]) {
      const name = await code(tenPercent)
      const cart = await (await Cart.of({ POT: 1 })).type(name)
      if (opened) await cart.pay()
      await scrip.api('POST', `vouchers/${name}/disable`)
      await assert.rejects(opened ? cart.complete() : cart.pay(), { status: 400, code: 'scrip_total_changed', message: /.\. Your total has changed/ })
      await cart.read()
      assert.deepEqual([cart.codes, cart.total, cart.notices.map((notice) => notice.key)], [[], 2489, ['voucher_disabled']])
      await agreed(await cart.buy())
      assert.equal(await uses(name), 0)
    }
  })

  it('14: the merchant adds an item to a paid order', async () => {
    const last = await code({ type: 'AMOUNT', amount_off: 1000 }, once)
    const id = await (await (await Cart.of({ POT: 2, BOOK: 1 })).type(last)).buy()
    await agreed(id)
    await edit(id, (path) => staff('POST', `${path}/items`, { items: itemsOf({ TEA: 1 }) }))
    assert.equal(await outstanding(id), 453)
    assert.equal((await agreed(id, true)).total_discount_amount, 1000)
    assert.equal(await uses(last), 1)
  })

  it('15: one of two items comes back', async () => {
    const name = await code(fiveOff)
    const id = await (await (await Cart.of({ POT: 1, BOOK: 1 })).type(name)).buy()
    await agreed(id)
    await ship(id)
    await returnGoods(id, { BOOK: 1 })
    assert.equal(await outstanding(id), -(995 - 166))
    await agreed(id, true)
    assert.equal(await uses(name), 1)
  })

  it('16: free shipping is typed before there is any', async () => {
    const free = await code(freeShipping)
    const cart = await (await Cart.of({ POT: 1 }, { shipping: false })).type(free)
    assert.deepEqual(cart.codes, [free])
    await cart.ship()
    assert.deepEqual([cart.total, cart.now.shipping_total], [1999, 0])
    assert.equal((await agreed(await cart.buy())).total_discount_amount, 490)
  })

  it('17: the address changes to a country where shipping is not free', async () => {
    const free = await code(freeShipping, await ruled({ name: 'order.metadata', property: 'country', conditions: { $is: ['DE'] } }))
    const cart = await (await Cart.of({ POT: 1 })).type(free)
    assert.equal(cart.total, 1999)
    await cart.update({ shipping_address: address('at') })
    assert.deepEqual([cart.codes, cart.total, cart.notices.map((notice) => notice.code)], [[], 2489, [free]])
    assert.match(cart.notices[0].message, /code/)
  })

  it('18: the cart changes to another currency', async () => {
    const [euros, percent] = [await code(fiveOff), await code(tenPercent)]
    const cart = await (await Cart.of({ POT: 1 })).type(euros, percent)
    await cart.update({ region_id: known.regions.dollars, shipping_address: address('us') })
    await cart.ship()
    assert.deepEqual([cart.codes, cart.notices.map(({ code: name, key }) => [name, key])], [[percent], [[euros, 'currency_mismatch']]])
    assert.equal((await agreed(await cart.buy())).total_discount_amount, 200)
  })

  it('19: staff take an order by phone', async () => {
    const last = await code(tenPercent, once)
    const draft = { region_id: known.regions.gross, email: 'phone@shop.example', shipping_address: address('de'), items: itemsOf({ POT: 2 }) }
    const path = `draft-orders/${(await staff('POST', 'draft-orders', draft)).draft_order.id}`
    await staff('POST', `${path}/edit`)
    await assert.rejects(staff('POST', `${path}/edit/promotions`, { promo_codes: ['NO-SUCH'] }), { code: 'scrip_not_found' })
    await staff('POST', `${path}/edit/promotions`, { promo_codes: [last] })
    await staff('POST', `${path}/edit/items`, { items: itemsOf({ BOOK: 1 }) })
    await staff('POST', `${path}/edit/confirm`)
    await assert.rejects((await Cart.of({ POT: 1 })).type(last), { code: 'scrip_locked_by_session' })
    const { order: { id } } = await staff('POST', `${path}/convert-to-order`)
    assert.equal(cents(lineOf(await order(id), 'BOOK').discount_total), 99)
    assert.equal((await agreed(id)).total_discount_amount, 499)
    assert.equal(await uses(last), 1)
  })

  it('20: the payment is reported, and the shop cannot close the order', async () => {
    const [name, gift] = [await code(tenPercent), await card(500)]
    const cart = await (await Cart.of({ POT: 1 })).type(name, gift)
    await cart.update({ metadata: { cannot_be_closed: true } })
    const session = await cart.pay()
    await reportPayment(session)
    const refunded = `select sum(r.amount) from refund r join payment p on p.id = r.payment_id where p.payment_session_id = '${session.id}'`
    assert.equal(cents(Number(await until('the refund', async () => postgres.sql(refunded)))), 1789)
    await staff('POST', 'scrip/send')
    assert.deepEqual([await uses(name), await balance(gift)], [0, 500])
  })

  it('20: the payment is reported, and the code has ended meanwhile', async () => {
    const name = await code(tenPercent)
    const cart = await (await Cart.of({ POT: 1 })).type(name)
    const session = await cart.pay()
    await scrip.api('POST', `vouchers/${name}/disable`)
    await reportPayment(session)
    const id = await until('the order', async () => postgres.sql(`select order_id from order_cart where cart_id = '${cart.now.id}'`))
    assert.match((await sent(id)).problem, /beyond its limit/)
    assert.equal(cents((await order(id)).total), 2289)
  })

  it('21: once for each customer, and she orders as a guest with the same address', async () => {
    const hers = await oncePerCustomer()
    await agreed(await (await (await Cart.of({ POT: 1 }, { email: 'twice@shop.example' })).type(hers)).buy())
    await assert.rejects((await Cart.of({ POT: 1 }, { email: 'Twice@shop.example' })).type(hers), { status: 400, code: /^scrip_(?!unchecked)/ })
    const late = await (await Cart.of({ POT: 1 })).type(hers)
    await late.update({ email: 'twice@shop.example' })
    assert.deepEqual([late.codes, late.total], [[], 2489])
  })

  it('22: five items are added while Scrip is slow', async () => {
    const cart = await (await Cart.of({ POT: 1 })).type(await code(tenPercent))
    await scrip.freeze()
    const asked = wire.requests.length
    for (const sku of ['TEA', 'BOOK', 'MUG', 'TEA', 'POT']) assert.equal(cents((await cart.add(sku)).now.discount_total), 200)
    assert.ok(wire.requests.slice(asked).filter((request) => request === 'POST /v1/validations').length <= 5)
    scrip.signal('SIGCONT')
    await until('the whole discount', async () => cents((await cart.update({})).now.discount_total) === 665)
    assert.equal((await agreed(await cart.buy())).total_amount, 6649 - 665 + 490)
  })
}
