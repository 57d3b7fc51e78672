import type { Code } from './entry'

const day = 86_400_000
/** What ends within so many days stands before the rest. */
const soonDays = 14
/** What does not come back by itself. */
const over = ['voucher_expired', 'quantity_exceeded', 'gift_amount_exceeded']

const endOf = (c: Code) => (c.voucher.expiration_date ? Date.parse(c.voucher.expiration_date) : Number.MAX_SAFE_INTEGER)
const balanceOf = (c: Code) => c.voucher.gift?.balance ?? 0
const isOver = (c: Code) => over.includes(c.refusal?.key ?? '') || c.voucher.gift?.balance === 0

export const daysLeft = (c: Code, now: number) => Math.max(1, Math.ceil((endOf(c) - now) / day))

/** Her codes by what she comes for. Cards with the most money are first, and codes that end first. */
export function sorted(codes: Code[], now: number) {
  const live = codes.filter((c) => !isOver(c)).sort((a, b) => endOf(a) - endOf(b))
  const discounts = live.filter((c) => !c.voucher.gift && !c.voucher.loyalty_card)
  return {
    cards: live.filter((c) => c.voucher.gift).sort((a, b) => balanceOf(b) - balanceOf(a)),
    soon: discounts.filter((c) => daysLeft(c, now) <= soonDays),
    others: discounts.filter((c) => daysLeft(c, now) > soonDays),
    points: live.filter((c) => c.voucher.loyalty_card),
    past: codes.filter(isOver),
  }
}

/** What is on cards, by currency. */
export function sumsOf(cards: Code[]): [currency: string | undefined, sum: number][] {
  const sums = new Map<string | undefined, number>()
  for (const c of cards) sums.set(c.voucher.gift?.currency, (sums.get(c.voucher.gift?.currency) ?? 0) + balanceOf(c))
  return [...sums]
}
