import { Button } from '@mantine/core'
import { keepPreviousData, useQuery } from '@tanstack/react-query'
import { useNavigate, useSearch } from '@tanstack/react-router'
import * as branches from '../../api/branches'
import * as redemptions from '../../api/redemptions'
import * as refusals from '../../api/refusals'
import { DayInput, useShownDay } from '../../day-input'
import { Select } from '../../dropdowns'
import { Filters } from '../../filters'
import { useFormat } from '../../format'
import { List, useTotalLabel } from '../../list'
import { EmptyState, PageHead } from '../../parts'
import { SavedFilters } from '../../saved-filters'
import { Search } from '../../search'
import { usePermission } from '../../session'
import { useText } from '../../text'
import { webShop } from '../branches/limit-scope'
import { CampaignPicker } from '../offers/campaign-picker'
import { useDays } from './period'
import { RedemptionRows, RefusalRows } from './rows'

export type RedemptionFilters = { /** An id, or webShop. */ branch?: string | undefined; result: string; campaign: string; customer: string; from: string; until: string; request: string; cursor: string }
const nothing: RedemptionFilters = { result: '', campaign: '', customer: '', from: '', until: '', request: '', cursor: '' }

/** Lists redemptions, rollbacks and declines. Filters are stored in the URL. */
export function Redemptions() {
  const { t } = useText()
  const may = usePermission()
  const inAddress = useSearch({ from: '/in/redemptions' })
  const navigate = useNavigate({ from: '/redemptions' })
  const set = (change: Partial<RedemptionFilters>, replace = false) => void navigate({ search: { ...inAddress, cursor: '', ...change }, replace })
  const first = useShownDay(inAddress.from, (from, again) => set({ from }, again), true)
  const last = useShownDay(inAddress.until, (until, again) => set({ until }, again), true)
  const query = { ...inAddress, from: first.day, until: last.day }
  const locations = useQuery(branches.all).data ?? []
  const backwards = query.until !== '' && query.from > query.until
  const days = `${query.from} ${query.until} ${query.branch}` // remounts the list, hiding stale rows
  const values = Object.values({ ...inAddress, cursor: '' })
  const filtered = values.some(Boolean)
  return (
    <>
      <PageHead title={t.redemptions}><SavedFilters list="redemptions" /></PageHead>
      <Filters values={values}>
        <Select label={t.result} value={query.result} allowDeselect={false} onChange={(result) => set({ result: result ?? '', request: '' })}
          data={[{ value: '', label: t.desk.anyResult }, ...Object.entries(t.desk.results).map(([value, label]) => ({ value, label }))]} />
        {may('offers') && <CampaignPicker value={query.campaign} onPick={(campaign) => set({ campaign })} label={t.campaign} placeholder={t.allCampaigns} />}
        <DayInput label={t.desk.from} {...first.field} max="9999-12-31" />
        <DayInput label={t.desk.until} {...last.field} max="9999-12-31" error={backwards && t.desk.wrongDays} />
        {locations.length > 0 && (
          <Select label={t.trace.branch} value={query.branch ?? ''} allowDeselect={false} onChange={(branch) => set({ branch: branch || undefined })} disabled={query.result === 'refused'}
            data={[{ value: '', label: t.desk.anyResult }, ...locations.map((b) => ({ value: b.id, label: b.name })), { value: webShop, label: t.br.webShop }]} />
        )}
        {may('customers') && <Search value={query.customer} label={t.desk.customerNumber} onSearch={(customer) => set({ customer })} />}
        {filtered && <Button variant="subtle" onClick={() => void navigate({ search: nothing })}>{t.desk.clear}</Button>}
      </Filters>
      {backwards || first.midway || last.midway ? null : query.result === 'refused' ? <Declines key={days} asked={query} go={(cursor) => set({ cursor })} /> : <Redeemed key={days} asked={query} filtered={filtered} go={(cursor) => set({ cursor })} />}
    </>
  )
}

type Part = { asked: RedemptionFilters; go: (cursor: string) => void }

function Redeemed({ asked, filtered, go }: Part & { filtered: boolean }) {
  const { t } = useText()
  const f = useFormat()
  const days = useDays(asked)
  const { result, campaign, customer, cursor, branch } = asked
  const there = branch && { filters: JSON.stringify({ branch_id: { conditions: branch === webShop ? { $is_unknown: true } : { $is: [branch] } } }) }
  const status = ({ succeeded: 'SUCCEEDED', rolled_back: 'ROLLED_BACK' } as const)[result]
  const list = useQuery({ ...redemptions.list({ limit: 50, ...days, ...there, ...(status && { status }), ...(result === 'both' && { with_rollbacks: true }), campaign, customer, cursor }), placeholderData: keepPreviousData })
  const data = list.data
  const totalLabel = useTotalLabel()
  if (data?.redemptions.length === 0 && !data.has_more && !list.error) return <EmptyState title={filtered ? t.desk.noMatch : t.noRedemptions} />
  return (
    <>
      <p className="dim" role="status">{data ? <>{totalLabel(data, filtered)}. {t.asOf(f.time(data.as_of))}</> : ' '}</p>
      {result === 'both' && <p className="sub">{t.trace.bothWays}</p>}
      <List query={list} items={data?.redemptions} paging={{ cursor, go }}
        empty={<EmptyState title={t.notYetFound} />}
        head={<tr><th>{t.when}</th><th>{t.code}</th><th>{t.customer}</th><th>{t.result}</th><th className="num">{t.amount}</th></tr>}>
        <RedemptionRows redemptions={data?.redemptions ?? []} who />
      </List>
    </>
  )
}

function Declines({ asked, go }: Part) {
  const { t } = useText()
  const f = useFormat()
  const days = useDays(asked)
  const { campaign, customer, request, cursor } = asked
  const list = useQuery({ ...refusals.list({ limit: 50, ...days, campaign, customer, request_id: request, cursor }), placeholderData: keepPreviousData })
  const data = list.data
  const totalLabel = useTotalLabel()
  return (
    <>
      <p className="dim" role="status">{data ? <>{totalLabel(data, true)}. {t.desk.refusedSince(f.time(data.since))}</> : ' '}</p>
      <List query={list} items={data?.data} paging={{ cursor, go }}
        empty={<EmptyState title={t.desk.noRefusals} />}
        head={<tr><th>{t.when}</th><th>{t.code}</th><th>{t.desk.order}</th><th>{t.desk.requestId}</th></tr>}>
        <RefusalRows refusals={data?.data ?? []} />
      </List>
    </>
  )
}
