// Amounts are integers, and each is rounded once.

import type { Discount, Minor, Order } from './shapes'

// The server's decimal places. Intl has fewer for some currencies, such as HUF.
const unusualDigits: Readonly<Record<string, number>> = {
  BHD: 3, BIF: 0, CLF: 4, CLP: 0, DJF: 0, GNF: 0, IQD: 3, ISK: 0, JOD: 3, JPY: 0, KMF: 0, KRW: 0, KWD: 3,
  LYD: 3, OMR: 3, PYG: 0, RWF: 0, TND: 3, UGX: 0, UYI: 0, UYW: 4, VND: 0, VUV: 0, XAF: 0, XOF: 0, XPF: 0,
}

export function digitsOf(currency: string): number {
  return unusualDigits[currency.toUpperCase()] ?? 2
}

/** Rounds half away from zero, by the decimal digits: 1.005 is 101 cents, though 1.005 * 100 is less than 100.5. */
export function toMinor(major: number | string, currency: string): Minor {
  return shifted(major, digitsOf(currency))
}

export function toMajor(amount: Minor, currency: string): number {
  return Number(`${whole(amount)}e-${digitsOf(currency)}`)
}

/** Converts from other units, such as hundredths of a yen. Rounds like `toMinor`. */
export function rescale(amount: number, fromDigits: number, toDigits: number): number {
  return shifted(amount, toDigits - fromDigits)
}

/**
 * Splits an amount by weight, using the largest remainder method. As in Scrip, ties go to the first. Weights that are all 0 count as
 * equal.
 */
export function split(amount: Minor, weights: readonly number[]): Minor[] {
  if (weights.some((weight) => whole(weight) < 0)) throw new RangeError(`a weight is negative: ${weights.join(', ')}`)
  if (whole(amount) < 0) return split(-amount, weights).map((share) => 0 - share)
  if (weights.length === 0 && amount > 0) throw new RangeError(`there is nothing to split ${amount} over`)
  const parts = weights.some((weight) => weight > 0) ? weights.map(BigInt) : weights.map(() => BigInt(1))
  const all = parts.reduce((a, b) => a + b, BigInt(0))
  const shares = parts.map((part, at) => ({ at, share: Number(BigInt(amount) * part / all), rest: BigInt(amount) * part % all }))
  const left = amount - sum(shares.map(({ share }) => share))
  const byRest = [...shares].sort((a, b) => (a.rest === b.rest ? a.at - b.at : a.rest > b.rest ? -1 : 1))
  for (const entry of byRest.slice(0, left)) entry.share++
  return shares.map(({ share }) => share)
}

/** Rounds a quantity to the three decimals that Scrip accepts. */
export function roundQuantity(quantity: number, what = 'a quantity'): number {
  if (!Number.isFinite(quantity)) throw new RangeError(`${what} must be a number, but is ${quantity}`)

  return Number.isInteger(quantity) ? quantity : thousandths(quantity) / 1000
}

const thousandths = (quantity: number): number => Math.round(quantity * 1000)

/** Prorates `amount` to `some` of `all` units, capped at `amount`. */
export function portion(amount: Minor, some: number, all: number): Minor {
  if (some >= all) return amount

  const weights = [some, all - some]

  return split(amount, weights.every(Number.isInteger) ? weights : weights.map(thousandths))[0] ?? 0
}

/**
 * Scales each line's total discount and splits the result among the discounts. Rounded separately, half of 40 discounts of one cent
 * would be 40 cents instead of 20.
 */
export function scaleDiscounts(discounts: readonly Discount[], scale: (total: Minor, lineId: string) => Minor): Discount[] {
  const scaled = discounts.map((discount) => ({ ...discount, lines: { ...discount.lines } }))

  for (const id of new Set(discounts.flatMap(({ lines }) => Object.keys(lines)))) {
    const onLine = scaled.filter(({ lines }) => id in lines)
    const before = onLine.map(({ lines }) => lines[id] ?? 0)
    const after = split(scale(sum(before), id), before)

    for (const [at, { lines }] of onLine.entries()) lines[id] = after[at] ?? 0
  }

  return scaled.map((discount) => ({ ...discount, amount: sum(Object.values(discount.lines)) + discount.shipping }))
}

/**
 * Each card's share of a refund, by `CardPayment.id`, in proportion to the unrefunded payments. A full refund returns exactly what
 * each card paid.
 */
export function cardShares(order: Pick<Order, 'total' | 'cards'>, refund: Minor, refundedInMoney: Minor = 0): Record<string, Minor> {
  const cards = order.cards ?? []
  const money = Math.max(0, order.total - sum(cards.map((card) => card.amount)) - refundedInMoney)
  const paid = [...cards.map((card) => Math.max(0, card.amount - (card.refunded ?? 0))), money]
  const shares = split(Math.max(0, Math.min(refund, sum(paid))), paid)
  return Object.fromEntries(cards.map((card, at) => [card.id, shares[at] ?? 0]))
}

export function sum(amounts: readonly number[]): number {
  return amounts.reduce((a, b) => a + b, 0)
}

/** JSON would turn NaN into null, which Scrip treats as omitted. */
export function whole(amount: number, what = 'an amount'): number {
  if (!Number.isSafeInteger(amount)) throw new RangeError(`${what} must be a whole number, but is ${amount}`)
  return amount
}

function shifted(value: number | string, places: number): number {
  const parts = /^([+-]?)(?=\.?\d)(\d*)(?:\.(\d*))?(?:e([+-]?\d{1,3}))?$/i.exec(String(value).trim())
  if (!parts) throw new RangeError(`${JSON.stringify(String(value))} is not a valid amount`)
  const [, sign, before = '', after = '', exponent = '0'] = parts
  const point = before.length + Number(exponent) + places
  if (point < 0) return 0
  const digits = (before + after).padEnd(point + 1, '0')
  const rounded = whole(Number(digits.slice(0, point)) + (digits.charAt(point) >= '5' ? 1 : 0))
  return sign === '-' ? 0 - rounded : rounded
}
