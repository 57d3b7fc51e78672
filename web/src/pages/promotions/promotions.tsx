import { Button } from '@mantine/core'
import { useMutation, useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { useState } from 'react'
import * as promotions from '../../api/promotions'
import type { components } from '../../api/schema'
import { ActionButton } from '../../confirm'
import { useFormat } from '../../format'
import { useBenefitLabel } from '../../benefit'
import { moved, MoveButtons } from '../../reorder'
import { EmptyState, Failed, PageHead, Section, stateOf, StatusBadge, Loading } from '../../parts'
import { usePermission } from '../../session'
import { useText } from '../../text'
import { Outdates, useOutdates } from '../approvals/outdates'

type Tier = components['schemas']['PromotionTier']

/** Lists automatic discounts in priority order. */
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

/** Groups tiers by campaign, in priority order. */
function groupsOf(tiers: Tier[]): Tier[][] {
  const groups = new Map<string, Tier[]>()
  for (const tier of tiers) groups.set(tier.campaign_id, [...(groups.get(tier.campaign_id) ?? []), tier])
  return [...groups.values()].map((g) => g.sort((a, b) => a.hierarchy - b.hierarchy))
}

function Tiers() {
  const { t } = useText()
  const may = usePermission()
  const [announcement, setAnnouncement] = useState('')
  const list = useQuery(promotions.tiers)
  const put = useMutation({ ...promotions.order, onError: () => list.refetch() }) // some may have moved
  const groups = groupsOf(list.data?.tiers ?? [])
  const move = (group: Tier[], at: number) => (by: -1 | 1) =>
    put.mutate(moved(group, at, by), { onSuccess: () => setAnnouncement(t.p.place(group[at]?.name ?? '', at + by + 1)) })
  return (
    <Section title={t.p.offers} aside={t.p.offersAside}>
      {list.error && <Failed error={list.error} again={() => void list.refetch()} />}
      {may('offers', 'change') && <Outdates campaigns={groups.flatMap((group) => (group.length > 1 && group[0]?.campaign_id) || [])} error={put.error} />}
      {put.error && <Failed error={put.error} />}
      {list.data && groups.length === 0 && <EmptyState title={t.p.none}><p>{t.p.noneHelp}</p></EmptyState>}
      {!list.error && (!list.data || groups.length > 0) && (
        <table className="stack">
          <thead><tr><th>{t.p.offer}</th><th>{t.state}</th><th className="num">{t.p.used}</th><th className="num">{t.p.given}</th><th><span className="hidden">{t.change}</span></th></tr></thead>
          <tbody aria-busy={!list.data}>
            {!list.data && <Loading columns={5} rows={3} />}
            {groups.flatMap((group) => group.map((tier, i) => <TierRow key={tier.id} tier={tier} place={[i, group.length]} busy={put.isPending} move={move(group, i)} />))}
          </tbody>
        </table>
      )}
      <p className="hidden" role="status">{announcement}</p>
    </Section>
  )
}

function TierRow({ tier, place: [at, of], busy, move }: { tier: Tier; place: [number, number]; busy: boolean; move: (by: -1 | 1) => void }) {
  const { t } = useText()
  const f = useFormat()
  const gives = useBenefitLabel()
  const may = usePermission()
  const outdates = useOutdates()(tier.campaign_id)
  const own = stateOf(tier)
  return (
    <tr>
      <td className="a1"><Link to="/campaigns/$id" params={{ id: tier.campaign_id }} className="row">{tier.name}</Link><span className="sub">{gives({ discount: tier.action.discount })}</span></td>
      <td className="a2"><StatusBadge state={own === 'running' && tier.campaign ? stateOf(tier.campaign) : own} /></td>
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
