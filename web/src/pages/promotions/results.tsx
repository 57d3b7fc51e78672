import { useQuery } from '@tanstack/react-query'
import * as promotions from '../../api/promotions'
import { useFormat } from '../../format'
import { Failed } from '../../parts'
import { useText } from '../../text'

export const measures = ['uses', 'units', 'item_sales_amount', 'cost_amount'] as const

export type Measure = (typeof measures)[number]
type Sums = Pick<promotions.Results, 'uses' | 'units' | 'currencies'>

/** Adds up results, separately for each currency. */
export function totalOf(all: Sums[]): Sums {
  const total: Sums = { uses: 0, units: 0, currencies: [] }

  for (const sums of all.flatMap((results) => results.currencies)) {
    total.uses += sums.uses
    total.units += sums.units

    const known = total.currencies.find(({ currency }) => currency === sums.currency)
    if (known) for (const measure of measures) known[measure] += sums[measure]
    else total.currencies.push({ ...sums })
  }

  return total
}

/** Formats one measure of a promotion. Amounts in different currencies are listed, not added. */
export function useMeasure() {
  const f = useFormat()

  return (results: Sums | undefined, measure: Measure): string => {
    if (!results) return '…'
    if (measure === 'uses' || measure === 'units') return f.count(results[measure])

    return results.currencies.map((sums) => f.money(sums[measure], sums.currency)).join(' + ')
  }
}

export function MeasureCells({ results }: { results: Sums | undefined }) {
  const text = useText().t.p.results
  const format = useMeasure()

  return measures.map((measure) => (
    <td key={measure} className="num" data-l={text[measure]}>
      {format(results, measure)}
    </td>
  ))
}

export function Figures({ results }: { results: Sums | undefined }) {
  const text = useText().t.p.results
  const format = useMeasure()

  return (
    <dl className="figs">
      {measures.map((measure) => (
        <div key={measure}>
          <dt>{text[measure]}</dt>
          <dd>{format(results, measure)}</dd>
        </div>
      ))}
    </dl>
  )
}

/** What a promotion has sold and cost. */
export function Results({ campaignId }: { campaignId: string }) {
  const { results: text } = useText().t.p
  const { data, error, refetch } = useQuery({ ...promotions.results([campaignId]), refetchInterval: 5000 })
  if (error) return <Failed error={error} again={() => void refetch()} />

  return (
    <section aria-labelledby="results">
      <h2 id="results" className="since">
        {text.title}
      </h2>
      <Figures results={data?.[0]} />
      <p className="sub pad">{text.help}</p>
    </section>
  )
}
