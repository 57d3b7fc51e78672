import type { components } from '../../api/schema'
import { timeFormat } from '../../clock'
import { useText } from '../../text'
import { wallAt } from '../../zone'

type Row = Pick<components['schemas']['ReportDay'], 'date' | 'start'>
export type ReportRange = Pick<components['schemas']['CampaignReport'], 'interval' | 'time_zone' | 'from' | 'to'>

/** Returns labels for a report's rows: short for the chart's axis, long for its caption and the table. */
export function useReportLabels({ interval, time_zone: zone, from, to, days }: ReportRange & { days: Row[] }) {
  const { t, locale } = useText()
  const dayMonth = { day: 'numeric', month: 'short' } as const
  const date = (options: Intl.DateTimeFormatOptions) => {
    const format = new Intl.DateTimeFormat(locale, { timeZone: 'UTC', ...options })
    return (row: Row) => format.format(Date.parse(row.date))
  }
  const time = (options?: Intl.DateTimeFormatOptions) => {
    const format = timeFormat(locale, zone, options)
    return (row: Row) => format(Date.parse(row.start ?? row.date))
  }
  const today = wallAt(Date.now(), zone).date
  const year = from.slice(0, 4) === today.slice(0, 4) ? undefined : 'numeric'
  if (interval === 'minute' || interval === 'hour') {
    const long = time({ ...dayMonth, year })
    const first: Row = days[0] ?? { date: from }
    const last: Row = days.at(-1) ?? { date: to }
    const end = Date.parse(last.start ?? last.date) + (interval === 'hour' ? 3_600_000 : 60_000)
    const period = t.closing.period(long(first), long({ date: to, start: new Date(end).toISOString() }))
    return { long, short: time(interval === 'hour' && from !== to ? { weekday: 'short' } : {}), period }
  }
  const [shortDay, longDay, month] = [date(dayMonth), date({ ...dayMonth, weekday: 'short', year }), date({ month: 'short', year: 'numeric' })]
  const period = to === today ? t.o.toToday(longDay({ date: from })) : t.closing.period(longDay({ date: from }), longDay({ date: to }))
  if (interval === 'month') return { long: month, short: month, period }
  return { long: longDay, short: (row: Row) => (row.date === today ? t.o.today : shortDay(row)), period }
}
