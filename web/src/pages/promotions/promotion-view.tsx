import { Button, NativeSelect } from '@mantine/core'
import { useMutation, useQuery, type UseQueryResult } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { useState, type ComponentProps } from 'react'
import * as overview from '../../api/overview'
import * as promotions from '../../api/promotions'
import type { components } from '../../api/schema'
import { DayInput, useShownDay } from '../../day-input'
import { List } from '../../list'
import { Failed } from '../../parts'
import { moved } from '../../reorder'
import { usePermission } from '../../session'
import { useText } from '../../text'
import { Outdates } from '../approvals/outdates'
import { orders, useCampaignSearch } from '../campaign-search'
import { BulkChange } from './bulk-change'
import { PlanExport } from './plan-export'
import { PromotionRows } from './promotion-rows'
import { RecentPlans } from './recent-plans'
import { MeasureCells, measures, totalOf } from './results'
import { tiersOf } from './tier-form'
import '../offers/offers.css'
import './promotions.css'

type ListProps = Pick<ComponentProps<typeof List>, 'empty' | 'paging'> & {
  list: UseQueryResult<components['schemas']['CampaignOverview']>
}

/** The actions of the Campaigns list while it shows promotions. */
export function PromotionActions() {
  const { t } = useText()
  const may = usePermission()

  return (
    <>
      <PlanExport />
      {may('offers', 'change') && (
        <Button variant="default" component={Link} to="/promotions/import">
          {t.promotionPlan.import}
        </Button>
      )}
    </>
  )
}

/** The Campaigns list for promotions: results instead of progress. showsFilters applies to phones. */
export function PromotionView({ showsFilters, ...props }: ListProps & { showsFilters: boolean }) {
  const { t } = useText()
  const may = usePermission()
  const { place, hasFilters } = useCampaignSearch()
  const [selected, setSelected] = useState<string[]>([]) // kept across pages and searches

  const toggle = (id: string) =>
    setSelected(selected.includes(id) ? selected.filter((other) => other !== id) : [...selected, id])

  const listed = props.list.data?.data.map((row) => row.campaign.id) ?? []
  const isExpanded = showsFilters || place.from || place.until || place.sort

  return (
    <>
      <div className={isExpanded ? 'filters promotion-filters' : 'filters promotion-filters collapsed'}>
        <Filters />
        {may('offers', 'change') && (
          <div className="acts">
            <BulkChange selected={selected} search={place.q} listed={hasFilters ? listed : undefined} />
            {selected.length > 0 && (
              <Button variant="subtle" onClick={() => setSelected([])}>
                {t.p.clearSelection(selected.length)}
              </Button>
            )}
          </div>
        )}
      </div>
      <RecentPlans />
      <PromotionList {...props} selected={selected} onToggle={toggle} />
      <p className="plan-links">
        {may('try') && <Link to="/try">{t.tried.onACart}</Link>}
        <Link to="/combinations">{t.p.together}</Link>
      </p>
    </>
  )
}

function Filters() {
  const { t } = useText()
  const { place, query, go } = useCampaignSearch()

  const from = useShownDay(place.from ?? '', (day, again) => go({ from: day || undefined }, again), true)
  const until = useShownDay(place.until ?? '', (day, again) => go({ until: day || undefined }, again), true)
  const isReversed = until.day !== '' && until.day < from.day

  return (
    <>
      <DayInput label={t.desk.from} {...from.field} />
      <DayInput label={t.desk.until} error={isReversed ? t.o.endFirst : undefined} {...until.field} />
      <NativeSelect
        label={t.p.sortBy}
        value={query.order ?? ''}
        onChange={(e) => go({ sort: e.currentTarget.value || undefined })}
        data={[{ value: '', label: t.state }, ...orders.map((value) => ({ value, label: t.p.orders[value] }))]}
      />
    </>
  )
}

function PromotionList({
  list,
  empty,
  paging,
  selected,
  onToggle,
}: ListProps & { selected: string[]; onToggle: (id: string) => void }) {
  const { t } = useText()
  const may = usePermission()
  const [announcement, setAnnouncement] = useState('')

  // While the list loads, it still holds the rows of the previous view.
  const isCurrent = list.data?.data.every((row) => row.campaign.campaign_type === 'PROMOTION')
  const rows = isCurrent ? list.data?.data : undefined
  const campaigns = rows?.map((row) => row.campaign) ?? []
  const results = useQuery({
    ...promotions.results(campaigns.map((c) => c.id)),
    refetchInterval: overview.pollInterval,
  })

  const reorder = useMutation({ ...promotions.order, onError: () => list.refetch() }) // some may have moved
  const move = (tiers: promotions.Tier[], at: number, by: -1 | 1) =>
    reorder.mutate(moved(tiers, at, by), {
      onSuccess: () => setAnnouncement(t.p.place(tiers[at]?.name ?? '', at + by + 1)),
    })

  const ladders = campaigns.filter((c) => tiersOf(c).length > 1).map((c) => c.id)

  return (
    <section aria-label={t.p.offers}>
      {may('offers', 'change') && <Outdates campaigns={ladders} error={reorder.error} />}
      {reorder.error && <Failed error={reorder.error} />}
      {results.error && <Failed error={results.error} again={() => void results.refetch()} />}
      <List
        query={list}
        items={rows}
        className="stack promotions"
        empty={empty}
        paging={paging}
        head={
          <tr>
            <th>{t.p.offer}</th>
            <th>{t.state}</th>
            {measures.map((measure) => (
              <th key={measure} className="num">
                {t.p.results[measure]}
              </th>
            ))}
            <th>
              <span className="hidden">{t.change}</span>
            </th>
          </tr>
        }
      >
        <tbody>
          {rows?.map((row) => (
            <PromotionRows
              key={row.campaign.id}
              progress={row}
              results={results.data?.find((found) => found.campaign_id === row.campaign.id)}
              isSelected={selected.includes(row.campaign.id)}
              onToggle={() => onToggle(row.campaign.id)}
              isMoving={reorder.isPending}
              onMove={move}
            />
          ))}
          {campaigns.length > 1 && (
            <tr className="total">
              <td className="wide" colSpan={2}>
                {t.p.pageTotal}
              </td>
              <MeasureCells results={results.data && totalOf(results.data)} />
            </tr>
          )}
        </tbody>
      </List>
      <p className="sub pad">{t.p.results.help}</p>
      <p className="hidden" role="status">
        {announcement}
      </p>
    </section>
  )
}
