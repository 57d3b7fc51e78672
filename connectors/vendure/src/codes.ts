// Adds and retains Scrip's codes when they are entered, merged at sign-in or edited by staff.
import { Injectable } from '@nestjs/common'
import { CouponCodeInvalidError, type ID, isGraphQlErrorResult, Order, OrderService, Promotion, PromotionService, type RequestContext } from '@vendure/core'
import { around, step, within } from './around'
import { codesOf, hasCode, sameCode } from './basket'
import { sameCode as sameInScrip } from './connector'
import { emptyCart } from './entities'
import { Pricing, RefusedInEdit } from './pricing'
import { ScripStore } from './store'

type Apply = OrderService['applyCouponCode']

/** A plain object, because Vendure treats the message of its own error class as a translation key. */
function errorOf({ code, message }: RefusedInEdit['refusal']): CouponCodeInvalidError {
  return Object.assign({}, new CouponCodeInvalidError({ couponCode: code }), { message })
}

const isUnknown = (result: object) => '__typename' in result && result.__typename === 'CouponCodeInvalidError'

@Injectable()
export class Codes {
  constructor(
    private readonly orders: OrderService,
    private readonly promotions: PromotionService,
    private readonly pricing: Pricing,
    private readonly store: ScripStore,
  ) {}

  install(): void {
    around(this.promotions, 'validateCouponCode', async (original, ctx, code, ...rest) => {
      const vouched = step().vouched?.find((one) => sameCode(one, code))
      return vouched ? new Promotion({ couponCode: vouched }) : original(ctx, code, ...rest)
    })
    around(this.orders, 'applyCouponCode', (original, ctx, id, code) => this.apply(original, ctx, id, code))
    around(this.orders, 'addCustomerToOrder', (original, ...args) => this.addCustomer(original, ...args))
    around(this.orders, 'mergeOrders', (original, ...args) => this.merge(original, ...args))
    around(this.orders, 'modifyOrder', (original, ...args) => this.modify(original, ...args))
    // While a request waits for Scrip, the shopper's next request must not read a stale cart.
    for (const name of ['addItemsToOrder', 'adjustOrderLines', 'removeItemsFromOrder', 'removeCouponCode'] as const) {
      const service = this.orders as unknown as Record<typeof name, (ctx: RequestContext, id: ID, ...rest: unknown[]) => Promise<unknown>>
      around(service, name, async (original, ctx, id, ...rest) => {
        await this.store.lockIfOurs(ctx, id)
        return original(ctx, id, ...rest)
      })
    }
  }

  /** The shop's own codes take precedence. */
  private async apply(original: Apply, ctx: RequestContext, id: ID, typed: string): ReturnType<Apply> {
    await this.store.lockIfOurs(ctx, id)
    const own = await original(ctx, id, typed)
    const code = typed.trim()
    // Vendure stores an order's codes with commas between them.
    const order = isUnknown(own) && code && !code.includes(',') && (await this.pricing.load(ctx, id))
    if (!order) return own
    const had = order.couponCodes.find((one) => sameInScrip(one, code))
    if (had) return original(ctx, id, had)
    const state = (await this.store.cart(ctx, order)) ?? emptyCart(ctx)
    const cart = await this.pricing.cart(ctx, order, state)
    const quote = await this.pricing.quote(ctx, { ...cart, codes: [...cart.codes, code] }, state)
    const refusal = quote.refused.find((one) => one.code === code)
    if (refusal) return errorOf(refusal)
    await this.store.changeCart(ctx, order, (newest) => Object.assign(newest, { quote, codes: [...newest.codes, code] }))
    return within({ vouched: [code] }, () => original(ctx, id, code))
  }

  /** Vendure would drop unknown codes. Requote, since limits and rules may depend on the customer. */
  private async addCustomer(original: OrderService['addCustomerToOrder'], ...[ctx, given, customer]: Parameters<typeof original>): Promise<Order> {
    const ours = await this.pricing.loadLocked(ctx, given instanceof Order ? given.id : given)
    const vouched = ours ? codesOf(ours.order, ours.state) : []
    const order = await within({ vouched }, () => original(ctx, given, customer))
    // Keep the total on the payment page; revalidation before payment reports any change.
    const open = order.state === 'AddingItems' || order.state === 'Draft'
    const hasOffers = vouched.length > 0 || this.pricing.usesPromotions(order)
    return (hasOffers && open && (await this.pricing.reprice(ctx, order.id))) || order
  }

  /** Vendure deletes the guest cart if the customer has an older one. Move its codes to the surviving cart. */
  private async merge(original: OrderService['mergeOrders'], ...[ctx, user, guest, existing]: Parameters<typeof original>) {
    const ours = guest && !guest.customer ? await this.pricing.loadLocked(ctx, guest.id) : undefined
    const codes = ours ? codesOf(ours.order, ours.state) : []
    const automatic = ours !== undefined && this.pricing.usesPromotions(ours.order)
    if (!guest || (codes.length === 0 && !automatic)) return original(ctx, user, guest, existing)
    if (existing?.lines.length || guest.lines.length === 0) {
      // Releases the reservations and removes the gifts, which would otherwise be merged as paid items.
      for (const code of codes) await this.orders.removeCouponCode(ctx, guest.id, code)
      if (automatic) await within({ merging: true }, () => this.pricing.reprice(ctx, guest.id))
    }
    const merged = await original(ctx, user, guest, existing)
    if (!merged) return merged
    // A code that no longer applies stays in the cart without effect, with a notice.
    const missing = codes.filter((code) => !hasCode(merged.couponCodes, code))
    for (const code of missing) {
      await this.store.changeCart(ctx, merged, (state) => state.codes.push(code))
      await within({ vouched: [code] }, () => this.orders.applyCouponCode(ctx, merged.id, code))
    }
    return this.pricing.reprice(ctx, merged.id)
  }

  private async modify(original: OrderService['modifyOrder'], ...[ctx, input]: Parameters<typeof original>): ReturnType<typeof original> {
    await this.store.lockIfOurs(ctx, input.orderId)
    const order = await this.pricing.load(ctx, input.orderId)
    if (order?.state !== 'Modifying') return original(ctx, input)
    const had = codesOf(order, await this.store.cart(ctx, order))
    const wanted = input.couponCodes ?? order.couponCodes
    const added: string[] = []
    for (const code of wanted.filter((one) => !hasCode(order.couponCodes, one) && !one.includes(','))) {
      const own = await this.promotions.validateCouponCode(ctx, code)
      if (isGraphQlErrorResult(own) && isUnknown(own)) added.push(code)
    }
    if (added.length) {
      await this.store.changeCart(ctx, order, (state) => {
        state.codes.push(...added)
        // A re-added code selects its gift again, since the items may have changed.
        state.gifts = state.gifts.filter(({ code }) => !hasCode(added, code))
      })
    }
    // A new address or surcharge must not change a discount.
    const sameCodes = wanted.length === order.couponCodes.length && wanted.every((code) => hasCode(order.couponCodes, code))
    const frozen = sameCodes && !input.addItems?.length && !input.adjustOrderLines?.length && !input.shippingMethodIds?.length
    try {
      return await within({ vouched: [...had, ...added], added, frozen, editing: true }, () => original(ctx, input))
    } catch (error) {
      if (error instanceof RefusedInEdit) return errorOf(error.refusal)
      throw error
    }
  }
}
