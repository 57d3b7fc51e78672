import { Link } from '@tanstack/react-router'
import type { Week } from '../../api/overview'
import { useFormat } from '../../format'
import { Section } from '../../parts'
import { usePermission } from '../../session'
import { useText } from '../../text'
import { useChange } from './progress'
import { useRelativeTime } from './relative-time'

/** The last minute that is counted. */
const lastMinute = (week: Week) => Date.parse(week.this_week.until) - 1

function useDayName(weekday: 'long' | 'short') {
  const { locale } = useText()
  const name = new Intl.DateTimeFormat(locale, { timeZone: 'UTC', weekday })
  return (date: string | undefined) => (date ? name.format(new Date(`${date}T12:00:00Z`)) : '')
}

/** Compares this week's totals with last week's up to the same minute. */
export function Weeks({ week }: { week: Week }) {
  const { t } = useText()
  const f = useFormat()
  const near = useRelativeTime()
  const change = useChange()
  const name = useDayName('long')
  const money = (n: number) => f.money(n, week.currency)
  const figures = [[t.o.sums.redeemed_count, 'redeemed_count', f.count], [t.discountGiven, 'discount_amount', money], [t.going.sales, 'order_amount', money], [t.refused, 'refused_count', f.count]] as const
  return (
    <Section title={t.going.weeks} aside={t.going.both(name(week.days[0]?.date), near.weekday(lastMinute(week)))}>
      <dl className="figs weeks">
        {figures.map(([label, field, write]) => {
          const [now, before] = [week.this_week[field], week.last_week[field]]
          return <div key={field}><dt>{label}</dt><dd>{write(now)}<small>{[change(now, before), t.going.was(write(before))].filter(Boolean).join(', ')}</small></dd></div>
        })}
      </dl>
      <p className="dim small pad">{t.trace.beforeBack} {week.refusals_incomplete && t.going.incomplete}</p>
    </Section>
  )
}

/** Daily redemptions, as a table styled as a chart. */
export function Days({ week }: { week: Week }) {
  const { t } = useText()
  const f = useFormat()
  const may = usePermission()
  const near = useRelativeTime()
  const name = useDayName('short')
  const most = Math.max(1, ...week.days.flatMap((d) => [d.this_week ?? 0, d.last_week]))
  const all = { result: '', campaign: '', customer: '', from: '', until: '', request: '', cursor: '' }
  return (
    <Section title={t.going.dayByDay} aside={may('redemptions') && <Link to="/redemptions" search={all}>{t.redemptions}</Link>}>
      <table className="weekdays">
        <thead><tr><th colSpan={2}>{t.o.day}</th><th className="num"><i className="this" />{t.going.thisWeek}</th><th className="num"><i />{t.going.lastWeek}</th></tr></thead>
        <tbody>
          {week.days.map((d) => (
            <tr key={d.date} className={d.this_week === undefined ? 'dim' : undefined}>
              <td className="nowrap">{name(d.date)}</td>
              <td><span className="bars" aria-hidden="true"><i className="this" style={{ width: `${(100 * (d.this_week ?? 0)) / most}%` }} /><i style={{ width: `${(100 * d.last_week) / most}%` }} /></span></td>
              <td className="num">{d.this_week === undefined ? '–' : f.count(d.this_week)}</td>
              <td className="num">{f.count(d.last_week)}{d.last_week_so_far !== undefined && <span className="sub">{t.going.soFar(f.count(d.last_week_so_far), f.clock(lastMinute(week)))}</span>}</td>
            </tr>
          ))}
        </tbody>
        <tfoot><tr><td colSpan={2}>{t.going.sumUntil(near.weekday(lastMinute(week)))}</td><td className="num">{f.count(week.this_week.redeemed_count)}</td><td className="num">{f.count(week.last_week.redeemed_count)}</td></tr></tfoot>
      </table>
    </Section>
  )
}
