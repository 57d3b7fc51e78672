// Connects the library's outbox to Medusa. Events only reduce latency: changed orders are also scanned every minute.

import { container } from '@medusajs/framework'
import { Modules, OrderStatus } from '@medusajs/framework/utils'
import { type BeyondLimit, type Order, Outbox, type Page } from '../connector'
import { heldIdOf, numberOf, orderOf, readOrder } from './order'
import { refundCards } from './order-refund'
import { find, scripOf } from './plugin'

const pageRows = 200
// Medusa creates the order first and deletes it if payment fails. This is the duration of its cart lock.
const completingMillisMax = 120_000

let outbox: Outbox | undefined

export function theOutbox(): Outbox {
  const { client, tables, settings: { keepCodesOfCancelled, retryMs } } = scripOf(container)
  outbox ??= new Outbox(client, tables, { readOrder: read, changedSince }, { keepCodesOfCancelled, retryMs, onBeyondLimit })
  return outbox
}

function onBeyondLimit({ ref: id, code, amount, key }: BeyondLimit): Promise<void> {
  return container.resolve(Modules.EVENT_BUS).emit({ name: 'scrip.sold_beyond_limit', data: { id, code, amount, key } })
}

async function read(id: string, refunded = false): Promise<Order | undefined> {
  const found = await readOrder(container, id)
  if (!found || found.order.status === OrderStatus.DRAFT) return undefined
  const { held } = found
  if (held.cards.some(({ pin }) => pin)) {
    await scripOf(container).tables.hold(heldIdOf(found.order), { ...held, cards: held.cards.map(({ code, payment }) => ({ code, payment })) })
  }
  const order = orderOf(numberOf(container, found.order), found.order, held)
  if (refunded || order.status === 'cancelled' || !order.cards?.length) return order
  return await refundCards(container, found.order, order.cards, held.total ?? order.total) ? read(id, true) : order
}

/** Lists changed orders, then those with captures or refunds, which do not update the order. */
async function changedSince(since: Date, cursor = 'orders:'): Promise<Page<string>> {
  const [part, after = ''] = cursor.split(':')
  const changed = { id: { $gt: after }, updated_at: { $gte: since.toISOString() } }
  const [entity, fields] = part === 'orders' ? ['order', ['id']] : ['order_transaction', ['id', 'order_id']]
  const rows = await find<{ id: string; order_id?: string }>(container, entity, fields, changed, { take: pageRows, skip: 0, order: { id: 'ASC' } })
  const last = rows[pageRows - 1]
  const next = last ? `${part}:${last.id}` : part === 'orders' ? 'transactions:' : undefined
  return { items: await placed([...new Set(rows.map((row) => row.order_id ?? row.id))]), next }
}

/** An order that may still be completing is found by a later scan, since scans overlap. */
async function placed(ids: string[]): Promise<string[]> {
  if (ids.length === 0) return []
  const known = await scripOf(container).tables.known(ids)
  const orders = await container.resolve(Modules.ORDER).listOrders({ id: ids }, { select: ['id', 'status', 'created_at'] })
  const old = (created: Date | string) => Date.now() - new Date(created).getTime() > completingMillisMax
  return orders.filter(({ id, status, created_at }) => status !== OrderStatus.DRAFT && (known.includes(id) || old(created_at))).map(({ id }) => id)
}
