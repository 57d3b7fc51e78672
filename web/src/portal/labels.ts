import type { Voucher } from '../api/client'
import { capOf, cartLabels, capital, isFreeShipping, perOf, type Requirement, type Terms } from '../cart/labels'
import type { formats } from '../formats'
import { wallAt } from '../zone'
import { duration } from '../duration'
import { days } from './days'
import type { Code, Offer, Reward, Times } from './session'
import { limitLabel } from './limits'
import { cardSoonDays, pointsExpiryOf, soonDays } from './sorted'
import { collects, isEarly, type Refused } from './availability'
import { suffixOf } from './code-suffix'
import { useText } from './text'
import { scheduleLabel } from './schedule'
import { needsSupport, passesAt, reasons, sentences } from './decline-reason'

export type Format = ReturnType<typeof formats> & { now: number }
type When = { text: string; urgent?: boolean }
type Benefit = Pick<Voucher, 'discount' | 'gift' | 'loyalty_card'>
type Dates = { start_date?: string; expiration_date?: string }

/** Days before expiration at which a code is highlighted. Cards use their expiring-soon period. */
const urgentDays = 3
const week = 7

/** Customer-facing labels for codes and offers. inFull disables list truncation. */
export function useLabels(f: Format, inFull = false) {
  const { t, locale } = useText()
  const calendar = days(locale, f.zone, f.now)
  const cart = cartLabels(t.cart, f)
  const [conditionLabels, balances] = [useConditions(f, inFull), useBalances(f)]
  const begins = (o: Dates) => Boolean(o.start_date && Date.parse(o.start_date) > f.now)

  /** The value as a figure and as a phrase. */
  const worth = ({ discount: d, gift, loyalty_card: card }: Benefit): { figure: string; words: string } => {
    if (gift) {
      const figure = f.money(gift.balance ?? gift.amount, gift.currency)
      return { figure, words: `${t.card}, ${figure}` }
    }
    if (card) return { figure: f.count(card.balance ?? card.points), words: t.points(card.balance ?? card.points ?? 0) }
    if (d?.percent_off === 100 && (d.buy || d.bundle?.length) && !capOf(d)) return { figure: t.free, words: capital(t.cart.free) } // three for two is not "100% off"
    const words = capital(cart.gives(d)) || t.code
    if (d?.type === 'PERCENT') return { figure: f.percent(d.percent_off ?? 0), words }
    if (d?.type === 'AMOUNT') return { figure: f.money(d.amount_off, d.currency), words }
    if (d?.type === 'FIXED') return { figure: words, words } // a bare amount would read as the saving
    return { figure: !d ? '' : isFreeShipping(d) ? t.free : t.gift, words }
  }

  /** Adds the time if the last day is partial. */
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

  /** Describes the start and expiration. */
  const when = (o: Dates, card = false): When => {
    if (!begins(o)) return o.expiration_date ? ends(o.expiration_date, card) : { text: t.noEnd }
    const start = Date.parse(o.start_date ?? '')
    const from = t.from(calendar.beginsDay(start) ? f.day(o.start_date) : t.dayAt(f.day(o.start_date), f.clock(start)))
    return { text: o.expiration_date ? `${from} · ${t.until(lastDay(o.expiration_date))}` : from }
  }

  /** Describes an offer's validity, which may start when it is claimed. */
  const lasts = (o: Dates & Pick<Offer, 'activity_duration_after_publishing'>): string[] => {
    if (!o.activity_duration_after_publishing) return [when(o).text]
    const { expiration_date: end, ...open } = o
    const span = t.lastsFromClaim(duration(locale, o.activity_duration_after_publishing))
    return [...(begins(o) ? [when(open).text] : []), end ? `${span}, ${t.notBeyond(lastDay(end))}` : span]
  }

  const pointsEnd = (code: Code) => {
    const [at, points] = [pointsExpiryOf(code), t.points(code.voucher.loyalty_card?.next_expiration_points ?? 0)]
    if (at === undefined) return ''
    const end = calendar.useful(at)
    return calendar.endsDay(end) ? t.pointsEnd(points, calendar.date(end - 1)) : t.pointsEndAt(points, upTo(calendar.date(end), end))
  }

  /** Describes a discount's cap. */
  const cap = ({ discount: d }: Benefit) => (isFreeShipping(d) || (d?.type === 'AMOUNT' && (d.bundle?.length || t.cart.per[perOf(d) ?? ''])) ? [capital(cart.gives(d))] : capOf(d) ? [t.atMost(f.money(capOf(d), d?.currency))] : [])

  /** Describes a reward's terms, without decline reasons. */
  const ofReward = (r: Reward): string[] => {
    const dated = begins(r) || r.expiration_date || r.activity_duration_after_publishing
    const gives = r.voucher ?? {}
    return [...cap(gives), ...conditionLabels.conditions(r), ...(dated ? lasts(r) : []), balances.lastUses(gives, r.voucher?.redemption?.quantity)].filter(Boolean)
  }

  /** Describes both sides of a referral. It is empty for other codes. */
  const referral = ({ voucher, referrer_reward: reward }: Code | Offer): string[] => {
    if (!voucher.is_referral_code) return []

    const friends = t.referral.friendsGet(worth(voucher).words)
    return reward ? [friends, t.referral.youGet(worth(reward).words)] : [friends]
  }

  return {
    referral,
    /** The benefit, unless it is meant for the customer's friends. */
    headline: ({ voucher }: Code | Offer) => (voucher.is_referral_code ? t.referral.title : worth(voucher).words),
    ...conditionLabels,
    ...balances,
    /** Decline reasons that the dates do not already explain. */
    whyBesideDates: (c: Refused & { times?: Times }, dates: Dates) => (isEarly(c) && begins(dates) ? '' : conditionLabels.why(c)),
    cap, ofReward, begins, worth, when, lasts, lastDay, pointsEnd, date: calendar.date, names: cart.names,
    /** A card without a display name uses its date, since the campaign name would not distinguish it. */
    name: ({ voucher: v, display_name: shown, description, reward }: Code) =>
      reward || shown || (v.gift ? t.cardOf(calendar.date(Date.parse(v.created_at))) : v.loyalty_card ? t.pointsCard : description || v.campaign || worth(v).words),
    sums: (sums: [string | undefined, number][]) => sums.map(([currency, sum]) => f.money(sum, currency)).join(' + '),
  }
}

/** Describes balances that are unavailable or at risk. */
function useBalances(f: Format) {
  const { t, locale } = useText()
  const calendar = days(locale, f.zone, f.now)
  return {
    /** The amount reserved by an open checkout. */
    reserved: ({ voucher: { gift, loyalty_card: card }, reserved_until: until }: Code) => {
      const { balance = 0, locked_balance: held } = gift ?? card ?? {}
      if (!held) return ''
      const much = (n: number) => (gift ? f.money(n, gift.currency) : t.points(n))
      const end = Date.parse(until ?? '')
      if (!(end > f.now)) return t.reserved(much(held), much(balance - held))
      return t.reservedUntil(much(held), calendar.until(end) === 0 ? f.clock(end) : t.dayAt(calendar.weekday(end), f.clock(end)), much(balance - held))
    },
    pending: ({ voucher: { loyalty_card: card }, pending = [] }: Code) => {
      const [all, dayOf] = [card?.pending_points ?? 0, (at: string) => calendar.date(Date.parse(at))]
      if (!pending[0]) return all ? t.pending(all) : ''
      const day = dayOf(pending[0].comes_at)
      const next = pending.filter((p) => dayOf(p.comes_at) === day).reduce((sum, p) => sum + p.points, 0)
      return next === all ? t.pendingOn(all, day) : t.pendingFirst(t.pending(all), f.count(next), day)
    },
    /** A gift card forfeits its balance after its last use. */
    lastUses: ({ gift }: Benefit, left: number | null | undefined) => (gift && left ? t.restIsLost(left) : ''),
    /** Names the replacement if the customer owns it. */
    replaced: ({ replaced_by: id }: Code, all: Code[]) => {
      const next = all.find((c) => c.voucher.id === id)
      return next ? t.replacedBy(suffixOf(next, all)) : id ? t.replaced : ''
    },
  }
}

/** Describes a code's conditions and decline reasons. */
function useConditions(f: Format, inFull: boolean) {
  const { t, locale } = useText()
  const calendar = days(locale, f.zone, f.now)
  const cart = cartLabels(t.cart, f, undefined, inFull ? Infinity : undefined)

  /** Qualifies a minimum amount so that it is not mistaken for the value. */
  const ofPurchase = (n: Requirement): Requirement => {
    if (n.kind !== 'amount' || n.of || n.except) return n
    const [least, most] = [f.money(n.least), f.money(n.most)]
    return { kind: 'other', message: n.most === undefined ? t.purchaseFrom(least) : n.least ? t.purchaseBetween(least, most) : t.purchaseUpTo(most) }
  }

  /** Schedules use the shop's time zone. */
  const hours = ({ schedules, time_zone: zone }: Times) => {
    const differs = wallAt(f.now, zone).time !== wallAt(f.now, f.zone).time
    return [...new Set(schedules.flatMap((s) => scheduleLabel(t, locale, s)))].map((text) => (differs ? t.byShopClock(text) : text))
  }
  const opens = (at: number, again: boolean) => {
    const left = calendar.until(at)
    const day = left === 0 ? t.today : left === 1 ? t.tomorrow : left < week ? calendar.weekday(at) : calendar.date(at)
    return (again ? t.opensAgain : t.from)(calendar.beginsDay(at) ? day : t.dayAt(day, f.clock(at)))
  }

  /** The reasons, with advice to try later or contact the shop. */
  const why = (c: Refused & { times?: Times }) => {
    const at = passesAt(c, c.times?.opens_at)
    const staysClosed = c.refusal?.key === 'voucher_not_active_now' && !c.times?.opens_at
    const again = Boolean(c.times ?? c.unmet?.some((u) => u.kind === 'limit')) // otherwise a rule sets the start date
    return sentences(...reasons(t, f.money, c), at ? opens(at, again) : (staysClosed || needsSupport(c)) && t.askShop)
  }

  return {
    why,
    /** A failing rule's message appears only as the decline reason. */
    conditions: ({ terms, times, unmet, voucher }: { terms?: Terms; times?: Times; voucher?: Benefit } & Refused) => {
      const needs = (terms?.needs ?? []).filter((n) => n.kind !== 'other' || !n.message || !unmet?.some((u) => u.message === n.message))
      const limits = (terms?.limits ?? []).map((l) => limitLabel(t, (n) => f.money(n, l.measure === 'gift_amount' ? voucher?.gift?.currency : undefined), l))
      return [...new Set([...cart.conditions({ ...terms, needs: needs.map(ofPurchase) }).map(capital), ...limits, ...(times ? hours(times) : [])])]
    },
    /** Why a loyalty card spends nothing now. */
    whyNotSpent: (c: Code) => (!collects(c) ? why(c) : c.refusal && c.refusal.key !== 'locked_by_session' ? sentences(t.keepsCollecting, t.toSpend(why(c))) : ''),
    pointsPay: ({ program, terms }: Code) => {
      const least = Math.max(0, ...(terms?.needs ?? []).map((n) => (n.kind === 'amount' && !n.of && !n.except ? (n.least ?? 0) : 0)))
      return least ? t.pointsPayFrom(f.money(program?.pays_amount), f.money(least)) : t.pointsPay(f.money(program?.pays_amount))
    },
    tier: ({ program }: Code) => (program?.tier ? t.tier(program.tier) : ''),
    inTier: ({ in_tier: ahead }: Reward) => (ahead ? t.inTier(f.count(ahead.to_tier), ahead.tier, t.points(ahead.points)) : ''),
  }
}
