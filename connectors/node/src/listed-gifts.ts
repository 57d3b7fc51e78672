// A change omits gift lines, but the order was reported with them. Scrip therefore takes an added, paid
// unit of a gift's product for the gift. Such an order is quoted again with both units.

import type { Cart, Line, Quote } from './shapes'
import { sameCode } from './wire'

/** Returns the gift lines whose discount the quote has put on a purchased line of the same article. */
export function mistakenGifts(cart: Cart, quote: Quote): Line[] {
  return cart.lines.filter(({ giftOf, productId, skuId }) => {
    if (!giftOf || quote.gifts.some(({ code }) => sameCode(code, giftOf))) return false

    const discount = quote.discounts.find(({ code }) => sameCode(code, giftOf))
    const purchased = cart.lines.filter((line) => !line.giftOf && line.productId === productId && line.skuId === skuId)

    return purchased.some(({ id }) => discount?.lines[id])
  })
}

/** Returns the cart with the given gifts as ordinary lines. */
export function withListedGifts(cart: Cart, gifts: readonly Line[]): Cart {
  return { ...cart, lines: cart.lines.map((line) => (gifts.includes(line) ? { ...line, giftOf: undefined } : line)) }
}

/** Restores the listed gifts from the order's last quote, since Scrip does not report them as added. */
export function withKeptGifts(quote: Quote, listed: readonly Line[], last?: Quote | null): Quote {
  const isListed = (code: string): boolean => listed.some(({ giftOf }) => giftOf && sameCode(giftOf, code))
  const isReported = (code: string): boolean => quote.gifts.some((gift) => sameCode(gift.code, code))
  const kept = last?.gifts.filter(({ code }) => isListed(code) && !isReported(code)) ?? []

  return { ...quote, gifts: [...quote.gifts, ...kept] }
}
