// The Stripe and Mollie plugins collect money before they add a payment to the order, so codes and
// gift cards are revalidated when the intent is created. Both plugins are optional, and Stripe's
// does not export its service, so the services are found by class name.
import { Injectable } from '@nestjs/common'
import { ModulesContainer } from '@nestjs/core'
import { ActiveOrderService, type ID, type Injector, type Order, OrderService, type RequestContext, UserInputError } from '@vendure/core'
import { totalCoveredByPayments } from '@vendure/core/dist/service/helpers/utils/order-utils'
import { around } from './around'
import { Checkout, totalChanged } from './checkout'
import { ScripStore } from './store'

type StripeHook = (injector: Injector, ctx: RequestContext, order: Order) => object | Promise<object>

interface StripeService {
  options?: { paymentIntentCreateParams?: StripeHook; requestOptions?: StripeHook }
  createPaymentIntent(ctx: RequestContext, order: Order, ...rest: unknown[]): Promise<string>
}

interface MollieService {
  createPaymentIntent(ctx: RequestContext, input: { orderId?: ID }, ...rest: unknown[]): Promise<object>
}

/** Converts as the Stripe plugin does: Vendure stores zero-decimal currencies multiplied by 100. */
function toStripeUnits(amount: number, currency: string): number {
  const { maximumFractionDigits } = new Intl.NumberFormat('en', { style: 'currency', currency }).resolvedOptions()
  return maximumFractionDigits === 0 ? Math.round(amount / 100) : amount
}

@Injectable()
export class PaymentIntents {
  constructor(
    private readonly modules: ModulesContainer,
    private readonly activeOrders: ActiveOrderService,
    private readonly orders: OrderService,
    private readonly checkout: Checkout,
    private readonly store: ScripStore,
  ) {}

  install(): void {
    for (const service of this.services<StripeService>('StripePlugin', 'StripeService')) this.wrapStripe(service)
    for (const service of this.services<MollieService>('MolliePlugin', 'MollieService')) this.wrapMollie(service)
  }

  private services<T>(plugin: string, service: string): T[] {
    return [...this.modules.values()]
      .filter(({ name }) => name === plugin)
      .flatMap(({ providers }) => [...providers.values()])
      .filter(({ name, instance }) => name === service && 'createPaymentIntent' in Object(instance))
      .map(({ instance }) => instance as T)
  }

  private wrapStripe(service: StripeService): void {
    around(service, 'createPaymentIntent', async (original, ctx, order, ...rest) => {
      const { problem, repriced } = await this.checkout.beforeExternalPayment(ctx, order.id)
      if (problem) throw new UserInputError('{problem}', { problem })
      return original(ctx, repriced ?? order, ...rest)
    })
    // Stripe's plugin requests the order total regardless of earlier payments. The shop's own hooks take precedence.
    const own = service.options
    service.options = {
      ...own,
      paymentIntentCreateParams: async (injector, ctx, order) => {
        const due = await this.dueAfterCards(ctx, order)
        return { ...due && { amount: due.amount }, ...await own?.paymentIntentCreateParams?.(injector, ctx, order) }
      },
      requestOptions: async (injector, ctx, order) => {
        const due = await this.dueAfterCards(ctx, order)
        return { ...due && { idempotencyKey: due.idempotencyKey }, ...await own?.requestOptions?.(injector, ctx, order) }
      },
    }
  }

  /** Mollie's plugin subtracts earlier payments itself. */
  private wrapMollie(service: MollieService): void {
    around(service, 'createPaymentIntent', async (original, ctx, input, ...rest) => {
      const id = input.orderId || (await this.activeOrders.getActiveOrder(ctx, undefined))?.id
      const problem = id && (await this.checkout.beforeExternalPayment(ctx, id)).problem
      if (!problem) return original(ctx, input, ...rest)
      // An explicit id may belong to another customer, whose codes must not be disclosed.
      return { errorCode: 'ORDER_PAYMENT_STATE_ERROR', message: input.orderId ? totalChanged(ctx) : problem }
    })
  }

  /** Undefined for an order that never had a gift card. */
  private async dueAfterCards(ctx: RequestContext, order: Order): Promise<{ amount: number; idempotencyKey: string } | undefined> {
    if (Object.keys((await this.store.cart(ctx, order))?.cards ?? {}).length === 0) return undefined
    const payments = await this.orders.getOrderPayments(ctx, order.id)
    const amount = toStripeUnits(order.totalWithTax - totalCoveredByPayments({ payments } as Order), order.currencyCode)
    return { amount, idempotencyKey: `${order.code}_${amount}_${payments.length}` }
  }
}
