import { Button } from '@mantine/core'
import { useMutation, useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { useState } from 'react'
import * as overview from '../../api/overview'
import * as promotions from '../../api/promotions'
import { List } from '../../list'
import { useListSearch } from '../../list-page'
import { EmptyState, Failed, PageHead, Section } from '../../parts'
import { moved } from '../../reorder'
import { Search } from '../../search'
import { usePermission } from '../../session'
import { useText } from '../../text'
import { Outdates } from '../approvals/outdates'
import { BulkChange } from './bulk-change'
import { PlanExport } from './plan-export'
import { PromotionRows } from './promotion-rows'
import { measures } from './results'
import { tiersOf } from './tier-form'
import '../offers/offers.css'
import './promotions.css'

/** Lists promotions with their results, running ones first. */
export function Promotions() {
  const { t } = useText()
  const may = usePermission()
  const canEdit = may('offers', 'change')
  const { search, setSearch } = useListSearch()
  const [selected, setSelected] = useState<string[]>([]) // kept across pages and searches

  const toggle = (id: string) =>
    setSelected(selected.includes(id) ? selected.filter((other) => other !== id) : [...selected, id])

  return (
    <>
      <PageHead title={t.promotions} lead={t.p.lead}>
        {may('try') && (
          <Button
            variant="default"
            renderRoot={(props) => <Link to="/try" state={{ tryAutomatic: true }} {...props} />}
          >
            {t.tried.onACart}
          </Button>
        )}
        <Button variant="default" component={Link} to="/combinations">
          {t.p.together}
        </Button>
        <PlanExport />
        {canEdit && (
          <Button component={Link} to="/promotions/import">
            {t.promotionPlan.import}
          </Button>
        )}
      </PageHead>
      <div className="filters">
        <Search value={search} label={t.p.search} onSearch={setSearch} />
        {canEdit && (
          <div className="acts">
            <BulkChange selected={selected} search={search} />
            {selected.length > 0 && (
              <Button variant="subtle" onClick={() => setSelected([])}>
                {t.p.clearSelection(selected.length)}
              </Button>
            )}
          </div>
        )}
      </div>
      <PromotionList selected={selected} onToggle={toggle} />
    </>
  )
}

function PromotionList({ selected, onToggle }: { selected: string[]; onToggle: (id: string) => void }) {
  const { t } = useText()
  const may = usePermission()
  const [announcement, setAnnouncement] = useState('')
  const { search, page, setPage } = useListSearch()

  const list = useQuery(overview.campaigns({ campaign_type: 'PROMOTION', search, page, limit: overview.pageSize }))
  const rows = list.data?.data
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
  const empty = search ? (
    <EmptyState title={t.nothingFound} />
  ) : (
    <EmptyState title={t.p.none}>
      <p>{t.p.noneHelp}</p>
    </EmptyState>
  )

  return (
    <Section title={t.p.offers} aside={t.p.offersAside}>
      {may('offers', 'change') && <Outdates campaigns={ladders} error={reorder.error} />}
      {reorder.error && <Failed error={reorder.error} />}
      {results.error && <Failed error={results.error} again={() => void results.refetch()} />}
      <List
        query={list}
        items={rows}
        className="stack promotions"
        empty={empty}
        paging={{ page, size: overview.pageSize, total: list.data?.total, go: setPage }}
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
          {rows?.map(({ campaign, state, missing_targets: missing }) => (
            <PromotionRows
              key={campaign.id}
              campaign={campaign}
              state={state}
              hasMissingTarget={missing !== undefined}
              results={results.data?.find((found) => found.campaign_id === campaign.id)}
              isSelected={selected.includes(campaign.id)}
              onToggle={() => onToggle(campaign.id)}
              isMoving={reorder.isPending}
              onMove={move}
            />
          ))}
        </tbody>
      </List>
      <p className="sub pad">{t.p.results.help}</p>
      <p className="hidden" role="status">
        {announcement}
      </p>
    </Section>
  )
}
