import { Button } from '@mantine/core'
import { useMutation, useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { useState } from 'react'
import type { Campaign } from '../../api/client'
import * as overview from '../../api/overview'
import * as promotions from '../../api/promotions'
import type { components } from '../../api/schema'
import { ActionButton } from '../../confirm'
import { useFormat } from '../../format'
import { useBenefitLabel } from '../../benefit'
import { List } from '../../list'
import { useListSearch } from '../../list-page'
import { moved, MoveButtons } from '../../reorder'
import { EmptyState, Failed, PageHead, Section, stateOf, StatusBadge } from '../../parts'
import { Search } from '../../search'
import { usePermission } from '../../session'
import { useText } from '../../text'
import { Outdates, useOutdates } from '../approvals/outdates'

type Tier = components['schemas']['PromotionTier']

/** Lists automatic discounts by campaign, running ones first. */
export function Promotions() {
  const { t } = useText()
  const may = usePermission()
  return (
    <>
      <PageHead title={t.promotions} lead={t.p.lead}>
        {may('try') && <Button variant="default" renderRoot={(props) => <Link to="/try" state={{ tryAutomatic: true }} {...props} />}>{t.tried.onACart}</Button>}
        <Button variant="default" component={Link} to="/combinations">{t.p.together}</Button>
      </PageHead>
      <Tiers />
    </>
  )
}

/** A campaign's tiers, in priority order. */
const tiersOf = (campaign: Campaign): Tier[] => (campaign.promotion?.tiers ?? []).toSorted((a, b) => a.hierarchy - b.hierarchy)

function Tiers() {
  const { t } = useText()
  const may = usePermission()
  const [announcement, setAnnouncement] = useState('')
  const { search, page, setSearch, setPage } = useListSearch()
  const list = useQuery(overview.campaigns({ campaign_type: 'PROMOTION', search, page, limit: overview.pageSize }))
  const put = useMutation({ ...promotions.order, onError: () => list.refetch() }) // some may have moved
  const campaigns = list.data?.data.map((row) => row.campaign)
  const move = (group: Tier[], at: number) => (by: -1 | 1) =>
    put.mutate(moved(group, at, by), { onSuccess: () => setAnnouncement(t.p.place(group[at]?.name ?? '', at + by + 1)) })

  const reorderable = (campaigns ?? []).filter((c) => tiersOf(c).length > 1).map((c) => c.id)
  const empty = search ? <EmptyState title={t.nothingFound} /> : <EmptyState title={t.p.none}><p>{t.p.noneHelp}</p></EmptyState>

  return (
    <>
      <Search value={search} label={t.searchCampaigns} onSearch={setSearch} />
      <Section title={t.p.offers} aside={t.p.offersAside}>
        {may('offers', 'change') && <Outdates campaigns={reorderable} error={put.error} />}
        {put.error && <Failed error={put.error} />}
        <List query={list} items={campaigns} empty={empty} paging={{ page, size: overview.pageSize, total: list.data?.total, go: setPage }}
          head={<tr><th>{t.p.offer}</th><th>{t.state}</th><th className="num">{t.p.used}</th><th className="num">{t.p.given}</th><th><span className="hidden">{t.change}</span></th></tr>}>
          <tbody>
            {campaigns?.flatMap((c) => tiersOf(c).map((tier, i, group) => (
              <TierRow key={tier.id} campaign={c} tier={tier} place={[i, group.length]} busy={put.isPending} move={move(group, i)} />
            )))}
          </tbody>
        </List>
        <p className="hidden" role="status">{announcement}</p>
      </Section>
    </>
  )
}

function TierRow({ campaign, tier, place: [at, of], busy, move }: { campaign: Campaign; tier: Tier; place: [number, number]; busy: boolean; move: (by: -1 | 1) => void }) {
  const { t } = useText()
  const f = useFormat()
  const gives = useBenefitLabel()
  const may = usePermission()
  const outdates = useOutdates()(tier.campaign_id)
  const own = stateOf(tier)
  return (
    <tr>
      <td className="a1"><Link to="/campaigns/$id" params={{ id: tier.campaign_id }} className="row">{tier.name}</Link><span className="sub">{gives({ discount: tier.action.discount })}{campaign.name !== tier.name && ` · ${campaign.name}`}</span></td>
      <td className="a2"><StatusBadge state={own === 'running' ? stateOf(campaign) : own} /></td>
      <td className="num a3" data-l={t.p.used}>{f.count(tier.summary?.redemptions?.total_redeemed)}</td>
      <td className="num a4">{f.money(tier.summary?.orders?.total_discount_amount)}</td>
      <td className="a5">
        {may('offers', 'change') && (
          <div className="acts end">
            {of > 1 && <MoveButtons name={tier.name} first={at === 0} last={at === of - 1} busy={busy} move={move} />}
            {tier.active
              ? <ActionButton label={t.switchOff} question={`${t.p.switchOffSure(tier.name)} ${outdates}`.trim()} change={promotions.setEnabled(tier.id, false)} />
              : <ActionButton label={t.switchOn} question={outdates} change={promotions.setEnabled(tier.id, true)} />}
          </div>
        )}
      </td>
    </tr>
  )
}
