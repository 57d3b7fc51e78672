import type { components } from '../../api/schema'
import { isShipping } from '../../cart/labels'

type Line = components['schemas']['OrderItemCalculated']

/** shipping is the word for the product that every project knows as that. */
export function nameOf(line: Pick<Line, 'product_id' | 'sku_id' | 'source_id' | 'product' | 'sku'>, shipping: string) {
  const id = line.product_id || line.sku_id || line.source_id
  return line.product?.name || line.sku?.name || (isShipping(id) ? shipping : id)
}

/** What one piece costs. A shop may say only what the line costs, and that need not be the same for each piece. */
export function priceOf({ price, amount, quantity = 1 }: Line) {
  return price ?? (amount !== undefined && amount % quantity === 0 ? amount / quantity : undefined)
}

/** How many of a line the customer has: the others came back. */
export const retainedQuantity = (line: Line) => (line.quantity ?? 1) - (line.returned_quantity ?? 0)

/** A number of pieces as somebody types it. */
export const wholeNumber = (typed: string) => (/^\d{1,6}$/.test(typed.trim()) ? Number(typed) : undefined)

/** A line of which the customer keeps so many, or has more from now on. The server knows what fewer of them cost. */
export function edited(line: Line, keeps: number): components['schemas']['OrderItem'] {
  const { applied_discount_amount: _applied, total_applied_discount_amount: _all, subtotal_amount: _rest, object: _object, ...asked } = line
  const had = line.quantity ?? 1
  if (keeps <= had) return { ...asked, returned_quantity: had - keeps }
  const { amount, returned_quantity: _back, ...more } = asked
  return { ...more, quantity: keeps, ...(line.price === undefined && amount !== undefined && { amount: Math.round((amount * keeps) / had) }) }
}

type Order = components['schemas']['OrderCalculated']

/** What an order costs beyond its lines, such as shipping or a fee; below zero it costs less than they do. */
export function extraCharges({ amount, items = [] }: Order) {
  return items.length === 0 || items.some((line) => line.amount === undefined) ? 0 : items.reduce((rest, line) => rest - (line.amount ?? 0), amount)
}

/** What the customer pays in money for what she keeps. */
export const toPay = (o: Order) => (o.status === 'CANCELED' ? 0 : o.total_amount - (o.returned_amount ?? 0))
