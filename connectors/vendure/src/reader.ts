// The shop as the library reads it: an order as it is now, what has changed, and the history to bring along.
import { Injectable } from '@nestjs/common'
import { HistoryEntryType, OrderType } from '@vendure/common/lib/generated-types'
import { Customer, type ID, Order, type OrderHistoryEntry, Product, type Refund, TransactionalConnection } from '@vendure/core'
import { And, type FindOptionsWhere, In, IsNull, LessThan, MoreThan, MoreThanOrEqual, Not } from 'typeorm'
import { Baskets, customerOf, skuOf, sum } from './basket'
import type * as library from './connector'
import { cardsOf } from './gift-cards'
import { ScripStore } from './store'

const PAGE = 100

/** The parts of a marketplace's order would count it twice. */
const WHOLE = { type: Not(OrderType.Seller) }

const after = (cursor?: string) => (cursor ? { id: MoreThan<ID>(cursor) } : {})
const nextOf = (rows: { id: ID }[]) => (rows.length === PAGE ? String(rows[PAGE - 1].id) : undefined)

/** Vendure calls an order cancelled when its last item has come back, also if the shop keeps the shipping. That may have been free. */
function keepsShipping(order: Order): boolean {
  const sent = order.fulfillments.some(({ state }) => state === 'Shipped' || state === 'Delivered')
  const kept = order.shippingLines.some(({ adjustments }) => !adjustments.some(({ adjustmentSource }) => adjustmentSource === 'CANCEL_ORDER'))
  return sent && (kept || order.totalWithTax > 0) && order.lines.every((line) => line.quantity === 0)
}

function statusOf(order: Order): library.Order['status'] {
  if (order.state === 'Cancelled') return keepsShipping(order) ? 'fulfilled' : 'cancelled'
  if (order.state === 'Shipped' || order.state === 'Delivered') return 'fulfilled'
  const states = order.payments.map((payment) => payment.state)
  return order.state !== 'PaymentAuthorized' && states.includes('Settled') && !states.includes('Authorized') ? 'paid' : 'placed'
}

/** The dashboard names the same lines in the refund of each payment. So equal refunds of different payments are one return. */
function returnsOf(order: Order): Refund['lines'][] {
  const returns = new Map<string, Refund['lines']>()
  for (const payment of order.payments) {
    const seen = new Map<string, number>()
    for (const { lines } of payment.refunds.filter((refund) => refund.state === 'Settled')) {
      const goods = lines.map((line) => `${line.quantity} of ${line.orderLineId}`).sort().join()
      seen.set(goods, (seen.get(goods) ?? 0) + 1)
      returns.set(`${goods}/${seen.get(goods)}`, lines)
    }
  }
  return [...returns.values()]
}

@Injectable()
export class ShopReader implements library.Shop, library.History {
  constructor(
    private readonly connection: TransactionalConnection,
    private readonly baskets: Baskets,
    private readonly store: ScripStore,
  ) {}

  async readOrder(code: string): Promise<library.Order | undefined> {
    const [order] = await this.find({ code, orderPlacedAt: Not(IsNull()) })
    if (!order) return undefined
    const state = await this.store.cart(undefined, order)
    const basket = this.baskets.read(order, state)
    const returned = await this.returned(order)
    const cards = cardsOf(order.payments, state).map(({ payment, card }) => {
      // A refund with a destination, such as store credit, is drawn on the payment and goes elsewhere.
      const refunds = payment.refunds.filter((refund) => refund.state === 'Settled' && !refund.destination)
      return { ...card, refunded: this.baskets.toScrip(sum(refunds.map((refund) => refund.total)), order.currencyCode) }
    })
    const lines = basket.lines.map((line) => {
      const [id] = line.id.split('/')
      const back = Math.min(line.quantity, returned.get(id) ?? 0)
      returned.set(id, (returned.get(id) ?? 0) - back)
      return { ...line, returned: back, tax: this.taxOf(order, line) }
    })
    return { ...this.sold(order), ...basket, lines, cards, cartId: order.code, discounts: this.baskets.discounts(order, state) }
  }

  async changedSince(since: Date, cursor?: string): Promise<library.Page<string>> {
    const rows = await this.page({ ...after(cursor), updatedAt: MoreThanOrEqual(since), orderPlacedAt: Not(IsNull()) })
    return { items: rows.map((row) => row.code), next: nextOf(rows) }
  }

  async orders(cursor: string | undefined, placed: { from: Date; before: Date }): Promise<library.Page<library.Order>> {
    const orderPlacedAt = And(MoreThanOrEqual(placed.from), LessThan(placed.before))
    const rows = await this.page({ ...after(cursor), orderPlacedAt, state: Not('Cancelled' as const) })
    const orders = await this.find({ id: In(rows.map((row) => row.id)) })
    return { items: orders.map((order) => ({ ...this.sold(order), ...this.baskets.read(order), discounts: [] })), next: nextOf(rows) }
  }

  async customers(cursor?: string): Promise<library.Page<library.Customer>> {
    const where = { ...after(cursor), deletedAt: IsNull() }
    const rows = await this.connection.rawConnection.getRepository(Customer).find({ where, order: { id: 'ASC' }, take: PAGE })
    return { items: rows.map(customerOf), next: nextOf(rows) }
  }

  /** Without prices: they differ by channel and currency, and each cart says its own. */
  async products(cursor?: string): Promise<library.Page<library.Product>> {
    const rows = await this.connection.rawConnection.getRepository(Product).find({
      where: { ...after(cursor), deletedAt: IsNull() }, relations: { variants: true, facetValues: { facet: true } }, order: { id: 'ASC' }, take: PAGE,
    })
    const items = rows.map((product) => {
      const metadata: Record<string, string[]> = {}
      for (const { facet, code } of product.facetValues) metadata[facet.code] = [...(metadata[facet.code] ?? []), code]
      const skus = product.variants.filter((variant) => !variant.deletedAt).map((variant) => ({ id: skuOf(variant), name: variant.translations[0]?.name }))
      return { id: String(product.id), name: product.translations[0]?.name ?? String(product.id), metadata, skus }
    })
    return { items, next: nextOf(rows) }
  }

  private sold(order: Order): Pick<library.Order, 'id' | 'status' | 'placedAt' | 'total'> {
    const total = this.baskets.toScrip(order.totalWithTax, order.currencyCode)
    return { id: order.code, status: statusOf(order), placedAt: order.orderPlacedAt?.toISOString(), total }
  }

  /** What is added to a net price. A return gives it back with the goods. */
  private taxOf(order: Order, { id }: library.Line): number {
    const line = order.lines.find((one) => String(one.id) === id)
    return line && !line.listPriceIncludesTax ? this.baskets.toScrip(line.proratedLineTax, order.currencyCode) : 0
  }

  /** By line, the units that were refunded and are still in the order. Those that were cancelled, too, have left it. */
  private async returned(order: Order): Promise<Map<string, number>> {
    const counts = new Map<string, number>()
    const add = (id: ID, quantity: number) => counts.set(String(id), Math.max(0, (counts.get(String(id)) ?? 0) + quantity))
    for (const line of returnsOf(order).flat()) add(line.orderLineId, line.quantity)
    if (counts.size === 0) return counts
    // By its name: Vendure 3.7 does not export the class.
    const cancellations = await this.connection.rawConnection.getRepository<OrderHistoryEntry>('OrderHistoryEntry').find({
      where: { order: { id: order.id }, type: HistoryEntryType.ORDER_CANCELLATION },
    })
    for (const { data } of cancellations) {
      for (const line of data.lines as { orderLineId: ID; quantity: number }[]) add(line.orderLineId, -line.quantity)
    }
    return counts
  }

  private page(where: FindOptionsWhere<Order>): Promise<Order[]> {
    return this.connection.rawConnection.getRepository(Order).find({
      select: { id: true, code: true }, where: { ...WHOLE, ...where }, order: { id: 'ASC' }, take: PAGE, loadEagerRelations: false,
    })
  }

  /** By one statement, so that lines, totals and refunds are of the same moment. */
  private find(where: FindOptionsWhere<Order>): Promise<Order[]> {
    return this.connection.rawConnection.getRepository(Order).find({
      where: { ...WHOLE, ...where },
      relations: { lines: { productVariant: true }, shippingLines: true, surcharges: true, customer: true, fulfillments: true, payments: { refunds: { lines: true } } },
      relationLoadStrategy: 'join',
      loadEagerRelations: false,
    })
  }
}
