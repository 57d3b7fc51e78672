// Every change to a placed order marks it in the outbox, in the same transaction. All processes drain the outbox.
import { Inject, Injectable } from '@nestjs/common'
import { OrderType } from '@vendure/common/lib/generated-types'
import {
  EventBus, type Order, OrderEvent, OrderLineEvent, OrderPlacedEvent, OrderStateTransitionEvent, PaymentStateTransitionEvent,
  RefundStateTransitionEvent, type RequestContext,
} from '@vendure/core'
import { type BeyondLimit, Outbox } from './connector'
import { ScripBeyondLimitEvent } from './events'
import { Link } from './link'
import { callOptionsOf, OPTIONS, type ScripPluginOptions } from './options'
import { ShopReader } from './reader'
import { ScripStore } from './store'

const EVENTS = [OrderPlacedEvent, OrderStateTransitionEvent, OrderEvent, OrderLineEvent, PaymentStateTransitionEvent, RefundStateTransitionEvent]
type OrderChangeEvent = InstanceType<(typeof EVENTS)[number]>

const isPlaced = (order: Order) => Boolean(order.orderPlacedAt) && order.type !== OrderType.Seller

@Injectable()
export class Follower {
  readonly outbox: Outbox

  constructor(
    private readonly events: EventBus,
    private readonly store: ScripStore,
    private readonly link: Link,
    reader: ShopReader,
    @Inject(OPTIONS) { keepCodesOfCancelled, retryMs, leaseMs }: ScripPluginOptions,
  ) {
    const onBeyondLimit = (sale: BeyondLimit) => events.publish(new ScripBeyondLimitEvent(sale))
    this.outbox = new Outbox(link.scrip, store, reader, { keepCodesOfCancelled, retryMs, leaseMs, onBeyondLimit })
  }

  install(): void {
    // A blocking handler runs in the publisher's transaction, a subscriber after its commit.
    this.events.registerBlockingEventHandler<OrderChangeEvent>({ event: EVENTS, id: 'scrip-outbox', handler: (event) => this.note(event) })
    this.events.filter<OrderChangeEvent>((event) => EVENTS.some((type) => event instanceof type) && isPlaced((event as OrderChangeEvent).order))
      .subscribe(() => this.outbox.wake())
    this.outbox.start()
  }

  private async note(event: OrderChangeEvent): Promise<void> {
    const { ctx, order } = event
    if (isPlaced(order)) {
      await this.store.lock(ctx, order)
      return this.store.mark(order.code, ctx)
    }
    const deleted = event instanceof OrderEvent && event.type === 'deleted'
    if (deleted || (event instanceof OrderStateTransitionEvent && event.toState === 'Cancelled')) await this.releaseCart(ctx, order)
    if (deleted) await this.store.deleteCart(ctx, order)
  }

  /** A cart has redeemed nothing, so release its reservations. */
  private async releaseCart(ctx: RequestContext, order: Order): Promise<void> {
    const state = await this.store.cart(ctx, order)
    if (!state) return
    const automaticPromotions = state.quote?.discounts.some(({ promotion }) => promotion) ?? false
    await this.link.scrip.release({ id: order.code, codes: state.codes, automaticPromotions }, callOptionsOf(ctx))
    for (const card of Object.values(state.cards)) await this.link.scrip.releaseCard(card, callOptionsOf(ctx))
  }
}
