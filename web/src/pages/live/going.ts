import type { Allowance, Progress } from '../../api/overview'
import { useFormat } from '../../format'
import { useText } from '../../text'
import { unhandled } from '../../unhandled'

const hour = 3_600_000
const day = 24 * hour

export const freeOf = (a: Allowance) => Math.max(0, a.limit - a.used - a.locked)

/** The limit that ends a campaign first: one that is gone, else by its pace, else by the part that is free. One with a period ends nothing. */
export function tightest(p: Progress) {
  const at = (a: Allowance) => (a.period ? Number.MAX_SAFE_INTEGER : freeOf(a) === 0 ? 0 : a.empty_at ? Date.parse(a.empty_at) : Number.MAX_SAFE_INTEGER - 1)
  const all = [p.budget && { ...p.budget, money: true }, p.uses && { ...p.uses, money: false }].filter((a) => a !== undefined)
  return all.sort((a, b) => at(a) - at(b) || freeOf(a) / a.limit - freeOf(b) / b.limit)[0]
}

/** Times as people say them: by the weekday where it is near, without the year where it is this one. */
export function useNear() {
  const { locale } = useText()
  const { zone } = useFormat()
  const write = (at: number, how: Intl.DateTimeFormatOptions) => new Intl.DateTimeFormat(locale, { timeZone: zone, ...how }).format(at)
  const date = (at: number) => write(at, { day: 'numeric', month: 'short', ...(write(at, { year: 'numeric' }) !== write(Date.now(), { year: 'numeric' }) && Math.abs(at - Date.now()) > 90 * day && { year: 'numeric' }) })
  const weekday = (at: number) => write(at, { weekday: 'long', hour: '2-digit', minute: '2-digit' })
  return {
    date,
    weekday,
    moment: (at: number) => (Math.abs(at - Date.now()) < 6 * day ? weekday(at) : date(at)),
    span: (ms: number) => new Intl.NumberFormat(locale, { style: 'unit', unit: ms < hour ? 'minute' : ms < 2 * day ? 'hour' : 'day', unitDisplay: 'long' }).format(Math.round(ms / (ms < hour ? 60_000 : ms < 2 * day ? hour : day))),
  }
}

/** One sentence for how a campaign is going. */
export function useGoing() {
  const { t } = useText()
  const f = useFormat()
  const near = useNear()
  const g = t.going
  const limit = (p: Progress): string | undefined => {
    const a = tightest(p)
    if (!a) return undefined
    const free = freeOf(a)
    const end = p.campaign.expiration_date ? Date.parse(p.campaign.expiration_date) : Infinity
    const empty = a.empty_at ? Date.parse(a.empty_at) : undefined
    if (a.used >= a.limit) return a.period ? g.goneUntilNext[a.period] : a.money ? g.budgetGone : g.usesGone
    if (p.attention === 'runs_out') {
      if (!empty || empty >= end) return a.money ? g.onlyLeft(f.money(free)) : g.usesLeft(free)
      return (a.money ? g.budgetEnds : g.usesEnd)(near.moment(empty)) + (end < Infinity ? g.early(near.span(end - empty)) : '')
    }
    if (!empty) return p.used === 0 ? g.notUsed : a.money ? g.moneyLeft(f.money(free)) : g.usesLeft(free)
    return empty >= end ? (a.money ? g.budgetToEnd : g.usesToEnd) : (a.money ? g.budgetLasts : g.usesLast)(near.moment(empty))
  }
  const running = (p: Progress) => {
    if (p.attention === 'no_codes') return g.noCodes
    if (p.attention === 'refused') return g.refused(f.count(p.refused), t.refusals[p.refused_key ?? ''] ?? g.otherReason)
    if (p.attention === 'few_codes') return g.codesLeft(p.codes_left ?? 0)
    if (p.attention === 'ends_soon') return g.ends(near.moment(Date.parse(p.campaign.expiration_date ?? '') - 1))
    return limit(p) ?? (p.used === 0 ? g.notUsed : p.this_week === 0 ? g.quiet : g.steady)
  }
  return (p: Progress): string => {
    switch (p.state) {
      case 'running': return running(p)
      case 'scheduled': return g.begins(near.moment(Date.parse(p.campaign.start_date ?? '')))
      case 'paused': return g.pausedHow
      case 'draft': return g.draftHow
      case 'ended': return p.used === 0 ? g.neverUsed : g.usedTimes(p.used)
      default: return unhandled(p.state, '')
    }
  }
}

/** How a figure stands to the one of a week before, where per cent can say it. */
export function useChange() {
  const { locale } = useText()
  const signed = new Intl.NumberFormat(locale, { style: 'percent', signDisplay: 'exceptZero' })
  return (now: number, before: number) => (before > 0 ? signed.format(now / before - 1).replace('-', '−') : '')
}

/** What somebody can do for a campaign that needs her: the words of the button, and the tab that it opens. */
export function useRemedy() {
  const { t } = useText()
  const g = t.going
  return (p: Progress): { label: string; tab: string } => {
    if (p.attention === 'refused') return { label: g.seeRefusals, tab: 'refused' }
    if (p.attention === 'ends_soon') return { label: g.changeEnd, tab: 'settings' }
    const a = tightest(p)
    if (p.attention === 'no_codes' || p.attention === 'few_codes' || !a) return { label: g.addCodes, tab: 'codes' }
    if (a.money) return { label: g.raiseBudget, tab: 'settings' }
    return p.campaign.limits?.some((l) => l.redemptions === a.limit) ? { label: g.raiseLimit, tab: 'settings' } : { label: g.addCodes, tab: 'codes' }
  }
}
