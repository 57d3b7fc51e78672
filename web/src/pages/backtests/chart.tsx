import { useState } from 'react'
import type { Report } from '../../api/backtests'
import { useFormat } from '../../format'
import { decimal } from '../../formats'
import { useText } from '../../text'
import { dayAfter } from '../../zone'
import { roundStep } from '../offers/chart'

const barsMax = 92
const labelsMax = 6

/** The running total at evenly spaced days, ending on the last one. */
function cumulative(days: Report['days']): { date: string; total: number }[] {
  const [first, last] = [days[0]?.date ?? '', days.at(-1)?.date ?? '']
  const span = 1 + (Date.parse(last) - Date.parse(first)) / 86_400_000
  const step = Math.ceil(span / barsMax)
  const dates = Array.from({ length: Math.ceil(span / step) }, (_, i) => dayAfter(last, -i * step)).toReversed()
  return dates.map((date) => ({ date, total: days.reduce((sum, day) => sum + (day.date <= date ? day.gross_cost : 0), 0) }))
}

/** Cumulative cost against the budget. The caption follows the pointer. */
export function CostChart({ report }: { report: Report }) {
  const { t, locale } = useText()
  const f = useFormat()
  const dayFormat = new Intl.DateTimeFormat(locale, { timeZone: 'UTC', day: 'numeric', month: 'short' })
  const dayLabel = (date: string) => dayFormat.format(Date.parse(date))
  const [pointed, setPointed] = useState(-1)
  const { budget, currency } = report
  const bars = cumulative(report.days)
  const highest = Math.max(1, report.gross_cost, budget ?? 0)
  const step = roundStep(highest / 4)
  const lines = Math.ceil(highest / step)
  const height = (amount: number) => `${(100 * amount) / (lines * step)}%`
  const compact = new Intl.NumberFormat(locale, { notation: 'compact' })
  const labelEvery = Math.ceil(bars.length / labelsMax)
  const shown = bars.at(pointed)
  return (
    <figure className="chart">
      <figcaption className="legend tab">
        {shown && <span><i className="key" />{t.backtest.costThrough(dayLabel(shown.date), f.money(shown.total, currency))}</span>}
        {budget !== undefined && <span><i className="key budget-line" />{t.backtest.budget(f.money(budget, currency))}</span>}
      </figcaption>
      <div className="plot" aria-hidden="true" onPointerLeave={() => setPointed(-1)}>
        {Array.from({ length: lines + 1 }, (_, i) => <p key={i} style={{ bottom: height(i * step) }}><span>{compact.format(decimal(i * step, currency))}</span></p>)}
        {bars.map((bar, i) => (
          <div key={bar.date} onPointerEnter={() => setPointed(i)}>
            <i style={{ bottom: 0, height: height(bar.total) }} />
            {i % labelEvery === 0 && <span className={(i / labelEvery) % 2 ? 'hide-s' : undefined}>{dayLabel(bar.date)}</span>}
          </div>
        ))}
        {budget !== undefined && <p className="budget-line" style={{ bottom: height(budget) }} />}
      </div>
    </figure>
  )
}
