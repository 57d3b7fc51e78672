import { timeFormat } from '../../clock'
import { useFormat } from '../../format'
import { useText } from '../../text'
import { dayAfter, endsDay, wallAt } from '../../zone'

const minute = 60_000
export const hour = 60 * minute
export const day = 24 * hour

/** Formats times relative to now: "today", a nearby weekday, or a date without an obvious year. */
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
    /** A past date: with the weekday this year, otherwise with the year. */
    past: (at: number, withWeekday = false) => write(at, { day: 'numeric', month: 'short', ...(dayOf(at).slice(0, 4) !== dayOf(Date.now()).slice(0, 4) ? { year: 'numeric' } : withWeekday && { weekday: 'short' }) }),
    moment,
    /** A forecast time, rounded to reflect its uncertainty. */
    about: (at: number) => {
      const step = at - Date.now() < 2 * hour ? 5 * minute : hour
      return moment(Math.ceil(at / step) * step)
    },
    /** A start date, with the time unless it is midnight. */
    start: (start: string) => {
      const at = Date.parse(start)
      return wallAt(at, zone).time === '00:00' ? date(at) : `${date(at)} ${clock(at)}`
    },
    /** An expiration: "tonight", "15:30" or the last day. exact adds the time for a partial day. */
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
