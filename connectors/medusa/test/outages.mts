// Scrip is slow, stopped, killed in the middle, and back; and so is the shop. Each order is redeemed once or not at all.

import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { it } from 'node:test'
import { medusa, scrip, until, wire } from './servers.mts'
import { agreed, balance, card, Cart, cents, code, edit, freeShipping, itemsOf, once, order, sent, staff, tenPercent, uses } from './shop.mts'

/** The shop asks again after its pause. */
export async function back(): Promise<void> {
  await scrip.start()
  const [cart, name] = [await Cart.of({ TEA: 1 }, { shipping: false }), await code(tenPercent)]
  await until('the shop to ask again', () => cart.type(name).catch((error) => assert.equal(error.code, 'scrip_unchecked')))
}

export function outages(): void {
  for (const [how, leave] of [['slow', () => scrip.freeze()], ['stopped', () => scrip.stop('SIGTERM')]] as const) {
    it(`Scrip is ${how}: the sale goes on with what was given, and is written down later`, async () => {
      const [name, other, money] = [await code(tenPercent, once), await code(tenPercent), await card(1000)]
      const cart = await (await Cart.of({ POT: 3 })).type(name, money)
      await leave()
      await assert.rejects(cart.type(other), { status: 400, code: 'scrip_unchecked' })
      await cart.add('BOOK')
      assert.deepEqual([cents(cart.now.discount_total), cart.total], [600, 5997 + 995 + 490 - 600 - 1000])
      const id = await cart.buy()
      assert.equal((await staff('GET', `scrip/orders/${id}`)).state, 'waiting')
      await back()
      assert.equal((await agreed(id, true)).total_discount_amount, 1600)
      assert.deepEqual([await uses(name), await uses(other), await balance(money)], [1, 0, 0])
    })
  }

  it('Scrip is stopped: an order is edited, and another placed and cancelled', async () => {
    const [kept, cancelled] = [await code(tenPercent, once), await code(tenPercent, once)]
    const id = await (await (await Cart.of({ POT: 1 })).type(kept)).buy()
    const cart = await (await Cart.of({ POT: 1 })).type(cancelled)
    await agreed(id)
    await scrip.stop('SIGTERM')
    await edit(id, (path) => staff('POST', `${path}/items`, { items: itemsOf({ MUG: 1 }) }), { carryOver: true })
    const gone = await cart.buy()
    await staff('POST', `orders/${gone}/cancel`)
    await back()
    assert.equal((await agreed(id, true)).total_discount_amount, 200)
    assert.equal((await sent(gone, true)).problem, null)
    assert.equal((await (await Cart.of({ POT: 1 })).type(cancelled)).total, 2289)
  })

  it('what others took meanwhile is sold beyond the limit, and the order stays as it is', async () => {
    const [last, money] = [await code(tenPercent, once), await card(1000)]
    const cart = await (await Cart.of({ POT: 1 })).type(last, money)
    await scrip.api('DELETE', `sessions/${cart.now.id}`)
    await scrip.api('DELETE', `sessions/${cart.now.id}:card:${cart.now.credit_lines[0].reference_id}`)
    await scrip.api('POST', 'redemptions', { redeemables: [last, money].map((id) => ({ object: 'voucher', id })), order: { amount: 667 } })
    await scrip.stop()
    const id = await cart.buy()
    await back()
    assert.match((await sent(id, true)).problem, /beyond its limit/)
    const { display_id: number, total } = await order(id)
    assert.deepEqual([cents(total), await uses(last), await balance(money)], [1289, 1, 0])
    const listed = async () => (await staff('GET', 'scrip/sold-beyond-limit')).entries.filter((entry: { order: string }) => entry.order === String(number))
    const entries = await listed()
    assert.deepEqual(entries.map((entry: { amount: number }) => entry.amount).sort(), [2, 6])
    for (const entry of entries) await staff('POST', `scrip/sold-beyond-limit/${entry.id}`)
    assert.deepEqual(await listed(), [])
  })

  it('Scrip is killed between its redemption and its answer', async () => {
    const [name, money] = [await code(tenPercent), await card(5000)]
    const cart = await (await Cart.of({ POT: 1 })).type(name, money)
    const [id] = await Promise.all([cart.buy(), wire.cutOff('POST /v1/redemptions', () => scrip.stop())])
    await back()
    await agreed(id, true)
    assert.deepEqual([await uses(name), await balance(money)], [1, 5000 - 2289])
  })

  it('the shop is killed between a redemption and its note, is off with an unknown Medusa, and then catches up by itself', async () => {
    const [name, money] = [await code(tenPercent), await card(5000)]
    const cart = await (await Cart.of({ POT: 1 })).type(name, money)
    const open = await (await Cart.of({ POT: 1 })).type(await code(tenPercent), await code(freeShipping))
    const answered = Promise.withResolvers<void>()
    const killed = wire.cutOff('POST /v1/redemptions', () => answered.promise.then(() => medusa.stop()))
    const id = await cart.buy().finally(answered.resolve)
    await killed

    await medusa.start('--require', './next-version.js')
    const asked = wire.requests.length
    assert.match((await staff('GET', 'scrip')).off, /supports Medusa 2\.21 and 2\.23, but the shop runs 2\.99\.0/)
    assert.match(readFileSync(medusa.log, 'utf8'), /The Scrip plugin is disabled/)
    const plain = await (await (await Cart.of({ POT: 1 })).type('OWN')).type(name)
    assert.deepEqual([plain.codes, plain.total], [['OWN'], 2289])
    await plain.buy()
    assert.equal((await open.add('MUG')).total, 3239)
    assert.equal(wire.requests.length, asked)
    await medusa.stop()

    await medusa.start()
    await until('the scheduled job', async () => (await staff('GET', `scrip/orders/${id}`)).state !== 'waiting', 150)
    await agreed(id)
    assert.deepEqual([await uses(name), await balance(money)], [1, 5000 - 2289])
  })
}
