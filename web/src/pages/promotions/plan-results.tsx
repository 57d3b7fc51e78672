import { NativeSelect } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import * as plans from '../../api/promotion-plans'
import type { Results } from '../../api/promotions'
import { Failed } from '../../parts'
import { useText } from '../../text'
import { PagedTable } from './paged-table'
import { Name } from './plan-promotion'
import { Figures, measures, totalOf, useMeasure, type Measure } from './results'

type Row = { promotion: plans.Plan['changes'][number]; results: Results }

/** Amounts are compared in the project's currency, which is listed first. */
const valueOf = ({ results }: Row, measure: Measure): number =>
  measure === 'uses' || measure === 'units' ? results[measure] : (results.currencies[0]?.[measure] ?? 0)

/** The results of the promotions that an applied plan changed, with their total. */
export function PlanResults({ id, plan }: { id: string; plan: plans.Plan }) {
  const { t } = useText()
  const text = t.promotionPlan
  const format = useMeasure()
  const [order, setOrder] = useState('-cost_amount')
  const { data, error, refetch } = useQuery(plans.results(id))

  if (error) return <Failed error={error} again={() => void refetch()} />
  if (!data) return <div aria-busy />

  const byCampaign = new Map(data.map((results) => [results.campaign_id, results]))
  const rows = plan.changes.flatMap((promotion): Row[] => {
    const results = byCampaign.get(promotion.campaign_id ?? '')

    return results ? [{ promotion, results }] : []
  })

  const sortedBy = order.replace('-', '') as Measure
  const direction = order.startsWith('-') ? -1 : 1

  const options = measures.flatMap((measure) => [
    { value: `-${measure}`, label: text.highest(t.p.results[measure]) },
    { value: measure, label: text.lowest(t.p.results[measure]) },
  ])

  return (
    <PagedTable
      title={t.p.results.title}
      order={order}
      rows={rows.toSorted((a, b) => direction * (valueOf(a, sortedBy) - valueOf(b, sortedBy)))}
      columns={[
        { name: t.p.offer, cell: (row) => <Name promotion={row.promotion} /> },
        ...measures.map((measure) => ({
          name: t.p.results[measure],
          isNumeric: true,
          cell: (row: Row) => format(row.results, measure),
        })),
      ]}
    >
      <div className="plan-totals">
        <Figures results={totalOf(data)} />
        <NativeSelect
          label={t.p.sortBy}
          value={order}
          data={options}
          onChange={(e) => setOrder(e.currentTarget.value)}
        />
      </div>
      <p className="sub">
        {t.p.results.help} {text.countedTwice}
      </p>
    </PagedTable>
  )
}
