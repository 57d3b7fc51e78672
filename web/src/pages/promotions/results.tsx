import { useQuery } from '@tanstack/react-query'
import * as promotions from '../../api/promotions'
import { useFormat } from '../../format'
import { Failed } from '../../parts'
import { useText } from '../../text'

export const measures = ['uses', 'units', 'item_sales_amount', 'cost_amount'] as const

/** Formats one measure of a promotion. Amounts in different currencies are listed, not added. */
export function useMeasure() {
  const f = useFormat()

  return (results: promotions.Results | undefined, measure: (typeof measures)[number]): string => {
    if (!results) return '…'
    if (measure === 'uses' || measure === 'units') return f.count(results[measure])

    return results.currencies.map((sums) => f.money(sums[measure], sums.currency)).join(' + ')
  }
}

/** What a promotion has sold and cost. */
export function Results({ campaignId }: { campaignId: string }) {
  const { results: text } = useText().t.p
  const format = useMeasure()
  const { data, error, refetch } = useQuery({ ...promotions.results([campaignId]), refetchInterval: 5000 })
  if (error) return <Failed error={error} again={() => void refetch()} />

  return (
    <section aria-labelledby="results">
      <h2 id="results" className="since">
        {text.title}
      </h2>
      <dl className="figs">
        {measures.map((measure) => (
          <div key={measure}>
            <dt>{text[measure]}</dt>
            <dd>{format(data?.[0], measure)}</dd>
          </div>
        ))}
      </dl>
      <p className="sub pad">{text.help}</p>
    </section>
  )
}
