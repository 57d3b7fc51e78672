import { useQuery } from '@tanstack/react-query'
import type { Allowance, Progress } from '../../api/overview'
import * as approvals from '../../api/approvals'
import { useFormat } from '../../format'
import { useText } from '../../text'
import { unhandled } from '../../unhandled'
import type { Update } from '../../offer-form/form'
import { useReason } from '../offers/decline-reason'
import { hasSharedCode } from '../offers/terms'
import { day, useRelativeTime } from './relative-time'

export const remainingOf = (a: Allowance) => Math.max(0, a.limit - a.used - a.locked)

/**
 * Returns the limit that ends a campaign first: exhausted, then by forecast, then by remaining
 * fraction. Periodic limits are ignored.
 */
export function tightest(p: Progress) {
  const at = (a: Allowance) => (a.refuses ? -1 : a.period ? Number.MAX_SAFE_INTEGER : a.used_up || remainingOf(a) === 0 ? 0 : a.empty_at ? Date.parse(a.empty_at) : Number.MAX_SAFE_INTEGER - 1)
  const all = [p.budget && { ...p.budget, money: true }, p.uses && { ...p.uses, money: false }].filter((a) => a !== undefined)
  return all.sort((a, b) => at(a) - at(b) || remainingOf(a) / a.limit - remainingOf(b) / b.limit)[0]
}

/** Builds the update for the tightest limit. Only campaign limits and a shared code's uses can be raised. */
export function raised(p: Progress, next: number): Update | undefined {
  const [a, c] = [tightest(p), p.campaign]
  const measures = a?.money ? (['discount_amount', 'gift_amount', 'order_amount'] as const) : (['redemptions', 'units', 'customers'] as const)
  const [found] = (c.limits ?? []).flatMap((limit) => measures.filter((m) => limit.scope === 'per_campaign' && limit.period === a?.period && limit[m] === a?.limit).map((measure) => ({ limit, measure })))
  const limits = found && { limits: (c.limits ?? []).map((l) => (l === found.limit ? { ...l, [found.measure]: next } : l)) }
  const isOfCode = a && !a.money && !a.period && hasSharedCode(c) && c.voucher?.redemption?.quantity === a.limit
  return isOfCode ? { ...limits, voucher: { type: 'DISCOUNT_VOUCHER', redemption: { quantity: next } } } : limits
}

/** Rounds a shortfall up to two significant digits. */
export function raiseOf(missing: number) {
  const step = 10 ** Math.max(0, String(missing).length - 2)
  return Math.ceil(missing / step) * step
}

export const exhaustedLabelKey = (a: Allowance, money: boolean) => (money ? 'budgetGone' : a.codes_closed ? 'codesClosed' : 'usesGone')

export function useProgressSummary() {
  const { t } = useText()
  const f = useFormat()
  const near = useRelativeTime()
  const reason = useReason()
  const waiting = useQuery(approvals.all).data?.data.filter((r) => r.status === 'waiting') ?? []
  const g = t.going
  const endOf = (p: Progress) => (p.campaign.expiration_date ? Date.parse(p.campaign.expiration_date) : Infinity)
  const limit = (p: Progress): string | undefined => {
    const a = tightest(p)
    if (!a) return undefined
    const [free, end] = [remainingOf(a), endOf(p)]
    const left = a.money ? f.money(free) : g.nUses(free)
    const empty = a.empty_at ? Date.parse(a.empty_at) : Infinity
    if (a.used_up) return a.period ? g.goneUntilNext[a.period] : g[exhaustedLabelKey(a, a.money)]
    if (a.refuses) return a.locked > 0 ? g.inCarts(a.money ? f.money(a.locked) : g.nUses(a.locked), left) : g.notForAll(left)
    // Predict an early end only when Home also alerts on it.
    if (p.attention === 'runs_out' && empty < end && end < Date.now() + 365 * day) return (a.money ? g.budgetEnds : g.usesEnd)(near.about(empty)) + g.early(near.span(end - empty))
    if (p.attention === 'runs_out') return empty < end ? (a.money ? g.budgetEnds : g.usesEnd)(near.about(empty)) : a.money ? g.onlyLeft(left) : g.usesLeft(free)
    if (end < Date.now() + day) return g.bothLeft(near.span(end - Date.now()), left)
    if (p.codes_left !== undefined && !a.money) return g.codesLeft(p.codes_left)
    if (a.too_early) return g.leftTooEarly(left)
    if (!a.empty_at) return p.used === 0 ? g.notUsedLeft(left) : a.money ? g.moneyLeft(left) : g.usesLeft(free)
    return empty >= end ? (a.money ? g.budgetToEnd : g.usesToEnd) : (a.money ? g.budgetLasts : g.usesLast)(near.about(empty))
  }
  const running = (p: Progress) => {
    if (p.attention === 'target_missing') return g.targetMissing
    if (p.attention === 'no_codes') return g.noCodes
    if (p.attention === 'codes_off') return g.codesOff(p.codes_off ?? 0)
    if (p.attention === 'refused') return g.refused(f.count(p.refused), reason(p.campaign, { key: p.refused_key ?? '', cause: p.refused_cause }).title)
    if (p.attention === 'few_codes') return g.codesLeft(p.codes_left ?? 0)
    if (p.attention === 'ends_soon') return g.ends(near.end(p.campaign.expiration_date ?? '', true))
    const left = endOf(p) - Date.now()
    return limit(p) ?? (left < day ? g.timeLeft(near.span(left)) : p.used === 0 ? g.notUsed : p.this_week === 0 ? g.quiet : g.weekBeside(p.this_week, f.count(p.last_week)))
  }
  return (p: Progress): string => {
    const asked = !p.attention && waiting.find((r) => r.about.id === p.campaign.id)
    if (asked) return (asked.kind === 'file' ? g.askedFile : g.askedRelease)(asked.asked_by.name || asked.asked_by.id || '')
    switch (p.state) {
      case 'running': return running(p)
      case 'scheduled': return p.missing_targets ? g.targetMissing : g.begins(near.moment(Date.parse(p.campaign.start_date ?? '')))
      case 'paused': return g.pausedHow
      case 'draft': return g.draftHow
      case 'ended': return p.used === 0 ? g.neverUsed : g.usedTimes(p.used)
      default: return unhandled(p.state, '')
    }
  }
}

/** Below this many events, a percentage is mostly noise: 1 to 11 would be "+1,000%". */
const comparableCountMin = 50

/** Formats a week-over-week change, if last week's figure is based on enough events. */
export function useChange() {
  const { locale } = useText()
  const signed = new Intl.NumberFormat(locale, { style: 'percent', signDisplay: 'exceptZero' })
  return (now: number, before: number, countBefore = before) => (before > 0 && countBefore >= comparableCountMin ? signed.format(now / before - 1).replace('-', '−') : '')
}

/** Returns the button label and tab that address a campaign's problem. */
export function useRemedy() {
  const { t } = useText()
  const g = t.going
  return (p: Progress): { label: string; tab: string } => {
    if (p.attention === 'refused') return { label: g.seeRefusals, tab: 'refused' }
    if (p.attention === 'target_missing') return { label: g.reviewOffer, tab: 'settings' }
    if (p.attention === 'ends_soon') return { label: g.changeEnd, tab: 'settings' }
    if (p.attention === 'codes_off') return { label: g.seeCodes, tab: 'codes' }
    const a = tightest(p)
    if (p.attention === 'no_codes' || p.attention === 'few_codes' || !a) return { label: g.addCodes, tab: 'codes' }
    if (a.used_up && a.codes_closed) return { label: g.seeCodes, tab: 'codes' }
    if (raised(p, a.limit)) return { label: a.money ? g.raiseBudget : g.raiseLimit, tab: 'raise' }
    if (a.money || a.period) return { label: a.money ? g.raiseBudget : g.raiseLimit, tab: 'settings' }
    return { label: p.campaign.vouchers_count === 1 && a.limit > 1 ? g.seeCodes : g.addCodes, tab: 'codes' } // one code has its own number of uses
  }
}
