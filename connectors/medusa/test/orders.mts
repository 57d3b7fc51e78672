// What happens to an order after the checkout.

import assert from 'node:assert/strict'
import { it } from 'node:test'
import { type Json, postgres, scrip, until } from './servers.mts'
import {
  agreed, balance, card, Cart, cents, code, edit, freeShipping, itemsOf, lineOf, once, order, outstanding, receive, refund, returnGoods, ruled, sent,
  ship, staff, tenPercent, uses, withoutEvents,
} from './shop.mts'

async function bought(goods: Record<string, number>, ...codes: string[]): Promise<string> {
  const id = await (await (await Cart.of(goods)).type(...codes)).buy()
  await agreed(id)
  return id
}

async function leave(id: string, sku: string, quantity: number): Promise<void> {
  const line = lineOf(await order(id), sku)
  await edit(id, (path) => staff('POST', `${path}/items/item/${line.id}`, { quantity }))
}

async function exchange(id: string, back: string, out: string, carryOver: boolean): Promise<() => Promise<void>> {
  const items = [{ id: lineOf(await order(id), back).id, quantity: 1 }]
  const path = `exchanges/${(await staff('POST', 'exchanges', { order_id: id })).exchange.id}`
  const { order: preview } = await staff('GET', `orders/${id}/preview`)
  if (carryOver) await staff('POST', `order-changes/${preview.order_change.id}`, { carry_over_promotions: true })
  const { return: inbound } = await staff('POST', `${path}/inbound/items`, { items })
  await staff('POST', `${path}/outbound/items`, { items: itemsOf({ [out]: 1 }) })
  await staff('POST', `${path}/request`)
  return () => receive(inbound.id, items)
}

export function orders(): void {
  it('a cancellation gives back the code and the card', async () => {
    const [last, money] = [await code(tenPercent, once), await card(1000)]
    const id = await bought({ POT: 2 }, last, money)
    await staff('POST', `orders/${id}/cancel`)
    assert.equal((await sent(id)).problem, null)
    assert.deepEqual([await uses(last), await balance(money)], [0, 1000])
    assert.equal((await scrip.api('GET', `orders/${(await order(id)).display_id}`)).status, 'CANCELED')
  })

  it('an edit that makes a line smaller leaves it its part, and the card gets its part', async () => {
    const money = await card(2000)
    const id = await bought({ POT: 10 }, await code({ type: 'PERCENT', percent_off: 20 }), money)
    await leave(id, 'POT', 1)
    await agreed(id, true)
    assert.equal(cents(lineOf(await order(id), 'POT').total), 1599)
    // Of 143.93 the card gets 20.00 / 164.82.
    assert.deepEqual([await balance(money), await outstanding(id)], [1747, -(14393 - 1747)])
  })

  it('an edit that carries promotions over gives new lines the discount, also of a code that is used up', async () => {
    const last = await code(tenPercent, once)
    const id = await bought({ POT: 1 }, last, await code(freeShipping))
    await edit(id, (path) => staff('POST', `${path}/items`, { items: itemsOf({ MUG: 2 }) }), { carryOver: true })
    assert.equal(await outstanding(id), 1350)
    assert.equal((await agreed(id, true)).total_discount_amount, 350 + 490)
    assert.equal(await uses(last), 1)
  })

  for (const carryOver of [false, true]) {
    it(`an exchange ${carryOver ? 'with' : 'without'} carrying over follows, and leaves the card alone`, async () => {
      const money = await card(500)
      const id = await bought({ MUG: 2 }, await code(tenPercent, once), money)
      await ship(id)
      const arrive = await exchange(id, 'MUG', 'POT', carryOver)
      await agreed(id, true)
      await arrive()
      await agreed(id, true)
      assert.deepEqual([await outstanding(id), await balance(money)], [(carryOver ? 1799 : 1999) - 675, 0])
    })
  }

  it('goods come back in two parcels, with tax on top', async () => {
    const id = await (await (await Cart.of({ POT: 2, MUG: 1 }, { region: 'net', country: 'se' })).type(await code(tenPercent))).buy()
    await agreed(id)
    await ship(id)
    for (const goods of [{ MUG: 1 }, { POT: 2 }] as Record<string, number>[]) {
      await returnGoods(id, goods)
      await agreed(id, true)
    }
  })

  it('a card that paid everything gets all that a return, an edit, an exchange and a cancellation give back', async () => {
    const money = await card(20_000)
    const has = async (id: string, want: number) => {
      await agreed(id, true)
      assert.deepEqual([await balance(money), await outstanding(id)], [want, 0])
    }
    const returned = await bought({ POT: 3 }, money)
    await ship(returned)
    await returnGoods(returned, { POT: 1 })
    await has(returned, 15_512)
    await (await exchange(returned, 'POT', 'MUG', false))()
    await has(returned, 15_512 + 1999 - 750)

    const edited = await bought({ POT: 3 }, money)
    await leave(edited, 'POT', 1)
    await has(edited, 16_761 - 2489)
    await staff('POST', `orders/${edited}/cancel`)
    await sent(edited, true)
    assert.equal(await balance(money), 16_761)
  })

  it('two cards that paid everything get it back piece by piece, with tax on top', async () => {
    const cards = [await card(1000), await card(20_000)]
    const id = await (await (await Cart.of({ POT: 3, TEA: 1 }, { region: 'net', country: 'se' })).type(await code(tenPercent), ...cards)).buy()
    await agreed(id)
    await ship(id)
    for (const goods of [{ POT: 1 }, { TEA: 1 }, { POT: 2 }] as Record<string, number>[]) {
      await returnGoods(id, goods)
      await agreed(id, true)
      assert.equal(await outstanding(id), 0)
    }
    // Shipping stays paid: 4.90 and 25 %.
    assert.equal((await Promise.all(cards.map(balance))).reduce((a, b) => a + b), 21_000 - 613)
  })

  it('staff read why Medusa takes no refund to a card, and a cancellation then gives back all', async () => {
    const money = await card(20_000)
    const id = await bought({ POT: 3 }, money)
    // The outbox is not to see the order between the two edits.
    postgres.sql(`update scrip_outbox set not_before = 'tomorrow'::timestamptz + interval '1 day' where id = '${id}'`)
    await leave(id, 'POT', 1)
    await staff('POST', 'order-edits', { order_id: id })
    await staff('POST', `scrip/orders/${id}`)
    assert.match((await staff('GET', `scrip/orders/${id}`)).problem, /^The order could not be sent: .*active order change/)
    await staff('DELETE', `order-edits/${id}`)
    await withoutEvents(() => staff('POST', `orders/${id}/cancel`))
    assert.deepEqual([(await sent(id, true)).problem, await balance(money)], [null, 20_000])
  })

  it('a card gets nothing of what staff have refunded in money', async () => {
    const money = await card(500)
    const id = await bought({ POT: 1, MUG: 1 }, money)
    await ship(id)
    const items = [{ id: lineOf(await order(id), 'MUG').id, quantity: 1 }]
    const { return: back } = await staff('POST', 'returns', { order_id: id })
    await staff('POST', `returns/${back.id}/request-items`, { items })
    await staff('POST', `returns/${back.id}/request`, {})
    await refund(id, 750)
    await receive(back.id, items)
    await agreed(id, true)
    assert.deepEqual([await balance(money), await outstanding(id)], [0, 0])
  })

  it('a refund that is not outstanding is recorded without a return', async () => {
    const id = await bought({ POT: 1, MUG: 1 }, await code(tenPercent))
    await refund(id, 300)
    assert.equal((await agreed(id, true)).refunded_amount, 300)

    await ship(id)
    await returnGoods(id, { MUG: 1 })
    await agreed(id, true)
  })

  it('an order is placed, edited and returned, and all events are lost', async () => {
    const [name, money] = [await code(tenPercent), await card(1000)]
    const cart = await (await Cart.of({ POT: 2 })).type(name, money)
    const id = await withoutEvents(() => cart.buy())
    await staff('POST', 'scrip/send')
    assert.equal(await uses(name), 0, 'so young an order may still fail at its payment')
    postgres.sql(`update "order" set created_at = created_at - interval '2 minutes' where id = '${id}'`)
    await agreed(id, true)
    await withoutEvents(async () => {
      await edit(id, (path) => staff('POST', `${path}/items`, { items: itemsOf({ TEA: 1 }) }))
      await ship(id)
      await returnGoods(id, { POT: 1 })
    })
    assert.equal((await agreed(id, true)).status, 'FULFILLED')
    assert.deepEqual([await uses(name), await balance(money)], [1, 329])
  })

  it('customers, products and old orders come along, once', async () => {
    for (let time = 0; time < 2; time++) {
      await staff('POST', 'scrip/bring-along')
      const { history } = await until('the history', async () => [await staff('GET', 'scrip')].find((page: Json) => page.history.done), 150)
      assert.deepEqual([history.problem, history.products.sent, history.orders], [undefined, 4, { sent: 1, failed: 0, done: true }])
    }
    const old = await scrip.api('GET', 'orders/1')
    const customer = await scrip.api('GET', `customers/${old.customer_id}`)
    assert.deepEqual([old.amount, old.past, customer.name, customer.summary.orders.total_count], [1990, true, 'Old Customer', 1])
    const welcome = await code(tenPercent, await ruled({ name: 'customer.first_order', conditions: { $is: [true] } }))
    await assert.rejects((await Cart.of({ POT: 1 }, { email: 'old@shop.example' })).type(welcome), { status: 400 })
    assert.equal((await (await Cart.of({ POT: 1 })).type(welcome)).total, 2289)
  })
}
