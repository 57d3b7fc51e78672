// Reservations during and after an outage: expiry, lost responses and the circuit breaker.

import assert from 'node:assert/strict'
import { after, before, test } from 'node:test'
import { type BeyondLimit, type Cart, MemoryStore, type Options, type Order, Outbox, type OutboxOptions, Scrip } from '../src'
import { httpTransport, noResponse } from '../src/http'
import { patientMs, Server, until } from './server'

let server: Server
before(async () => { server = await Server.open() })
after(() => server.close())

const lines = [{ id: '1', productId: 'pot', quantity: 1, amount: 6000 }]
const discount = { type: 'PERCENT', percent_off: 10 }
const cartOf = (id: string, ...codes: string[]): Cart => ({ id, currency: 'USD', lines, codes })
const createCode = (code: string) => server.api(`/v1/vouchers/${code}`, { discount, redemption: { quantity: 20 } })
const reservedUses = async (code: string) => ((await server.api(`/v1/vouchers/${code}`)).redemption as { locked_quantity: number }).locked_quantity

/** With the fault `down` no request arrives. With `lost` it arrives and its response does not. */
function shop(options: Partial<Options> = {}) {
  const send = httpTransport(server.shop)
  const state = { clock: 1_000_000, fault: '' as '' | 'down' | 'lost', requests: 0, logged: [] as string[] }
  const scrip = new Scrip({
    ...server.shop,
    timeoutMs: patientMs,
    now: () => state.clock,
    log: (_, text) => state.logged.push(text),
    transport: async (request) => {
      state.requests++
      if (state.fault === 'down') return noResponse('Down.', true)
      const response = await send(request, patientMs)
      return state.fault === 'lost' ? noResponse('Lost.') : response
    },
    ...options,
  })
  const store = new MemoryStore()
  const place = async (order: Order, outboxOptions?: OutboxOptions) => {
    await store.mark(order.id)
    return new Outbox(scrip, store, { readOrder: async () => order, changedSince: async () => ({ items: [] }) }, outboxOptions).drain()
  }
  return Object.assign(state, { scrip, place })
}

test('requireReservation keeps a discount during an outage only while it is reserved', async () => {
  await server.api('/v1/campaigns', { name: 'Minute', session_ttl_max: 60, voucher: { type: 'DISCOUNT_VOUCHER', discount, redemption: { quantity: 20 } } })
  await server.api('/v1/vouchers/FLASH', { campaign: 'Minute' })
  await createCode('ALWAYS')
  const cart = cartOf('flash', 'FLASH', 'ALWAYS')
  const policies: [Options['requireReservation'], string[]][] = [[undefined, []], [false, cart.codes], [(code) => code === 'FLASH', ['ALWAYS']]]
  for (const [requireReservation, want] of policies) {
    const s = shop({ requireReservation })
    let last = await s.scrip.quote(cart)
    s.fault = 'down'
    s.clock += 59_999
    last = await s.scrip.quote(cart, { last })
    assert.equal(last.discounts.length, 2)
    s.clock += 1
    assert.deepEqual((await s.scrip.quote(cart, { last })).discounts.map(({ code }) => code), want)
    assert.equal((await s.scrip.quote({ ...cart, placed: true }, { last })).discounts.length, 2, 'a placed order keeps its codes')
  }
})

test('a reservation whose response was lost ends with the next quote, or with the order', async () => {
  await createCode('LOST')
  const s = shop()
  s.fault = 'lost'
  const last = await s.scrip.quote(cartOf('changed', 'LOST'))
  await s.scrip.quote(cartOf('placed', 'LOST'))
  s.fault = ''
  assert.equal(await reservedUses('LOST'), 2)
  await s.scrip.quote(cartOf('changed'), { last })
  assert.equal(await reservedUses('LOST'), 1)
  await s.place({ id: 'full-price', cartId: 'placed', currency: 'USD', status: 'paid', lines, discounts: [], total: 6000 })
  assert.equal(await reservedUses('LOST'), 0)
})

test('with codesInUse it ends in the background, unless the cart has since obtained the code', async () => {
  await Promise.all(['ELSEWHERE', 'RETRIED', 'IDLE'].map(createCode))
  const s = shop({ pauseMs: 0, codesInUse: async (id) => (id === 'ELSEWHERE' ? ['elsewhere'] : []) })
  s.fault = 'lost'
  for (const code of ['ELSEWHERE', 'RETRIED', 'IDLE']) await s.scrip.quote(cartOf(code, code))
  s.fault = ''
  await s.scrip.quote(cartOf('RETRIED', 'RETRIED'))
  assert.equal(await reservedUses('IDLE'), 1)
  s.clock += 1000
  await until(async () => await reservedUses('IDLE') === 0)
  assert.deepEqual([await reservedUses('ELSEWHERE'), await reservedUses('RETRIED')], [1, 1])
})

test('requests that fail together count as one failure', async () => {
  const s = shop()
  s.fault = 'down'
  await Promise.all(Array.from({ length: 60 }, (_, n) => s.scrip.quote(cartOf(`rush-${n}`, 'ANY'))))
  s.fault = ''
  assert.equal((await s.scrip.quote(cartOf('next', 'ANY'))).source, 'scrip')
})

test('the circuit breaker probes after one second and backs off to pauseMs', async () => {
  const s = shop()
  const quote = () => s.scrip.quote(cartOf('probe', 'ANY'))
  s.fault = 'down'
  for (let n = 0; n < 3; n++) await quote()
  for (const pause of [1000, 2000, 4000, 8000, 16_000, 30_000, 30_000]) {
    s.requests = 0
    s.clock += pause - 1
    await quote()
    assert.equal(s.requests, 0, `before ${pause} ms`)
    s.clock += 1
    await Promise.all([quote(), quote()])
    assert.equal(s.requests, 1, `after ${pause} ms`)
  }
})

test('a sale beyond the limit is logged and reported once, and a failing listener does not block the order', async () => {
  const s = shop()
  const events: BeyondLimit[] = []
  const onBeyondLimit = (event: BeyondLimit) => {
    events.push(event)
    throw new Error('broken listener')
  }
  const order: Order = {
    id: 'over', currency: 'USD', status: 'paid', lines, total: 5400,
    discounts: [{ code: 'GONE', amount: 600, lines: { 1: 600 }, shipping: 0 }], cards: [{ id: 'c', code: 'SECRET-1234', amount: 100 }],
  }
  for (let n = 0; n < 2; n++) assert.equal((await s.place(order, { onBeyondLimit })).refused, 1)
  assert.deepEqual(events.map(({ orderId, code, amount, key }) => [orderId, code, amount, key]), [['over', '…1234', 100, 'not_found'], ['over', 'GONE', 600, 'not_found']])
  assert.match(s.logged.join(), /GONE.*broken listener/)
  assert.doesNotMatch(s.logged.join(), /SECRET/)
})

test('an order stops being a problem once all of its over-limit sales are resolved', async () => {
  const s = shop()
  const store = new MemoryStore()
  const readOrder = async (id: string): Promise<Order> => ({
    id, currency: 'USD', status: 'paid', lines, total: 5974, warnings: id === 'warned' ? ['overpaid'] : [],
    // Four orders with 26 entries each need a second page.
    discounts: Array.from({ length: 26 }, (_, n) => ({ code: `UNKNOWN-${n}`, amount: 1, lines: { 1: 1 }, shipping: 0 })),
  })
  const outbox = new Outbox(s.scrip, store, { readOrder, changedSince: async () => ({ items: [] }) })
  for (const [id, count] of Object.entries({ resolved: 26, partly: 25, warned: 26, open: 0 })) {
    await store.mark(id)
    await outbox.drain()
    const entries = (await server.api(`/v1/sold-beyond-limit?order_id=${id}&limit=100`)).data as { id: string }[]
    assert.equal(entries.length, 26)
    await Promise.all(entries.slice(0, count).map((entry) => server.api(`/v1/sold-beyond-limit/${entry.id}`, { status: 'DONE' }, 'PUT')))
  }
  const problems = async () => {
    await outbox.reconcile()
    await outbox.drain()
    return (await store.problems(10)).map(({ ref }) => ref)
  }
  s.fault = 'down'
  assert.deepEqual(await problems(), ['resolved', 'partly', 'warned', 'open'])
  s.fault = ''
  s.clock += 60_000
  assert.deepEqual(await problems(), ['partly', 'warned', 'open'])
  assert.equal((await store.get('warned'))?.problem, 'overpaid')
})
