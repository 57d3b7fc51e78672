// Sale prices for storefronts. Variants are described like order lines, so that the same sales apply.
import { Inject } from '@nestjs/common'
import { Args, Query, Resolver } from '@nestjs/graphql'
import {
  Ctx,
  CustomerService,
  type ID,
  ProductVariant,
  ProductVariantService,
  RequestContext,
  roundMoney,
  TransactionalConnection,
  UserInputError,
} from '@vendure/core'
import { In, IsNull } from 'typeorm'
import { Baskets, customerOf } from './basket'
import { Catalog } from './catalog'
import type { Listing } from './connector'
import { listPrices } from './connector/prices'
import { Link } from './link'
import { appliesPromotions, callOptionsOf, OPTIONS, type ScripPluginOptions } from './options'

const VARIANTS_MAX = 200

export const pricesSchema = `
  type ScripPrice { productVariantId: ID!, price: Money!, priceWithTax: Money!, salePrice: Money!, salePriceWithTax: Money! }
  type ScripPrices { "scrip, or list if sales could not be applied." source: String!, items: [ScripPrice!]! }
  extend type Query {
    "The unit prices of up to ${VARIANTS_MAX} variants. Those that are not for sale are omitted."
    scripPrices(productVariantIds: [ID!]!, countryCode: String): ScripPrices!
  }
`

@Resolver()
export class PriceResolver {
  constructor(
    private readonly connection: TransactionalConnection,
    private readonly variants: ProductVariantService,
    private readonly customers: CustomerService,
    private readonly baskets: Baskets,
    private readonly catalog: Catalog,
    private readonly link: Link,
    @Inject(OPTIONS) private readonly options: ScripPluginOptions,
  ) {}

  @Query()
  async scripPrices(@Ctx() ctx: RequestContext, @Args() args: { productVariantIds: ID[]; countryCode?: string }) {
    if (args.productVariantIds.length > VARIANTS_MAX) {
      throw new UserInputError(`productVariantIds must have at most ${VARIANTS_MAX} entries.`)
    }

    const variants = await this.visibleVariants(ctx, args.productVariantIds)
    const listing = await this.listingOf(ctx, variants, args.countryCode)

    // A page must not show a price that the cart would not get.
    const appliesSales = appliesPromotions(this.options) && !this.link.off
    const { source, items } = appliesSales
      ? await this.link.scrip.prices(listing, callOptionsOf(ctx))
      : listPrices(listing)

    const savings = items.map(({ price, salePrice }) => this.baskets.toShop(price - salePrice, ctx.currencyCode))

    return { source, items: variants.map((variant, at) => priceOf(variant, savings[at])) }
  }

  private async visibleVariants(ctx: RequestContext, ids: ID[]): Promise<ProductVariant[]> {
    const forSale = { enabled: true, deletedAt: IsNull() }
    const found = await this.connection.getRepository(ctx, ProductVariant).find({
      where: { ...forSale, id: In(ids), product: forSale, channels: { id: ctx.channelId } },
      relations: { taxCategory: true },
    })

    const priced = await Promise.all(found.map((variant) => this.variants.applyChannelPriceAndTax(variant, ctx)))
    const inCurrency = priced.filter(({ currencyCode }) => currencyCode === ctx.currencyCode)

    return ids.flatMap((id) => inCurrency.find((variant) => String(variant.id) === String(id)) ?? [])
  }

  private async listingOf(ctx: RequestContext, variants: ProductVariant[], country?: string): Promise<Listing> {
    const ids = variants.map(({ id }) => id)
    const metadataOf = this.options.catalogMetadata ? await this.catalog.read(ctx, ids) : undefined
    const customer = ctx.activeUserId ? await this.customers.findOneByUserId(ctx, ctx.activeUserId) : undefined

    return {
      currency: ctx.currencyCode,
      customer: customer && customerOf(customer),
      metadata: { channel: ctx.channel.code, country },
      items: variants.map((variant) => ({
        ...this.baskets.identify(variant),
        price: this.baskets.toScrip(variant.listPrice, ctx.currencyCode),
        metadata: metadataOf?.(variant.id, false),
      })),
    }
  }
}

/** The saving includes tax if the list price does. */
function priceOf(variant: ProductVariant, saving: number) {
  const { listPriceIncludesTax: isGross, taxRateApplied: rate } = variant
  const reduced = Math.max(variant.listPrice - saving, 0)

  return {
    productVariantId: variant.id,
    price: variant.price,
    priceWithTax: variant.priceWithTax,
    salePrice: roundMoney(isGross ? rate.netPriceOf(reduced) : reduced),
    salePriceWithTax: roundMoney(isGross ? reduced : rate.grossPriceOf(reduced)),
  }
}
