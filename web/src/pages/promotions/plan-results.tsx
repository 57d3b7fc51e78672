import { NativeSelect } from '@mantine/core'
import type { Results } from '../../api/promotions'
import { useText } from '../../text'
import { Figures, measures, totalOf, type Measure } from './results'

/** A measure, with a minus sign for descending order. */
export type ResultOrder = Measure | `-${Measure}`

/** Amounts are compared in the project's currency, which is listed first. */
const valueOf = (results: Results, measure: Measure): number =>
  measure === 'uses' || measure === 'units' ? results[measure] : (results.currencies[0]?.[measure] ?? 0)

/** Orders by a measure. A promotion without results is last in both directions. */
export function compareResults(order: ResultOrder, a: Results | undefined, b: Results | undefined): number {
  if (!a || !b) return Number(!a) - Number(!b)

  const measure = order.replace('-', '') as Measure
  const direction = order.startsWith('-') ? -1 : 1

  return direction * (valueOf(a, measure) - valueOf(b, measure))
}

type Props = { results: Results[]; order: ResultOrder; onOrder: (order: ResultOrder) => void }

/** The total results of an applied plan, and the order of its rows. */
export function PlanTotals({ results, order, onOrder }: Props) {
  const { t } = useText()
  const text = t.promotionPlan

  const options = measures.flatMap((measure) => [
    { value: `-${measure}`, label: text.highest(t.p.results[measure]) },
    { value: measure, label: text.lowest(t.p.results[measure]) },
  ])

  return (
    <>
      <div className="plan-totals">
        <Figures results={totalOf(results)} />
        <NativeSelect
          label={t.p.sortBy}
          value={order}
          data={options}
          onChange={(e) => onOrder(e.currentTarget.value as ResultOrder)}
        />
      </div>
      <p className="sub">
        {t.p.results.help} {text.countedTwice}
      </p>
    </>
  )
}
