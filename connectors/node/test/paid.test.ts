import assert from 'node:assert/strict'
import { test, type TestContext } from 'node:test'
import type { Order } from '../src'
import { newNote } from '../src/note'
import { nameOf, nextStep } from '../src/settle'
import type { Request } from '../src/wire'
import { openShop, paidOrder } from './shop'

const basket = { currency: 'USD', lines: [{ id: '1', productId: 'pot', quantity: 1, amount: 6000 }] }
const discounts = [{ code: 'TEN', amount: 600, lines: { 1: 600 }, shipping: 0 }]
const cards = [{ id: '1', code: 'CARD', amount: 100 }]

function summaryOf({ path, body }: Request): string {
  const { order, status = order?.status } = (body ?? {}) as { status?: string; order?: { status?: string } }

  return [path.slice('/v1/'.length), status].join(' ').trim()
}

async function payingShop(t: TestContext) {
  const { server, sent, settle } = await openShop(t)

  await server.api('/v1/vouchers/TEN', {
    discount: { type: 'PERCENT', percent_off: 10 },
    redemption: { quantity: null },
  })
  await server.api('/v1/vouchers/CARD', { gift: { amount: 5000 } })

  /** Returns the requests that the order took. */
  async function report(id: string, fields: Partial<Order> = {}): Promise<string[]> {
    await settle({ ...paidOrder(id, basket, { discounts }), ...fields })

    return sent.splice(0).map(summaryOf)
  }

  async function payments(): Promise<number> {
    const events = (await server.api('/v1/events?limit=100')).data as { type: string }[]

    return events.filter(({ type }) => type === 'order.paid').length
  }

  return { server, report, payments }
}

test('the last redemption pays the order once', async (t) => {
  const { report, payments } = await payingShop(t)

  assert.deepEqual(await report('code'), ['redemptions PAID'])
  assert.deepEqual(await report('code'), [])
  assert.deepEqual(await report('code', { status: 'fulfilled' }), ['orders FULFILLED'])

  assert.deepEqual(await report('both', { cards }), ['redemptions', 'redemptions PAID'])
  assert.deepEqual(await report('card', { cards, discounts: [], total: 6000 }), ['redemptions PAID'])

  assert.deepEqual(await report('later', { status: 'placed' }), ['redemptions', 'orders CREATED'])
  assert.deepEqual(await report('later'), ['orders PAID'])

  assert.equal(await payments(), 4)
})

test('a sale that is entirely over its limit is paid once', async (t) => {
  const { server, report, payments } = await payingShop(t)
  await server.api('/v1/vouchers/TEN/disable', {})

  await assert.rejects(report('17'), { actual: /^The code TEN was sold beyond its limit.*$/ })

  const { status, total_amount: total } = await server.api('/v1/orders/17')
  assert.deepEqual([status, total, await payments()], ['PAID', 5400, 1])
})

test('a rejected payment does not block the redemption', () => {
  const order = paidOrder('17', basket, { discounts })
  const { step, paying } = nextStep(order, newNote())
  assert.ok(paying)

  const refusals = { [nameOf(paying.request)]: 'Rejected.' }

  assert.deepEqual(nextStep(order, { ...newNote(), refusals }), { step, paying: undefined, problems: [] })
})
