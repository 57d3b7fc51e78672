import { useQuery } from '@tanstack/react-query'
import type { Campaign, Voucher } from '../../api/client'
import * as codes from '../../api/codes'
import type { Explained } from '../../api/try'
import { cartLabels } from '../../cart/labels'
import { duration } from '../../duration'
import { useFormat } from '../../format'
import { usePermission } from '../../session'
import { useText } from '../../text'
import { useDeclineExplanation } from '../try/decline-reason'

/** Labels for a code's eligibility without a cart. */
export type Eligibility = {
  /** Decline reasons that apply to any cart. */
  refusals: string[]
  /** Reasons why it is valid only later. */
  waits: string[]
  /** Cart requirements, such as "From €150.00". */
  conditions: string[]
  /** The validity period, if limited. */
  ends: string[]
}

type Schedule = Pick<Campaign, 'validity_day_of_week' | 'validity_hours' | 'validity_timeframe' | 'activity_duration_after_publishing'>

const [notBegun, closed] = ['voucher_not_active', 'voucher_not_active_now']

export function useEligibilityLabels() {
  const { t, locale } = useText()
  const f = useFormat()
  const reasonOf = useDeclineExplanation()
  const w = cartLabels(t.cart, f)
  const weekday = (day: number) => new Intl.DateTimeFormat(locale, { weekday: 'long', timeZone: 'UTC' }).format(Date.UTC(2023, 0, 1 + day)) // 1 January 2023 was a Sunday
  const times = ({ validity_day_of_week: days, validity_hours: hours, validity_timeframe: frame }: Schedule) => [
    ...(days?.length ? [t.rq.onlyOn(new Intl.ListFormat(locale).format(days.map(weekday)))] : []),
    ...(hours?.daily.length || frame ? [t.rq.onlyAtTimes] : []),
  ]
  return (explanation: Explained, schedule: Schedule): Eligibility => {
    const checks = explanation.checks ?? []
    const reasons = [...new Set(checks.map((c) => c.key))].filter((key) => key !== notBegun && key !== closed)
    const begins = checks.find((c) => c.key === notBegun)?.wanted_number
    const [span, end] = [schedule.activity_duration_after_publishing, explanation.terms?.expiration_date]
    return {
      refusals: reasons.map((key) => reasonOf({ ...explanation, key, checks: checks.filter((c) => c.key === key) }, true).why),
      waits: begins ? [t.rq.begins(f.time(new Date(begins).toISOString()))] : checks.some((c) => c.key === closed) ? [t.rq.notNow] : [],
      conditions: [...w.conditions(explanation.terms ?? {}), ...times(schedule)],
      ends: span ? [t.rq.lastsFor(duration(locale, span)), ...(end ? [t.rq.atTheLatest(f.end(end))] : [])] : end && Date.parse(end) > Date.now() ? [t.tried.until(f.end(end))] : [],
    }
  }
}

/** Returns a discount code's eligibility for its owner, subject to permissions. Cards have none. */
export function useEligibility(v: Voucher, wanted = true) {
  const may = usePermission()
  const words = useEligibilityLabels()
  const enabled = wanted && may('try') && may('offers') && !v.gift && !v.loyalty_card
  const holder = may('customers') && !v.is_referral_code ? (v.holder_id ?? '') : '' // a referral code is redeemed by others
  const { data, error, isLoading } = useQuery({ ...codes.eligibility(v.id, holder), enabled })
  return { prospect: enabled && data ? words(data, v) : undefined, error, loads: isLoading }
}

export function useWarnings() {
  const { t } = useText()
  return ({ refusals, waits }: Eligibility) => [...refusals.map(t.rq.wouldRefuse), ...waits]
}
