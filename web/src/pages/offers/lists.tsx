import { Button } from '@mantine/core'
import { keepPreviousData, useQuery } from '@tanstack/react-query'
import { Link, useLocation, useNavigate, useSearch } from '@tanstack/react-router'
import { lazy, useState, type ComponentProps, type ReactNode } from 'react'
import type { Campaign, Voucher } from '../../api/client'
import * as codes from '../../api/codes'
import * as customers from '../../api/customers'
import * as exports from '../../api/exports'
import * as publications from '../../api/publications'
import * as redemptions from '../../api/redemptions'
import * as refusals from '../../api/refusals'
import { useCodeState } from '../../code-state'
import { useFormat } from '../../format'
import { LazyBoundary } from '../../lazy-boundary'
import { List } from '../../list'
import { EmptyState, Failed, Section, StatusBadge } from '../../parts'
import { currencyOf, redeemedAmount, useOutcomeLabel } from '../../redemption'
import { Search } from '../../search'
import { usePermission, useSession } from '../../session'
import { useText } from '../../text'
import { PromotionName } from '../promotions/promotion-name'
import { useLocationName } from '../branches/limit-scope'
import { ExportAll } from '../jobs/export-all'
import { useExportOf } from '../approvals/code-export'
import { AddCodes } from './add-codes'
import { useOwnCode } from './own-code'
import { byReason, useReason } from './decline-reason'
import { hasSharedCode, useConditions } from './terms'

declare module '@tanstack/react-router' {
  interface HistoryState {
    /** The code search. It is in history state so that Back restores it without putting codes in URLs. */
    codeSearch?: string
  }
}

/** Pagination of a campaign's lists, stored in the URL. */
function usePage(campaign: string) {
  const { cursor } = useSearch({ from: '/in/campaigns/$id' })
  return { limit: 50, campaign, cursor }
}

type ListProps = ComponentProps<typeof List>
type TabProps = { found: ListProps['query']; rows: ReactNode[] | undefined; head: NonNullable<ListProps['head']>; empty: string; why?: string }

/** A list whose cursor is in the campaign page's URL. */
function TabList({ found, rows, head, empty, why }: TabProps) {
  const place = useSearch({ from: '/in/campaigns/$id' })
  const navigate = useNavigate({ from: '/campaigns/$id' })
  const go = (next: string) => void navigate({ search: { ...place, cursor: next }, state: true })

  return (
    <List query={found} items={rows} head={head} empty={<EmptyState title={empty}>{why && <p role="status">{why}</p>}</EmptyState>} paging={{ cursor: place.cursor, go }}>
      <tbody>{rows}</tbody>
    </List>
  )
}

const BulkEdit = lazy(() => import('../jobs/bulk-edit'))
const Files = lazy(() => import('../approvals/exports'))

export function Codes({ campaign: c }: { campaign: Campaign }) {
  const campaign = c.id
  const { t } = useText()
  const f = useFormat()
  const [many, setMany] = useState(false)
  const { limit, cursor } = usePage(campaign)
  const search = useLocation().state.codeSearch ?? ''
  const navigate = useNavigate({ from: '/campaigns/$id' })
  const place = useSearch({ from: '/in/campaigns/$id' })
  const look = (codeSearch: string) => void navigate({ search: { ...place, cursor: '' }, state: { codeSearch }, replace: true, resetScroll: false })
  const found = useQuery({ ...codes.list({ limit, cursor, search, campaign_id: campaign }), placeholderData: keepPreviousData })
  const state = useCodeState(found.data?.vouchers ?? [])
  const may = usePermission()
  const hasCards = c.campaign_type === 'GIFT_VOUCHERS' || c.campaign_type === 'LOYALTY_PROGRAM'
  const mayEdit = may('codes', 'change') && (!hasCards || may('balances', 'change'))
  const listsAllCodes = !search && Boolean(found.data?.vouchers.length)
  const changes = mayEdit && listsAllCodes
  const whole = useOwnCode(c)
  const masked = !useSession().sees_codes && hasSharedCode(c) && found.data?.vouchers.some((v) => whole(v.code).includes('…'))
  const hasPoints = c.campaign_type === 'LOYALTY_PROGRAM'
  const fileOf = useExportOf(c)
  const beginsWithCampaign = (v: Voucher) => state(v) === 'scheduled' && (v.start_date ?? c.start_date) === c.start_date // already shown in the title
  const where = (v: Voucher) => (v.holder_id ? t.o.handedOut : fileOf(v) ? t.rq.inAFile : v.redemption?.redeemed_quantity ? t.o.inUse : hasSharedCode(c) ? t.rq.groups.shared : t.o.isFree)
  return (
    <>
      {masked && <p className="dim pad">{t.rq.sharedMasked}</p>}
      <LazyBoundary><Files campaign={campaign} /></LazyBoundary>
      <div className="filters of-codes">
        <h2 className="count">{!search && c.vouchers_count > 0 ? t.o.codesText(c.vouchers_count) : t.codes}</h2>
        <Search value={search} label={t.searchCodes} onSearch={look} />
        <div className="acts">
          <AddCodes campaign={campaign} />
          {changes && <Button variant="default" onClick={() => setMany(true)}>{t.j.many.button}</Button>}
          {changes && <ExportAll of="voucher" campaign={campaign} filters={[]} />}
        </div>
      </div>
      {many && <LazyBoundary><BulkEdit which={{ campaign_id: campaign }} onClose={() => setMany(false)} /></LazyBoundary>}
      <TabList found={found} empty={!search ? t.noCodes : found.data?.next_cursor ? t.notYetFound : t.going.noSuchCode} why={search && (found.data?.next_cursor ? t.notYetFoundWhy : t.going.noSuchCodeHere)} head={<tr><th>{t.code}</th><th>{t.state}</th><th>{t.o.withWhom}</th><th className="num">{t.used}</th>{hasPoints && <th className="num">{t.balance}</th>}</tr>} rows={found.data?.vouchers.map((v) => (
      <tr key={v.id}>
        <td className="a1"><Link to="/codes/$id" params={{ id: v.id }} className="row mono">{whole(v.code).replace(/^…/, '•••• ')}</Link></td>
        <td className="a2">{state(v) === 'running' || beginsWithCampaign(v) ? where(v) : <><StatusBadge state={state(v)} />{fileOf(v) && <span className="sub">{t.rq.inAFile}</span>}</>}</td>
        <td className="a3 whom">{!v.holder_id ? <span className="dim">{fileOf(v)?.purpose}</span> : may('customers') ? <Holder id={v.holder_id} /> : <span className="dim">{t.o.withCustomer}</span>}</td>
        <td className={v.redemption?.quantity === 1 && !v.redemption.redeemed_quantity ? 'num dim hide-s' : 'num a4'} data-l={t.used}>{f.count(v.redemption?.redeemed_quantity)}{v.redemption?.quantity != null && <span className="dim"> / {f.count(v.redemption.quantity)}</span>}</td>
        {hasPoints && <td className="num a5" data-l={t.balance}>{t.desk.points(v.loyalty_card?.balance ?? 0)}</td>}
      </tr>
    ))} />
    </>
  )
}

/** Errors are left to the customer's page. */
function Holder({ id }: { id: string }) {
  const { t } = useText()
  const customer = useQuery({ ...customers.one(id), staleTime: 60_000 }).data
  return <Link to="/customers/$id" params={{ id }}>{customer?.name || customer?.source_id || t.o.withCustomer}</Link>
}

export function Redemptions({ campaign }: { campaign: string }) {
  const { t } = useText()
  const f = useFormat()
  const outcomeLabel = useOutcomeLabel()
  const found = useQuery({ ...redemptions.list(usePage(campaign)), placeholderData: keepPreviousData })
  return (
    <TabList found={found} empty={t.noRedemptions} head={<tr><th>{t.when}</th><th>{t.code}</th><th>{t.result}</th><th className="num">{t.amount}</th></tr>} rows={found.data?.redemptions.map((r) => (
      <tr key={r.id}>
        <td className="nowrap a3">{f.time(r.date)}</td>
        <td className="a1 mono">{r.voucher ? <Link to="/codes/$id" params={{ id: r.voucher.id }}>{r.voucher.code}</Link> : r.promotion_tier && <PromotionName tier={r.promotion_tier} />}</td>
        <td className="a2">{outcomeLabel(r)}</td>
        <td className="num a4">{f.money(redeemedAmount(r), currencyOf(r, r.voucher))}</td>
      </tr>
    ))} />
  )
}

export function Assignments({ campaign }: { campaign: string }) {
  const { t } = useText()
  const f = useFormat()
  const inFiles = Boolean(useQuery(exports.reservations(campaign)).data?.files.length)
  const found = useQuery({ ...publications.list(usePage(campaign)), placeholderData: keepPreviousData })
  return (
    <TabList found={found} empty={t.o.nothingHandedOut} why={inFiles ? t.rq.seeFiles : ''} head={<tr><th>{t.when}</th><th>{t.code}</th><th>{t.customer}</th></tr>} rows={found.data?.publications.map((p) => (
      <tr key={p.id}>
        <td className="nowrap a3">{f.time(p.created_at)}</td>
        <td className="a1 mono">{p.voucher ? <Link to="/codes/$id" params={{ id: p.voucher.id }}>{p.voucher.code}</Link> : t.o.codesText(p.vouchers_id.length)}</td>
        <td className="a2">{p.customer.name || p.customer.source_id || p.customer_id}</td>
      </tr>
    ))} />
  )
}

export function Declines({ campaign }: { campaign: Campaign }) {
  const { t } = useText()
  const f = useFormat()
  const reason = useReason()
  const conditions = useConditions()
  const place = useLocationName()
  const rule = (r: { validation_rule_id?: string; created_at: string }) => conditions.asOf(r.validation_rule_id, r.created_at)
  const earlier = Boolean(useQuery(refusals.counts(campaign.id)).data?.data.length)
  const found = useQuery({ ...refusals.list(usePage(campaign.id)), placeholderData: keepPreviousData })
  return (
    <>
      <DeclineReasons campaign={campaign} />
      <Section title={t.o.latestRefusals} aside={t.o.latestAside}>
        <TabList found={found} empty={earlier ? t.o.noneLately : t.nothingRefused} why={earlier ? t.o.noneLatelyWhy : ''} head={<tr><th>{t.when}</th><th>{t.code}</th><th>{t.result}</th></tr>} rows={found.data?.data.map((r, i) => (
          <tr key={`${r.request_id ?? ''} ${i}`}>
            <td className="nowrap a3">{f.time(r.created_at)}</td>
            <td className="a1 mono">{r.voucher_id ? <Link to="/codes/$id" params={{ id: r.voucher_id }}>…{r.code_last_four}</Link> : `…${r.code_last_four ?? ''}`}</td>
            <td className="a5">{reason(campaign, r).title}{place(r) && <span className="sub">{place(r)}</span>}{rule(r) && <span className="sub">{t.going.because.ruleThen(rule(r))}</span>}</td>
          </tr>
        ))} />
      </Section>
    </>
  )
}

/** Decline reasons, most frequent first. */
export function DeclineReasons({ campaign, linked }: { campaign: Campaign; linked?: boolean }) {
  const { t } = useText()
  const f = useFormat()
  const reason = useReason()
  const place = useSearch({ from: '/in/campaigns/$id' })
  const counts = useQuery(refusals.counts(campaign.id))
  const rows = byReason(counts.data?.data ?? [])
  const all = rows.reduce((sum, r) => sum + r.count, 0)
  const most = rows[0]?.count ?? 1
  return (
    <Section title={t.whyRefused} aside={linked && all > 0 ? <Link from="/campaigns/$id" to="." search={{ ...place, tab: 'refused' }}>{t.o.allRefusals(f.count(all))}</Link> : counts.data && t.sinceStart(f.time(Date.parse(counts.data.since) > Date.parse(campaign.created_at) ? counts.data.since : campaign.created_at))}>
      {counts.error && <Failed error={counts.error} again={() => void counts.refetch()} />}
      {counts.data && rows.length === 0 && <p className="dim pad">{campaign.automatic ? t.going.skipsUncounted : t.nothingRefused}</p>}
      {rows.length > 0 && campaign.updated_at && <SinceChange campaign={campaign.id} at={campaign.updated_at} all={all} />}
      <table className="why reasons"><tbody>
        {rows.map((r) => (
          <tr key={r.id}><td className="num">{f.count(r.count)}</td><td className="hide-s"><meter min={0} max={most} value={r.count} aria-hidden="true" /></td><td>{reason(campaign, r).title}<span className="sub">{reason(campaign, r).because}</span></td></tr>
        ))}
      </tbody></table>
    </Section>
  )
}

/** Counts declines since a change, if there were earlier ones. The minute of the change is excluded. */
function SinceChange({ campaign, at, all }: { campaign: string; at: string; all: number }) {
  const { t } = useText()
  const f = useFormat()
  const from = refusals.countedFrom(Date.parse(at))
  const counts = useQuery(refusals.counts(campaign, from))
  if (counts.error) return <Failed error={counts.error} again={() => void counts.refetch()} />
  const since = counts.data?.total ?? all
  return since < all && counts.dataUpdatedAt > Date.parse(from) && <p className="pad">{since === 0 ? t.o.noneSinceChange(f.near(at)) : t.o.sinceChange(f.near(at), f.count(since))}</p>
}
