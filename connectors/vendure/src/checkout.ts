// Revalidates codes and cards before payment, and notifies the shopper of changes. If a provider or staff report a payment that is
// already collected, the order stays as displayed and is reported to Scrip afterwards.
import { Injectable } from '@nestjs/common'
import {
  type ID, Logger, type Order, OrderService, OrderStateTransitionError, type RequestContext, TransactionalConnection, UserInputError,
} from '@vendure/core'
import { CouponRemovedDuringCheckoutError, PaymentDeclinedError } from '@vendure/core/dist/common/error/generated-graphql-shop-errors'
import { around, step, within } from './around'
import { Baskets, codesOf, promotionsOf } from './basket'
import { type Discount, type Refusal, totals } from './connector'
import type { CartState } from './entities'
import { GiftCards } from './gift-cards'
import { LOG } from './options'
import { Pricing } from './pricing'
import { ScripStore } from './store'

const messageFor = (refused: Refusal[]) => refused.map(({ code, message }) => `${code}: ${message}`).join(' ')

export function totalChanged(ctx: RequestContext): string {
  return /^de(_|$)/.test(ctx.languageCode)
    ? 'Ihr Gesamtbetrag hat sich geändert. Bitte prüfen Sie ihn, bevor Sie bezahlen.'
    : 'Your total has changed. Please review it before you pay.'
}

/** Returns a key that is equal for equal discounts per line from the same promotions. */
function textOf(discounts: readonly Discount[]): string {
  const { lines, shipping } = totals(discounts)
  const promotions = discounts.filter(({ promotion, amount }) => promotion && amount > 0).map(({ code }) => code)
  return JSON.stringify([promotions.sort(), shipping, Object.entries(lines).filter(([, off]) => off > 0).map(String).sort()])
}

@Injectable()
export class Checkout {
  constructor(
    private readonly orders: OrderService,
    private readonly connection: TransactionalConnection,
    private readonly pricing: Pricing,
    private readonly baskets: Baskets,
    private readonly cards: GiftCards,
    private readonly store: ScripStore,
  ) {}

  install(): void {
    around(this.orders, 'transitionToState', (original, ctx, id, to) => {
      if (to !== 'ArrangingPayment' && to !== 'AddingItems') return this.transitionWithCodes(original, ctx, id, to)
      return this.connection.withTransaction(ctx, (inner) => this.transition(original, inner, id, to))
    })
    around(this.orders, 'addPaymentToOrder', (original, ...args) => this.pay(original, ...args))
    around(this.orders, 'addManualPaymentToOrder', async (original, ctx, input) => {
      const ours = await this.pricing.loadLocked(ctx, input.orderId)
      if (!ours) return original(ctx, input)
      // A manual payment covers the balance due, which without the card would exceed what staff saw.
      const [lost] = await this.cards.renew(ctx, ours.order, ours.state, { cancel: false })
      if (lost) throw new UserInputError('A gift card on this order can no longer be charged. Cancel its payment first.')
      return within({ vouched: ours.state.codes, frozen: true }, () => original(ctx, input))
    })
  }

  /**
   * Renews the cart's reservations before a provider collects money, and removes codes and cards that are no longer valid.
   * `problem` is a message for the customer; it is returned rather than thrown so that the removal is committed.
   */
  beforeExternalPayment(outer: RequestContext, id: ID): Promise<{ problem?: string; repriced?: Order }> {
    return this.connection.withTransaction(outer, (ctx) => within({ paying: true }, async () => {
      const ours = await this.pricing.loadLocked(ctx, id)
      if (!ours || ours.order.orderPlacedAt) return {}
      const shown = ours.order.totalWithTax
      const refused = await this.review(ctx, ours.order, ours.state)
      const order = (await this.pricing.load(ctx, id)) ?? ours.order
      const lost = [...refused, ...await this.cards.renew(ctx, order, ours.state, { cancel: true })]
      if (lost.length > 0) return { problem: messageFor(lost) }
      if (order.totalWithTax > shown) return { problem: totalChanged(ctx) }
      return order.totalWithTax < shown ? { repriced: await this.orders.findOne(ctx, id) } : {}
    }))
  }

  private async transition(original: OrderService['transitionToState'], ...[ctx, id, to]: Parameters<typeof original>): ReturnType<typeof original> {
    const ours = await this.pricing.loadLocked(ctx, id)
    if (!ours || ours.order.orderPlacedAt) return original(ctx, id, to)
    const { order, state } = ours
    if (to === 'AddingItems') {
      const result = await original(ctx, id, to)
      if ('errorCode' in result) return result
      // The total may drop below a card's payment, and the customer's other carts may take over the reservations again.
      await this.cards.cancelAll(ctx, order, state)
      await this.pricing.quote(ctx, await this.pricing.cart(ctx, Object.assign(order, { state: to }), state), state)
      return result
    }
    if (ctx.apiType !== 'shop' && order.state !== 'Draft') return within({ frozen: true }, () => original(ctx, id, to))
    if (!this.orders.getNextOrderStates(order).includes(to)) return original(ctx, id, to)
    return within({ paying: true }, async () => {
      const refused = await this.review(ctx, order, state)
      const problem = refused.length > 0 ? messageFor(refused) : await this.priceIncrease(ctx, order)
      if (!problem) return original(ctx, id, to)
      return new OrderStateTransitionError({ fromState: order.state, toState: to, transitionError: problem })
    })
  }

  /** Vendure 3.9 validates the codes of an order that is placed without a payment. Scrip's were reserved on the way to payment. */
  private async transitionWithCodes(original: OrderService['transitionToState'], ...[ctx, id, to]: Parameters<typeof original>): ReturnType<typeof original> {
    const order = step().vouched ? undefined : await this.pricing.load(ctx, id)
    if (order?.state !== 'ArrangingPayment') return original(ctx, id, to)

    const state = await this.store.cart(ctx, order)

    return within({ vouched: state?.codes }, () => original(ctx, id, to))
  }

  private async pay(original: OrderService['addPaymentToOrder'], ...[ctx, id, input]: Parameters<typeof original>): ReturnType<typeof original> {
    const ours = await this.pricing.loadLocked(ctx, id)
    if (!ours) return original(ctx, id, input)
    const { state } = ours
    let { order } = ours
    const needsQuote = ctx.apiType === 'shop' && order.state !== 'AddingItems' && !order.orderPlacedAt
    if (needsQuote) {
      const previousTotalWithTax = order.totalWithTax
      const refused = await within({ paying: true }, () => this.review(ctx, order, state))
      order = (await this.pricing.load(ctx, id)) ?? order
      if (refused.length > 0 || order.totalWithTax > previousTotalWithTax) {
        const removedCouponCodes = refused.map(({ code }) => code)
        const error = new CouponRemovedDuringCheckoutError({
          removedCouponCodes, previousTotalWithTax, newTotalWithTax: order.totalWithTax, currencyCode: order.currencyCode,
        })
        return refused.length > 0 ? Object.assign({}, error, { message: messageFor(refused) }) : error
      }
    }
    const lost = await this.cards.renew(ctx, order, state, { cancel: true })
    if (needsQuote && lost.length > 0) return new PaymentDeclinedError({ paymentErrorMessage: messageFor(lost) })
    if (lost.length > 0) Logger.warn(`Order ${order.code} lost a gift card during payment and may be only partly paid. ${messageFor(lost)}`, LOG)
    return within({ vouched: state.codes, frozen: true }, async () => {
      const result = await original(ctx, id, input)
      if (order.orderPlacedAt || 'errorCode' in result || !(await this.cards.dropExcess(ctx, result, state))) return result
      return (await this.orders.findOne(ctx, id)) ?? result
    })
  }

  /** A promotion ends without a decline, so only the total reveals it. Returns a message for the customer. */
  private async priceIncrease(ctx: RequestContext, shown: Order): Promise<string | undefined> {
    if (promotionsOf(shown).length === 0) return undefined

    const current = await this.pricing.load(ctx, shown.id)

    return current && current.totalWithTax > shown.totalWithTax ? totalChanged(ctx) : undefined
  }

  /** Renews the reservation and reprices the order, removing declined codes. */
  private async review(ctx: RequestContext, order: Order, state: CartState): Promise<Refusal[]> {
    const hasOffers = codesOf(order, state).length + promotionsOf(order).length > 0
    if (!hasOffers && !this.pricing.usesPromotions(order)) return []
    const quote = await this.pricing.quote(ctx, await this.pricing.cart(ctx, order, state), state)
    await this.store.changeCart(ctx, order, (newest) => (newest.quote = quote))
    const { refused, discounts } = quote
    for (const { code } of refused) await this.orders.removeCouponCode(ctx, order.id, code)
    if (refused.length === 0 && textOf(discounts) !== textOf(this.baskets.discounts(order, state))) await this.pricing.reprice(ctx, order.id)
    return refused
  }
}
