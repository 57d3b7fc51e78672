import { Button, SegmentedControl } from '@mantine/core'
import { keepPreviousData, useQuery } from '@tanstack/react-query'
import { Link, useNavigate, useSearch } from '@tanstack/react-router'
import { lazy, useState } from 'react'
import * as codes from '../api/codes'
import { Filters } from '../filters'
import { useFormat } from '../format'
import { useBenefitLabel } from '../benefit'
import { useCodeState } from '../code-state'
import { LazyBoundary } from '../lazy-boundary'
import { List, useTotalLabel } from '../list'
import { EmptyState, PageHead } from '../parts'
import { CampaignPicker } from './offers/campaign-picker'
import { CodeState } from './support/replaced'
import { SavedFilters } from '../saved-filters'
import { Search } from '../search'
import { usePermission, useSession } from '../session'
import { useText } from '../text'
import { ExportAll } from './jobs/export-all'
import { CodeName } from './support/parts'
import { AddCodes } from './offers/add-codes'
import { NewCode } from './offers/new-code'

const BulkEdit = lazy(() => import('./jobs/bulk-edit'))
const Files = lazy(() => import('./approvals/exports'))

export function Codes() {
  const { t } = useText()
  const f = useFormat()
  const gives = useBenefitLabel()
  const { sees_codes } = useSession()
  const may = usePermission()
  const [changing, setChanging] = useState(false)
  const place = useSearch({ from: '/in/codes' })
  const { q, campaign, state: only, cursor } = place
  const navigate = useNavigate({ from: '/codes' })
  const list = useQuery({ ...codes.list({ limit: 50, cursor, search: q, campaign_id: campaign, ...(only && { active: only === 'on' }) }), placeholderData: keepPreviousData })
  const state = useCodeState(list.data?.vouchers ?? [])
  const total = list.data?.total ?? 0
  const filtered = total > 0 && !list.data?.readOut // jobs take a filter
  const next = list.data?.next_cursor
  const active = only ? [{ active: { conditions: { $is: [String(only === 'on')] } } }] : []
  const which = { ...(q && { search: q }), ...(campaign && { campaign_id: campaign }), ...(active[0] && { filters: active[0] as never }), ...(!q && !campaign && !only && { all: true }) }
  const canChangeAll = may('codes', 'change') && (sees_codes || !(q || only)) // the count of a filter could reveal a code
  const totalLabel = useTotalLabel()
  const empty = (
    <EmptyState title={next ? t.notYetFound : campaign || only ? t.nothingFound : q ? t.going.noSuchCode : t.noCodes}>
      {(next || q) && <p role="status">{next ? t.notYetFoundWhy : t.going.noSuchCodeWhy}</p>}
      {!(next || q || campaign || only) && may('codes', 'change') && <p><Link to="/jobs/import" search={{ campaign: '' }}>{t.desk.bringCodes}</Link></p>}
    </EmptyState>
  )
  return (
    <>
      <PageHead title={t.codes} lead={<><span role="status">{list.data && !list.isPlaceholderData && totalLabel(list.data, Boolean(q || campaign || only))}</span> {!sees_codes && t.lastFour} {!sees_codes && !campaign && may('offers', 'change') && t.rq.pickCampaign}</>}>
        <SavedFilters list="codes" />
        {filtered && <ExportAll of="voucher" campaign={campaign} filters={[...(q ? [{ $search: q }] : []), ...active]} />}
        {filtered && canChangeAll && <Button variant="default" onClick={() => setChanging(true)}>{t.j.many.button}</Button>}
        {campaign && <AddCodes campaign={campaign} />}
        <NewCode filled />
      </PageHead>
      {changing && <LazyBoundary><BulkEdit which={which} onClose={() => setChanging(false)} /></LazyBoundary>}
      <Filters values={[campaign, only]} search={<Search value={q} label={t.searchCodes} onSearch={(text) => void navigate({ search: { ...place, q: text, cursor: '' } })} />}>
        {may('offers') && <CampaignPicker label={t.campaign} placeholder={t.allCampaigns} value={campaign} onPick={(id) => void navigate({ search: { ...place, campaign: id, cursor: '' } })} />}
        <SegmentedControl aria-label={t.state} value={only} onChange={(next) => void navigate({ search: { ...place, state: next, cursor: '' } })} data={[{ value: '', label: t.j.many.which.all }, { value: 'on', label: t.j.many.which.on }, { value: 'off', label: t.j.many.which.off }]} />
      </Filters>
      {campaign && may('offers') && <LazyBoundary><Files campaign={campaign} /></LazyBoundary>}
      <List query={list} items={list.data?.vouchers} paging={{ cursor, go: (next: string) => void navigate({ search: { ...place, cursor: next } }) }}
        empty={empty}
        head={<tr><th>{t.code}</th><th>{t.state}</th><th className="hide-m">{t.campaign}</th><th>{t.ends}</th><th className="num">{t.used}</th></tr>}>
        <tbody>
          {list.data?.vouchers.map((v) => (
            <tr key={v.id}>
              <td className="a1"><Link to="/codes/$id" params={{ id: v.id }} className="row"><CodeName id={v.id} code={v.code} /></Link><span className="sub">{gives(v)}</span></td>
              <td className="a2"><CodeState v={v} state={state(v)} /></td>
              <td className="hide-m">{v.campaign}</td>
              <td className="nowrap a3">{v.expiration_date ? f.end(v.expiration_date) : <span className="dim">{t.noEnd}</span>}</td>
              <td className="num a4" data-l={t.used}>{f.count(v.redemption?.redeemed_quantity)}{v.redemption?.quantity != null && <span className="dim"> / {f.count(v.redemption.quantity)}</span>}</td>
            </tr>
          ))}
        </tbody>
      </List>
    </>
  )
}
