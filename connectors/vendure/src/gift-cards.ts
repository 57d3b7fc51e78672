// Gift card payments. Checkout only reserves the amount. The outbox charges it once the order is placed, so a failed payment or a
// crash charges nothing.
import { Injectable } from '@nestjs/common'
import {
  type CreatePaymentErrorResult, type CreatePaymentResult, type Order, OrderService, Payment, type RequestContext, TransactionalConnection,
} from '@vendure/core'
import { totalCoveredByPayments } from '@vendure/core/dist/service/helpers/utils/order-utils'
import { Baskets } from './basket'
import { reason, type Refusal } from './connector'
import type { CartState, HeldCard } from './entities'
import { Link } from './link'
import { callOptionsOf } from './options'
import { Pricing } from './pricing'
import { ScripStore } from './store'

/** The payments that are by gift card and have not been cancelled. */
export function cardsOf(payments: Payment[], state?: CartState): { payment: Payment; card: HeldCard }[] {
  return Object.entries(state?.cards ?? {}).flatMap(([id, card]) => {
    const payment = payments.find((one) => one.transactionId === id)
    return payment?.state === 'Settled' ? [{ payment, card }] : []
  })
}

/** Scrip's default, for cards that were stored without an expiry. */
const RESERVATION_MILLIS = 15 * 60_000

const masked = (code: string) => `…${code.slice(-4)}`

@Injectable()
export class GiftCards {
  constructor(
    private readonly orders: OrderService,
    private readonly connection: TransactionalConnection,
    private readonly pricing: Pricing,
    private readonly baskets: Baskets,
    private readonly store: ScripStore,
    private readonly link: Link,
  ) {}

  /** Pays up to `amount` from the card. */
  async pay(ctx: RequestContext, order: Order, amount: number, typed: Record<string, unknown>): Promise<CreatePaymentResult | CreatePaymentErrorResult> {
    const declined = (errorMessage: string) => ({ state: 'Declined' as const, amount, errorMessage, metadata: {} })
    if (this.link.off) return declined(reason('unchecked', ctx.languageCode))
    const code = typeof typed.code === 'string' ? typed.code.trim() : ''
    if (!code) return { state: 'Error', amount, errorMessage: 'A payment by gift card needs metadata.code.' }
    const pin = typeof typed.pin === 'string' && typed.pin ? typed.pin : undefined
    const state = await this.store.changeCart(ctx, order, () => undefined)
    // A retry after a rollback gets the same ID, and so replaces the earlier reservation.
    const id = `${order.code}-card-${Object.keys(state.cards).length + 1}`
    const due = this.baskets.toScrip(amount, order.currencyCode)
    const held = await this.link.scrip.holdCard(await this.pricing.cart(ctx, order, state), { id, code, pin, due }, callOptionsOf(ctx))
    if (!held.ok) return declined(held.refusal.message)
    await this.store.changeCart(ctx, order, (newest) => (newest.cards[id] = { ...held.payment, pinAt: pin ? Date.now() : undefined }))
    // Vendure's total may include a fraction of a yen, which no other method could pay.
    const paid = held.payment.amount === due ? amount : this.baskets.toShop(held.payment.amount, order.currencyCode)
    return { state: 'Settled', amount: paid, transactionId: id, metadata: { public: { card: masked(code) } } }
  }

  /** The outbox refunds a card that was already charged. */
  async release(ctx: RequestContext, order: Order, payment: Payment): Promise<void> {
    const card = this.link.off ? undefined : (await this.store.cart(ctx, order))?.cards[payment.transactionId]
    if (card) await this.link.scrip.releaseCard(card, callOptionsOf(ctx))
  }

  async cancelAll(ctx: RequestContext, order: Order, state: CartState): Promise<void> {
    for (const { payment } of cardsOf(await this.orders.getOrderPayments(ctx, order.id), state)) await this.orders.cancelPayment(ctx, payment.id)
  }

  /** Renews reservations, and returns the cards that no longer cover their payment. */
  async renew(ctx: RequestContext, order: Order, state: CartState, { cancel }: { cancel: boolean }): Promise<Refusal[]> {
    if (order.orderPlacedAt) return []
    const lost = []
    let open = this.baskets.toScrip(order.totalWithTax, order.currencyCode)
    for (const { payment, card } of cardsOf(await this.orders.getOrderPayments(ctx, order.id), state)) {
      const refusal = card.amount > open ? { key: 'no_effect' } : await this.whyNot(ctx, order, state, card)
      if (!refusal) {
        open -= card.amount
        continue
      }
      lost.push({ message: reason(refusal.key, ctx.languageCode), passing: false, ...refusal, code: masked(card.code) })
      if (cancel) await this.orders.cancelPayment(ctx, payment.id)
    }
    return lost
  }

  /**
   * Reduces gift card payments, newest first, by the amount that the order is overpaid. It must run in the transaction that
   * places the order, before the outbox charges the cards. Returns whether a payment changed.
   */
  async dropExcess(ctx: RequestContext, order: Order, state: CartState): Promise<boolean> {
    if (Object.keys(state.cards).length === 0) return false
    const payments = await this.orders.getOrderPayments(ctx, order.id)
    const currency = order.currencyCode
    let excess = this.baskets.toScrip(Math.max(totalCoveredByPayments({ payments } as Order, ['Authorized', 'Settled']) - order.totalWithTax, 0), currency)
    let changed = false
    for (const { payment, card } of cardsOf(payments, state).reverse()) {
      if (excess === 0) break
      const amount = Math.max(card.amount - excess, 0)
      excess -= card.amount - amount
      if (amount === 0) await this.orders.cancelPayment(ctx, payment.id)
      else await this.connection.getRepository(ctx, Payment).update(payment.id, { amount: this.baskets.toShop(amount, currency) })
      const warning = `The order was overpaid, so the payment by gift card ${masked(card.code)} was ${amount === 0 ? 'canceled' : 'reduced'}. `
        + 'Make the storefront create a new payment intent after a gift card is added.'
      await this.store.changeCart(ctx, order, (newest) => {
        newest.cards[card.id].amount = amount
        newest.warnings = [...newest.warnings ?? [], warning]
      })
      changed = true
    }
    return changed
  }

  private async whyNot(ctx: RequestContext, order: Order, state: CartState, card: HeldCard): Promise<Refusal | { key: string } | undefined> {
    const isReserved = () => Date.now() < (card.reservedUntil ?? (card.pinAt ?? 0) + RESERVATION_MILLIS)
    // The PIN is not stored, so the reservation cannot be renewed. Once it expires, the customer enters the card again.
    if (card.pinAt) return isReserved() ? undefined : { key: 'pin_required' }
    const held = await this.link.scrip.holdCard(await this.pricing.cart(ctx, order, state), { id: card.id, code: card.code, due: card.amount }, callOptionsOf(ctx))
    if (!held.ok) return held.refusal.key === 'unchecked' && isReserved() ? undefined : held.refusal
    if (held.payment.amount < card.amount) return { key: 'gift_amount_exceeded' }
    await this.store.changeCart(ctx, order, (newest) => (newest.cards[card.id] = held.payment))
    return undefined
  }
}
