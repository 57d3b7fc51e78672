import { useQuery } from '@tanstack/react-query'
import type { ReactNode } from 'react'
import * as campaigns from '../../api/campaigns'
import * as cards from '../../api/codes'
import * as overview from '../../api/overview'
import type { Approval } from '../../api/approvals'
import { useFormat } from '../../format'
import { Failed } from '../../parts'
import { usePermission } from '../../session'
import { useText } from '../../text'
import { useRelativeTime } from '../live/relative-time'
import { useOnlyCode } from '../offers/own-code'
import { StoredPlan } from '../promotions/plan-preview'
import { useNames } from '../support/orders'
import { CustomerLink } from '../support/parts'
import { BeforeAfter } from './before-after'
import { productSummaries, useRequestedProducts } from './collection-products'
import { useExportCodes } from './export-count'
import { useFieldValue } from './field-value'
import { useMultiUseWarning } from './multi-use'
import { listsParts, OfferParts } from './offer-parts'
import { TargetChanges } from './target-changes'
import { useUnavailableCodes, useWaitingForCodes } from './unavailable-codes'
import { changeOf, resumes, isBulkChange, nameOf, starts } from './describe'

/** Formats the values of a request's fields. */
function useValue(r: Approval) {
  const { t } = useText()
  const hasLimits = Boolean(changeOf(r, 'limits'))
  const today = useQuery({ ...campaigns.one(r.about.id ?? ''), enabled: hasLimits && Boolean(r.about.id) }).data
  const everywhere = changeOf(r, 'branches') ? changeOf(r, 'branches')?.after === undefined : !today?.branch_ids?.length
  const format = useFieldValue({ currency: r.currency, hasLimits, everywhere })

  return (field: string, value: unknown): string => {
    if (value === undefined && isBulkChange(r)) return t.rq.asItsCampaign
    if (value === 'as_before' && isBulkChange(r)) return t.rq.asBefore

    return format(field, value)
  }
}

const Line = ({ name, children }: { name: string; children: ReactNode }) => <div><dt>{name}</dt><dd>{children}</dd></div>

/** Fields that describe a change, and so have no previous value. */
const withoutPrevious = ['tier', 'rule', 'goodwill', 'reason', 'collection', 'segment', 'members', 'deleted', 'campaigns', 'more_campaigns', ...productSummaries]

const order = ['job', 'undoes', 'tier', 'discount', 'gift_amount', 'budget', 'start_date', 'expiration_date']
const place = (field: string) => (order.includes(field) ? order.indexOf(field) : order.length)

/** A request's changes and their consequences. */
export function Facts({ request: r }: { request: Approval }) {
  const { t } = useText()
  const f = useFormat()
  const value = useValue(r)
  const listedInFull = useRequestedProducts(r).data ? productSummaries : []
  const campaign = r.about.type === 'campaign' && r.about.id ? r.about.id : ''
  if (r.kind === 'file') return <FileFacts request={r} />
  if (r.about.type === 'promotion_plan' && r.about.id) return <StoredPlan id={r.about.id} />
  const whole = starts(r) || !r.about.id || Boolean(changeOf(r, 'job')) // no previous values
  const inTitle = (field: string) => (isBulkChange(r) ? ['job', 'active'].includes(field) : field === 'active' && starts(r))
  const plain = (c: Approval['changes'][number]) => whole && (['name', 'currency', 'time_zone'].includes(c.field) || inTitle(c.field) || (c.field === 'type' && c.after !== 'AUTO_UPDATE'))
  return (
    <dl className="sums">
      {r.changes.filter((c) => !plain(c) && !listsParts(c) && !listedInFull.includes(c.field)).sort((a, b) => place(a.field) - place(b.field)).map((c) => (
        <Line key={c.field} name={t.rq.fields[c.field] ?? c.field}>
          {whole || withoutPrevious.includes(c.field) ? <b>{value(c.field, c.after)}</b> : <BeforeAfter from={value(c.field, c.before)} to={value(c.field, c.after)} />}
        </Line>
      ))}
      <TargetChanges change={changeOf(r, 'discount')} />
      {starts(r) && !changeOf(r, 'start_date') && <Line name={t.starts}><b>{t.wizard.immediately}</b></Line>}
      {r.about.type === 'voucher' && r.about.id && <Holder card={r.about.id} />}
      <OfferParts changes={r.changes} currency={r.currency} />
      {r.about.type !== 'voucher' && Boolean(r.codes_count) && <Codes count={r.codes_count} campaign={starts(r) ? campaign : ''} />}
      {r.about.type !== 'voucher' && Boolean(r.money) && <Line name={t.rq.money}><b>{f.money(r.money, r.currency)}</b></Line>}
      {campaign && (starts(r) ? <MaximumCost name={t.rq.most} campaign={campaign} codes={r.codes_count} spent={resumes(r)} /> : changeOf(r, 'budget') && <RemainingBudget request={r} campaign={campaign} />)}
    </dl>
  )
}

function Holder({ card }: { card: string }) {
  const { t } = useText()
  const id = useQuery({ ...cards.one(card), enabled: usePermission()('code') }).data?.holder_id
  const customer = useNames([id])
  return id && <Line name={t.rq.whoseCard}><CustomerLink customer={customer(id)} /></Line>
}

function FileFacts({ request: r }: { request: Approval }) {
  const { t } = useText()
  const f = useFormat()
  const manyUses = useMultiUseWarning()
  const { found: { data: free, error, refetch }, count } = useExportCodes(r)
  const notFree = useUnavailableCodes()(free)
  const others = useWaitingForCodes(r.about.id ?? '', r.id)
  const asked = r.codes_count ?? 0
  const keeps = Boolean(changeOf(r, 'keep_codes')?.after)
  const singleUse = Boolean(changeOf(r, 'single_use_only'))
  const most = singleUse && free?.single_use ? free.single_use_most_amount : free?.free_most_amount
  if (count === 0) return <p className="outdates"><b>{t.rq.noneFree}</b> {notFree} {t.rq.askedWhen(asked)}</p>
  return (
    <>
      <dl className="sums">
        <Line name={t.rq.inFile}><b>{count === undefined ? '…' : t.rq.freeCodes(count)}</b></Line>
        <Line name={t.rq.mostOfFile}><b>{!free ? '…' : most === undefined ? t.rq.noBound : f.money(most, r.currency)}</b></Line>
        <Line name={t.rq.kept}>{keeps ? t.rq.keptYes : t.rq.keptNo}</Line>
        <Line name={t.rq.canLoad(nameOf(r.asked_by))}>{t.rq.forADay}</Line>
      </dl>
      {error && <Failed error={error} again={() => void refetch()} />}
      {count !== undefined && count !== asked && <p className="outdates">{t.rq.askedWhen(asked)} {count > asked && t.rq.moreThanAsked(nameOf(r.asked_by))}</p>}
      {keeps && others && <p className="outdates">{others}</p>}
      {free && manyUses(free) && (singleUse ? <p className="dim">{t.rq.manyLeftOut}</p> : <p className="outdates">{manyUses(free)}</p>)}
    </>
  )
}

/** Returns the spent and reserved part of a campaign's budget. */
function useUsage(campaign: string, enabled: boolean) {
  const limits = useQuery({ ...campaigns.summary(campaign), enabled }).data?.limits
  const budget = limits?.find((l) => l.scope === 'per_campaign' && !l.period && (l.discount_amount ?? l.gift_amount) !== undefined)
  return enabled && budget ? { taken: budget.used + budget.locked, of: budget.discount_amount ?? budget.gift_amount ?? 0 } : undefined
}

/** spent means that part of the budget is already used. */
function MaximumCost({ name, campaign, codes, spent = false }: { name: string; campaign: string; codes: number | undefined; spent?: boolean }) {
  const { t } = useText()
  const f = useFormat()
  const cost = useQuery(campaigns.preflight(campaign, codes ? { codes } : {})).data?.cost
  const budget = useUsage(campaign, spent)
  if (!cost || cost.most_amount === undefined) return <Line name={name}><b>{cost ? t.rq.noBound : '…'}</b></Line>
  if (!budget) return <Line name={spent ? t.rq.mostInAll : name}><b>{f.money(cost.most_amount, cost.currency)}</b></Line>
  return (
    <>
      <Line name={t.rq.spent}>{f.money(budget.taken, cost.currency)}</Line>
      <Line name={t.rq.mostStill}><b>{f.money(Math.max(0, Math.min(cost.most_amount, budget.of - budget.taken)), cost.currency)}</b></Line>
    </>
  )
}

/** The remaining budget, and how long it lasts at the recent rate. */
function RemainingBudget({ request: r, campaign }: { request: Approval; campaign: string }) {
  const { t } = useText()
  const f = useFormat()
  const near = useRelativeTime()
  const { before, after } = changeOf(r, 'budget') ?? {}
  const budget = useUsage(campaign, typeof before === 'number')
  const found = useQuery(overview.ofCampaign(campaign, 'running'))
  if (!budget) return null
  const free = (of: unknown) => (typeof of === 'number' ? Math.max(0, of - budget.taken) : Infinity)
  const money = (of: unknown) => (typeof of === 'number' ? f.money(free(of), r.currency) : t.rq.noBound)
  const going = found.data?.data.find((p) => p.campaign.id === campaign && p.budget?.limit === before)
  const { empty_at: empty, missing, used_up: usedUp } = going?.budget ?? {}
  const [now, end] = [found.dataUpdatedAt, going?.campaign.expiration_date]
  // An exhausted budget has no forecast date, but may have a shortfall.
  const pace = empty ? free(before) / (Date.parse(empty) - now) : missing && end ? (free(before) + missing) / (Date.parse(end) - now) : 0
  const lasts = (of: unknown) => {
    const at = now + free(of) / pace
    return end && at >= Date.parse(end) ? t.rq.itsEnd(near.end(end)) : at - now < forecastOf ? t.rq.untilAbout(near.about(at)) : t.rq.overAYear
  }
  return (
    <>
      <Line name={t.rq.free}><BeforeAfter from={money(before)} to={money(after)} /></Line>
      {pace > 0 && <Line name={t.rq.lasts}><BeforeAfter from={usedUp ? t.rq.usedUp : lasts(before)} to={lasts(after)} /></Line>}
    </>
  )
}

/** Forecasts beyond a year are not meaningful. */
const forecastOf = 365 * 24 * 3600 * 1000

/** Counts a request's codes. It names the only code of a campaign that starts, if the user may see it. */
function Codes({ count, campaign }: { count: number | undefined; campaign: string }) {
  const { t } = useText()
  const f = useFormat()
  const stored = useQuery({ ...campaigns.one(campaign), enabled: usePermission()('offers') && campaign !== '' && count === 1 })
  const { code } = useOnlyCode(stored.data)

  return <Line name={code ? t.code : t.rq.codes}><b>{code ?? f.count(count)}</b></Line>
}
