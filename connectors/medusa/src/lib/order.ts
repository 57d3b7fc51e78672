// Converts an order for the library. Its adjustments and credit lines are authoritative.

import type { BigNumberInput, MedusaContainer } from '@medusajs/framework/types'
import { MathBN, OrderStatus } from '@medusajs/framework/utils'
import { type CardPayment, type Minor, type Order, type OrderLine, withQuotedCatalog } from '../connector'
import { portion } from '../connector/money'
import type { Held } from '../modules/scrip/tables'
import { basketOf, count, discountsIn, giftCodeOf, type Item, left, lineOf, minor, payable, type Priced, pricedFields, sum, without } from './basket'
import type { CreditLine } from './cart'
import { cardLines, cardReference } from './cart-cards'
import { find, scripOf } from './plugin'

export interface ShopOrder extends Priced {
  display_id: number
  status: string
  created_at: string | Date
  total: BigNumberInput
  summary: { paid_total: BigNumberInput; refunded_total: BigNumberInput; pending_difference: BigNumberInput }
  credit_lines: CreditLine[]
  cart?: { id: string; credit_lines?: CreditLine[] } | null
  promotions?: ({ code: string; metadata?: Record<string, unknown> | null } | null)[]
}

export const orderFields = [
  ...pricedFields, 'display_id', 'status', 'created_at', 'total', 'summary', 'items.detail.*', 'credit_lines.*', 'cart.id', 'cart.credit_lines.*',
  'promotions.code', 'promotions.metadata',
]

export const nothingHeld: Held = { codes: [], cards: [] }

export async function readOrder(container: MedusaContainer, id: string): Promise<{ order: ShopOrder; held: Held } | undefined> {
  const [order] = await find<ShopOrder>(container, 'order', orderFields, { id })
  if (!order) return undefined
  const held = await scripOf(container).tables.held(heldIdOf(order)) ?? nothingHeld
  // A draft retains every code that it had, since the edit that removed one may be cancelled.
  const named = [...order.promotions ?? [], ...[...order.items, ...order.shipping_methods].flatMap((charge) => charge.adjustments ?? [])]
  const isNamed = (code: string) => named.some((one) => one?.code === code)
  return { order, held: { ...held, codes: held.codes.filter(isNamed), promotions: held.promotions?.filter(({ code }) => isNamed(code)) } }
}

/** An order without a cart reserves under its own ID. */
export function heldIdOf(order: ShopOrder): string {
  return order.cart?.id ?? order.id
}

export function numberOf(container: MedusaContainer, order: Pick<ShopOrder, 'display_id'>): string {
  return `${scripOf(container).settings.orderPrefix}${order.display_id}`
}

export function orderOf(number: string, order: ShopOrder, held: Held): Order {
  const currency = order.currency_code
  const undiscounted = without(order, held)
  const lines = order.items.map((item, at): OrderLine => ({
    ...lineOf(undiscounted.items[at] ?? item, currency),
    giftOf: giftCodeOf(item),
    tax: minor(payable(item), currency) - minor(left(item), currency),
    returned: returnedOf(item),
  }))
  return withQuotedCatalog({
    ...basketOf(undiscounted),
    id: number,
    cartId: heldIdOf(order),
    status: statusOf(order),
    placedAt: new Date(order.created_at).toISOString(),
    lines,
    discounts: discountsIn(order, held),
    total: totalOf(order),
    cards: cardsOf(order, held),
    goodwill: goodwillOf(order),
  }, held.quote)
}

/**
 * The total as sold; Medusa's is net of returns, gift cards and refunds. The unreturned part is rounded once, as Medusa displays it.
 * Returns are rounded per line, as the library deducts them.
 */
function totalOf({ items, shipping_methods: methods, currency_code: currency }: ShopOrder): Minor {
  const lines = items.filter((item) => count(item.quantity) > 0).map((item) => {
    const [exact, all] = [payable(item), count(item.quantity)]
    const kept = all - returnedOf(item)
    return { kept: exact.times(kept).div(all), back: minor(exact, currency) - portion(minor(exact, currency), kept, all) }
  })
  return minor(MathBN.sum(0, ...lines.map(({ kept }) => kept), ...methods.map(payable)), currency) + sum(lines.map(({ back }) => back))
}

export function returnedOf({ detail }: Item): number {
  return count(detail?.return_received_quantity) + count(detail?.return_dismissed_quantity)
}

/** A positive credit line is a card payment, and a negative one a refund. */
function cardsOf(order: ShopOrder, held: Held): CardPayment[] {
  return held.cards.flatMap(({ payment }) => {
    const amounts = cardLines(order.credit_lines).filter((line) => line.reference_id === payment?.id).map((line) => MathBN.convert(line.amount))
    if (!payment || amounts.length === 0) return []
    const amount = minor(MathBN.sum(0, ...amounts.filter((one) => one.gt(0))), order.currency_code)
    return [{ ...payment, amount, refunded: amount - Math.max(minor(MathBN.sum(...amounts), order.currency_code), 0) }]
  })
}

/** Medusa adds a credit line for the part of a refund that the order did not owe. Other plugins add theirs to the cart. */
function goodwillOf(order: ShopOrder): Minor {
  const inMinor = (amount: BigNumberInput): Minor => minor(amount, order.currency_code)
  const credited = (lines: CreditLine[] = []): Minor => (
    sum(lines.filter(({ reference }) => reference !== cardReference).map(({ amount }) => inMinor(amount))))

  return Math.max(Math.min(credited(order.credit_lines) - credited(order.cart?.credit_lines), inMinor(order.summary.refunded_total)), 0)
}

function statusOf(order: ShopOrder): Order['status'] {
  if (order.status === OrderStatus.DRAFT) return 'open'
  if (order.status === OrderStatus.CANCELED) return 'cancelled'
  const paid = MathBN.gt(order.summary.paid_total, 0) || minor(order.total, order.currency_code) <= 0
  const shipped = order.items.every((item) => count(item.detail?.shipped_quantity) >= count(item.quantity))
  if (order.status === OrderStatus.COMPLETED || (paid && shipped)) return 'fulfilled'
  return paid ? 'paid' : 'placed'
}
