import type { SubscriberArgs, SubscriberConfig } from '@medusajs/framework'
import type { MedusaContainer } from '@medusajs/framework/types'
import { theOutbox } from '../lib/outbox'
import { find, scripOf, disabledReason } from '../lib/plugin'

/** An event only identifies the order to deliver. */
export default async function orderChanged({ event, container }: SubscriberArgs<{ id: string; order_id?: string }>): Promise<void> {
  if (await disabledReason(container)) return
  const id = event.name.startsWith('payment.') ? await orderOfPayment(container, event.data.id) : event.data.order_id ?? event.data.id
  if (!id) return
  await scripOf(container).tables.mark(id)
  theOutbox().wake()
}

/** Returns only a placed order: a provider may report payment while the cart is still completing. */
async function orderOfPayment(container: MedusaContainer, id: string): Promise<string | undefined> {
  const [payment] = await find<{ payment_collection?: { order?: { id: string } } }>(container, 'payment', ['payment_collection.order.id'], { id })
  const order = payment?.payment_collection?.order
  return order && (await scripOf(container).tables.known([order.id]))[0]
}

export const config: SubscriberConfig = {
  event: [
    'order.placed', 'order.updated', 'order.canceled', 'order.completed', 'order-edit.confirmed', 'order.return_received',
    'order.exchange_created', 'order.claim_created', 'payment.captured', 'payment.refunded',
  ],
  context: { subscriberId: 'scrip-order-changed' },
}
