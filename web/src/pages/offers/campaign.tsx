import { Button, Menu, Tabs } from '@mantine/core'
import { useMediaQuery } from '@mantine/hooks'
import { IconChevronDown } from '@tabler/icons-react'
import { useQuery } from '@tanstack/react-query'
import { Link, useNavigate, useParams, useSearch } from '@tanstack/react-router'
import { useActorLabel } from '../support/names'
import { CampaignTargets } from './campaign-targets'
import { useToggleCampaign } from './toggle'
import * as campaigns from '../../api/campaigns'
import type { Campaign as Shown } from '../../api/client'
import * as overview from '../../api/overview'
import type { components } from '../../api/schema'
import * as refusals from '../../api/refusals'
import { shortName } from '../../campaign-name'
import { ActionButton } from '../../confirm'
import { useFormat } from '../../format'
import { Failed, Note, PageHead, Section, stateOf, StatusBadge } from '../../parts'
import { usePermission } from '../../session'
import { useText } from '../../text'
import { InBranches } from '../branches/campaign'
import { isMoneyLimit, maximumOf } from '../branches/limit-scope'
import { usesOf } from '../live/budget'
import { useRemedy } from '../live/progress'
import { usePendingFix, useApprovalAlert, useCampaignProblem } from '../live/alerts'
import { useRelativeTime } from '../live/relative-time'
import { CampaignApprovals, useApprovalLabels, useToggleWarning } from '../approvals/campaign'
import { LoyaltyFigures, RewardFigures } from '../programs/figures'
import { ProgramSettings } from '../programs/settings'
import { Results } from '../promotions/results'
import { Tiers } from '../promotions/tiers'
import { useCountsSince } from './counts-since'
import { Settings } from './edit'
import { isPlain } from '../../offer-form/form'
import { History, LastChanges } from './history'
import { Codes, Assignments, Redemptions, Declines, DeclineReasons } from './lists'
import { isProgramCampaign } from '../../offer-form/offer-types'
import { useSharedCode } from './own-code'
import { CampaignActions, DeleteDraft } from './lifecycle'
import { ProgramTerms } from './program'
import { Raise } from './raise'
import { DayByDay } from './report'
import { cityOf } from './summary'
import { rulesOf, termsOf, useConditions, useDates, useOffer, useLocationsLabel } from './terms'
import './offers.css'

type Summary = components['schemas']['CampaignSummary']
type Usage = components['schemas']['LimitUsage']

export function Campaign() {
  const { t } = useText()
  const may = usePermission()
  const { id: campaignId } = useParams({ from: '/in/campaigns/$id' })
  const { tab, range, as } = useSearch({ from: '/in/campaigns/$id' })
  const navigate = useNavigate({ from: '/campaigns/$id' })
  const campaign = useQuery(campaigns.one(campaignId))
  const summary = useQuery({ ...campaigns.summary(campaignId), refetchInterval: 5000 })
  const before = useToggleWarning(campaign.data?.id ?? '')
  const asking = useApprovalLabels()
  const turn = useToggleCampaign()
  const pendingFixOf = usePendingFix()
  const { progress } = useProgress(campaignId)
  const c = campaign.data
  if (campaign.error) return <Failed error={campaign.error} again={() => void campaign.refetch()} />
  if (!c) return null
  const draft = c.creation_status === 'DRAFT'
  const tabs = [
    ['overview', t.o.overview, true], ['codes', t.codes, may('codes') && c.campaign_type !== 'PROMOTION'], ['redemptions', t.redemptions, may('redemptions')],
    ['refused', t.refused, may('redemptions')], ['given', t.o.handedOut, may('codes') && c.campaign_type !== 'PROMOTION'], ['history', t.o.history, may('audit', 'own')], ['settings', t.o.settings, true],
  ].filter(([, , shown]) => shown) as [string, string, boolean][]
  const show = (next: string) => navigate({ search: { range, as, tab: next, cursor: '' } })
  const open = (next: string) => void show(next)
  /** Moves focus so that screen readers announce the form. */
  const edit = async () => {
    await show('settings')
    document.querySelector<HTMLElement>('[role="tab"][id$="-settings"]')?.focus()
  }
  const at = tabs.some(([name]) => name === tab) ? tab : 'overview'
  return (
    <>
      <PageHead crumb={<Link to="/campaigns" search={{ q: '', page: 1 }}>{t.campaigns}</Link>} title={shortName(c.name)} state={<StatusBadge state={draft ? 'draft' : progress?.attention === 'used_up' ? 'usedUp' : stateOf(c)} word={c.archived ? t.wizard.archived : undefined} />}
        lead={<Lead c={c} />}>
        {['running', 'scheduled'].includes(stateOf(c)) && <Button variant="default" renderRoot={(props) => <Link to="/live/$id" params={{ id: c.id }} {...props} />}>{t.wizard.liveView}</Button>}
        {may('offers', 'change') && (
          <>
            {isPlain(c) && <Button variant="default" renderRoot={(props) => <Link to="/campaigns/new" search={{ step: 1, draft: '', from: campaignId }} {...props} />}>{t.o.clone}</Button>}
            {draft && isPlain(c) ? <Button renderRoot={(props) => <Link to="/campaigns/new" search={{ step: 6, draft: campaignId, from: '' }} {...props} />}>{t.o.goOn}</Button>
              : stateOf(c) === 'ended' && !draft ? null
              : c.active === false ? <ActionButton label={draft ? (asking?.start ?? t.o.startNow) : (asking?.goOn ?? t.resume)} question={before.on} change={turn(c, true)} /> : <ActionButton label={t.pause} question={`${t.pauseSure} ${before.off}`} change={turn(c, false)} />}
            {!draft && <Button variant="default" onClick={() => void edit()}>{t.o.edit}</Button>}
            {draft && <DeleteDraft id={c.id} name={c.name} />}
            <CampaignActions campaign={c} />
          </>
        )}
      </PageHead>
      {draft && isPlain(c) && may('offers', 'change') && <p className="dim pad">{t.o.draftShown}</p>}
      {!draft && stateOf(c) === 'paused' && <Paused campaign={c.id} />}
      <CampaignApprovals campaign={c.id} but={at === 'overview' && progress ? pendingFixOf(progress).waits : undefined} />
      <Tabs value={at} onChange={(next) => open(next ?? 'overview')} keepMounted={false} className="tabs">
        <TabRow label={shortName(c.name)} tabs={tabs} at={at} open={open} />
        <Tabs.Panel value="overview"><Attention campaign={c.id} open={open} />{tab === 'raise' && may('offers', 'change') && <Raising campaign={c.id} close={() => open('overview')} />}<Overview c={c} summary={summary.data} error={summary.error} toBranches={tab === 'branches'} /></Tabs.Panel>
        <Tabs.Panel value="codes"><Codes campaign={c} /></Tabs.Panel>
        <Tabs.Panel value="redemptions"><Redemptions campaign={campaignId} /></Tabs.Panel>
        <Tabs.Panel value="refused"><Declines campaign={c} /></Tabs.Panel>
        <Tabs.Panel value="given"><Assignments campaign={campaignId} /></Tabs.Panel>
        <Tabs.Panel value="history"><History campaign={c.id} /></Tabs.Panel>
        <Tabs.Panel value="settings">{c.campaign_type === 'PROMOTION' && <Tiers campaign={c} />}{isProgramCampaign(c) ? <ProgramSettings key={c.id} campaign={c} /> : <Settings campaign={c} />}</Tabs.Panel>
      </Tabs>
    </>
  )
}

/** How many tabs a phone has room for. */
const tabsOfPhone = 3

/** Tabs, with an overflow menu on phones. */
function TabRow({ label, tabs, at, open }: { label: string; tabs: [string, string, boolean][]; at: string; open: (tab: string) => void }) {
  const { t } = useText()
  const narrow = useMediaQuery('(max-width: 640px)', false, { getInitialValueInEffect: false })
  const beyond = tabs.findIndex(([name]) => name === at) >= tabsOfPhone
  const shown = tabs.filter(([name], i) => !narrow || name === at || i < tabsOfPhone - Number(beyond))
  return (
    <div className="tab-row">
      <Tabs.List aria-label={label}>{shown.map(([name, text]) => <Tabs.Tab key={name} value={name}>{text}</Tabs.Tab>)}</Tabs.List>
      {shown.length < tabs.length && (
        <Menu position="bottom-end" withInitialFocusPlaceholder={false}>
          <Menu.Target><button type="button">{t.o.moreTabs}<IconChevronDown size={14} aria-hidden="true" /></button></Menu.Target>
          <Menu.Dropdown>{tabs.filter((one) => !shown.includes(one)).map(([name, text]) => <Menu.Item key={name} onClick={() => open(name)}>{text}</Menu.Item>)}</Menu.Dropdown>
        </Menu>
      )}
    </div>
  )
}

function useProgress(campaign: string, how?: { staleTime: number }) {
  const found = useQuery({ ...overview.ofCampaign(campaign, 'running'), ...how })
  return { found, progress: found.data?.data.find((one) => one.campaign.id === campaign) }
}

/** Summarizes the benefit, products, eligibility, locations and dates. */
function Lead({ c }: { c: Shown }) {
  const { t } = useText()
  const f = useFormat()
  const offer = useOffer()
  const conditions = useConditions()
  const places = useLocationsLabel(c)
  const isAhead = c.creation_status === 'DRAFT' || Date.parse(c.start_date ?? '') > Date.now()
  const dates = useDates()(isAhead ? c.start_date : undefined, c.expiration_date)
  if (conditions.isPending(rulesOf(c))) return '…'
  const channel = c.campaign_type === 'PROMOTION' && (c.in_store ? t.wizard.alsoInStores : !places && t.wizard.onlineOnly)
  const terms = [offer(c), conditions.of(rulesOf(c)), channel, c.exclusive && t.o.s.alone, places, isAhead && c.vouchers_count > 1 && t.plan.codes(c.vouchers_count), dates && t.o.s.inZone(dates, cityOf(f.zone))].filter(Boolean).join(', ')
  return [terms && `${terms}.`, c.description].filter(Boolean).join(' ')
}

function Paused({ campaign }: { campaign: string }) {
  const { t } = useText()
  const f = useFormat()
  const doneBy = useActorLabel()
  const found = useQuery(overview.ofCampaign(campaign, 'paused'))
  const p = found.data?.data.find((one) => one.campaign.id === campaign)
  if (found.error) return <Failed error={found.error} again={() => void found.refetch()} />
  if (!p?.paused_at) return null
  const [by, when] = [doneBy(p.paused_by), f.near(p.paused_at)]
  return <Note><b>{by ? t.plan.pausedBy(when, by) : t.plan.pausedAt(when)}</b> {t.going.pausedHow}.</Note>
}

/** The campaign's main problem and an action to fix it. */
function Attention({ campaign, open }: { campaign: string; open: (tab: string) => void }) {
  const may = usePermission()
  const problemOf = useCampaignProblem()
  const remedy = useRemedy()
  const pendingFixOf = usePendingFix()
  const asked = useApprovalAlert()
  const { found, progress: p } = useProgress(campaign)
  if (found.error) return <Failed error={found.error} again={() => void found.refetch()} />
  if (!p?.attention) return null
  const { waits } = pendingFixOf(p)
  const { head, more } = problemOf(p, p.attention, waits !== undefined)
  const { label, tab } = remedy(p)
  const action = waits ? <Button component={Link} to="/requests" variant={waits.may_decide ? 'filled' : 'default'}>{asked(waits).label}</Button>
    : (tab === 'refused' ? may('redemptions') : may('offers', 'change')) && <Button onClick={() => open(tab)}>{label}</Button>
  return <Note tone="warn" action={action}><b>{head}</b> {more} {waits && asked(waits).asks}</Note>
}

/** Opens with fresh data, and stays open if another user fixes the campaign. */
function Raising({ campaign, close }: { campaign: string; close: () => void }) {
  const { found, progress } = useProgress(campaign, { staleTime: 0 })
  const read = async () => (await found.refetch({ throwOnError: true })).data?.data.find((one) => one.campaign.id === campaign)
  return progress && found.isFetchedAfterMount && <Raise of={progress} read={read} close={close} />
}

function Overview({ c, summary: s, error, toBranches }: { c: Shown; summary: Summary | undefined; error: unknown; toBranches: boolean }) {
  const { t } = useText()
  const may = usePermission()
  const limits = s?.limits ?? []
  const since = useCountsSince(c)
  return (
    <>
      {error !== null && <Failed error={error} />}
      {c.codes_warning && <Note tone="warn">{t.o.guessShort}</Note>}
      <div className="cols campaign">
        <div>
          <KeyFigures c={c} summary={s} />
          {isProgramCampaign(c) && <RewardFigures program={c} />}
          <DayByDay campaign={c} />
          {may('redemptions') && <DeclineReasons campaign={c} linked />}
        </div>
        <div>
          <ProgramTerms campaign={c} />
          {limits.filter(isMoneyLimit).map((l, i) => <Budget key={i} limit={l} since={since(l)} />)}
          <Terms c={c} uses={limits.filter((l) => !isMoneyLimit(l))} codes={s?.vouchers.total} />
          <CampaignTargets key={c.id} campaign={c} />
          <InBranches campaign={c} sought={toBranches} />
          {may('audit', 'own') && <LastChanges campaign={c.id} />}
        </div>
      </div>
    </>
  )
}

function KeyFigures({ c, summary }: { c: Shown; summary: Summary | undefined }) {
  if (c.campaign_type === 'LOYALTY_PROGRAM') return <LoyaltyFigures totals={summary?.loyalty} />
  if (c.campaign_type === 'PROMOTION') return <Results campaignId={c.id} />

  return <Figures c={c} summary={summary} />
}

/** Matches the chart: gross redemptions, and amounts net of refunds. */
function Figures({ c, summary: s }: { c: Shown; summary: Summary | undefined }) {
  const { t } = useText()
  const f = useFormat()
  const reads = usePermission()('redemptions')
  const refused = useQuery({ ...refusals.counts(c.id), enabled: reads }).data?.data.reduce((sum, one) => sum + one.count, 0)
  const r = s?.redemptions
  const cards = c.voucher?.gift
  const back = r?.total_rolled_back ?? 0
  const others = r?.other_currencies_count ?? 0
  const returned = back > 0 && <small>{t.o.afterReturns}</small>
  return (
    <section aria-labelledby="figures">
      <h2 id="figures" className="since">{t.o.sinceItBegan}</h2>
      <dl className="figs">
        <div><dt>{t.o.sums.redeemed_count}</dt><dd>{r ? f.count(r.total_succeeded) : '…'}{back > 0 && <small>{t.o.usesAndBack(s ? usesOf(s) : 0, f.count(back))}</small>}</dd></div>
        <div><dt>{cards ? t.takenOffCards : t.discountGiven}</dt><dd>{r ? f.money(cards ? r.total_gift_amount : r.total_discount_amount, cards?.currency) : '…'}{(r?.other_gift_amounts ?? []).map((o) => ` + ${f.money(o.redeemed_amount, o.currency)}`)}{returned}</dd></div>
        <div><dt>{t.ordersWith}</dt><dd>{r ? f.money(r.total_order_amount) : '…'}{returned}{others > 0 && <small>{t.otherMoneyOrders(others)}</small>}</dd></div>
        {reads && <div><dt>{t.refused}</dt><dd>{refused === undefined ? '…' : f.count(refused)}{r && refused ? <small>{t.o.ofTries(f.percent(Math.round((100 * refused) / (refused + r.total_succeeded))))}</small> : null}</dd></div>}
      </dl>
    </section>
  )
}

/** Spent, reserved and remaining add up to the budget. */
function Budget({ limit: l, since }: { limit: Usage; since: string }) {
  const { t } = useText()
  const f = useFormat()
  const most = l.discount_amount ?? l.gift_amount ?? l.order_amount ?? 0
  const part = (n: number) => ({ width: `${Math.min(100, (100 * n) / most)}%` })
  return (
    <Section title={t.o.budgetTitle} aside={<>{f.money(most)}{l.period && ` ${t.o.periods[l.period]}`}</>}>
      <div className="limit-bar" aria-hidden="true"><i style={part(l.used)} /><i className="reserved" style={part(l.locked)} /></div>
      <dl className="sums">
        <div><dt><i className="key" />{t.o.spent}</dt><dd>{f.money(l.used)}</dd></div>
        <div><dt><i className="key reserved" />{t.o.reserved}</dt><dd>{f.money(l.locked)}</dd></div>
        <div><dt><i className="key free" />{t.o.free}</dt><dd className="strong">{f.money(Math.max(0, most - l.used - l.locked))}</dd></div>
      </dl>
      {l.used_up && l.used < most && <p className="sub urgent">{t.br.tooLittle(f.money(most - l.used))}</p>}
      {l.all_reserved && <p className="sub urgent">{t.going.tooLittleReserved}</p>}
      {since && <p className="sub">{since}</p>}
    </Section>
  )
}

function Terms({ c, uses, codes }: { c: Shown; uses: Usage[]; codes: number | undefined }) {
  const { t } = useText()
  const f = useFormat()
  const near = useRelativeTime()
  const since = useCountsSince(c)
  const { shared, error } = useSharedCode(c)
  const limits = c.voucher?.redemption
  const person = limits?.per_customer ?? c.limits?.find((l) => l.scope === 'per_customer_per_campaign' && !l.period && l.redemptions)?.redemptions
  const d = termsOf(c).discount
  const cap = d?.aggregated_amount_limit || (d?.effect === 'APPLY_TO_ORDER' && d.amount_limit)
  return (
    <Section title={t.limits}>
      <dl className="sums">
        {uses.map((l, i) => <div key={i}><dt>{l.units ? t.wizard.unitsSold : l.customers ? t.wizard.customers : t.going.uses}</dt><dd>{f.count(l.used)} {t.going.of(f.count(maximumOf(l)))}{l.period && ` ${t.o.periods[l.period]}`}{l.locked > 0 && <span className="sub">{t.reserved} {f.count(l.locked)}</span>}{since(l) && <span className="sub">{since(l)}</span>}</dd></div>)}
        {c.voucher && <div><dt>{t.usesCode}</dt><dd>{limits?.quantity == null ? t.unlimited : t.uses(limits.quantity)}{c.vouchers_count > 1 && <span className="sub">{t.going.unlessOwn}</span>}</dd></div>}
        {cap ? <div><dt>{t.o.eachOrder}</dt><dd>{t.atMost(f.money(cap, d?.currency))}</dd></div> : null}
        <div><dt>{t.usesCustomer}</dt><dd>{person == null ? t.unlimited : t.uses(person)}</dd></div>
        {c.start_date && <div><dt>{t.starts}</dt><dd>{near.start(c.start_date)}</dd></div>}
        <div><dt>{t.ends}</dt><dd>{c.expiration_date ? near.end(c.expiration_date, true) : t.noEnd}</dd></div>
        {c.voucher && !shared && <div><dt>{t.codesMade}</dt><dd>{f.count(codes)}</dd></div>}
        {shared && <div><dt>{t.code}</dt><dd className="code"><Link to="/codes/$id" params={{ id: shared.id }} className="mono">{shared.code}</Link></dd></div>}
      </dl>
      {error && <Failed error={error} />}
    </Section>
  )
}
