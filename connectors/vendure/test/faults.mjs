// Scrip slow, stopped, killed in the middle and back; the shop killed; a server and a worker on one outbox.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { freeze } from '../../testing/freeze.cjs'
import { history } from './installation.mjs'
import { askedAgain, cartWith, merchant, offOf, ONCE, orderWith, Shopper, staff, TEN_EUROS, TEN_PERCENT, unitsOf, VARIANTS } from './rig/people.mjs'
import { until } from './rig/processes.mjs'
import { killShop, scrip, settled, startShop, webhook, world } from './rig/world.mjs'

/** Does it once, between Scrip's answer to such a request and the shop's hearing of it. */
function inTheMiddleOf(request, fault) {
  return new Promise((resolve) => {
    scrip.meanwhile = async (line) => {
      if (!request.test(line)) return false
      scrip.meanwhile = undefined
      resolve(await fault())
      return true
    }
  })
}

/** Other orders may wait too: once a minute, each process marks all that changed recently. */
async function expectWaiting(orders) {
  const waitingCodes = async () => (await world.database.sql('SELECT ref FROM scrip_outbox WHERE marks > done')).map(({ ref }) => ref)

  const before = await waitingCodes()
  const { waiting } = await staff.ask('{ scripOutbox { waiting } }')
  const after = await waitingCodes()

  assert.deepEqual(orders.map(({ code }) => code).filter((code) => !before.includes(code)), [])
  assert.ok(before.length <= waiting && waiting <= after.length, `${waiting} are reported, but ${before.length} to ${after.length} wait`)
}

export function faults() {
  it('22: five items are added at once while Scrip is slow: nothing fails, and the last total is right', async () => {
    const shopper = await cartWith({ POT: 3 }, 'HELLO')
    await settled()
    await freeze(scrip.process)
    try {
      await Promise.all(['TEA', 'BOOK', 'LAMP', 'MUG', 'TEA'].map((sku) => shopper.add({ [sku]: 1 })))
      const cart = await shopper.cart()
      assert.deepEqual([cart.totalWithTax, offOf(cart)], [11931 - 600, { HELLO: 600 }])
    } finally {
      scrip.process.kill('SIGCONT')
    }
    await askedAgain()
    assert.deepEqual(offOf(await shopper.checkOut()), { HELLO: 1193 })
  })

  it('Scrip is stopped: the shop sells as shown, and says afterwards what went beyond a limit', async () => {
    await merchant.code('AWAY', TEN_PERCENT)
    await merchant.code('CONTESTED', TEN_EUROS, ONCE)
    await merchant.card('CARD-AWAY', 500)
    const [calm, late] = [await cartWith({ POT: 3 }, 'AWAY'), await cartWith({ POT: 1 }, 'CONTESTED')]
    await merchant.lapse(await late.cart())
    await orderWith({ POT: 1 }, 'CONTESTED')
    const regretted = await (await cartWith({ POT: 1 }, 'AWAY')).checkOut('CARD-AWAY')
    const exchanged = await orderWith({ POT: 3 }, 'HELLO')
    await settled()
    await scrip.end('SIGTERM')

    assert.match((await calm.type('HELLO')).message, /cannot be checked/)
    const [kept, beyond] = [await (await calm.add({ BOOK: 1 })).checkOut(), await late.checkOut()]
    assert.deepEqual([offOf(kept), offOf(beyond)], [{ AWAY: 600 }, { CONTESTED: 1000 }])
    await staff.cancel(regretted)
    await expectWaiting([kept, beyond, regretted])
    assert.equal((await staff.ask('{ scripConnection { ok } }')).ok, false)
    await staff.move(exchanged, 'Modifying')
    assert.match((await staff.modify(exchanged, { addItems: [{ productVariantId: VARIANTS.MUG, quantity: 8 }] })).message, /Scrip is unavailable/)
    assert.equal((await staff.order(exchanged)).totalWithTax, exchanged.totalWithTax)
    await staff.move(exchanged, 'PaymentSettled')
    assert.deepEqual(offOf(await staff.cancel(exchanged, unitsOf(exchanged, 'POT', 2))), { HELLO: 200 })

    await scrip.begin()
    assert.deepEqual([await merchant.uses('AWAY'), await merchant.uses('CONTESTED'), await merchant.balance('CARD-AWAY')], [1, 1, 500])
    assert.equal((await merchant.order(kept)).total_discount_amount, 600)
    const { items } = await staff.ask('{ scripSoldBeyondLimit { items { orderId code amount } } }')
    assert.deepEqual(items.filter(({ code }) => code === 'CONTESTED'), [{ orderId: beyond.id, code: 'CONTESTED', amount: 1000 }])
    const listed = async () => (await staff.ask('{ scripOutbox { problems { orderCode } } }')).problems.some(({ orderCode }) => orderCode === beyond.code)
    assert.equal(await listed(), true)
    await staff.ask(`mutation { retryScripOrder(orderCode: "${beyond.code}") }`)
    assert.deepEqual([await merchant.uses('CONTESTED'), await listed()], [1, false])
    await askedAgain()
  })

  it('Scrip is killed before its answer to a redemption arrives, and before that to a refund: each happens once', async () => {
    await merchant.code('SCRIP-KILLED', TEN_EUROS)
    await merchant.card('CARD-KILLED', 1000)
    const shopper = await cartWith({ POT: 2 }, 'SCRIP-KILLED')
    const restart = () => scrip.end('SIGKILL').then(() => scrip.begin())
    const [order] = await Promise.all([shopper.checkOut('CARD-KILLED'), inTheMiddleOf(/POST \/v1\/redemptions$/, restart)])
    assert.deepEqual([await merchant.uses('SCRIP-KILLED'), await merchant.balance('CARD-KILLED')], [1, 0])
    await Promise.all([staff.refund(order.payments.find(({ method }) => method === 'gift-card'), 300), inTheMiddleOf(/rollback$/, restart)])
    assert.equal(await merchant.balance('CARD-KILLED'), 300)
  })

  it('the server is killed between the redemption and its note of it: the worker finishes', async () => {
    await merchant.code('SHOP-KILLED', TEN_EUROS)
    await merchant.card('CARD-SHOP', 700)
    const shopper = await (await cartWith({ POT: 2 }, 'SHOP-KILLED')).toPayment()
    const cart = await shopper.payByCard('CARD-SHOP')
    await settled()
    const reported = webhook({ orderId: cart.id })
    await inTheMiddleOf(/POST \/v1\/redemptions$/, () => reported.then(() => killShop('server')))
    await startShop('worker')
    assert.deepEqual([await merchant.uses('SHOP-KILLED'), await merchant.balance('CARD-SHOP')], [1, 0])
  })

  it('the worker brings customers, products and old orders along: a regular is not new', async () => {
    await startShop('server')
    await staff.ask('mutation { bringAlongToScrip { done } }')
    const ask = () => staff.ask('{ scripBroughtAlong { done problem customers { failed } products { sent failed } orders { sent failed } } }')
    await until('the history', async () => (await ask()).done)
    const { products, orders, customers } = await ask()
    assert.deepEqual([products.failed, customers.failed, orders], [0, 0, { sent: 1, failed: 0 }])
    assert.deepEqual((await scrip.api('products/1')).metadata, { kind: ['kitchen'] })
    assert.equal((await merchant.order(history.order)).total_amount, history.order.totalWithTax)

    await merchant.code('NEW-HERE', TEN_EUROS, await merchant.rule({ name: 'customer.first_order', conditions: { $is: [true] } }))
    for (const [email, errorCode] of [[history.email, 'COUPON_CODE_INVALID_ERROR'], ['new@example.com', undefined]]) {
      const shopper = await new Shopper(email).add({ POT: 1 })
      await shopper.name()
      assert.equal((await shopper.type('NEW-HERE')).errorCode, errorCode)
    }
  })

  it('server and worker send the same outbox, and every order again: nothing happens twice', async () => {
    await world.database.sql('UPDATE scrip_outbox SET marks = marks + 1, waiting = 1')
    const orders = await Promise.all([1, 2, 3].map(() => orderWith({ TEA: 2 }, 'AWAY')))
    await staff.cancel(orders[0])
    assert.equal(await merchant.uses('AWAY'), 3)
    await killShop('worker')
  })
}
