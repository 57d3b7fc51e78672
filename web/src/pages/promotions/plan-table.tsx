import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import * as plans from '../../api/promotion-plans'
import { Failed } from '../../parts'
import { useText } from '../../text'
import { PagedTable, type Column } from './paged-table'
import { Channels, Duration, NoReduction, Reduction } from './plan-prices'
import { Name, usePromotionLabel } from './plan-promotion'
import { compareResults, PlanTotals, type ResultOrder } from './plan-results'
import { rowsOf, type PlanRow, type Promotion } from './plan-rows'
import { Terms } from './plan-terms'
import { measures, useMeasure } from './results'

/** One row for each promotion of a plan, with its change, its price and, once a file is applied, its results. */
export function PlanTable({ plan }: { plan: plans.Plan }) {
  const { t } = useText()
  const text = t.promotionPlan
  const formatMeasure = useMeasure()
  const labelOf = usePromotionLabel(plan)
  const [order, setOrder] = useState<ResultOrder>('-cost_amount')

  const jobId = plan.origin === 'file' ? plan.async_action_id : undefined
  const query = useQuery({ ...plans.results(jobId ?? ''), enabled: jobId !== undefined })

  const results = new Map(query.data?.map((found) => [found.campaign_id, found]))
  const resultsOf = (row: PlanRow) => results.get(row.promotion.campaign_id ?? '')

  const rows = rowsOf(plan).toSorted((a, b) => compareResults(order, resultsOf(a), resultsOf(b)))
  const hasPrices = rows.some((row) => row.price)

  const promotionColumn: Column<PlanRow> = {
    name: t.p.offer,
    cell: (row) => <Summary key={row.promotion.id} row={row} labelOf={labelOf} currency={plan.currency} />,
    className: 'plan-name',
  }

  const priceColumns: Column<PlanRow>[] = [
    {
      name: text.prices.title,
      cell: ({ price }) => price && <Reduction product={price.product} currency={plan.currency} />,
      className: 'plan-price',
    },
    { name: text.prices.duration, cell: ({ price }) => price && <Duration price={price} />, className: 'plan-scope' },
    { name: text.prices.where, cell: ({ price }) => price && <Channels price={price} />, className: 'plan-scope' },
  ]

  const resultColumns = measures.map((measure): Column<PlanRow> => ({
    name: t.p.results[measure],
    cell: (row) => resultsOf(row) && formatMeasure(resultsOf(row), measure),
    isNumeric: true,
  }))

  const pricesHelp = plan.async_action_id ? text.prices.helpApplied : text.prices.help
  const help = [hasPrices && pricesHelp, plan.origin !== 'bulk' && text.amountsIn(plan.currency)]

  return (
    <div className="plan-table" aria-busy={query.isLoading}>
      {query.error && <Failed error={query.error} again={() => void query.refetch()} />}
      <PagedTable
        title={t.promotions}
        aside={help.filter(Boolean).join('. ')}
        order={order}
        rows={rows}
        columns={[promotionColumn, ...(hasPrices ? priceColumns : []), ...(results.size > 0 ? resultColumns : [])]}
      >
        {query.data && results.size > 0 && <PlanTotals results={query.data} order={order} onOrder={setOrder} />}
      </PagedTable>
    </div>
  )
}

type SummaryProps = { row: PlanRow; labelOf: (promotion: Promotion) => string; currency: string }

function Summary({ row, labelOf, currency }: SummaryProps) {
  const text = useText().t.promotionPlan

  const { promotion, change, price } = row
  const label = labelOf(promotion)

  const product = price?.product
  const units = product && (product.quantity > 1 ? `${product.quantity} × ${product.name}` : product.name)

  return (
    <>
      <div className="plan-title">
        <Name promotion={promotion} label={label} />{' '}
        <span className="dim small" title={text.change}>
          {text.counts[change?.action ?? 'unchanged']}
        </span>
      </div>
      <div className="plan-details">
        {units && units !== label && (
          <span className="sub">
            {text.prices.product}: {units}
          </span>
        )}
        {product?.stacked_with && (
          <span className="sub">{text.prices.stacked(product.stacked_with.map(labelOf).join(', '))}</span>
        )}
        <NoReduction row={row} />
        {change && <Terms change={change} price={price} currency={currency} />}
      </div>
    </>
  )
}
