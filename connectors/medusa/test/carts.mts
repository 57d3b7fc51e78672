// Codes, gifts and cards in a cart, with what storefronts send.

import assert from 'node:assert/strict'
import { it } from 'node:test'
import { type Json, postgres, scrip, wire } from './servers.mts'
import { agreed, balance, card, Cart, cents, code, freeShipping, once, ruled, staff, tenPercent, uses } from './shop.mts'

const gift = (unit_type: string) => ({ type: 'UNIT', unit_off: 1, unit_type, effect: 'ADD_NEW_ITEMS' })
const from = (amount: number) => ruled({ name: 'order.amount', conditions: { $more_than_or_equal: [amount] } })
const questions = () => wire.requests.filter((request) => request === 'POST /v1/validations').length

export function carts(): void {
  it('a cart without codes asks nothing, and its order is written down', async () => {
    const before = questions()
    const cart = await (await Cart.of({ POT: 1, BOOK: 2 })).type('OWN')
    assert.equal(cart.total, 4279)
    assert.equal((await agreed(await cart.buy())).status, 'PAID')
    assert.equal(questions(), before)
  })

  it('a code takes off what the promotions of the shop leave, with one question', async () => {
    const name = await code(tenPercent)
    const cart = await (await Cart.of({ POT: 1, BOOK: 2 })).type('OWN')
    const before = questions()
    await cart.type(name)
    assert.equal(questions(), before + 1)
    assert.deepEqual([cart.codes, cart.total], [[name, 'OWN'], 4279 - 379])
    const free = await code(freeShipping)
    assert.equal((await cart.type(free)).total, 4279 - 379 - 490)
    assert.equal((await cart.remove(free)).total, 4279 - 379)
    assert.equal(cart.line('POT').adjustments.length, 2)
    await agreed(await cart.buy())
  })

  it('a refused code changes nothing, and the shopper reads why in her language', async () => {
    const [good, large] = [await code(tenPercent), await code(tenPercent, await from(5000))]
    const cart = await (await Cart.of({ POT: 1 }, { headers: { 'accept-language': 'de' } })).type(good)
    await assert.rejects(cart.type(large), { status: 400, message: /ab .*50,00/ })
    for (const text of ['NO-SUCH', 'x'.repeat(300), "'; --", '../project', '****1234']) await assert.rejects(cart.type(text), { status: 400, code: 'scrip_not_found' })
    await cart.read()
    assert.deepEqual([cart.codes, cart.total], [[good], 2289])
    assert.equal(postgres.sql(`select count(*) from promotion where code in ('NO-SUCH', '${large}')`), '0')
  })

  it('a code that is removed is free for others', async () => {
    const last = await code(tenPercent, once)
    const cart = await (await (await Cart.of({ POT: 1 })).type(last)).remove(last)
    assert.deepEqual([cart.codes, cart.total], [[], 2489])
    assert.equal((await (await Cart.of({ POT: 1 })).type(last)).total, 2289)
  })

  it('a storefront may send all codes again, as it read them', async () => {
    const [name, free, money] = [await code(tenPercent), await code(freeShipping), await card(500)]
    const cart = await Cart.of({ POT: 1 })
    for (const typed of [money, name, free]) await cart.update({ promo_codes: [...cart.codes, typed] })
    assert.deepEqual([cart.codes, cart.total], [[`****${money.slice(-4)}`, name, free], 1299])
    assert.ok(!JSON.stringify(cart.now).includes(money))
    await cart.update({ promo_codes: [name] })
    assert.equal(cart.total, 2289)
    assert.equal((await scrip.api('GET', `vouchers/${money}`)).gift.locked_balance ?? 0, 0)
  })

  it('a request that fails later takes back codes and cards', async () => {
    const [name, money] = [await code(tenPercent), await card(5000)]
    const cart = await (await Cart.of({ POT: 1 })).type(await card(500))
    await cart.pay('undeletable')
    await assert.rejects(cart.type(name, money))
    await cart.read()
    assert.deepEqual([cart.codes.length, cart.total], [1, 1989])
    await agreed((await cart.complete()).order.id)
    assert.deepEqual([await uses(name), await balance(money)], [0, 5000])
  })

  it('two gift cards pay in turn, one with a PIN, and follow the total', async () => {
    const [first, second] = [await card(3000), await card(3000, { pin: '482913' })]
    const cart = await (await Cart.of({ POT: 2 })).type(first)
    await assert.rejects(cart.type(second), { code: 'scrip_pin_required' })
    await assert.rejects(cart.type(`${second} 111111`), { code: 'scrip_wrong_pin' })
    await cart.type(`${second} 482913`)
    const paying = () => cart.now.credit_lines.map((line: Json) => cents(line.amount)).sort()
    assert.deepEqual(paying(), [1488, 3000])
    await cart.set('POT', 1)
    assert.deepEqual(paying(), [2489])
    await cart.set('POT', 3)
    assert.deepEqual([paying(), cart.total], [[3000, 3000], 487])
    await agreed(await cart.buy())
    assert.deepEqual([await balance(first), await balance(second)], [0, 0])
    assert.equal(postgres.sql("select count(*) from scrip_cart where held::text like '%482913%'"), '0')
  })

  it('a gift card that was switched off is told before she pays', async () => {
    const money = await card(1000)
    const cart = await (await Cart.of({ POT: 1 })).type(money)
    await scrip.api('POST', `vouchers/${money}/disable`)
    await assert.rejects(cart.pay(), { code: 'scrip_total_changed' })
    await cart.read()
    assert.deepEqual([cart.codes, cart.total, cart.notices[0].code], [[], 2489, `****${money.slice(-4)}`])
  })

  it('a gift comes and goes with its code, and a shopper cannot make more of it', async () => {
    await staff('POST', 'scrip/bring-along')
    const name = await code(gift('MUG'), await from(3000))
    const cart = await (await Cart.of({ POT: 2 })).type(name)
    const seen = () => [cart.now.items.length, cart.line('MUG')?.quantity, cart.total]
    assert.deepEqual(seen(), [2, 1, 4488])
    await cart.set('MUG', 5)
    assert.deepEqual(seen(), [2, 1, 4488])
    await cart.add('BOOK', { metadata: { scrip_gift: name } })
    assert.deepEqual(seen(), [2, 1, 4488])
    await cart.set('POT', 1)
    assert.deepEqual(seen(), [1, undefined, 2489])
    await (await cart.set('POT', 2)).type(name)
    assert.equal((await agreed(await cart.buy())).total_discount_amount, 750)
  })

  it('a gift that the shop does not have is told, and the sale goes on', async () => {
    await scrip.api('POST', 'products', { source_id: 'unicorn', name: 'Unicorn', price: 100 })
    const cart = await (await Cart.of({ POT: 1 })).type(await code(gift('unicorn')))
    assert.deepEqual([cart.total, cart.notices.map(({ key }) => key)], [2489, ['gift_unavailable']])
    await agreed(await cart.buy())
  })
}
