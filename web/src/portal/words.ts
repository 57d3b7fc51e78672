import type { ApiError, Voucher } from '../api/client'
import { capOf, cartWords, capital, isFreeShipping, type Terms } from '../cart/words'
import type { formats } from '../formats'
import { wallAt } from '../zone'
import { days, duration } from './days'
import type { Code, Offer, Reward, Times } from './entry'
import { cardSoonDays, pointsEndOf, soonDays } from './sorted'
import { useText } from './text'
import { scheduleWords } from './times'
import { asksShop, reason, sentences } from './why'

export type Format = ReturnType<typeof formats> & { now: number }
type When = { text: string; urgent?: boolean }
type Gives = Pick<Voucher, 'discount' | 'gift' | 'loyalty_card'>
type Dates = { start_date?: string; expiration_date?: string }

/** From so many days before its end a code is marked. A card is as soon as it counts as ending soon. */
const urgentDays = 3
const week = 7

/** What a customer reads of a code or an offer. */
export function useWords(f: Format) {
  const { t, locale } = useText()
  const calendar = days(locale, f.zone, f.now)
  const cart = cartWords(t.cart, f)
  const begins = (o: Dates) => Boolean(o.start_date && Date.parse(o.start_date) > f.now)

  /** In a figure and in words. */
  const worth = ({ discount: d, gift, loyalty_card: card }: Gives): { figure: string; words: string } => {
    if (gift) {
      const figure = f.money(gift.balance ?? gift.amount, gift.currency)
      return { figure, words: `${t.card}, ${figure}` }
    }
    if (card) return { figure: f.count(card.balance ?? card.points), words: t.points(card.balance ?? card.points ?? 0) }
    const words = capital(cart.gives(d)) || t.code
    if (d?.type === 'PERCENT') return { figure: f.percent(d.percent_off ?? 0), words }
    if (d?.type === 'AMOUNT' || d?.type === 'FIXED') return { figure: f.money(d.amount_off ?? d.fixed_amount, d.currency), words }
    return { figure: !d ? '' : isFreeShipping(d) ? t.free : t.gift, words }
  }

  /** A day, with the time of an end that leaves only a part of it. */
  const upTo = (day: string, end: number) => (calendar.endsDay(end) ? day : t.dayAt(day, f.clock(end)))
  const lastDay = (at: string) => {
    const end = calendar.useful(Date.parse(at))
    return upTo(f.lastDay(new Date(end).toISOString()), end)
  }

  const ends = (at: string, card: boolean): When => {
    const end = calendar.useful(Date.parse(at))
    const left = calendar.until(end - 1) // an end at midnight is the day before
    if (left < 0 || left > (card ? cardSoonDays : soonDays)) return { text: t.until(lastDay(at)) }
    const urgent = card || left <= urgentDays
    if (left === 0) return { text: calendar.endsDay(end) ? t.todayOnly : t.todayUntil(f.clock(end)), urgent }
    if (left === 1) return { text: upTo(t.untilTomorrow, end), urgent }
    return { text: `${t.until(upTo(left < week ? calendar.weekday(end - 1) : calendar.date(end - 1), end))}, ${t.daysLeft(left)}`, urgent }
  }

  /** When it begins and ends. */
  const when = (o: Dates, card = false): When => {
    if (!begins(o)) return o.expiration_date ? ends(o.expiration_date, card) : { text: t.noEnd }
    const start = Date.parse(o.start_date ?? '')
    const from = t.from(calendar.beginsDay(start) ? f.day(o.start_date) : t.dayAt(f.day(o.start_date), f.clock(start)))
    return { text: o.expiration_date ? `${from} · ${t.until(lastDay(o.expiration_date))}` : from }
  }

  /** How long the code of an offer will last: its days may count from her tap. */
  const lasts = (o: Offer): string[] => {
    if (!o.activity_duration_after_publishing) return [when(o).text]
    const { expiration_date: end, ...open } = o
    const span = t.lastsFromClaim(duration(locale, o.activity_duration_after_publishing))
    return [...(begins(o) ? [when(open).text] : []), end ? `${span}, ${t.notBeyond(lastDay(end))}` : span]
  }

  const pointsEnd = (code: Code) => {
    const [at, points] = [pointsEndOf(code), t.points(code.voucher.loyalty_card?.next_expiration_points ?? 0)]
    if (at === undefined) return ''
    const end = calendar.useful(at)
    return calendar.endsDay(end) ? t.pointsEnd(points, calendar.date(end - 1)) : t.pointsEndAt(points, upTo(calendar.date(end), end))
  }

  return {
    ...useConditions(f),
    begins, worth, when, lasts, lastDay, pointsEnd, date: calendar.date, names: cart.names,
    /** A card without a name for customers is called by its day: that of its campaign would be the same on all. */
    name: ({ voucher: v, display_name: shown, description, reward }: Code) =>
      reward || shown || (v.gift ? t.cardOf(calendar.date(Date.parse(v.created_at))) : v.loyalty_card ? t.pointsCard : description || v.campaign || worth(v).words),
    /** What a checkout that is not finished holds of a card. */
    reserved: ({ gift }: Gives) => (gift?.locked_balance ? t.reserved(f.money(gift.locked_balance, gift.currency), f.money((gift.balance ?? 0) - gift.locked_balance, gift.currency)) : ''),
    /** What the figure of a discount leaves out. */
    cap: ({ discount: d }: Gives) => (capOf(d) ? [t.atMost(f.money(capOf(d), d?.currency))] : []),
    sums: (sums: [string | undefined, number][]) => sums.map(([currency, sum]) => f.money(sum, currency)).join(' + '),
  }
}

/** What a code asks of her, and why it is refused. */
function useConditions(f: Format) {
  const { t, locale } = useText()
  const calendar = days(locale, f.zone, f.now)
  const cart = cartWords(t.cart, f)

  /** They are by the clocks of the shop. */
  const hours = ({ schedules, time_zone: zone }: Times) => {
    const differs = wallAt(f.now, zone).time !== wallAt(f.now, f.zone).time
    return [...new Set(schedules.flatMap((s) => scheduleWords(t, locale, s)))].map((one) => (differs ? t.byShopClock(one) : one))
  }
  const opens = (at: number) => {
    const left = calendar.until(at)
    const day = left === 0 ? t.today : left < week ? calendar.weekday(at) : calendar.date(at)
    return t.opensAgain(calendar.beginsDay(at) ? day : t.dayAt(day, f.clock(at)))
  }

  return {
    conditions: (terms: Terms | undefined, times?: Times) => [...cart.conditions(terms ?? {}).map(capital), ...(times ? hours(times) : [])],
    /** The reason, and what she can do: come again, or ask. */
    why: (error: ApiError | undefined, times?: Times) =>
      (error ? sentences(reason(t, error), error.key === 'voucher_not_active_now' ? (times?.opens_at ? opens(Date.parse(times.opens_at)) : t.askShop) : asksShop(error) && t.askShop) : ''),
    pointsPay: ({ program, terms }: Code) => {
      const least = Math.max(0, ...(terms?.needs ?? []).map((n) => (n.kind === 'amount' && !n.of && !n.except ? (n.least ?? 0) : 0)))
      return least ? t.pointsPayFrom(f.money(program?.pays_amount), f.money(least)) : t.pointsPay(f.money(program?.pays_amount))
    },
    tier: ({ program }: Code) => (program?.tier ? t.tier(program.tier) : ''),
    inTier: ({ in_tier: ahead }: Reward) => (ahead ? t.inTier(f.count(ahead.to_tier), ahead.tier, t.points(ahead.points)) : ''),
    pending: ({ voucher: { loyalty_card: card } }: Code) => (card?.pending_points ? t.pending(card.pending_points) : ''),
  }
}
