import { useState } from 'react'
import { useFormat } from '../../format'
import { useText } from '../../text'
import { useReportLabels, type ReportRange } from './report-labels'

type Sums = { redeemed_count: number; refused_count: number; discount_amount: number; discount_returned_amount?: number }
type Report = ReportRange & { currency: string; days: (Sums & { date: string; start?: string })[]; total: Sums }

/** The next of 1, 2, 5, 10, 20 and so on. */
export function roundStep(least: number) {
  const power = 10 ** Math.floor(Math.log10(Math.max(1, least)))
  return ([1, 2, 5].find((n) => n * power >= least) ?? 10) * power
}

/** The maximum number of axis labels. Phones show half. */
const namedMax = 7
const hourlyNamedMax = 5 // these labels include the weekday

/** Redemptions above the axis, declines below. The caption shows the hovered bar. */
export function ActivityChart({ report }: { report: Report }) {
  const { t, locale } = useText()
  const f = useFormat()
  const { long, short, period } = useReportLabels(report)
  const [at, setAt] = useState<number>()
  const { days } = report
  const count = new Intl.NumberFormat(locale, { notation: 'compact' })
  const [up, down] = [Math.max(1, ...days.map((d) => d.redeemed_count)), Math.max(0, ...days.map((d) => d.refused_count))]
  const rise = roundStep((up + down) / 4)
  const [above, below] = [Math.ceil(up / rise), Math.ceil(down / rise)] // no bar exceeds the last gridline
  const part = (n: number) => `${(100 * n) / ((above + below) * rise)}%`
  const gap = Math.ceil(days.length / (report.interval === 'hour' ? hourlyNamedMax : namedMax))
  const every = report.interval === 'minute' ? roundStep(gap) : gap
  const day = at === undefined ? undefined : days[at]
  const shown = day ?? report.total
  const returned = shown.discount_returned_amount ?? 0
  const hasDiscounts = report.total.discount_amount + (report.total.discount_returned_amount ?? 0) > 0
  return (
    <figure className="chart">
      <figcaption className="legend tab">
        <span className="strong">{day ? long(day) : period}</span>
        <span><i className="key" />{t.o.nRedeemed(f.count(shown.redeemed_count))}</span>
        <span><i className="key refused" />{t.o.nRefused(f.count(shown.refused_count))}</span>
        {hasDiscounts && <span>{t.o.netDiscount(f.money(shown.discount_amount - returned, report.currency))} {returned > 0 && t.o.afterReturns}</span>}
      </figcaption>
      <div className="plot" aria-hidden="true" onPointerLeave={() => setAt(undefined)}>
        {Array.from({ length: above + below + 1 }, (_, i) => <p key={i} style={{ top: part(i * rise) }}><span>{count.format(Math.abs(above - i) * rise)}</span></p>)}
        {days.map((d, i) => {
          const offset = d.start ? i : days.length - 1 - i // times count from the first bar, dates from the last
          return (
            <div key={d.start ?? d.date} onPointerEnter={() => setAt(i)}>
              <i style={{ bottom: part(below * rise), height: part(d.redeemed_count) }} />
              <i className="refused" style={{ top: part(above * rise), height: part(d.refused_count) }} />
              {offset % every === 0 && <span className={(offset / every) % 2 ? 'hide-s' : undefined}>{short(d)}</span>}
            </div>
          )
        })}
      </div>
    </figure>
  )
}
