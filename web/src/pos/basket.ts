import type { components } from '../api/schema'
import { cartItemOf, orderOf, other, totalOf, type Line } from '../cart/lines'
import type { Items, Requirement } from '../cart/labels'
import type { Customer } from './customer'
import type { Held } from './lookup'
import type { Sum } from './amount'

/**
 * One customer's sale. Without scanned items, the cashier enters a total and the parts of it that a
 * code applies to.
 */
export type Basket = {
  lines: Line[]
  sum?: Sum | undefined
  parts: Part[]
  codes: Held[]
  customer?: Customer | undefined
  unread?: Unread[]
  /** When the last code or customer was entered. */
  scannedAt?: number
  /** Keeps the total without any code, after an undo, decline or timeout. */
  undone?: boolean
  /** The previous total and its parts. */
  earlier?: { text: string | undefined; parts: Part[] } | undefined
}
/** An unanswered scan, possibly an item missing from the total. cost is the total at that time. */
export type Unread = { text: string; scanned: boolean; cost: number | undefined }
export type Part = { goods: Items; amount: number }

export const empty: Basket = { lines: [], parts: [], codes: [] }

/** Long enough for a customer to find another card. */
const lookupLifetime = 120_000

export const without = (b: Basket, code: string): Basket => ({ ...b, codes: b.codes.filter((c) => c.code !== code) })

export const withUnread = (b: Basket, text: string, scanned: boolean, now: number): Basket => ({ ...b, unread: [...(b.unread ?? []), { text, scanned, cost: costOf(b) }], scannedAt: now })

/** Removes only one scan, since an item may have been scanned twice. */
export function withoutUnread(b: Basket, text: string): Basket {
  const at = b.unread?.findIndex((entry) => entry.text === text) ?? -1
  return b.unread && at >= 0 ? { ...b, unread: b.unread.toSpliced(at, 1) } : b
}

/** Parts belong to one total. They are restored after a scanner's keys are removed from the field. */
export function withSum(b: Basket, sum: Sum): Basket {
  const earlier = b.parts.length > 0 ? { text: b.sum?.text, parts: b.parts } : b.earlier
  return earlier?.text === sum.text ? { ...b, sum, parts: earlier.parts, earlier: undefined } : { ...b, sum, parts: [], earlier }
}

/** Returns the basket after an undo or the decline of its only code: items without codes. */
export const reopened = (b: Basket): Basket => ({ ...b, lines: b.lines.filter((l) => l.quantity > 0), codes: [], undone: costOf(b) !== undefined })

/** Reports whether a sale is in progress. A typed total is cleared with the last code. */
export const isBegun = (b: Basket) => b.codes.length + b.lines.length + (b.unread?.length ?? 0) > 0 || (b.undone === true && costOf(b) !== undefined)

/** Reports stale balance checks, so that a card does not pay for the next customer. */
export const isLeftOver = (b: Basket, now: number) => costOf(b) === undefined && b.scannedAt !== undefined && now - b.scannedAt > lookupLifetime

const sumOf = ({ sum }: Basket) => (sum?.is === 'clear' ? sum.amount : undefined)
export const costOf = (b: Basket) => (b.lines.length > 0 ? totalOf(b.lines) : sumOf(b))
/** Reports whether the sale has a typed total, which may or may not include a scanned item. */
export const isSum = (b: Basket) => b.lines.length === 0 && sumOf(b) !== undefined
/** Returns the unallocated part of the total. */
export const restOf = (b: Basket) => b.parts.reduce((rest, p) => rest - p.amount, sumOf(b) ?? 0)

/** Converts the basket to lines. rest labels the unallocated amount. */
export function linesOf(b: Basket, rest: string): Line[] {
  if (b.lines.length > 0) return b.lines
  return [...b.parts.map((p) => ({ ...cartItemOf(p.goods), price: p.amount })), { ...other(rest), price: restOf(b) }].filter((l) => l.price > 0).map((l) => ({ ...l, quantity: 1 }))
}

/** POS orders are paid at redemption. */
export function orderFor(b: Basket, rest: string): components['schemas']['Order'] | undefined {
  if (b.lines.length + b.parts.length > 0) return { ...orderOf(linesOf(b, rest)), status: 'PAID' }
  const amount = sumOf(b)
  return amount === undefined ? undefined : { amount, status: 'PAID' }
}

/** Returns the next requirement that needs a subtotal. Quantities cannot be derived from an amount. */
export function nextRequirement(b: Basket, needs: Requirement[]) {
  if (b.lines.length > 0 || restOf(b) === 0) return undefined
  for (const need of needs) {
    const goods = need.of ?? need.except ?? []
    const [first] = goods
    if (first && need.kind !== 'quantity' && !b.parts.some((p) => goods.some((g) => g.id === p.goods.id))) return { need, goods, first }
  }
  return undefined
}
