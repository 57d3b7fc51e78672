import { instantOf } from '../zone'
import type { Code, Wallet } from './session'
import { collects, availability } from './availability'

const day = 86_400_000
/** Codes that expire within this many days are listed first. */
export const soonDays = 14
/** Gift cards get more notice, because balances take longer to spend. */
export const cardSoonDays = 30

const endOf = (c: Code) => (c.voucher.expiration_date ? Date.parse(c.voucher.expiration_date) : Number.MAX_SAFE_INTEGER)
const balanceOf = (c: Code) => c.voucher.gift?.balance ?? 0
export const isWaiting = (c: Code) => availability(c) === 'waiting'
export const isOver = (c: Code) => (availability(c) === 'ended' && !collects(c)) || c.voucher.gift?.balance === 0

/** Reports whether a code is unusable until the shop acts. */
export const isBlocked = (c: Code) => availability(c) === 'barred' && !collects(c)

/** Reports whether a code has no known obstacle. */
export const isUsable = (c: Code) => !c.refusal && !isOver(c)

/** Reports whether a card counts toward the spendable total. */
export const pays = (c: Code) => !isOver(c) && (!c.refusal || availability(c) === 'unsure')

/** Returns the next points expiration, in the card's time zone. */
export function pointsExpiryOf({ voucher: { loyalty_card: card }, time_zone: zone = 'UTC' }: Code): number | undefined {
  const end = card?.next_expiration_date && card.next_expiration_points ? instantOf({ date: card.next_expiration_date, time: '24:00' }, zone) : undefined
  return end ? Date.parse(end) : undefined
}

const hasCome = (at: string | undefined, now: number) => Boolean(at && Date.parse(at) <= now)

/** Applies starts and expirations that have occurred since the wallet was loaded. */
export function aged(wallet: Wallet, now: number): Wallet {
  const codes = wallet.codes.map((c): Code => {
    const { refusal, unmet, ...free } = c
    if (!isOver(c) && hasCome(c.voucher.expiration_date, now)) return { ...free, refusal: { code: 400, key: 'voucher_expired', message: '', outcome: 'not_done' } }
    const from = refusal?.key === 'voucher_not_active' ? c.voucher.start_date : refusal?.key === 'voucher_not_active_now' ? c.times?.opens_at : undefined
    return !unmet && hasCome(from, now) ? free : c
  })
  return { ...wallet, codes, offers: wallet.offers.filter((o) => !hasCome(o.expiration_date, now)) }
}

/** Returns the next start or expiration. */
export const nextChange = ({ codes, offers }: Wallet, now: number) =>
  Math.min(...[...codes.map((c) => c.voucher), ...offers].flatMap((o) => [o.start_date, o.expiration_date]).concat(codes.map((c) => c.times?.opens_at)).map((at) => Date.parse(at ?? '')).filter((at) => at > now))

/** Reports whether points expire soon, on their own or with their card. */
export const pointsExpireSoon = (c: Code, now: number) => Boolean(c.voucher.loyalty_card?.balance) && nextEndOf(c) - now <= cardSoonDays * day
const nextEndOf = (c: Code) => Math.min(endOf(c), pointsExpiryOf(c) ?? Infinity)

export const expiresSoon = (c: Code, now: number) => endOf(c) - now <= (c.voucher.gift ? cardSoonDays : soonDays) * day

/** Usable codes come first, then those usable later. */
const rank = (c: Code) => (isUsable(c) ? 0 : pays(c) ? 1 : isBlocked(c) ? 3 : 2)
const usableFirst = (codes: Code[]) => codes.toSorted((a, b) => rank(a) - rank(b))

/** Groups codes for display. Gift cards appear once: expiring first, then by balance, and unusable last. */
export function sorted(codes: Code[], now: number) {
  const live = codes.filter((c) => !isOver(c)).sort((a, b) => endOf(a) - endOf(b))
  const [soon, lasting] = [live.filter((c) => !c.voucher.loyalty_card && expiresSoon(c, now)), live.filter((c) => !c.voucher.loyalty_card && !expiresSoon(c, now))]
  return {
    cards: usableFirst([...soon.filter((c) => c.voucher.gift), ...lasting.filter((c) => c.voucher.gift).sort((a, b) => balanceOf(b) - balanceOf(a))]),
    soon: usableFirst([...soon.filter((c) => !c.voucher.gift), ...live.filter((c) => !isBlocked(c) && pointsExpireSoon(c, now))].sort((a, b) => nextEndOf(a) - nextEndOf(b))),
    others: usableFirst(lasting.filter((c) => !c.voucher.gift)),
    points: usableFirst(live.filter((c) => c.voucher.loyalty_card)),
    past: codes.filter(isOver),
  }
}

type Sums = [currency: string | undefined, sum: number][]

/** Spendable balances by currency. */
export const sumsOf = (codes: Code[]) => byCurrency(codes.filter(pays))

/** Currently unusable balances by currency. */
export const blockedSumsOf = (codes: Code[]) => byCurrency(codes.filter((c) => !pays(c)))

/** Balances reserved by open orders. */
export const reservedSumsOf = (codes: Code[]) => byCurrency(codes.filter(pays), (c) => c.voucher.gift?.locked_balance ?? 0)

function byCurrency(codes: Code[], amountOf = balanceOf): Sums {
  const sums = new Map<string | undefined, number>()
  for (const c of codes.filter(amountOf)) sums.set(c.voucher.gift?.currency, (sums.get(c.voucher.gift?.currency) ?? 0) + amountOf(c))
  return [...sums]
}
