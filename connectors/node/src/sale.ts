// An order in Scrip's format: undiscounted lines, and each code's discount.

import { portion, roundQuantity, scaleDiscounts, sum, whole } from './money'
import type { Minor, Order, OrderLine, Promotion } from './shapes'
import { type Item, itemOf, shippingItem, tierObject, voucher } from './wire'

export interface Sale {
  /** The IDs of the leading `items`. Shipping follows them. */
  lineIds: string[]
  items: Item[]
  /** The total before codes and cards, including charges without a line, such as fees. */
  amount: Minor
  given: Given[]
}

/** The discount of one code or promotion, with its share of each item. */
export interface Given {
  code: string
  promotion?: Promotion
  amount: Minor
  items: Minor[]
}

// In JSON, an entry of `given.lines` is about as long as ten zeros of `given.items`.
const sparseEntryCost = 10

/** Promotions use the shorter form, so that 128 of them on 500 lines fit into a request. */
export function redeemableOf({ code, promotion, amount, items }: Given): object {
  if (!promotion) return voucher(code, { given: { amount, items } })

  const lines = items.flatMap((share, line) => (share > 0 ? [{ line, amount: share }] : []))
  const isSparse = lines.length * sparseEntryCost < items.length

  return { object: tierObject, id: code, given: isSparse ? { amount, lines } : { amount, items } }
}

/** The order as sold, ignoring returns. */
export function soldOf(order: Order): Sale {
  return saleOf({ ...order, restReturned: false, lines: order.lines.map((line) => ({ ...line, returned: 0 })) })
}

/** The order net of returns. Throws if its amounts are inconsistent. */
export function saleOf(order: Order): Sale {
  checkFigures(order)
  // Sort the lines, or a different database order would look like an edit.
  const all = [...order.lines].sort((a, b) => (a.id < b.id ? -1 : 1)).filter((line) => line.quantity > 0)
  const lines = all.filter((line) => keptOf(line) > 0)
  const kept = (line: OrderLine, amount: Minor) => portion(amount, keptOf(line), line.quantity)
  const shipping = order.restReturned ? 0 : order.shipping ?? 0
  // Scrip treats an empty item list as unchanged.
  const shippingItems = shipping > 0 || lines.length === 0 ? [shippingItem(shipping)] : []
  const byId = new Map(lines.map((line) => [line.id, line]))
  const remaining = scaleDiscounts(order.discounts, (total, id) => {
    const line = byId.get(id)
    return line ? kept(line, total) : 0
  })
  const given = remaining.map((discount) => {
    const items = [...lines.map((line) => discount.lines[line.id] ?? 0), ...shippingItems.map(() => Math.min(discount.shipping, shipping))]
    return { code: discount.code, promotion: discount.promotion, amount: sum(items), items }
  })
  // Round the paid amount, then add the discounts. Rounded independently, they could exceed the line.
  const paid = (line: OrderLine) => line.amount + (line.tax ?? 0) - sum(order.discounts.map((d) => d.lines[line.id] ?? 0))
  const items = lines.map((line, at) => itemOf({
    ...line, quantity: keptOf(line), measured: line.measured || !Number.isInteger(line.quantity), amount: kept(line, paid(line)) + sum(given.map((g) => g.items[at] ?? 0)),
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
  return roundQuantity(line.quantity - (line.returned ?? 0))
}

/**
 * Whether the value of returned units depends on rounding: unit amounts differ by a cent, a fraction is returned, or the order costs less
 * than its lines. A negative line limits refunds, so it counts too.
 */
export function needsRounding(order: Order, line: OrderLine): boolean {
  const hasFraction = ![line.quantity, line.returned ?? 0].every(Number.isInteger)
  if (hasFraction || order.lines.some(({ amount }) => amount < 0)) return true

  const { amount, items } = soldOf(order)
  const figures = [line.amount + (line.tax ?? 0), ...order.discounts.map((d) => d.lines[line.id] ?? 0)]
  return amount < sum(items.map((item) => item.amount ?? 0)) || (keptOf(line) > 0 && figures.some((figure) => figure % line.quantity !== 0))
}

/** The refund for one unit of a discounted line that is only partly returned. Undefined for other lines. */
export function averageRefund(order: Order, lineId: string | undefined): Minor | undefined {
  const line = order.lines.find(({ id }) => id === lineId)
  if (!line || keptOf(line) === 0) return undefined

  const discount = sum(order.discounts.map(({ lines }) => lines[line.id] ?? 0))

  return discount > 0 ? portion(line.amount + (line.tax ?? 0) - discount, 1, line.quantity) : undefined
}

export function checkFigures(order: Order): void {
  const inRange = (value: number, most: number, what: string) => {
    if (!(value >= 0 && value <= most)) throw new RangeError(`${what} is ${value}, but must be from 0 to ${most}`)
  }
  const within = (value: number, most: number, what: string) => inRange(whole(value, what), most, what)
  const any = Number.MAX_SAFE_INTEGER
  within(order.total, any, 'the total')
  within(order.goodwill ?? 0, any, 'the goodwill')
  within(sum(order.discounts.map((d) => d.shipping)), order.shipping ?? 0, 'the discount on shipping')
  for (const line of order.lines.filter((l) => l.quantity !== 0)) {
    const amount = whole(line.amount, `the amount of line ${line.id}`)

    inRange(line.returned ?? 0, line.quantity, `the returned quantity of line ${line.id}`)
    within(sum(order.discounts.map((d) => d.lines[line.id] ?? 0)), Math.max(amount, 0), `the discount on line ${line.id}`)
  }
  for (const discount of order.discounts) {
    const parts = sum(order.lines.map((line) => discount.lines[line.id] ?? 0)) + discount.shipping
    if (parts !== discount.amount) throw new RangeError(`a discount's amount is ${discount.amount}, but its lines and shipping add up to ${parts}`)
  }
  for (const card of order.cards ?? []) within(card.refunded ?? 0, whole(card.amount), `the refund of card payment ${card.id}`)
}
