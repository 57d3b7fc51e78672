import type { Week } from '../../api/overview'
import { useFormat } from '../../format'
import { Section } from '../../parts'
import { useText } from '../../text'
import { useChange } from './progress'
import { useRelativeTime } from './relative-time'

/** The last minute that is counted. */
const lastMinute = (week: Week) => Date.parse(week.this_week.until) - 1

function useDayName() {
  const { locale } = useText()
  const name = new Intl.DateTimeFormat(locale, { timeZone: 'UTC', weekday: 'long' })
  return (date: string | undefined) => (date ? name.format(new Date(`${date}T12:00:00Z`)) : '')
}

/** Compares this week's totals with last week's up to the same minute. */
export function Weeks({ week }: { week: Week }) {
  const { t } = useText()
  const f = useFormat()
  const near = useRelativeTime()
  const change = useChange()
  const name = useDayName()
  const money = (n: number) => f.money(n, week.currency)
  const figures = [[t.o.sums.redeemed_count, 'redeemed_count', f.count], [t.discountGiven, 'discount_amount', money], [t.going.sales, 'order_amount', money], [t.refused, 'refused_count', f.count]] as const
  return (
    <Section title={t.going.weeks} aside={t.going.both(name(week.days[0]?.date), near.weekday(lastMinute(week)))}>
      <dl className="figs weeks">
        {figures.map(([label, field, write]) => {
          const [now, before] = [week.this_week[field], week.last_week[field]]
          const countBefore = field === 'refused_count' ? before : week.last_week.redeemed_count
          return <div key={field}><dt>{label}</dt><dd>{write(now)}<small>{[change(now, before, countBefore), t.going.was(write(before))].filter(Boolean).join(', ')}</small></dd></div>
        })}
      </dl>
      <p className="dim small pad">{t.trace.beforeBack}</p>
    </Section>
  )
}
