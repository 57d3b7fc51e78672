// An order in Scrip's terms: lines at their full price, and beside them what each code took off.

import { portion, sum, whole } from './money'
import type { Minor, Order, OrderLine } from './shapes'
import { type Item, itemOf, shippingItem } from './wire'

export interface Sale {
  /** The lines that `items` begins with. Shipping follows them. */
  lineIds: string[]
  items: Item[]
  /** Before codes and cards. It has what no line names, such as fees. */
  amount: Minor
  given: { code: string; amount: Minor; items: Minor[] }[]
}

/** The order as it was sold, whatever came back. */
export function soldOf(order: Order): Sale {
  return saleOf({ ...order, restReturned: false, lines: order.lines.map((line) => ({ ...line, returned: 0 })) })
}

/** What the customer still has. Throws if a figure of the order cannot be true. */
export function saleOf(order: Order): Sale {
  checkFigures(order)
  // Databases return lines in any order, and another order would look like an edit.
  const all = [...order.lines].sort((a, b) => (a.id < b.id ? -1 : 1)).filter((line) => line.quantity > 0)
  const lines = all.filter((line) => keptOf(line) > 0)
  const kept = (line: OrderLine, amount: Minor) => portion(amount, keptOf(line), line.quantity)
  const shipping = order.restReturned ? 0 : order.shipping ?? 0
  // Scrip takes an order without lines to mean that they stay as they are.
  const shippingItems = shipping > 0 || lines.length === 0 ? [shippingItem(shipping)] : []
  const given = order.discounts.map((discount) => {
    const items = [...lines.map((line) => kept(line, discount.lines[line.id] ?? 0)), ...shippingItems.map(() => Math.min(discount.shipping, shipping))]
    return { code: discount.code, amount: sum(items), items }
  })
  // What she paid is rounded, and the shares are added to it. Rounded by themselves, they could be more than the line.
  const paid = (line: OrderLine) => line.amount + (line.tax ?? 0) - sum(order.discounts.map((d) => d.lines[line.id] ?? 0))
  const items = lines.map((line, at) => itemOf({
    ...line, quantity: keptOf(line), amount: kept(line, paid(line)) + sum(given.map((g) => g.items[at] ?? 0)),
  }))
  const rest = order.total - sum(all.map(paid))
  const total = sum(lines.map((line) => kept(line, paid(line)))) + (order.restReturned ? Math.min(rest, 0) : rest)
  return {
    lineIds: lines.map((line) => line.id),
    items: [...items, ...shippingItems],
    amount: Math.max(total, 0) + sum(given.map((g) => g.amount)),
    given,
  }
}

export function keptOf(line: OrderLine): number {
  return line.quantity - (line.returned ?? 0)
}

/** Whether the worth of what came back of a line is a matter of rounding: its units differ by a cent, or the order costs less than its lines. */
export function needsRounding(order: Order, line: OrderLine): boolean {
  const { amount, items } = soldOf(order)
  const figures = [line.amount + (line.tax ?? 0), ...order.discounts.map((d) => d.lines[line.id] ?? 0)]
  return amount < sum(items.map((item) => item.amount ?? 0)) || (keptOf(line) > 0 && figures.some((figure) => figure % line.quantity !== 0))
}

export function checkFigures(order: Order): void {
  const within = (value: number, most: number, what: string) => {
    if (whole(value, what) < 0 || value > most) throw new RangeError(`${what} is ${value}, but must be from 0 to ${most}`)
  }
  const any = Number.MAX_SAFE_INTEGER
  within(order.total, any, 'the total')
  within(sum(order.discounts.map((d) => d.shipping)), order.shipping ?? 0, 'the discount on shipping')
  for (const line of order.lines.filter((l) => l.quantity !== 0)) {
    within(line.amount, any, `the amount of line ${line.id}`)
    within(line.returned ?? 0, line.quantity, `the returned quantity of line ${line.id}`)
    within(sum(order.discounts.map((d) => d.lines[line.id] ?? 0)), line.amount, `the discount on line ${line.id}`)
  }
  for (const discount of order.discounts) {
    const parts = sum(order.lines.map((line) => discount.lines[line.id] ?? 0)) + discount.shipping
    if (parts !== discount.amount) throw new RangeError(`a discount's amount is ${discount.amount}, but its lines and shipping add up to ${parts}`)
  }
  for (const card of order.cards ?? []) within(card.refunded ?? 0, whole(card.amount), `the refund of card payment ${card.id}`)
}
