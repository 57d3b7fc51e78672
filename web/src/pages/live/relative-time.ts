import { timeFormat } from '../../clock'
import { useFormat } from '../../format'
import { useText } from '../../text'
import { dayAfter, endsDay, wallAt } from '../../zone'

const minute = 60_000
export const hour = 60 * minute
export const day = 24 * hour

/** Times as people say them: "today", by the weekday where it is near, without the year where nobody would ask for it. */
export function useRelativeTime() {
  const { t, locale } = useText()
  const { zone, clock } = useFormat()
  const g = t.going
  const write = (at: number, how: Intl.DateTimeFormatOptions) => new Intl.DateTimeFormat(locale, { timeZone: zone, ...how }).format(at)
  const dayOf = (at: number) => wallAt(at, zone).date
  const isFar = (at: number) => dayOf(at).slice(0, 4) !== dayOf(Date.now()).slice(0, 4) && Math.abs(at - Date.now()) > 90 * day
  const date = (at: number) => write(at, { day: 'numeric', month: 'short', ...(isFar(at) && { year: 'numeric' }) })
  const weekday = (at: number) => timeFormat(locale, zone, { weekday: 'long' })(at)
  const named = (at: number) => [g.yesterday, g.today, g.tomorrow].find((_, i) => dayAfter(dayOf(Date.now()), i - 1) === dayOf(at))
  const moment = (at: number) => named(at)?.(clock(at)) ?? (Math.abs(at - Date.now()) < 6 * day ? weekday(at) : date(at))
  const isMidnight = (end: string) => endsDay(Date.parse(end), zone)
  const isToday = (at: number) => dayOf(at) === dayOf(Date.now())
  return {
    date,
    weekday,
    /** A day that is past: with its weekday in this year, else with its year. */
    past: (at: number, withWeekday = false) => write(at, { day: 'numeric', month: 'short', ...(dayOf(at).slice(0, 4) !== dayOf(Date.now()).slice(0, 4) ? { year: 'numeric' } : withWeekday && { weekday: 'short' }) }),
    moment,
    /** What is foreseen is no sharper than it is known. */
    about: (at: number) => {
      const step = at - Date.now() < 2 * hour ? 5 * minute : hour
      return moment(Math.ceil(at / step) * step)
    },
    /** A beginning, with its time unless the day begins with it. */
    start: (start: string) => {
      const at = Date.parse(start)
      return wallAt(at, zone).time === '00:00' ? date(at) : `${date(at)} ${clock(at)}`
    },
    /** An end: "tonight", "15:30", its last day. exact adds the time to a day that does not count whole. */
    end: (end: string, exact = false) => {
      const at = Date.parse(end)
      if (isToday(at - 1) && at > Date.now()) return isMidnight(end) ? g.tonight : clock(at)
      return exact && !isMidnight(end) ? `${date(at)} ${clock(at)}` : date(at - 1)
    },
    span: (ms: number) => {
      const [unit, long] = ms < 2 * hour ? ['minute', minute] : ms < 2 * day ? ['hour', hour] : ['day', day]
      return new Intl.NumberFormat(locale, { style: 'unit', unit, unitDisplay: 'long' }).format(Math.max(1, Math.round(ms / long)))
    },
  }
}
