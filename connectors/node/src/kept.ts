// What a cart gets while Scrip gives no answer, and the parts of a quote that need none.

import { portion, sum } from './money'
import { refusal } from './reasons'
import type { Cart, Discount, Gift, Minor, Quote, QuoteBasis } from './shapes'
import { sameCode, withCode } from './wire'

// A cart that was left for longer does not get the discount of a code that may have ended since.
const lastAnswerMillisMax = 24 * 3600_000

/**
 * Lines keep what they had, or a part of it if they have shrunk. New lines get nothing, and new codes are `unchecked`.
 * With `now`, an answer from more than a day before no longer holds, unless the order is placed.
 */
export function keptQuote(cart: Cart, last: Quote | null | undefined, language?: string, now?: number): Quote {
  const fresh = last && (now === undefined || cart.placed || now - last.basis.at <= lastAnswerMillisMax)
  const known = fresh && last.basis.currency === cart.currency.toUpperCase() ? last : undefined
  // The basis stays that of Scrip's answer. So a line that shrinks and grows again has what it had.
  const basis = known ? { ...known.basis, reserved: [...known.basis.reserved], given: known.basis.given ?? known.discounts } : { ...basisOf(cart, 0), reserved: last?.basis.reserved ?? [] }
  const quote: Quote = { source: 'last', discounts: [], gifts: [], refused: [], basis }
  for (const code of cart.codes) {
    const had = withCode(known?.discounts, code) && withCode(basis.given, code)
    if (withCode(quote.discounts, code)) {
      quote.refused.push(refusal(code, { key: 'duplicate' }, language))
    } else if (known && had) {
      const gifts = known.gifts.filter((gift) => sameCode(gift.code, code)).map((gift) => ({ ...gift, code }))
      quote.gifts.push(...gifts)
      quote.discounts.push(withGifts(cart, keptDiscount(cart, { ...had, code }, basis, quote.discounts), gifts))
    } else {
      quote.refused.push(refusal(code, { key: 'unchecked' }, language))
    }
  }
  return quote
}

/** What all codes together take off. */
export function totals(discounts: readonly Discount[]): { amount: Minor; lines: Record<string, Minor>; shipping: Minor } {
  const lines: Record<string, Minor> = {}
  for (const discount of discounts) {
    for (const [id, share] of Object.entries(discount.lines)) lines[id] = (lines[id] ?? 0) + share
  }
  return { amount: sum(discounts.map((d) => d.amount)), lines, shipping: sum(discounts.map((d) => d.shipping)) }
}

export function basisOf(cart: Cart, at: number): QuoteBasis {
  const lines = Object.fromEntries(cart.lines.map((line): [string, [number, Minor]] => [line.id, [line.quantity, line.amount]]))
  return { currency: cart.currency.toUpperCase(), at, lines, reserved: [] }
}

/** Makes the lines free that the shop has added for the gifts of a code, for as many units as it gives, and adds up. */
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

function keptDiscount(cart: Cart, had: Discount, basis: QuoteBasis, earlier: readonly Discount[]): Omit<Discount, 'amount'> {
  const taken = totals(earlier)
  const lines: Record<string, Minor> = {}
  for (const line of cart.lines) {
    const [quantity, amount] = basis.lines[line.id] ?? [0, 0]
    const share = line.giftOf ? 0 : had.lines[line.id] ?? 0
    const kept = Math.min(portion(share, line.quantity, quantity), portion(share, line.amount, amount), line.amount - (taken.lines[line.id] ?? 0))
    if (kept > 0) lines[line.id] = kept
  }
  const shippingLeft = (cart.shipping ?? 0) - taken.shipping
  return { ...had, lines, shipping: had.freeShipping ? shippingLeft : Math.min(had.shipping, shippingLeft) }
}
