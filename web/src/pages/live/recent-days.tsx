import type { Week } from '../../api/overview'
import { useFormat } from '../../format'
import { Section } from '../../parts'
import { useText } from '../../text'
import { ActivityChart } from '../offers/chart'
import '../offers/offers.css'
import { useReportLabels } from '../offers/report-labels'

type Measure = Exclude<keyof Week['recent_days'][number], 'date'>

function reportOf({ recent_days: days, time_zone, currency }: Week) {
  const sum = (measure: Measure) => days.reduce((total, day) => total + day[measure], 0)
  const total = {
    redeemed_count: sum('redeemed_count'),
    discount_amount: sum('discount_amount'),
    order_amount: sum('order_amount'),
    refused_count: sum('refused_count'),
  }

  return { time_zone, currency, days, total, from: days[0]?.date ?? '', to: days.at(-1)?.date ?? '' }
}

/** The project's totals and daily activity. Screen readers get a table instead of the chart. */
export function RecentDays({ overview }: { overview: Week }) {
  const { t } = useText()
  const f = useFormat()
  const report = reportOf(overview)
  const labels = useReportLabels(report)

  const money = (amount: number) => f.money(amount, report.currency)
  const columns: { label: string; measure: Measure; format: (value: number) => string }[] = [
    { label: t.o.sums.redeemed_count, measure: 'redeemed_count', format: f.count },
    { label: t.discountGiven, measure: 'discount_amount', format: money },
    { label: t.going.sales, measure: 'order_amount', format: money },
    { label: t.refused, measure: 'refused_count', format: f.count },
  ]

  return (
    <Section title={t.going.last30Days} aside={t.trace.beforeBack}>
      <dl className="figs weeks">
        {columns.map(({ label, measure, format }) => (
          <div key={measure}>
            <dt>{label}</dt>
            <dd>{format(report.total[measure])}</dd>
          </div>
        ))}
      </dl>
      <ActivityChart report={report} />
      {overview.refusals_incomplete && <p className="dim small">{t.going.incomplete}</p>}

      <div className="hidden">
        <table aria-label={t.going.dayByDay}>
          <thead>
            <tr>
              <th>{t.o.day}</th>
              {columns.map(({ label, measure }) => (
                <th key={measure}>{label}</th>
              ))}
            </tr>
          </thead>
          <tbody>
            {report.days.map((day) => (
              <tr key={day.date}>
                <th scope="row">{labels.long(day)}</th>
                {columns.map(({ measure, format }) => (
                  <td key={measure}>{format(day[measure])}</td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      </div>
    </Section>
  )
}
