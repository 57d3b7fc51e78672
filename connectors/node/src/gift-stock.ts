// Quotes a cart again while its promotions grant gifts that the shop cannot supply.

import { promotionIds } from './fallback'
import type { Cart, Gift, Quote } from './shapes'

/** Reports whether the shop can supply a gift in addition to the cart's purchased items. */
export type GiftCheck = (gift: Gift) => Promise<boolean>

// The next best offer can be another unavailable gift. After the last round, the next quote continues the search.
const roundsMax = 4

/** The result remembers the unavailable gifts, so that later quotes of the cart take one request. */
export async function quoteAvailable(
  cart: Cart,
  last: Quote | null | undefined,
  isAvailable: GiftCheck,
  request: (cart: Cart, last?: Quote | null) => Promise<Quote>,
): Promise<Quote> {
  // The stock of known gifts is not checked during payment, where it would change the total that the customer accepted.
  const remembered = last?.basis.unavailableGifts ?? []
  const unavailable = cart.paying ? [...remembered] : await unavailableAmong(remembered, isAvailable)
  const accepted = cart.paying ? (last?.gifts ?? []) : []
  const isKnown = ({ id }: Gift) => [...unavailable, ...accepted].some((gift) => gift.id === id)

  let previous = last

  for (let round = 1; ; round++) {
    const unavailableGifts = [...(cart.unavailableGifts ?? []), ...unavailable.map(({ id }) => id)]
    const quote = await request({ ...cart, unavailableGifts }, previous)

    const promotions = promotionIds(quote.discounts)
    const unchecked = quote.gifts.filter((gift) => promotions.includes(gift.code) && !isKnown(gift))
    const found = await unavailableAmong(unchecked, isAvailable)
    unavailable.push(...found)

    if (found.length === 0 || quote.source === 'last' || round === roundsMax) {
      return { ...quote, basis: { ...quote.basis, unavailableGifts: unavailable } }
    }

    previous = quote
  }
}

/** Checks one gift at a time, because a shop's queries may share a transaction. */
async function unavailableAmong(gifts: readonly Gift[], isAvailable: GiftCheck): Promise<Gift[]> {
  const unavailable: Gift[] = []

  for (const gift of gifts) {
    if (!(await isAvailable(gift))) unavailable.push(gift)
  }

  return unavailable
}
