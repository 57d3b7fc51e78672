// A shop with a server of its own, for tests that change the project.

import assert from 'node:assert/strict'
import type { TestContext } from 'node:test'
import { type Basket, MemoryStore, type Order, Outbox, type OutboxOptions, type Quote, Scrip, totals } from '../src'
import { httpTransport } from '../src/http'
import { sum } from '../src/money'
import type { Request } from '../src/wire'
import { patientMs, Server } from './server'

export async function openShop(t: TestContext, outboxOptions?: OutboxOptions) {
  const server = await Server.open()
  t.after(() => server.close())

  const send = httpTransport(server.shop)
  const opened = Date.now()
  const sent: Request[] = []
  const scrip = new Scrip({
    ...server.shop,
    timeoutMs: patientMs,
    now: () => opened,
    log: () => undefined,
    transport: (request) => {
      sent.push(request)

      return send(request, patientMs)
    },
  })

  const store = new MemoryStore()
  const orders = new Map<string, Order>()
  const outbox = new Outbox(
    scrip,
    store,
    {
      readOrder: async (ref) => orders.get(ref),
      changedSince: async () => ({ items: [] }),
    },
    outboxOptions,
  )

  /** Reports an order, and returns it as Scrip has stored it. */
  async function settle(order: Order) {
    orders.set(order.id, order)
    await store.mark(order.id)
    await outbox.drain()
    assert.equal((await store.get(order.id))?.problem, null)

    return server.api(`/v1/orders/${order.id}`)
  }

  return { server, scrip, sent, settle }
}

export function paidOrder(id: string, basket: Basket, { discounts }: Pick<Quote, 'discounts'>): Order {
  const total = sum(basket.lines.map(({ amount }) => amount)) - totals(discounts).amount

  return { ...basket, id, status: 'paid', discounts, total }
}
