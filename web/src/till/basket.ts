import type { components } from '../api/schema'
import { cartItemOf, orderOf, other, totalOf, type Line } from '../cart/lines'
import type { Items, Requirement } from '../cart/labels'
import type { Customer } from './customer'
import type { Held } from './lookup'
import type { Sum } from './amount'

/** What one customer has put on the counter. Who scans no articles types a sum, and says how much of it is of the goods that a code asks for. */
export type Basket = {
  lines: Line[]
  sum?: Sum | undefined
  parts: Part[]
  codes: Held[]
  customer?: Customer | undefined
  unread?: Unread[]
  /** When the last code or customer came. */
  scannedAt?: number
  /** It is of a sale that was undone, or whose code was refused or got no answer: its sum stays without a code, too. */
  undone?: boolean
  /** The parts of the sum that stood in the field before. */
  earlier?: { text: string | undefined; parts: Part[] } | undefined
}
/** A scan to which no answer came. It may be an article that the sum lacks. cost is what the sale cost then. */
export type Unread = { text: string; scanned: boolean; cost: number | undefined }
export type Part = { goods: Items; amount: number }

export const empty: Basket = { lines: [], parts: [], codes: [] }

/** A customer needs no longer to find her next card. */
const lookupLifetime = 120_000

export const without = (b: Basket, code: string): Basket => ({ ...b, codes: b.codes.filter((c) => c.code !== code) })

export const withUnread = (b: Basket, text: string, scanned: boolean, now: number): Basket => ({ ...b, unread: [...(b.unread ?? []), { text, scanned, cost: costOf(b) }], scannedAt: now })

/** An article may have been scanned twice: one of the scans goes. */
export function withoutUnread(b: Basket, text: string): Basket {
  const at = b.unread?.findIndex((one) => one.text === text) ?? -1
  return b.unread && at >= 0 ? { ...b, unread: b.unread.toSpliced(at, 1) } : b
}

/** Parts are of one sum. A scanner types into its field and takes that out again: then they are back. */
export function withSum(b: Basket, sum: Sum): Basket {
  const earlier = b.parts.length > 0 ? { text: b.sum?.text, parts: b.parts } : b.earlier
  return earlier?.text === sum.text ? { ...b, sum, parts: earlier.parts, earlier: undefined } : { ...b, sum, parts: [], earlier }
}

/** What is on the counter when a sale is undone or its only code refused: its goods, and none of its codes. */
export const reopened = (b: Basket): Basket => ({ ...b, lines: b.lines.filter((l) => l.quantity > 0), codes: [], undone: costOf(b) !== undefined })

/** Whether a sale is begun. A sum was typed for the codes alone, and goes with the last one. */
export const isBegun = (b: Basket) => b.codes.length + b.lines.length + (b.unread?.length ?? 0) > 0 || (b.undone === true && costOf(b) !== undefined)

/** Reports codes that somebody only asked about, a while ago: her card must not pay for the next customer. */
export const isLeftOver = (b: Basket, now: number) => costOf(b) === undefined && b.scannedAt !== undefined && now - b.scannedAt > lookupLifetime

const sumOf = ({ sum }: Basket) => (sum?.is === 'clear' ? sum.amount : undefined)
export const costOf = (b: Basket) => (b.lines.length > 0 ? totalOf(b.lines) : sumOf(b))
/** Reports a sale for which a sum was typed. An article may be in that, or come on top. */
export const isSum = (b: Basket) => b.lines.length === 0 && sumOf(b) !== undefined
/** What of the sum nobody has named. */
export const restOf = (b: Basket) => b.parts.reduce((rest, p) => rest - p.amount, sumOf(b) ?? 0)

/** The basket as lines; the rest of a sum is called by that name. */
export function linesOf(b: Basket, rest: string): Line[] {
  if (b.lines.length > 0) return b.lines
  return [...b.parts.map((p) => ({ ...cartItemOf(p.goods), price: p.amount })), { ...other(rest), price: restOf(b) }].filter((l) => l.price > 0).map((l) => ({ ...l, quantity: 1 }))
}

/** A customer pays at the counter, so the order is paid when its codes are redeemed. */
export function orderFor(b: Basket, rest: string): components['schemas']['Order'] | undefined {
  if (b.lines.length + b.parts.length > 0) return { ...orderOf(linesOf(b, rest)), status: 'PAID' }
  const amount = sumOf(b)
  return amount === undefined ? undefined : { amount, status: 'PAID' }
}

/** The need for which a part of the sum is still to be asked. Units cannot be told from an amount. */
export function nextRequirement(b: Basket, needs: Requirement[]) {
  if (b.lines.length > 0 || restOf(b) === 0) return undefined
  for (const need of needs) {
    const goods = need.of ?? need.except ?? []
    const [first] = goods
    if (first && need.kind !== 'quantity' && !b.parts.some((p) => goods.some((g) => g.id === p.goods.id))) return { need, goods, first }
  }
  return undefined
}
