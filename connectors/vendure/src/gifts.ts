// Adds and removes gifts in carts. A gift that the shopper removes is not added again. Staff add gifts to placed orders manually,
// since these may be packed already.
import { Injectable } from '@nestjs/common'
import {
  idsAreEqual, Logger, type Order, OrderLine, OrderModifier, OrderService, type RequestContext, TransactionalConnection,
} from '@vendure/core'
import { around, step } from './around'
import { sum } from './basket'
import type { Cart, Gift, Line } from './connector'
import type { AddedGift } from './entities'
import { GiftStock } from './gift-stock'
import { LOG } from './options'
import { ScripStore } from './store'

const same = (a: Gift, b: Gift) => a.code === b.code && a.id === b.id && a.quantity === b.quantity
const isOf = (line: Line, gift: Gift) => line.skuId === gift.id || line.productId === gift.id

/** Returns the gifts not in `had` for which the order has purchased units. */
export function giftsAmongBought(order: Order, cart: Cart, gifts: readonly Gift[], had: readonly AddedGift[]): AddedGift[] {
  return gifts.filter(({ code, id }) => !had.some((has) => has.code === code && has.id === id)).flatMap((gift) => {
    const bought = cart.lines.filter((line) => !line.giftOf && isOf(line, gift))
    const { id } = bought.find(({ skuId }) => skuId === gift.id) ?? bought[0] ?? {}
    const line = order.lines.find((one) => String(one.id) === id)
    return line ? [{ ...gift, variantId: String(line.productVariant.id) }] : []
  })
}

export function lacks(cart: Cart, gift: Gift): boolean {
  return sum(cart.lines.filter((line) => line.giftOf === gift.code && isOf(line, gift)).map((line) => line.quantity)) < gift.quantity
}

@Injectable()
export class Gifts {
  constructor(
    private readonly orders: OrderService,
    private readonly modifier: OrderModifier,
    private readonly connection: TransactionalConnection,
    private readonly store: ScripStore,
    private readonly stock: GiftStock,
  ) {}

  install(): void {
    around(this.orders, 'applyPriceAdjustments', async (original, ctx, order, updated, ...rest) => {
      const priced = await original(ctx, order, updated, ...rest)
      const state = order.orderPlacedAt || step().frozen ? undefined : await this.store.cart(ctx, order)
      if (!state?.quote) return priced
      const wanted = state.quote.gifts
      const gifts = state.gifts.filter((gift) => wanted.some((one) => same(one, gift)))
      const gone = state.gifts.filter((gift) => !gifts.includes(gift))
      for (const gift of gone) await this.remove(ctx, order, gift)
      const lines = []
      for (const gift of wanted.filter((one) => !gifts.some((has) => same(has, one)))) {
        const line = await this.add(ctx, order, gift)
        if (!line) continue
        lines.push(line)
        const automatic = state.quote.discounts.some(({ code, promotion }) => promotion && code === gift.code)
        gifts.push({ ...gift, automatic, variantId: String(line.productVariant.id) })
      }
      if (gone.length === 0 && lines.length === 0) return priced
      await this.store.changeCart(ctx, order, (newest) => (newest.gifts = gifts))
      return original(ctx, order, lines, ...rest)
    })
  }

  // Both mutate the caller's order, which some Vendure methods save afterwards.
  private async add(ctx: RequestContext, order: Order, gift: Gift): Promise<OrderLine | undefined> {
    const variant = await this.stock.variantOf(ctx, gift.id)
    const inCart = order.lines.filter((line) => idsAreEqual(line.productVariant.id, variant?.id)).reduce((n, line) => n + line.quantity, 0)
    if (!variant || (await this.modifier.constrainQuantityToSaleable(ctx, variant, gift.quantity, 0, inCart)) < gift.quantity) {
      Logger.warn(`Order ${order.code} did not receive the gift "${gift.id}": ${variant ? 'it is out of stock' : 'no variant has this SKU'}.`, LOG)
      return undefined
    }
    const line = await this.modifier.getOrCreateOrderLine(ctx, order, variant.id)
    return this.modifier.updateOrderLineQuantity(ctx, line, line.quantity + gift.quantity, order)
  }

  private async remove(ctx: RequestContext, order: Order, gift: AddedGift): Promise<void> {
    const line = order.lines.find((one) => String(one.productVariant.id) === gift.variantId)
    if (!line) return
    if (line.quantity > gift.quantity) {
      await this.modifier.updateOrderLineQuantity(ctx, line, line.quantity - gift.quantity, order)
      return
    }
    order.lines = order.lines.filter((one) => one !== line)
    await this.connection.getRepository(ctx, OrderLine).delete({ id: line.id })
  }
}
