import type { Code } from './entry'

const day = 86_400_000
/** What ends within so many days stands before the rest. */
export const soonDays = 14
/** Money takes longer to spend, and more is lost with it. */
export const cardSoonDays = 30
/** What does not come back by itself. */
const over = ['voucher_expired', 'quantity_exceeded', 'gift_amount_exceeded']

const endOf = (c: Code) => (c.voucher.expiration_date ? Date.parse(c.voucher.expiration_date) : Number.MAX_SAFE_INTEGER)
const balanceOf = (c: Code) => c.voucher.gift?.balance ?? 0
export const isOver = (c: Code) => over.includes(c.refusal?.key ?? '') || c.voucher.gift?.balance === 0

/** The shop has switched it off, as it does with a card that is lost. */
export const isBlocked = (c: Code) => c.refusal?.key === 'voucher_disabled'

const endsSoon = (c: Code, now: number) => endOf(c) - now <= (c.voucher.gift ? cardSoonDays : soonDays) * day

/** Her codes by what she comes for. What ends soon is first, then the cards with the most money. A card that ends soon is in both lists. */
export function sorted(codes: Code[], now: number) {
  const live = codes.filter((c) => !isOver(c)).sort((a, b) => endOf(a) - endOf(b))
  const [soon, lasting] = [live.filter((c) => !c.voucher.loyalty_card && endsSoon(c, now)), live.filter((c) => !c.voucher.loyalty_card && !endsSoon(c, now))]
  return {
    cards: [...soon.filter((c) => c.voucher.gift), ...lasting.filter((c) => c.voucher.gift).sort((a, b) => balanceOf(b) - balanceOf(a))],
    soon,
    others: lasting.filter((c) => !c.voucher.gift),
    points: live.filter((c) => c.voucher.loyalty_card),
    past: codes.filter(isOver),
  }
}

/** What she can spend of her cards, by currency. */
export function sumsOf(cards: Code[]): [currency: string | undefined, sum: number][] {
  const sums = new Map<string | undefined, number>()
  for (const c of cards.filter((one) => !isBlocked(one))) sums.set(c.voucher.gift?.currency, (sums.get(c.voucher.gift?.currency) ?? 0) + balanceOf(c))
  return [...sums]
}
