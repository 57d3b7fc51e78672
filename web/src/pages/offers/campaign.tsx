import { Button, Tabs } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { Link, useNavigate, useParams, useSearch } from '@tanstack/react-router'
import * as campaigns from '../../api/campaigns'
import type { Campaign as Shown } from '../../api/client'
import * as overview from '../../api/overview'
import type { components } from '../../api/schema'
import { ActButton } from '../../confirm'
import { useFormat } from '../../format'
import { Failed, Note, PageHead, Section, stateOf, StateWord } from '../../parts'
import { useMay } from '../../session'
import { useText } from '../../text'
import { endOf } from '../../zone'
import { InBranches } from '../branches/campaign'
import { usesOf } from '../live/budget'
import { useCampaignNeed } from '../live/needs'
import { RequestsOf } from '../requests/of-campaign'
import { Settings } from './edit'
import { isPlain } from './form'
import { History, LastChanges } from './history'
import { Codes, HandedOut, Redemptions, Refused, WhyRefused } from './lists'
import { DayByDay } from './report'
import { cityOf, useWhen } from './sentence'
import { useConditions, useOffer } from './terms'
import './offers.css'

type Summary = components['schemas']['CampaignSummary']

export function Campaign() {
  const { t } = useText()
  const may = useMay()
  const { id: campaignId } = useParams({ from: '/in/campaigns/$id' })
  const { tab, range, as } = useSearch({ from: '/in/campaigns/$id' })
  const navigate = useNavigate({ from: '/campaigns/$id' })
  const campaign = useQuery(campaigns.one(campaignId))
  const summary = useQuery({ ...campaigns.summary(campaignId), refetchInterval: 5000 })
  const c = campaign.data
  if (campaign.error) return <Failed error={campaign.error} again={() => void campaign.refetch()} />
  if (!c) return null
  const draft = c.creation_status === 'DRAFT'
  const tabs = [
    ['overview', t.o.overview, true], ['codes', t.codes, may('codes') && c.campaign_type !== 'PROMOTION'], ['redemptions', t.redemptions, may('redemptions')],
    ['refused', t.refused, may('redemptions')], ['given', t.o.handedOut, may('codes') && c.campaign_type !== 'PROMOTION'], ['history', t.o.history, may('audit', 'own')], ['settings', t.o.settings, true],
  ].filter(([, , shown]) => shown) as [string, string, boolean][]
  const at = tabs.some(([name]) => name === tab) ? tab : 'overview'
  return (
    <>
      <PageHead crumb={<Link to="/campaigns" search={{ q: '', page: 1 }}>{t.campaigns}</Link>} title={c.name} state={<StateWord state={draft ? 'draft' : stateOf(c)} />}
        lead={<Lead c={c} />}>
        {may('offers', 'change') && (
          <>
            {isPlain(c) && <Button variant="default" renderRoot={(props) => <Link to="/campaigns/new" search={{ step: 1, draft: '', from: campaignId }} {...props} />}>{t.o.clone}</Button>}
            {draft && isPlain(c) ? <Button renderRoot={(props) => <Link to="/campaigns/new" search={{ step: 6, draft: campaignId, from: '' }} {...props} />}>{t.o.goOn}</Button>
              : c.active === false ? <ActButton label={draft ? t.o.startNow : t.resume} change={campaigns.turn(campaignId, true)} /> : <ActButton label={t.pause} question={t.pauseSure} change={campaigns.turn(campaignId, false)} />}
          </>
        )}
      </PageHead>
      <RequestsOf campaign={c.id} />
      <Tabs value={at} onChange={(next) => void navigate({ search: { range, as, tab: next ?? 'overview', cursor: '' } })} keepMounted={false} className="tabs">
        <Tabs.List aria-label={c.name}>{tabs.map(([name, label]) => <Tabs.Tab key={name} value={name}>{label}</Tabs.Tab>)}</Tabs.List>
        <Tabs.Panel value="overview"><Overview c={c} summary={summary.data} error={summary.error} /></Tabs.Panel>
        <Tabs.Panel value="codes"><Codes campaign={c} /></Tabs.Panel>
        <Tabs.Panel value="redemptions"><Redemptions campaign={campaignId} /></Tabs.Panel>
        <Tabs.Panel value="refused"><Refused campaign={c} /></Tabs.Panel>
        <Tabs.Panel value="given"><HandedOut campaign={campaignId} /></Tabs.Panel>
        <Tabs.Panel value="history"><History campaign={c.id} /></Tabs.Panel>
        <Tabs.Panel value="settings"><Settings campaign={c} /></Tabs.Panel>
      </Tabs>
    </>
  )
}

/** What it gives, on which products, to whom and until when. */
function Lead({ c }: { c: Shown }) {
  const { t } = useText()
  const f = useFormat()
  const when = useWhen()
  const offer = useOffer()
  const conditions = useConditions(c)
  const terms = [offer(c), conditions, c.expiration_date && t.o.s.until(when(endOf(c.expiration_date, f.zone)), cityOf(f.zone))].filter(Boolean).join(', ')
  return [terms && `${terms}.`, c.description].filter(Boolean).join(' ')
}

/** The one thing that is wrong, with the button that mends it. */
function Attention({ campaign }: { campaign: string }) {
  const needOf = useCampaignNeed()
  const found = useQuery(overview.campaigns({ search: campaign, state: 'running' }))
  const [need] = found.data?.data.filter((p) => p.campaign.id === campaign).flatMap(needOf) ?? []
  if (found.error) return <Failed error={found.error} again={() => void found.refetch()} />
  if (!need) return null
  const action = need.search?.['tab'] !== 'overview' && <Button renderRoot={(props) => <Link to={need.to} search={need.search} {...props} />}>{need.label}</Button>
  return <Note tone="warn" action={action}><b>{need.what}.</b> {need.why}</Note>
}

function Overview({ c, summary: s, error }: { c: Shown; summary: Summary | undefined; error: unknown }) {
  const { t } = useText()
  const f = useFormat()
  const may = useMay()
  const cards = c.voucher?.gift
  const others = s?.redemptions.other_currencies_count ?? 0
  const returned = s && s.redemptions.total_rolled_back > 0 && <small>{t.o.afterReturns}</small>
  return (
    <>
      {error !== null && <Failed error={error} />}
      <Attention campaign={c.id} />
      {c.codes_warning && <Note tone="warn">{t.o.guessShort}</Note>}
      <dl className="figs">
        <div><dt>{t.used}</dt><dd>{f.count(s && usesOf(s))}</dd></div>
        <div><dt>{t.rolledBack}</dt><dd>{f.count(s?.redemptions.total_rolled_back)}</dd></div>
        <div><dt>{cards ? t.takenOffCards : t.discountGiven}</dt><dd>{f.money(cards ? s?.redemptions.total_gift_amount : s?.redemptions.total_discount_amount, cards?.currency)}{(s?.redemptions.other_gift_amounts ?? []).map((o) => ` + ${f.money(o.redeemed_amount, o.currency)}`)}{returned}</dd></div>
        <div><dt>{t.ordersWith}</dt><dd>{f.money(s?.redemptions.total_order_amount)}{returned}{others > 0 && <small>{t.otherMoneyOrders(others)}</small>}</dd></div>
      </dl>
      <div className="cols">
        <div>
          <DayByDay campaign={c} />
          {may('redemptions') && <WhyRefused campaign={c} />}
        </div>
        <div>
          {(s?.limits ?? []).map((l, i) => <Budget key={i} limit={l} />)}
          <Terms c={c} codes={s?.vouchers.total} />
          <InBranches campaign={c} />
          {may('audit', 'own') && <LastChanges campaign={c.id} />}
        </div>
      </div>
    </>
  )
}

/** Used, reserved and free: they add up to the limit. */
function Budget({ limit: l }: { limit: components['schemas']['LimitUsage'] }) {
  const { t } = useText()
  const f = useFormat()
  const isCount = l.redemptions !== undefined
  const most = l.redemptions ?? l.discount_amount ?? l.gift_amount ?? l.order_amount ?? 0
  const shown = isCount ? f.count : f.money
  const free = Math.max(0, most - l.used - l.locked)
  const part = (n: number) => ({ width: `${Math.min(100, (100 * n) / most)}%` })
  return (
    <Section title={isCount ? t.o.usesInAll : t.o.budgetTitle} aside={<>{shown(most)}{l.period && ` ${t.o.periods[l.period]}`}</>}>
      <div className="limit-bar" aria-hidden="true"><i style={part(l.used)} /><i className="reserved" style={part(l.locked)} /></div>
      <dl className="sums">
        <div><dt>{isCount ? t.used : t.o.spent}</dt><dd>{shown(l.used)}</dd></div>
        <div><dt>{t.o.reserved}</dt><dd>{shown(l.locked)}</dd></div>
        <div><dt>{t.o.free}</dt><dd className="strong">{shown(free)}</dd></div>
      </dl>
    </Section>
  )
}

function Terms({ c, codes }: { c: Shown; codes: number | undefined }) {
  const { t } = useText()
  const f = useFormat()
  const when = useWhen()
  const limits = c.voucher?.redemption
  const person = limits?.per_customer ?? c.limits?.find((l) => l.scope === 'per_customer_per_campaign' && !l.period)?.redemptions
  return (
    <Section title={t.limits}>
      <dl className="sums">
        <div><dt>{t.starts}</dt><dd>{f.time(c.start_date) || '–'}</dd></div>
        <div><dt>{t.ends}</dt><dd>{c.expiration_date ? when(endOf(c.expiration_date, f.zone)) : t.noEnd}</dd></div>
        {c.voucher && <div><dt>{t.usesCode}</dt><dd>{limits?.quantity == null ? t.unlimited : t.uses(limits.quantity)}</dd></div>}
        <div><dt>{t.usesCustomer}</dt><dd>{person == null ? t.unlimited : t.uses(person)}</dd></div>
        {c.voucher && <div><dt>{t.codesMade}</dt><dd>{f.count(codes)}</dd></div>}
      </dl>
    </Section>
  )
}
