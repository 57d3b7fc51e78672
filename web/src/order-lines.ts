import type { components } from './api/schema'
import { isShipping } from './cart/labels'
import { readMeasure, roundQuantity } from './formats'

type Line = components['schemas']['OrderItemCalculated']

/** Names a line's product and variant. shipping is the label of the built-in shipping product. */
export function nameOf(line: Pick<Line, 'product_id' | 'sku_id' | 'source_id' | 'product' | 'sku'>, shipping: string) {
  const id = line.product_id || line.sku_id || line.source_id
  const product = line.product?.name
  const variant = line.sku?.sku || line.sku?.name

  // Some shops repeat the product in the name of its variant.
  if (product && variant) return variant.startsWith(product) ? variant : `${product}, ${variant}`

  return product || variant || (isShipping(id) ? shipping : id)
}

/** Returns the unit price. A line may have only an amount, which need not divide evenly. */
export function priceOf({ price, amount, quantity = 1, measured }: Line) {
  if (measured) return price

  return price ?? (amount !== undefined && amount % quantity === 0 ? amount / quantity : undefined)
}

/** Returns the quantity net of returns. */
export const retainedQuantity = (line: Line) => roundQuantity((line.quantity ?? 1) - (line.returned_quantity ?? 0))

/** A negative line goes back with the last of the goods. */
export const isReturnable = (line: Line): boolean => retainedQuantity(line) > 0 && (line.amount ?? 0) >= 0

/** Parses a quantity. */
export const wholeNumber = (typed: string) => (/^\d{1,6}$/.test(typed.trim()) ? Number(typed) : undefined)

/** Parses a quantity of a line, which has decimals if that is measured. */
export const quantityFor = (line: Line | undefined, typed: string): number | undefined =>
  line?.measured ? readMeasure(typed) : wholeNumber(typed)

/** Returns a line with a new quantity. The server prices reductions. */
export function edited(line: Line, keeps: number): components['schemas']['OrderItem'] {
  const {
    applied_discount_amount: _applied,
    total_applied_discount_amount: _all,
    subtotal_amount: _rest,
    object: _object,
    ...asked
  } = line
  const had = line.quantity ?? 1
  if (keeps <= had) return { ...asked, returned_quantity: roundQuantity(had - keeps) }
  const { amount, returned_quantity: _back, ...more } = asked
  return {
    ...more,
    quantity: keeps,
    ...(line.price === undefined && amount !== undefined && { amount: Math.round((amount * keeps) / had) }),
  }
}

type Order = components['schemas']['OrderCalculated']

/** Reports whether a rollback has undone the order, and refunded all of its cash. */
export function isReversed({ redemptions = {}, paid_amount: paid, refunded_amount: refunded }: Order): boolean {
  const requests = Object.values(redemptions)
  const isRolledBack = requests.every((r) =>
    r.stacked ? r.rollback_stacked?.length === r.stacked.length : r.rollback_date,
  )

  return requests.length > 0 && isRolledBack && paid !== undefined && paid === refunded
}

/** Reports whether the order is paid, and its payment is not known to be refunded in full. */
export function holdsPayment({ status, paid_amount: paid, refunded_amount: refunded = 0 }: Order): boolean {
  const isPaid = status === 'PAID' || status === 'FULFILLED'

  return isPaid && (paid === undefined || paid > refunded)
}

/** Reports whether the order has charges that no line's return refunds. A line's own tax comes back with it. */
export function hasUnitemizedCharges({ items, charges_amount: charges }: components['schemas']['Receipt']): boolean {
  const lineTax = items.reduce((sum, line) => sum + (line.exclusive_tax_amount ?? 0), 0)
  return items.length === 0 || charges > lineTax
}

/** Identifies an item in a return. The server resolves one without a line by its IDs. */
export function returnedLine({ line, source_id, product_id, sku_id }: Line): components['schemas']['ReturnItem'] {
  return line === undefined ? { source_id, product_id, sku_id } : { line }
}
