// Applies Scrip's discounts in every order calculation, after the shop's own promotions.
import { Inject, Injectable } from '@nestjs/common'
import { OrderType } from '@vendure/common/lib/generated-types'
import { type ID, type Order, OrderCalculator, OrderService, type RequestContext } from '@vendure/core'
import { around, step, within } from './around'
import { Baskets, codesOf, hasCode, isReduced } from './basket'
import { Catalog } from './catalog'
import type { Cart, Discount, Gift, Quote, Refusal } from './connector'
import { withCatalog } from './connector/catalog'
import { type CartState, emptyCart } from './entities'
import { GiftStock } from './gift-stock'
import { giftsAmongBought, lacks } from './gifts'
import { Link } from './link'
import { appliesPromotions, callOptionsOf, OPTIONS, type ScripPluginOptions } from './options'
import { ScripStore } from './store'

/** A private method. It runs before tax is recalculated and shipping is priced, which may depend on the discounted total. */
interface Promoting {
  applyPromotions: (ctx: RequestContext, order: Order, ...rest: unknown[]) => Promise<void>
}

/** Aborts an edit before Vendure refunds anything. */
export class RefusedInEdit extends Error {
  constructor(readonly refusal: Pick<Refusal, 'code' | 'message'>) {
    super(refusal.message)
  }
}

const NO_RESPONSE = 'Scrip is unavailable, so the discount cannot be recalculated. Nothing was changed. Try again later.'
const withoutGift = ({ code, id, quantity }: Gift) => (
  `${code} gives ${quantity} × "${id}", which is not in the order. Nothing was changed. Add the gift in the same edit as the code to make it free.`
)

/** The relations that Vendure's calculation needs. */
const PRICED = ['lines', 'lines.productVariant', 'lines.productVariant.productVariantPrices', 'shippingLines', 'surcharges', 'customer'] as const

@Injectable()
export class Pricing {
  /** The callback that applies Scrip's discounts, for each order being calculated. */
  private readonly calculating = new WeakMap<Order, () => Promise<unknown>>()

  constructor(
    private readonly calculator: OrderCalculator,
    private readonly orders: OrderService,
    private readonly baskets: Baskets,
    private readonly catalog: Catalog,
    private readonly store: ScripStore,
    private readonly link: Link,
    private readonly stock: GiftStock,
    @Inject(OPTIONS) private readonly options: ScripPluginOptions,
  ) {}

  install(): void {
    around(this.calculator as unknown as Promoting, 'applyPromotions', async (original, ctx, order, ...rest) => {
      await original(ctx, order, ...rest)
      await this.calculating.get(order)?.()
    })
    around(this.calculator, 'applyPriceAdjustments', async (original, ctx, order, ...rest) => {
      // Test orders for shipping methods have no code.
      const state = order.code ? await this.stateOf(ctx, order) : undefined
      if (!state) return original(ctx, order, ...rest)
      const frozen = step().frozen ? this.baskets.discounts(order, state) : undefined
      const discount = () => this.discount(ctx, order, state, frozen)
      this.calculating.set(order, discount)
      await original(ctx, order, ...rest).finally(() => this.calculating.delete(order))
      // The shipping price is now known. If it is unchanged, the cached quote is reused.
      const quote = await discount()
      const gifts = step().editing ? { gifts: state.gifts } : {}
      if (quote) await this.store.changeCart(ctx, order, (newest) => Object.assign(newest, { quote, codes: codesOf(order, newest) }, gifts))
      return order
    })
  }

  load(ctx: RequestContext, id: ID): Promise<Order | undefined> {
    return this.orders.findOne(ctx, id, [...PRICED])
  }

  /** Loads and locks an order that uses the plugin, so concurrent requests cannot write stale totals. */
  async loadLocked(ctx: RequestContext, id: ID): Promise<{ order: Order; state: CartState } | undefined> {
    if (!(await this.store.lockIfOurs(ctx, id))) return undefined
    const order = await this.load(ctx, id)
    const state = order && (await this.store.cart(ctx, order))
    return order && state && { order, state }
  }

  async reprice(ctx: RequestContext, id: ID): Promise<Order | undefined> {
    const order = await this.load(ctx, id)
    return order && within({ frozen: false }, () => this.orders.applyPriceAdjustments(ctx, order))
  }

  cart(ctx: RequestContext, order: Order, state?: CartState): Promise<Cart> {
    const paying = step().paying ?? order.state === 'ArrangingPayment'
    const stage = order.orderPlacedAt ? { placed: true } : { paying }
    const offers = { codes: codesOf(order, state), automaticPromotions: this.usesPromotions(order, state) }
    const cart = { ...this.baskets.read(order, state), ...stage, ...offers, id: order.code, orderId: order.code }

    return withCatalog(cart, { enabled: this.options.catalogMetadata, last: state?.quote }, async () => {
      const metadataOf = await this.catalog.read(ctx, order.lines.map(({ productVariant }) => productVariant.id))
      const byLine = new Map(order.lines.map((line) => [String(line.id), metadataOf(line.productVariant.id, isReduced(line))]))

      return ({ id }) => byLine.get(id)
    })
  }

  /** The setting applies to carts. A placed order uses promotions if it was sold with one. */
  usesPromotions(order: Order, state?: CartState): boolean {
    if (order.orderPlacedAt) return state?.quote?.discounts.some(({ promotion }) => promotion) ?? false

    return appliesPromotions(this.options) && order.type !== OrderType.Seller && !step().merging
  }

  quote(ctx: RequestContext, cart: Cart, state?: CartState): Promise<Quote> {
    const giftAvailable = (gift: Gift) => this.stock.covers(ctx, cart, gift)

    return this.link.scrip.quote(cart, { ...callOptionsOf(ctx), last: state?.quote, giftAvailable })
  }

  /** Undefined for an order that Scrip does not price. */
  private async stateOf(ctx: RequestContext, order: Order): Promise<CartState | undefined> {
    const stored = await this.store.cart(ctx, order)

    return stored ?? (this.usesPromotions(order) ? emptyCart(ctx) : undefined)
  }

  private async discount(ctx: RequestContext, order: Order, state: CartState, frozen?: Discount[]): Promise<Quote | undefined> {
    const quote = frozen ? undefined : await (step().editing ? this.quoteEdit(ctx, order, state) : this.quote(ctx, await this.cart(ctx, order, state), state))
    const codes = codesOf(order, state)
    this.baskets.write(order, quote?.discounts ?? frozen?.filter(({ code, promotion }) => promotion || codes.includes(code)) ?? [])
    this.calculator.calculateOrderTotals(order)
    return quote
  }

  /** Throws errors meant for staff. Existing units that a new code grants are added to the gifts in `state`. */
  private async quoteEdit(ctx: RequestContext, order: Order, state: CartState): Promise<Quote> {
    const isNew = ({ code }: { code: string }) => hasCode(step().added ?? [], code)
    const cart = await this.cart(ctx, order, state)
    const quote = await this.quote(ctx, cart, state)
    const refusal = quote.refused.find(isNew)
    if (refusal) throw new RefusedInEdit(refusal)
    const hasOffers = cart.codes.length > 0 || cart.automaticPromotions
    if (quote.unanswered && hasOffers) throw new RefusedInEdit({ code: cart.codes[0] ?? '', message: NO_RESPONSE })
    const gifts = quote.gifts.filter(isNew)
    const found = giftsAmongBought(order, cart, gifts, state.gifts)
    if (found.length > 0) {
      state.gifts.push(...found)
      // Requote, because gifts count toward no minimum and get no share of other discounts.
      return this.quoteEdit(ctx, order, state)
    }
    const missing = gifts.find((gift) => lacks(cart, gift))
    if (missing) throw new RefusedInEdit({ code: missing.code, message: withoutGift(missing) })
    return quote
  }
}
