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

/** What the server says of a code before there is a cart, in words. */
export type Eligibility = {
  /** Why it is refused, whatever is bought. */
  refusals: string[]
  /** That it works later, and not now. */
  waits: string[]
  /** What it asks of a sale: "From €150.00". */
  conditions: string[]
  /** How long it works, if not for ever. */
  ends: string[]
}

type Schedule = Pick<Campaign, 'validity_day_of_week' | 'validity_hours' | 'validity_timeframe' | 'activity_duration_after_publishing'>

const [notBegun, closed] = ['voucher_not_active', 'voucher_not_active_now']

export function useEligibilityLabels() {
  const { t, locale } = useText()
  const f = useFormat()
  const whyOf = useDeclineExplanation()
  const w = cartLabels(t.cart, f)
  const weekday = (day: number) => new Intl.DateTimeFormat(locale, { weekday: 'long', timeZone: 'UTC' }).format(Date.UTC(2023, 0, 1 + day)) // which was a Sunday
  const times = ({ validity_day_of_week: days, validity_hours: hours, validity_timeframe: frame }: Schedule) => [
    ...(days?.length ? [t.rq.onlyOn(new Intl.ListFormat(locale).format(days.map(weekday)))] : []),
    ...(hours?.daily.length || frame ? [t.rq.onlyAtTimes] : []),
  ]
  return (said: Explained, schedule: Schedule): Eligibility => {
    const checks = said.checks ?? []
    const reasons = [...new Set(checks.map((c) => c.key))].filter((key) => key !== notBegun && key !== closed)
    const begins = checks.find((c) => c.key === notBegun)?.wanted_number
    const [span, end] = [schedule.activity_duration_after_publishing, said.terms?.expiration_date]
    return {
      refusals: reasons.map((key) => whyOf({ ...said, key, checks: checks.filter((c) => c.key === key) }, true).why),
      waits: begins ? [t.rq.begins(f.time(new Date(begins).toISOString()))] : checks.some((c) => c.key === closed) ? [t.rq.notNow] : [],
      conditions: [...w.conditions(said.terms ?? {}), ...times(schedule)],
      ends: span ? [t.rq.lastsFor(duration(locale, span)), ...(end ? [t.rq.atTheLatest(f.end(end))] : [])] : end && Date.parse(end) > Date.now() ? [t.tried.until(f.end(end))] : [],
    }
  }
}

/** That of a discount code, for its holder, as far as the viewer may ask. Nothing for a card. */
export function useEligibility(v: Voucher, wanted = true) {
  const may = usePermission()
  const words = useEligibilityLabels()
  const enabled = wanted && may('try') && may('offers') && !v.gift && !v.loyalty_card
  const holder = may('customers') && !v.is_referral_code ? (v.holder_id ?? '') : '' // a code for referrals is for her friends
  const { data, error, isLoading } = useQuery({ ...codes.eligibility(v.id, holder), enabled })
  return { prospect: enabled && data ? words(data, v) : undefined, error, loads: isLoading }
}

/** The sentences that warn of a code. */
export function useWarnings() {
  const { t } = useText()
  return ({ refusals, waits }: Eligibility) => [...refusals.map(t.rq.wouldRefuse), ...waits]
}
