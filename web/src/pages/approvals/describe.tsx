import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import * as approvals from '../../api/approvals'
import type { Approval } from '../../api/approvals'
import type { components } from '../../api/schema'
import { nameIn } from '../../api/promotion-plans'
import { shortName } from '../../campaign-name'
import { useFormat } from '../../format'
import { usePermission } from '../../session'
import { useText } from '../../text'

type Actor = components['schemas']['Actor']

export const changeOf = (r: Approval, field: string) => r.changes.find((c) => c.field === field)
export const nameOf = (actor: Actor | undefined) => actor?.name || actor?.id || ''
/** Reports whether actor made the request, directly or through an API key. */
export const isRequester = (actor: Actor, r: Approval) => actor.id === (r.asked_as ?? r.asked_by).id
export const starts = (r: Approval) => r.about.type === 'campaign' && changeOf(r, 'active')?.after === true && !changeOf(r, 'job')
export const resumes = (r: Approval) => starts(r) && changeOf(r, 'active')?.before === false
/** Reports whether r edits or deletes a list of codes, independently of their campaigns. */
export const isBulkChange = (r: Approval) => String(changeOf(r, 'job')?.after).startsWith('VOUCHERS.MATCHING')

/** Returns the budget increase if that is the request's only change. */
export function raiseOf(r: Approval): number | undefined {
  const { before, after } = changeOf(r, 'budget') ?? {}
  return r.changes.length === 1 && typeof before === 'number' && typeof after === 'number' && after > before ? after - before : undefined
}

/** Returns the pending requests that changing a campaign or card would make stale. */
export const outdatedBy = (campaign: string | undefined, all: Approval[]) =>
  all.filter((r) => campaign && r.about.id === campaign && r.status === 'waiting' && r.kind !== 'file' && !isBulkChange(r))

/** Names the part of a campaign that r changes: its start, one tier, or its other terms. */
export function partOf(r: Approval): string {
  const tier = changeOf(r, 'tier') ?? changeOf(r, 'enabled_tiers')
  if (tier) return JSON.stringify(tier.after)

  return starts(r) ? 'start' : 'terms'
}

/** Whether the server resubmits r after approving its requester's change to another part of the campaign. */
export const isResubmittable = (r: Approval) => !changeOf(r, 'job') && !changeOf(r, 'conditions')

export const areLinked = (a: Approval, b: Approval) => a.asked_by.id === b.asked_by.id && partOf(a) !== partOf(b) && [a, b].every(isResubmittable)

/** all is sorted newest first. */
export const isResubmitted = (r: Approval, all: Approval[]) =>
  all.slice(0, all.indexOf(r)).some((later) => later.about.id === r.about.id && partOf(later) === partOf(r) && r.changes.every((c) => starts(r) || changeOf(later, c.field)))

/** Formats actors' names and comments. */
export function usePeople() {
  const { t, locale } = useText()
  const list = (type: Intl.ListFormatType) => (people: Actor[]) => new Intl.ListFormat(locale, { type }).format(people.map(nameOf))
  const asker = ({ asked_by: by, asked_as: as }: Approval) => (by.type !== 'key' ? nameOf(by) : as ? t.going.theKeyOf(nameOf(by), nameOf(as)) : t.going.theKey(nameOf(by)))
  return { asker, all: list('conjunction'), oneOf: list('disjunction'), asked: (r: Approval) => (r.reason ? t.rq.says(asker(r), r.reason) : t.rq.asked(asker(r))) }
}

/** Describes an export's recipient, by export or reservation ID. Empty if no request is visible. */
export function useRecipient() {
  const { t } = useText()
  const all = useQuery(approvals.all).data?.data ?? []
  return (file: string) => {
    const given = all.find((r) => r.kind === 'file' && [r.result_id, r.kept_id].includes(file))
    return given ? t.rq.givenTo(nameOf(given.asked_by)) : ''
  }
}

/** Returns the action of a bulk change. */
function actionOf(r: Approval) {
  const active = changeOf(r, 'active')?.after
  if (changeOf(r, 'job')?.after === 'VOUCHERS.MATCHING_DELETE') return 'delete'
  if (typeof active === 'boolean') return active ? 'on' : 'off'
  return changeOf(r, 'undoes') ? 'undo' : 'change'
}

/** Returns the phrase that precedes the name of a request's subject. */
export function useSubject() {
  const { t } = useText()
  const f = useFormat()
  return (r: Approval): [words: string, name: string] => {
    const name = shortName(r.about.name ?? '')
    if (r.about.type === 'voucher') return r.about.id ? [t.rq.topUp(f.money(r.money, r.currency)), name] : [t.rq.newCard(f.money(r.money, r.currency)), name && `(${name})`]
    if (r.about.type === 'promotion_plan') return [t.promotionPlan.subject, nameIn(r)]
    if (isBulkChange(r)) return [t.rq.many[actionOf(r)](r.codes_count ?? 0), r.about.type === 'campaign' ? `(${name})` : '']
    if (r.about.type === 'project') return [r.kind === 'setting' ? t.rq.fewerReleases : (t.j.types[String(changeOf(r, 'job')?.after)] ?? t.rq.many.change(r.codes_count ?? 0)), '']
    if (starts(r)) return [resumes(r) ? t.rq.goOn : t.rq.start, name]
    return [raiseOf(r) ? t.rq.moreBudget : t.rq.kinds[r.kind], name]
  }
}

export function Subject({ request: r }: { request: Approval }) {
  const may = usePermission()
  const [words, name] = useSubject()(r)
  const { type, id } = r.about
  if (id && type === 'campaign' && may('offers')) return <>{words} <Link to="/campaigns/$id" params={{ id }} search={{ tab: r.kind === 'file' ? 'codes' : 'overview', range: '30d', as: 'chart', cursor: '' }}>{name}</Link></>
  if (id && type === 'promotion_plan' && may('offers')) return <>{name && words} <Link to="/promotions/plans/$id" params={{ id: r.result_id ?? id }}>{name || words}</Link></>
  if (id && type === 'voucher' && may('code')) return <>{words} <Link to="/codes/$id" params={{ id }}>{name}</Link></>
  return <>{words} {name}</>
}

/** Summarizes requests in one line. */
export function useSubjects() {
  const subject = useSubject()
  return (...some: Approval[]) => some.map((r) => subject(r).join(' ').trim()).join('; ')
}
