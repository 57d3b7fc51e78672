// Finds the variant of a gift, and checks its stock.
import { Injectable } from '@nestjs/common'
import { Logger, OrderModifier, ProductVariant, type RequestContext, TransactionalConnection } from '@vendure/core'
import { IsNull } from 'typeorm'
import { skuOf, sum } from './basket'
import type { Cart, Gift } from './connector'
import { LOG } from './options'

@Injectable()
export class GiftStock {
  constructor(
    private readonly modifier: OrderModifier,
    private readonly connection: TransactionalConnection,
  ) {}

  /** Reports whether the stock covers the gift and the cart's purchased units of its variant. */
  async covers(ctx: RequestContext, cart: Cart, gift: Gift): Promise<boolean> {
    const variant = await this.variantOf(ctx, gift.id)
    if (!variant) {
      Logger.warn(`Order ${cart.id} cannot receive the gift "${gift.id}": no variant has this SKU.`, LOG)
      return false
    }

    const purchased = cart.lines.filter(({ giftOf, skuId }) => !giftOf && skuId === skuOf(variant))
    const inCart = sum(purchased.map(({ quantity }) => quantity))

    return (await this.modifier.constrainQuantityToSaleable(ctx, variant, gift.quantity, 0, inCart)) >= gift.quantity
  }

  /** By its SKU, or else the first variant of the product with this id. */
  async variantOf(ctx: RequestContext, id: string): Promise<ProductVariant | null> {
    const variants = this.connection.getRepository(ctx, ProductVariant)
    const sold = { enabled: true, deletedAt: IsNull(), channels: { id: ctx.channelId } }
    const bySku = await variants.findOne({ where: { ...sold, sku: id }, order: { id: 'ASC' } })
    // PostgreSQL aborts the transaction if a string is compared with an ID of another type.
    const kind = typeof ctx.channelId === 'number' ? /^\d{1,9}$/ : /^[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/
    if (bySku || !kind.test(id)) return bySku
    return variants.findOne({ where: { ...sold, productId: id }, order: { id: 'ASC' } })
  }
}
