import { instantOf } from '../zone'
import type { Code, Wallet } from './entry'

const day = 86_400_000
/** What ends within so many days stands before the rest. */
export const soonDays = 14
/** Money takes longer to spend, and more is lost with it. */
export const cardSoonDays = 30
/** What does not come back by itself. */
const over = ['voucher_expired', 'quantity_exceeded', 'gift_amount_exceeded']

const endOf = (c: Code) => (c.voucher.expiration_date ? Date.parse(c.voucher.expiration_date) : Number.MAX_SAFE_INTEGER)
const balanceOf = (c: Code) => c.voucher.gift?.balance ?? 0
/** It is for a first order, and she has had hers. */
export const isTooLate = (c: Pick<Code, 'refusal'>) => c.refusal?.key === 'customer_rules_violated' && c.refusal.lacks?.needs.some((n) => n.kind === 'first_order') === true
export const isOver = (c: Code) => over.includes(c.refusal?.key ?? '') || isTooLate(c) || c.voucher.gift?.balance === 0

/** The shop has switched it off, as it does with a card that is lost. */
export const isBlocked = (c: Code) => c.refusal?.key === 'voucher_disabled'

export const isEarly = (c: Code) => c.refusal?.key === 'voucher_not_active'

/** When the points end that end next. Their last day is one of the card's zone. */
export function pointsEndOf({ voucher: { loyalty_card: card }, time_zone: zone = 'UTC' }: Code): number | undefined {
  const end = card?.next_expiration_date && card.next_expiration_points ? instantOf({ date: card.next_expiration_date, time: '24:00' }, zone) : undefined
  return end ? Date.parse(end) : undefined
}

const hasCome = (at: string | undefined, now: number) => Boolean(at && Date.parse(at) <= now)

/** What the server has said, as it is now: something may have begun or ended since. */
export function aged(wallet: Wallet, now: number): Wallet {
  const codes = wallet.codes.map((c): Code => {
    const { refusal, ...free } = c
    if (!isOver(c) && hasCome(c.voucher.expiration_date, now)) return { ...c, refusal: { code: 400, key: 'voucher_expired', message: '', outcome: 'not_done' } }
    return refusal?.key === 'voucher_not_active' && hasCome(c.voucher.start_date, now) ? free : c
  })
  return { ...wallet, codes, offers: wallet.offers.filter((o) => !hasCome(o.expiration_date, now)) }
}

/** The next moment at which something begins or ends. */
export const nextChange = ({ codes, offers }: Wallet, now: number) =>
  Math.min(...[...codes.map((c) => c.voucher), ...offers].flatMap((o) => [o.start_date, o.expiration_date]).map((at) => Date.parse(at ?? '')).filter((at) => at > now))

/** Reports points that are lost soon, by their own end or with their card. */
export const pointsEndSoon = (c: Code, now: number) => Boolean(c.voucher.loyalty_card?.balance) && nextEndOf(c) - now <= cardSoonDays * day
const nextEndOf = (c: Code) => Math.min(endOf(c), pointsEndOf(c) ?? Infinity)

const endsSoon = (c: Code, now: number) => endOf(c) - now <= (c.voucher.gift ? cardSoonDays : soonDays) * day

/** Her codes by what she comes for. A gift card stands once, with her money: first those that end soon, then those with the most, and last those that cannot pay. */
export function sorted(codes: Code[], now: number) {
  const live = codes.filter((c) => !isOver(c)).sort((a, b) => endOf(a) - endOf(b))
  const [soon, lasting] = [live.filter((c) => !c.voucher.loyalty_card && endsSoon(c, now)), live.filter((c) => !c.voucher.loyalty_card && !endsSoon(c, now))]
  return {
    cards: [...soon.filter((c) => c.voucher.gift), ...lasting.filter((c) => c.voucher.gift).sort((a, b) => balanceOf(b) - balanceOf(a))].sort((a, b) => Number(pays(b)) - Number(pays(a))),
    soon: [...soon.filter((c) => !c.voucher.gift), ...live.filter((c) => pointsEndSoon(c, now))].sort((a, b) => nextEndOf(a) - nextEndOf(b)),
    others: lasting.filter((c) => !c.voucher.gift),
    points: live.filter((c) => c.voucher.loyalty_card),
    past: codes.filter(isOver),
  }
}

type Sums = [currency: string | undefined, sum: number][]
const pays = (c: Code) => !isOver(c) && !isBlocked(c) && !isEarly(c)

/** What she can spend of her cards, by currency. */
export const sumsOf = (codes: Code[]) => byCurrency(codes.filter(pays))

/** What is on her cards that have ended, have not begun or are blocked. */
export const stuckSumsOf = (codes: Code[]) => byCurrency(codes.filter((c) => !pays(c)))

function byCurrency(codes: Code[]): Sums {
  const sums = new Map<string | undefined, number>()
  for (const c of codes.filter(balanceOf)) sums.set(c.voucher.gift?.currency, (sums.get(c.voucher.gift?.currency) ?? 0) + balanceOf(c))
  return [...sums]
}
