// Prorates discounts in whole cents when items are cancelled. Vendure 3.7 would keep fractions that do not add up to the total, and
// would keep the full discount of a line whose units were added after the sale.
import { Injectable } from '@nestjs/common'
import { Order, OrderCalculator, OrderLine, OrderModifier, type RequestContext, TransactionalConnection } from '@vendure/core'
import { around } from './around'
import { Baskets } from './basket'
import { scaleDiscounts } from './connector/money'
import type { CartState } from './entities'
import { Pricing } from './pricing'

const quantityOf = (order: Order, part: string) => order.lines.find((line) => String(line.id) === part.split('/')[0])?.quantity ?? 0

@Injectable()
export class Cancellations {
  constructor(
    private readonly modifier: OrderModifier,
    private readonly calculator: OrderCalculator,
    private readonly connection: TransactionalConnection,
    private readonly pricing: Pricing,
    private readonly baskets: Baskets,
  ) {}

  install(): void {
    around(this.modifier, 'cancelOrderByOrderLines', async (original, ctx, input, lines) => {
      const before = await this.pricing.loadLocked(ctx, input.orderId)
      const nothingIsLeft = await original(ctx, input, lines)
      if (before && nothingIsLeft === false) await this.shrink(ctx, before.order, before.state)
      return nothingIsLeft
    })
  }

  private async shrink(ctx: RequestContext, before: Order, state: CartState): Promise<void> {
    const discounts = this.baskets.discounts(before, state)
    const order = discounts.length > 0 && (await this.pricing.load(ctx, before.id))
    if (!order) return
    // Round half down, like Vendure 3.8.
    const remaining = scaleDiscounts(discounts, (off, part) => Math.ceil((off * quantityOf(order, part)) / quantityOf(before, part) - 0.5))
    this.baskets.write(order, remaining)
    this.calculator.calculateOrderTotals(order)
    for (const { id, adjustments } of order.lines) await this.connection.getRepository(ctx, OrderLine).update(id, { adjustments })
    await this.connection.getRepository(ctx, Order).update(order.id, { subTotal: order.subTotal, subTotalWithTax: order.subTotalWithTax })
  }
}
