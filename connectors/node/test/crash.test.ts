// Without this an order that is edited, returned or refunded while the shop is killed ends with other cents in Scrip than in the
// shop. Random lives of orders meet a real server; the shop dies at random writes and requests. A failure prints its seed.

import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { describe, MemoryStore, type Order, Outbox, type Row, Scrip, totals } from '../src'
import { httpTransport } from '../src/http'
import { portion, sum } from '../src/money'
import { saleOf } from '../src/sale'
import { patientMs, Server } from './server'
import { seed } from './seed'

const cardAmount = 1_000_000
const runs = Number(process.env.SCRIP_CRASH_POINTS ?? 200)

const event = fc.record({
  kind: fc.constantFrom('pay', 'pay', 'card', 'card', 'refund', 'add', 'remove', 'code', 'return', 'return', 'rest', 'ship', 'cancel', 'goodwill', 'goodwill'),
  n: fc.nat(4999),
  /** The shop dies at this write or request of the drain that follows. 0: there is no drain. */
  diesAt: fc.nat(14),
  days: fc.constantFrom(0, 0, 0, 2),
})
type Event = typeof event extends fc.Arbitrary<infer T> ? T : never

test('after any life of an order, and kills anywhere, both sides have the same cents', async (t) => {
  const server = await Server.open()
  t.after(() => server.close())
  let run = 0
  await fc.assert(fc.asyncProperty(fc.array(event, { minLength: 1, maxLength: 10, size: 'max' }), async (events) => {
    const order = await newOrder(server, `R${run++}`)
    const shop = mortalShop(server, order)
    for (const happened of events) {
      happen(order, happened)
      await shop.drain(happened.diesAt, happened.days)
    }
    const row = describe(await shop.drain(Infinity, 0))
    assert.deepEqual([row.state, row.problem], ['settled', null])
    await compare(server, order)
  }), { numRuns: runs, seed })
})

async function newOrder(server: Server, id: string): Promise<Order> {
  await server.api(`/v1/vouchers/${id}-A`, { discount: { type: 'PERCENT', percent_off: 10 } })
  await server.api(`/v1/vouchers/${id}-B`, { discount: { type: 'AMOUNT', amount_off: 500 } })
  for (const card of ['C0', 'C1']) await server.api(`/v1/vouchers/${id}-${card}`, { gift: { amount: cardAmount } })
  return {
    id, cartId: `cart-${id}`, currency: 'USD', status: 'open', customer: { email: `${id}@example.com` }, shipping: 490, total: 7912, cards: [],
    lines: [{ id: 'a', productId: 'pot', quantity: 3, amount: 7136 }, { id: 'b', productId: 'tea', quantity: 1, amount: 995 }],
    discounts: [{ code: `${id}-a`, amount: 813, lines: { a: 714, b: 99 }, shipping: 0 }],
  }
}

function happen(order: Order, { kind, n }: Event): void {
  const { lines, discounts, cards = [] } = order
  const [line, card] = [lines[n % lines.length], cards[n % cards.length]]
  const placed = order.status !== 'open'
  if (order.status === 'cancelled' || !line) return
  if (kind === 'pay') order.status = n % 2 || placed ? 'paid' : 'placed'
  if (kind === 'ship') order.status = 'fulfilled'
  if (kind === 'cancel') order.status = 'cancelled'
  if (kind === 'card') {
    const amount = Math.min(n * 2 + 1, order.total - paidByCards(order))
    if (amount > 0) cards.push({ id: `${cards.length}`, code: `${order.id}-C${n % 2}`, amount })
  }
  if (kind === 'refund' && card) card.refunded = Math.min(card.amount, (card.refunded ?? 0) + n)
  if (kind === 'return' && placed) line.returned = Math.min(line.quantity, (line.returned ?? 0) + 1 + n % 2)
  if (kind === 'goodwill' && placed) {
    const cash = saleOf(order).amount - sum([...saleOf(order).given, ...cards].map(({ amount }) => amount))
    Object.assign(order, { status: 'paid', goodwill: Math.max(Math.min(n, cash), 0) })
  }
  if (kind === 'rest' && placed) order.restReturned = true
  if (kind === 'add') lines.push({ id: `${n % 2 ? 'z' : '0'}${n}-${order.total}`, productId: n % 3 ? 'cup' : 'pot', quantity: 1 + n % 3, amount: 600 + n, tax: n % 50 })
  if (kind === 'remove' && lines.length > 1 && !line.returned) {
    lines.splice(lines.indexOf(line), 1)
    for (const discount of discounts) delete discount.lines[line.id]
  }
  if (kind === 'code') {
    const code = `${order.id}-${n % 2 ? 'a' : 'b'}`
    const at = discounts.findIndex((d) => d.code === code)
    if (at >= 0) discounts.splice(at, 1)
    else discounts.push({ code, amount: 0, lines: { [line.id]: n % 100 }, shipping: n % 3 ? 0 : 200 })
  }
  for (const discount of discounts) discount.amount = sum(Object.values(discount.lines)) + discount.shipping
  // 104 are fees.
  order.total = sum(lines.map((l) => l.amount + (l.tax ?? 0))) + 490 + 104 - totals(discounts).amount
}

function paidByCards(order: Order, code?: string): number {
  return sum((order.cards ?? []).filter((card) => !code || card.code === code).map((card) => card.amount - (card.refunded ?? 0)))
}

/** Once it has died it writes and sends nothing more, until the next drain. */
function mortalShop(server: Server, order: Order) {
  const send = httpTransport(server.shop)
  let [clock, left] = [Date.now(), 0]
  const mortal = () => { if (--left <= 0) throw new Error('killed') }
  const store = new class extends MemoryStore {
    override async save(row: Row): Promise<boolean> {
      mortal()
      return super.save(row)
    }
  }()
  const scrip = new Scrip({ ...server.shop, now: () => clock, log: () => undefined, transport: async (request) => {
    mortal()
    // Stands for a server that has forgotten its keys: after a day none of them is the same.
    return send({ ...request, key: request.key && `${request.key}-${forgotten}` }, patientMs)
  } })
  let forgotten = 0
  const outbox = new Outbox(scrip, store, { readOrder: async () => structuredClone(order), changedSince: async () => ({ items: [] }) })
  return {
    async drain(diesAt: number, days: number): Promise<Row> {
      left = diesAt
      clock += 120_000 + days * 24 * 3600_000
      forgotten += days
      await store.mark(order.id)
      await outbox.drain()
      return await store.get(order.id) ?? assert.fail('no row')
    },
  }
}

async function compare(server: Server, order: Order): Promise<void> {
  const sold = order.status !== 'open' && order.status !== 'cancelled'
  for (const code of [`${order.id}-C0`, `${order.id}-C1`]) {
    assert.equal(cardAmount - await server.balance(code), order.status === 'cancelled' ? 0 : paidByCards(order, code), code)
  }
  for (const code of [`${order.id}-a`, `${order.id}-b`]) {
    assert.equal(await server.uses(code), Number(sold && order.discounts.some((d) => d.code === code)), code)
  }
  if (order.status === 'open') return
  const there = await server.api(`/v1/orders/${order.id}`)
  assert.equal(there.status, { placed: 'CREATED', paid: 'PAID', fulfilled: 'FULFILLED', cancelled: 'CANCELED' }[order.status])
  if (!sold) return
  const off = totals(order.discounts)
  const kept = sum(order.lines.map((l) => portion(l.amount + (l.tax ?? 0) - (off.lines[l.id] ?? 0), l.quantity - (l.returned ?? 0), l.quantity)))
  const total = kept + (order.restReturned ? 0 : 490 + 104 - off.shipping)
  const onLines = sum(order.lines.map((l) => portion(off.lines[l.id] ?? 0, l.quantity - (l.returned ?? 0), l.quantity)))
  const goodwill = order.status === 'placed' ? 0 : order.goodwill ?? 0
  const codes = onLines + (order.restReturned ? 0 : off.shipping)
  assert.deepEqual(
    { toPay: Number(there.total_amount) - Number(there.returned_amount ?? 0), off: there.total_discount_amount ?? 0 },
    { toPay: Math.max(0, total - paidByCards(order) - goodwill), off: codes + Math.min(total, paidByCards(order) + goodwill) },
    JSON.stringify(there),
  )
}
