// The fallback quote for outages, and the quote calculations that need no server.

import { snapshotOf } from './catalog'
import { portion, sum } from './money'
import { refusal } from './reasons'
import type { Cart, Discount, Gift, Minor, Quote, QuoteBasis } from './shapes'
import { sameCode, withCode } from './wire'

// Older quotes are not reused, because their codes may have expired.
const quoteAgeMillisMax = 24 * 3600_000

/**
 * Lines keep their discounts, prorated if they have shrunk. New lines get none, and new codes are `unchecked`. With `now`, a quote
 * expires after a day unless the order is placed.
 */
export function keptQuote(cart: Cart, last: Quote | null | undefined, language?: string, now?: number): Quote {
  const fresh = last && (now === undefined || cart.placed || now - last.basis.at <= quoteAgeMillisMax)
  const known = fresh && last.basis.currency === cart.currency.toUpperCase() ? last : undefined
  // Keep the original basis, so a line that shrinks and grows again regains its discount.
  const basis = known ? { ...known.basis, reserved: [...known.basis.reserved], given: known.basis.given ?? known.discounts } : { ...basisOf(cart, 0), reserved: last?.basis.reserved ?? [] }
  const quote: Quote = { source: 'last', discounts: [], gifts: [], refused: [], basis }
  const promotions = cart.automaticPromotions ? promotionIds(known?.discounts) : []
  for (const code of [...promotions, ...cart.codes]) {
    const had = withCode(known?.discounts, code) && withCode(basis.given, code)
    if (withCode(quote.discounts, code)) {
      quote.refused.push(refusal(code, { key: 'duplicate' }, language))
    } else if (known && had) {
      const gifts = known.gifts.filter((gift) => sameCode(gift.code, code)).map((gift) => ({ ...gift, code }))
      quote.gifts.push(...gifts)
      quote.discounts.push(withGifts(cart, fallbackDiscount(cart, { ...had, code }, basis, quote.discounts), gifts))
    } else {
      quote.refused.push(refusal(code, { key: 'unchecked' }, language))
    }
  }
  return quote
}

/** The fallback for invalid input. */
export function emptyQuote(basis: QuoteBasis = { currency: '', at: 0, lines: {}, reserved: [] }): Quote {
  return { source: 'last', discounts: [], gifts: [], refused: [], basis }
}

export function promotionIds(discounts: readonly Discount[] = []): string[] {
  return discounts.filter(({ promotion }) => promotion).map(({ code }) => code)
}

/** Sums the discounts of all codes and promotions. */
export function totals(discounts: readonly Discount[]): { amount: Minor; lines: Record<string, Minor>; shipping: Minor } {
  const lines: Record<string, Minor> = {}
  for (const discount of discounts) {
    for (const [id, share] of Object.entries(discount.lines)) lines[id] = (lines[id] ?? 0) + share
  }
  return { amount: sum(discounts.map((d) => d.amount)), lines, shipping: sum(discounts.map((d) => d.shipping)) }
}

export function basisOf(cart: Cart, at: number): QuoteBasis {
  const lines = Object.fromEntries(cart.lines.map((line): [string, [number, Minor]] => [line.id, [line.quantity, line.amount]]))
  const catalog = snapshotOf(cart)

  return { currency: cart.currency.toUpperCase(), at, lines, reserved: [], ...catalog && { catalog } }
}

/** Discounts a code's gift lines in full, up to the granted quantity, and totals the discount. */
export function withGifts(cart: Cart, discount: Omit<Discount, 'amount'>, gifts: readonly Gift[]): Discount {
  const lines = { ...discount.lines }
  let units = sum(gifts.map((gift) => gift.quantity))
  for (const line of cart.lines) {
    if (!line.giftOf || !sameCode(line.giftOf, discount.code) || units <= 0) continue
    if (line.amount > 0) lines[line.id] = portion(line.amount, units, line.quantity)
    units -= line.quantity
  }
  return { ...discount, lines, amount: sum(Object.values(lines)) + discount.shipping }
}

function fallbackDiscount(cart: Cart, had: Discount, basis: QuoteBasis, earlier: readonly Discount[]): Omit<Discount, 'amount'> {
  const taken = totals(earlier)
  const lines: Record<string, Minor> = {}
  for (const line of cart.lines.filter(({ amount }) => amount > 0)) {
    const [quantity, amount] = basis.lines[line.id] ?? [0, 0]
    const share = line.giftOf ? 0 : had.lines[line.id] ?? 0
    const kept = Math.min(portion(share, line.quantity, quantity), portion(share, line.amount, amount), line.amount - (taken.lines[line.id] ?? 0))
    if (kept > 0) lines[line.id] = kept
  }
  const shippingLeft = (cart.shipping ?? 0) - taken.shipping
  return { ...had, lines, shipping: had.freeShipping ? shippingLeft : Math.min(had.shipping, shippingLeft) }
}
