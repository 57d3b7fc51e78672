// Reads orders, changes and history for the library. As in Vendure, only cancellation removes items from an order.
import { Injectable } from '@nestjs/common'
import { HistoryEntryType, OrderType } from '@vendure/common/lib/generated-types'
import { Customer, type ID, Order, OrderCalculator, type OrderHistoryEntry, Product, TransactionalConnection } from '@vendure/core'
import { And, type FindOptionsWhere, In, IsNull, LessThan, MoreThan, MoreThanOrEqual, Not } from 'typeorm'
import { Baskets, customerOf, skuOf, sum } from './basket'
import type * as library from './connector'
import { withQuotedCatalog } from './connector/catalog'
import { cardsOf } from './gift-cards'
import { goodwillOf } from './goodwill'
import { ScripStore } from './store'

const PAGE = 100

/** Seller orders would count a marketplace order twice. */
const WHOLE = { type: Not(OrderType.Seller) }

const after = (cursor?: string) => (cursor ? { id: MoreThan<ID>(cursor) } : {})
const nextOf = (rows: { id: ID }[]) => (rows.length === PAGE ? String(rows[PAGE - 1].id) : undefined)

/**
 * Vendure cancels an order when its last item is returned, even if shipping, which may be free, is not refunded. Surcharges are
 * ignored, since they remain in every cancelled order.
 */
function keepsShipping(order: Order): boolean {
  const sent = order.fulfillments.some(({ state }) => state === 'Shipped' || state === 'Delivered')
  const kept = order.shippingLines.some(({ adjustments }) => !adjustments.some(({ adjustmentSource }) => adjustmentSource === 'CANCEL_ORDER'))
  return sent && kept && order.lines.every((line) => line.quantity === 0)
}

function statusOf(order: Order): library.Order['status'] {
  if (order.state === 'Cancelled') return keepsShipping(order) ? 'fulfilled' : 'cancelled'
  if (order.state === 'Shipped' || order.state === 'Delivered') return 'fulfilled'
  const states = order.payments.map((payment) => payment.state)
  const covered = states.includes('Settled') || order.totalWithTax === 0
  return order.state !== 'PaymentAuthorized' && covered && !states.includes('Authorized') ? 'paid' : 'placed'
}

@Injectable()
export class ShopReader implements library.Shop, library.History {
  constructor(
    private readonly connection: TransactionalConnection,
    private readonly calculator: OrderCalculator,
    private readonly baskets: Baskets,
    private readonly store: ScripStore,
  ) {}

  async readOrder(code: string): Promise<library.Order | undefined> {
    const [order] = await this.find({ code, orderPlacedAt: Not(IsNull()) })
    if (!order) return undefined
    const state = await this.store.cart(undefined, order)
    const status = statusOf(order)
    if (status === 'cancelled') await this.uncancel(order)
    const basket = withQuotedCatalog(this.baskets.read(order, state), state?.quote)
    const held = cardsOf(order.payments, state)
    const cards = held.map(({ payment, card }) => {
      // A refund with a destination, such as store credit, does not return to the card.
      const refunds = payment.refunds.filter((refund) => refund.state === 'Settled' && !refund.destination)
      return { ...card, refunded: this.baskets.toScrip(sum(refunds.map((refund) => refund.total)), order.currencyCode) }
    })
    const lines = basket.lines.map((line) => ({ ...line, tax: this.taxOf(order, line) }))
    const goodwill = this.baskets.toScrip(goodwillOf(order, held.map(({ payment }) => payment)), order.currencyCode)
    const discounts = this.baskets.discounts(order, state)

    return { ...this.sold(order), ...basket, status, lines, cards, goodwill, cartId: order.code, discounts, warnings: state?.warnings }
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

  /** Prices are omitted: they vary by channel and currency, and each cart sends its own. */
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
    // A negative surcharge remains when the items are cancelled.
    const total = this.baskets.toScrip(Math.max(order.totalWithTax, 0), order.currencyCode)
    return { id: order.code, status: statusOf(order), placedAt: order.orderPlacedAt?.toISOString(), total }
  }

  /** The tax added to a net price. */
  private taxOf(order: Order, { id }: library.Line): number {
    const line = order.lines.find((one) => String(one.id) === id)
    return line && !line.listPriceIncludesTax ? this.baskets.toScrip(line.proratedLineTax, order.currencyCode) : 0
  }

  /** Vendure empties a cancelled order. This reverts its last cancellation in memory. */
  private async uncancel(order: Order): Promise<void> {
    // By name, because Vendure 3.7 does not export the class.
    const last = await this.connection.rawConnection.getRepository<OrderHistoryEntry>('OrderHistoryEntry').findOne({
      where: { order: { id: order.id }, type: HistoryEntryType.ORDER_CANCELLATION }, order: { createdAt: 'DESC' },
    })
    if (!last) return
    const { lines, shippingCancelled } = last.data as { lines: { orderLineId: ID; quantity: number }[]; shippingCancelled: boolean }
    for (const line of order.lines) line.quantity += sum(lines.filter(({ orderLineId }) => String(orderLineId) === String(line.id)).map(({ quantity }) => quantity))
    if (shippingCancelled) for (const { adjustments } of order.shippingLines) adjustments.pop()
    this.calculator.calculateOrderTotals(order)
  }

  private page(where: FindOptionsWhere<Order>): Promise<Order[]> {
    return this.connection.rawConnection.getRepository(Order).find({
      select: { id: true, code: true }, where: { ...WHOLE, ...where }, order: { id: 'ASC' }, take: PAGE, loadEagerRelations: false,
    })
  }

  /** One statement, so that lines, totals and refunds are consistent. */
  private find(where: FindOptionsWhere<Order>): Promise<Order[]> {
    return this.connection.rawConnection.getRepository(Order).find({
      where: { ...WHOLE, ...where },
      relations: {
        lines: { productVariant: { translations: true } }, shippingLines: true, surcharges: true, customer: true, fulfillments: true, payments: { refunds: { lines: true } },
      },
      relationLoadStrategy: 'join',
      loadEagerRelations: false,
    })
  }
}
