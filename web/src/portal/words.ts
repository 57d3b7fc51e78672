import type { ApiError, Voucher } from '../api/client'
import { capOf, cartWords, capital, isFreeShipping, type Terms } from '../cart/words'
import type { formats } from '../formats'
import { days } from './days'
import type { Code } from './entry'
import { cardSoonDays, soonDays } from './sorted'
import { useText } from './text'

export type Format = ReturnType<typeof formats>
type Gives = Pick<Voucher, 'discount' | 'gift' | 'loyalty_card'>
type Dates = { start_date?: string; expiration_date?: string }

/** From so many days before its end a code is marked. A card is as soon as it counts as ending soon. */
const urgentDays = 3
const week = 7

/** What a customer reads of a code or an offer. */
export function useWords(f: Format) {
  const { t, locale } = useText()
  const calendar = days(locale, f.zone, Date.now())
  const cart = cartWords(t.cart, f)
  const begins = (o: Dates) => Boolean(o.start_date && Date.parse(o.start_date) > Date.now())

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

  /** When it begins or ends. */
  const when = (o: Dates, card = false): { text: string; urgent?: boolean } => {
    if (begins(o)) return { text: t.from(f.day(o.start_date)) }
    if (!o.expiration_date) return { text: t.noEnd }
    const end = Date.parse(o.expiration_date)
    const left = calendar.until(end - 1) // an end at midnight is the day before
    if (left < 0 || left > (card ? cardSoonDays : soonDays)) return { text: t.until(f.lastDay(o.expiration_date)) }
    const urgent = card || left <= urgentDays
    if (left === 0) return { text: calendar.until(end) > 0 ? t.todayOnly : t.todayUntil(f.clock(end)), urgent }
    if (left === 1) return { text: t.untilTomorrow, urgent }
    return { text: `${t.until(left < week ? calendar.weekday(end - 1) : calendar.date(end - 1))}, ${t.daysLeft(left)}`, urgent }
  }

  return {
    begins, worth, when, date: calendar.date, names: cart.names,
    /** A card without a name for customers is called by its day: that of its campaign would be the same on all. */
    name: ({ voucher: v, display_name: shown, description, reward }: Code) =>
      reward || shown || (v.gift ? t.cardOf(calendar.date(Date.parse(v.created_at))) : v.loyalty_card ? t.pointsCard : description || v.campaign || worth(v).words),
    /** What the figure of a discount leaves out. */
    cap: ({ discount: d }: Gives) => (capOf(d) ? [t.atMost(f.money(capOf(d), d?.currency))] : []),
    pointsEnd: ({ loyalty_card: card }: Gives) =>
      (card?.next_expiration_date && card.next_expiration_points ? t.pointsEnd(t.points(card.next_expiration_points), days(locale, 'UTC', Date.now()).date(Date.parse(card.next_expiration_date))) : ''),
    conditions: (terms: Terms | undefined) => cart.conditions(terms ?? {}).map(capital),
    /** The words of whoever made the rule, or ours. */
    why: (error: ApiError | undefined) => (error ? (error.validation_rule_id && error.details) || t.reasons[error.key] || error.shopper_message || error.message : ''),
  }
}
