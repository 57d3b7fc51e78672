// Without this a checkout hangs or loses its discount when Scrip is slow or away, and what was sold meanwhile is never written down.

import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import { after, before, test } from 'node:test'
import { bringAlong, broughtAlong, type Cart, describe, type History, MemoryStore, type Options, optionsFromEnv, type Order, Outbox, Scrip } from '../src'
import { httpTransport } from '../src/http'
import { patientMs, root, Server, until } from './server'

let server: Server
before(async () => { server = await Server.open() })
after(() => server.close())

const pot = { id: '1', productId: 'pot', quantity: 1, amount: 6000 }
const tea = { id: '2', productId: 'tea', quantity: 1, amount: 1482 }
const cartWith = (code: string, id = code): Cart => ({ id, currency: 'USD', lines: [pot], codes: [code] })
const tenPerCent = (code: string, quantity: number | null = null) => server.api(`/v1/vouchers/${code}`, { discount: { type: 'PERCENT', percent_off: 10 }, redemption: { quantity } })
const sold = (id: string, code: string): Order => (
  { id, currency: 'USD', status: 'paid', lines: [pot, tea], discounts: [{ code, amount: 600, lines: { 1: 600 }, shipping: 0 }], total: 6882 })

/** `waits` has the timeout of each request. They are cut short only while `slow` is set, so that a busy machine changes nothing. */
function shop(options: Partial<Options> = {}) {
  const send = httpTransport({ ...server.shop, ...options })
  const state = { clock: Date.now(), slow: false, waits: [] as number[], logged: [] as string[], orders: new Map<string, Order>(), store: new MemoryStore() }
  const scrip = new Scrip({
    ...server.shop,
    now: () => state.clock,
    log: (_, text) => state.logged.push(text),
    transport: (request, timeoutMs) => {
      state.waits.push(timeoutMs)
      return send(request, state.slow ? Math.min(timeoutMs, 300) : patientMs)
    },
    ...options,
  })
  const outbox = new Outbox(scrip, state.store, {
    readOrder: async (ref) => state.orders.get(ref),
    changedSince: async () => ({ items: [...state.orders.keys()] }),
  })
  const row = async (ref: string) => describe(await state.store.get(ref) ?? assert.fail(`no row ${ref}`))
  return Object.assign(state, { scrip, outbox, row })
}

test('up, standing still, killed, back: the customer keeps her discount, and it is redeemed once', async () => {
  await tenPerCent('STORM', 1)
  const s = shop()
  const cart = cartWith('STORM')
  let last = await s.scrip.quote(cart)
  assert.deepEqual([last.source, last.discounts[0]?.amount, s.waits], ['scrip', 600, [300]])

  await server.freeze()
  s.slow = true
  for (let request = 0; request < 5; request++) {
    const scope = {}
    last = await s.scrip.quote({ ...cart, lines: [pot, tea] }, { last, scope })
    last = await s.scrip.quote({ ...cart, lines: [pot, tea], codes: ['STORM', 'NEW'] }, { last, scope })
    assert.deepEqual([last.source, last.discounts[0]?.lines, last.refused[0]?.key], ['last', { 1: 600 }, 'unchecked'])
  }
  assert.deepEqual(s.waits, [300, 300, 300, 300], 'three requests wait once each, and then none')
  assert.match(s.logged.join('\n'), /No response within 300 ms.*next attempt is in 1 s/)

  s.orders.set('storm', sold('storm', 'STORM'))
  await s.store.mark('storm')
  assert.deepEqual(await s.outbox.drain(), { settled: 0, waiting: 1, refused: 0 })
  // It reads what has piled up, and may or may not get to write it.
  server.signal('SIGCONT')
  await server.kill()
  s.clock += 60_000
  assert.equal((await s.scrip.holdCard(cart, { code: 'CARD', due: 100 })).ok, false)
  assert.deepEqual(await s.outbox.drain(), { settled: 0, waiting: 1, refused: 0 })
  assert.match((await s.row('storm')).problem ?? '', /Will be retried.*ECONNREFUSED/)
  assert.deepEqual((await s.scrip.check({ currencies: [] })).findings.map((f) => f.key), ['away'])

  await server.start()
  s.slow = false
  s.clock += 60_000
  s.orders.set('storm', { ...sold('storm', 'STORM'), status: 'fulfilled' })
  // Its own reservation is in the way, since this order does not name its cart.
  await s.scrip.release(cart)
  assert.deepEqual(await s.outbox.drain(), { settled: 1, waiting: 0, refused: 0 })
  const order = await server.api('/v1/orders/storm')
  assert.deepEqual([order.status, order.total_discount_amount, order.total_amount, await server.uses('STORM')], ['FULFILLED', 600, 6882, 1])
  assert.equal((await s.scrip.quote(cartWith('STORM', 'next'))).refused[0]?.key, 'quantity_exceeded')
})

test('one request of the shop asks one question once, and a cart without codes or promotions asks none', async () => {
  await tenPerCent('ONCE')
  const s = shop({ timeoutMs: patientMs })
  const [cart, scope] = [cartWith('ONCE'), {}]
  await s.scrip.quote({ ...cart, codes: [], automaticPromotions: false })
  await Promise.all(Array.from({ length: 40 }, () => s.scrip.quote(cart, { scope })))
  assert.equal(s.waits.length, 1)
  await s.scrip.quote({ ...cart, lines: [tea] }, { scope })
  await s.scrip.quote(cart, { scope })
  assert.equal(s.waits.length, 3, 'the reservation is that of the newest cart')
  assert.ok((s.waits[2] ?? NaN) < patientMs, 'its questions share one timeout')

  for (let turn = 0; turn < 2; turn++) await s.scrip.quote({ ...cart, codes: ['UNKNOWN'] }, { scope, last: await s.scrip.quote(cart, { scope }) })
  assert.equal(((await server.api('/v1/vouchers/ONCE')).redemption as { locked_quantity: number }).locked_quantity, 0, 'a code that left twice is free')
})

test('of eight carts that type the last use at the same moment, one has it', async () => {
  await tenPerCent('LAST', 1)
  const quotes = await Promise.all(Array.from({ length: 8 }, (_, n) => shop().scrip.quote(cartWith('LAST', `rush-${n}`))))
  assert.deepEqual(quotes.map((q) => q.refused[0]?.key ?? 'has it').sort(), ['has it', ...Array<string>(7).fill('locked_by_session')])
})

test('whatever answers in place of Scrip, and whatever the cart says, the code is unchecked and nothing throws', async (t) => {
  const answers = [[200, '<html>'], [200, 'null'], [200, '{}'], [200, '{"redeemables": 7}'], [404, '{}'], [502, 'Bad Gateway'], [301, ''],
    [200, '{"redeemables": [{"id": "X", "status": "APPLICABLE", "result": {"discount": {}}, "order": {"items": [{"total_applied_discount_amount": 6001}]}}]}'],
  ] as const
  const other = createServer((request, response) => {
    const [status, text] = answers[Number(request.url?.split('/')[1])] ?? [0, '']
    if (status === 0) response.writeHead(200, { 'Content-Length': 100 }).write('{', () => response.destroy())
    else response.writeHead(status).end(text)
  }).listen(0, '127.0.0.1')
  t.after(() => other.close().closeAllConnections())
  await once(other, 'listening')
  const urls = Array.from({ length: answers.length + 1 }, (_, n) => `http://127.0.0.1:${(other.address() as AddressInfo).port}/${n}`)
  for (const options of [...urls.map((url) => ({ url })), { url: '' }, { url: 'no address' }, { token: 'wrong' }, { token: 'two\nlines' }]) {
    const s = shop(options)
    assert.deepEqual((await s.scrip.quote(cartWith('X'))).refused.map((r) => r.key), ['unchecked'], JSON.stringify(options))
    assert.ok(s.logged.length > 0)
    assert.equal((await s.scrip.check({ currencies: [] })).ok, false)
  }
  const s = shop()
  assert.equal((await s.scrip.quote({ ...cartWith('X'), lines: [{ ...pot, amount: 59.99 }] })).refused[0]?.key, 'unchecked')
  assert.match(s.logged.join(), /the amount of line 1 must be a whole number, but is 59.99/)
  assert.equal((await s.scrip.quote(cartWith('X'), { last: JSON.parse('{"of": "another version"}') })).refused.length, 1)
})

test('whatever a shop throws, staff read its words', async () => {
  const thrown: [unknown, string][] = [[{ message: 'no credit line', type: 'invalid_data' }, 'no credit line'], [{ code: 7 }, '{ code: 7 }'], ['away', 'away'], [null, 'null']]
  for (const [error, words] of thrown) {
    const s = shop()
    await s.store.mark('1')
    await new Outbox(s.scrip, s.store, { readOrder: () => Promise.reject(error), changedSince: async () => ({ items: [] }) }).drain()
    assert.equal((await s.row('1')).problem, `The order could not be sent: ${words}.`)
  }
})

test('an order whose event was lost is found, and two processes send it once', async () => {
  await tenPerCent('FOUND')
  const s = shop()
  for (let n = 0; n < 10; n++) s.orders.set(`found-${n}`, sold(`found-${n}`, 'FOUND'))
  const second = new Outbox(s.scrip, s.store, { readOrder: async (ref) => s.orders.get(ref), changedSince: async () => ({ items: [] }) })
  assert.equal(await s.outbox.reconcile(), 10)
  const [a, b] = await Promise.all([s.outbox.drain(), second.drain()])
  const requests = 10
  assert.deepEqual([a.settled + b.settled, s.waits.length, await server.uses('FOUND')], [10, requests, 10])
  await s.outbox.reconcile()
  await s.outbox.drain()
  assert.equal(s.waits.length, requests, 'an order that has not changed sends nothing')
})

test('a look through the orders overlaps the last one, and one that broke off is repeated', async () => {
  const s = shop()
  const asked: number[] = []
  let broken = false
  const outbox = new Outbox(s.scrip, s.store, {
    readOrder: async () => undefined,
    changedSince: async (since, cursor) => {
      if (cursor && broken) throw new Error('the database is away')
      if (!cursor) asked.push((since.getTime() - began) / 60_000)
      return cursor ? { items: ['b'] } : { items: ['a'], next: 'a' }
    },
  })
  const began = s.clock
  for (broken of [false, false, true, false]) {
    assert.equal(await outbox.reconcile(), broken ? 1 : 2)
    s.clock += 60_000
  }
  assert.deepEqual(asked, [-5, -5, -4, -4])
})

test('an order that changes while it is sent is sent again, by the timers alone', async (t) => {
  const s = shop({ now: Date.now })
  const order: Order = { id: 'moving', currency: 'USD', status: 'paid', lines: [pot], discounts: [], total: 6000 }
  let reads = 0
  const outbox = new Outbox(s.scrip, s.store, {
    readOrder: async (ref) => (reads++ > 0 ? { ...order, status: 'fulfilled' } : s.store.mark(ref).then(() => order)),
    changedSince: async () => ({ items: ['moving'] }),
  })
  outbox.start(10)
  t.after(() => outbox.stop())
  await until(async () => reads > 1 && (await s.row('moving')).state === 'settled')
  assert.equal((await server.api('/v1/orders/moving')).status, 'FULFILLED')
})

test('a wrong order is shown and holds up no other, and staff send a refused one again', async () => {
  await tenPerCent('SHOWN')
  const schemas = `/management/v1/projects/${(await server.api('/v1/project')).id}/metadata-schemas`
  const schema = await server.api(schemas, { related_object: 'order', allow_defined_only: true, properties: { size: { type: 'number', optional: true } } })
  const s = shop()
  s.orders.set('wrong', { ...sold('wrong', 'SHOWN'), lines: [{ ...pot, amount: 599 }] })
  s.orders.set('odd', { ...sold('odd', 'SHOWN'), metadata: { colour: 'red' } })
  s.orders.set('right', sold('right', 'SHOWN'))
  await s.outbox.reconcile()
  assert.deepEqual(await s.outbox.drain(), { settled: 1, waiting: 0, refused: 2 })
  assert.match((await s.row('wrong')).problem ?? '', /the discount on line 1 is 600, but must be from 0 to 599/)
  assert.match((await s.row('odd')).problem ?? '', /Scrip rejected the request to redeem: .*colour/)

  await server.api(`${schemas}/${schema.id}`, { allow_defined_only: false }, 'PUT')
  await s.outbox.retry('odd')
  assert.deepEqual([(await s.row('odd')).state, await server.uses('SHOWN')], ['settled', 2])
})

test('the example of the README prints what its comments say', async () => {
  await tenPerCent('HELLO')
  const example = /```js\n(.*?)```/s.exec(readFileSync(join(root, 'connectors/node/README.md'), 'utf8'))?.[1] ?? assert.fail('no example')
  const program = example.replace('optionsFromEnv(),', `optionsFromEnv(), timeoutMs: ${patientMs},`)
  const env = { SCRIP_SERVER: server.shop.url, SCRIP_APP_ID: server.shop.appId, SCRIP_APP_TOKEN: server.shop.token }
  const printed = execFileSync(process.execPath, ['-e', program], { env, cwd: join(root, 'connectors/node'), encoding: 'utf8' })
  assert.equal(printed, [...example.matchAll(/\) \/\/ (.*\n)/g)].map(([, said]) => said).join(''))
})

test('the check names what is set up wrongly', async () => {
  const keys = async (options: Partial<Options>, currencies = ['usd']) => (
    (await shop({ timeoutMs: patientMs, ...options }).scrip.check({ currencies })).findings.map((f) => `${f.level} ${f.key}`))
  assert.deepEqual(await keys({}), [])
  assert.deepEqual(await keys({}, ['USD', 'EUR']), ['warning currency'])
  assert.deepEqual(await keys({ now: () => Date.now() + 3600_000 }), ['warning clocks'])
  assert.deepEqual(await keys({ timeoutMs: -1 }), ['warning slow'])
  assert.deepEqual(await keys(optionsFromEnv({ SCRIP_SERVER: server.shop.url })), ['error not_configured'])
  assert.deepEqual(await keys({ token: 'wrong' }), ['error unauthorized'])
  assert.deepEqual(await keys(await server.key({ role: 'CHECKOUT' })), ['error forbidden'])
  assert.deepEqual(await keys(await server.key({ role: 'VIEWER' })), ['error forbidden'])
})

test('history comes along page by page, goes on after a failure, and makes its customers old ones', async () => {
  const s = shop()
  const rule = await server.api('/v1/validation-rules', { name: 'First', rules: { 1: { name: 'customer.first_order', conditions: { $is: [true] } } } })
  await server.api('/v1/vouchers/FIRST', { discount: { type: 'PERCENT', percent_off: 10 }, validation_rules: [rule.id] })
  const old = (id: string, total: number): Order => (
    { id, currency: 'USD', status: 'paid', placedAt: '2025-03-01T09:00:00Z', customer: { id: 'mia' }, lines: [pot], discounts: [], total })
  let broken = true
  const history: History = {
    customers: async (cursor) => (cursor ? { items: [{ id: 'noa' }] } : { items: [{ id: 'mia', email: 'mia@example.com' }], next: 'mia' }),
    products: async () => ({ items: [{ id: 'kettle/1', name: 'Kettle', skus: [{ id: 'kettle-red', price: 4000 }] }] }),
    orders: async (cursor) => {
      if (cursor && broken) throw new Error('the database is away')
      return cursor ? { items: [old('old-2', 6490), old('old-3', NaN)] } : { items: [old('old-1', 6000)], next: '1' }
    },
  }
  assert.deepEqual((await bringAlong(s.scrip, s.store, history, { forMs: 0 })).customers, { sent: 1, failed: 0, done: false })
  assert.equal((await bringAlong(s.scrip, s.store, history, { forMs: patientMs })).problem, 'the database is away')
  broken = false
  const counts = { customers: { sent: 2, failed: 0, done: true }, products: { sent: 1, failed: 0, done: true }, orders: { sent: 3, failed: 1, done: true } }
  const want = { done: true, problem: 'Order old-3: the total must be a whole number, but is NaN.', ...counts }
  assert.deepEqual(await bringAlong(s.scrip, s.store, history, { forMs: patientMs }), want)
  assert.deepEqual(await bringAlong(s.scrip, s.store, history, { forMs: patientMs, again: true }), want)
  assert.deepEqual(await broughtAlong(s.store), want)

  const { orders } = (await server.api('/v1/customers/mia')).summary as { orders: { total_count: number; total_amount: number } }
  assert.deepEqual([orders.total_count, orders.total_amount, (await server.api('/v1/skus/kettle-red')).price], [2, 12_490, 4000])
  assert.equal((await s.scrip.quote({ ...cartWith('FIRST'), customer: { email: 'mia@example.com' } })).discounts.length, 0)
  assert.equal((await s.scrip.quote({ ...cartWith('FIRST'), customer: { id: 'noa' } })).discounts.length, 1)
})
