import { useQueries, useQuery } from '@tanstack/react-query'
import * as offlineRedemptions from '../../api/offline-redemptions'
import * as campaigns from '../../api/campaigns'
import * as mails from '../../api/mails'
import * as servers from '../../api/nodes'
import { campaigns as progressOf, ofCampaign, pollInterval, type Progress } from '../../api/overview'
import * as approvals from '../../api/approvals'
import * as webhooks from '../../api/webhooks'
import { shortName } from '../../campaign-name'
import { useMemberName } from '../../member-name'
import { useFormat } from '../../format'
import { usePermission, useProject, useSession } from '../../session'
import { useText } from '../../text'
import { unhandled } from '../../unhandled'
import { useReason } from '../offers/decline-reason'
import { isLoaded, isReady } from '../approvals/exports'
import { isFulfilled } from '../approvals/fulfilled'
import { noticeMillis, useLapsed, useCampaignApprovals, useLapseReason } from '../approvals/campaign'
import { changeOf, isRequester, isResubmitted, nameOf, starts, usePeople, useSubject, useSubjects } from '../approvals/describe'
import { remainingOf, raiseOf, tightest, useProgressSummary, useRemedy } from './progress'
import { useRelativeTime } from './relative-time'
import { useCampaignTitle } from './title'

/** An item that needs attention. Urgent ones affect customers now or soon. */
export type Alert = { key: string; when: string; urgent?: boolean; /** Customers are being declined. */ refuses?: boolean; what: string; why: string; who: string; label: string; to: string; search?: Record<string, string> }

/** Describes a campaign's problem. No amount is suggested if an increase is already pending. */
export function useCampaignProblem() {
  const { t } = useText()
  const f = useFormat()
  const going = useProgressSummary()
  const near = useRelativeTime()
  const reason = useReason()
  const g = t.going
  return (p: Progress, attention: NonNullable<Progress['attention']>, asked = false): { when: string; urgent?: boolean; refuses?: boolean; head: string; more: string } => {
    const a = tightest(p)
    const write = a?.money ? f.money : f.count
    const free = a ? g.free(write(remainingOf(a)), write(a.limit)) : ''
    const lasts = a?.missing && !asked ? (a.money ? g.lastsWith : g.lastsWithUses)(write(raiseOf(a.missing))) : ''
    const head = `${going(p)}.`
    switch (attention) {
      case 'used_up': return { when: g.now, urgent: true, refuses: true, head, more: [p.campaign.automatic ? g.nowSkipped : g.nowRefused, !asked && a?.used_up && remainingOf(a) > 0 && t.br.tooLittle(write(remainingOf(a))), lasts].filter(Boolean).join(' ') }
      case 'limit_refuses': return { when: g.now, urgent: true, refuses: true, head, more: [a?.used_up || a?.all_reserved ? g.nowRefused : g.largerRefused, lasts].filter(Boolean).join(' ') }
      case 'target_missing': return { when: g.now, urgent: true, head, more: g.targetMissingWhy }
      case 'no_codes': return { when: g.now, head, more: g.noCodesWhy }
      case 'codes_off': return { when: g.now, urgent: true, refuses: true, head, more: g.codesOffWhy }
      case 'runs_out': return { when: a?.empty_at ? g.by(near.about(Date.parse(a.empty_at))) : g.now, urgent: true, head, more: [lasts || free, a?.former_discount && g.formerPace].filter(Boolean).join(' ') }
      case 'refused': return { when: g.timesAWeek(f.count(p.refused)), urgent: true, head: g.refusedOften(f.count(p.refused)), more: g.mostly(reason(p.campaign, { key: p.refused_key ?? '', cause: p.refused_cause }).title) }
      case 'few_codes': return { when: g.now, head, more: '' }
      case 'ends_soon': return { when: g.by(near.end(p.campaign.expiration_date ?? '')), head, more: free }
      default: return unhandled(attention, { when: g.now, head, more: '' })
    }
  }
}

/** Finds a pending request that would fix a campaign's problem. */
export function usePendingFix() {
  const requestsOf = useCampaignApprovals()
  return (p: Progress) => {
    const fields = p.attention === 'ends_soon' ? ['expiration_date'] : p.attention === 'runs_out' || p.attention === 'used_up' || p.attention === 'limit_refuses' ? ['budget', 'limits'] : []
    const fixes = (r: approvals.Approval | undefined) => r !== undefined && fields.some((field) => changeOf(r, field))
    const { waiting, lost } = requestsOf(p.campaign.id)
    return { waits: waiting.find(fixes), declined: fixes(lost) && lost?.status === 'declined' ? lost : undefined }
  }
}

const neededAt = (p: Progress) => (p.attention === 'ends_soon' ? p.campaign.expiration_date : p.attention === 'limit_refuses' ? undefined : tightest(p)?.empty_at)

/** Returns a request's expiration if it precedes its campaign's deadline. */
function useLapses() {
  const { t } = useText()
  const near = useRelativeTime()
  return (r: approvals.Approval, end: string | undefined) => {
    const at = Date.parse(r.expires_at ?? '')
    return end && at < Date.parse(end) ? { at, words: t.going.by(near.moment(at)) } : undefined
  }
}

/** Returns decision deadlines for requests that a campaign depends on. */
export function useDeadlines(waiting: approvals.Approval[]) {
  const { t } = useText()
  const problemOf = useCampaignProblem()
  const pendingFixOf = usePendingFix()
  const lapses = useLapses()
  const ids = [...new Set(waiting.flatMap((r) => (r.about.type === 'campaign' && r.kind !== 'file' && r.about.id) || []))]
  const all = useQueries({ queries: ids.map((id) => ofCampaign(id, 'running')) }).flatMap((found) => found.data?.data ?? [])
  return (r: approvals.Approval) => {
    const p = all.find((one) => pendingFixOf(one).waits?.id === r.id)
    if (!p?.attention) return undefined
    const end = neededAt(p)
    return lapses(r, end) ?? { at: end ? Date.parse(end) : 0, words: p.attention === 'used_up' ? t.going.nowRefused : problemOf(p, p.attention).when }
  }
}

/** Describes a request for Home: requester, amount and reason. */
export function useApprovalAlert() {
  const { t } = useText()
  const f = useFormat()
  const near = useRelativeTime()
  const subject = useSubject()
  const people = usePeople()
  const approvers = useQuery(approvals.all).data?.deciders ?? []
  const g = t.going
  return (r: approvals.Approval): Alert & { asks: string } => {
    const { before, after } = changeOf(r, 'budget') ?? {}
    const more = r.kind === 'budget' && typeof before === 'number' && typeof after === 'number' && after > before ? f.money(after - before, r.currency) : ''
    const requester = people.asker(r)
    const asks = r.mine ? (more ? g.youAskMore(more) : g.youAsk) : more ? g.asksMore(requester, more) : r.kind === 'file' ? g.asksCodes(r.codes_count ?? 0, requester) : g.asks(requester)
    const others = people.oneOf(approvers.filter((one) => !isRequester(one, r)))
    return {
      key: r.id, to: '/requests', when: g.since(near.moment(Date.parse(r.created_at))),
      what: more && r.may_decide ? g.releaseMore(r.about.name ?? '') : subject(r).join(' ').trim(),
      asks, why: r.reason && !r.mine ? `${asks} ${g.quoted(r.reason)}` : asks,
      who: r.may_decide ? (others ? g.youOr(others) : g.you) : others || g.admins,
      label: !r.may_decide ? g.seeRequests : r.kind === 'file' ? g.lookAndGive : g.lookAndRelease,
    }
  }
}

/** Describes who can edit campaigns. */
export function useCampaignEditors() {
  const g = useText().t.going
  const { member } = useSession()
  return !usePermission()('offers', 'change') ? g.marketing : member.role === 'marketer' ? g.you : g.youOrMarketing
}

/** A campaign's alert on the home page. A pending request for the same change replaces it. */
export function useCampaignAlert() {
  const title = useCampaignTitle()
  const { t } = useText()
  const may = usePermission()
  const who = useCampaignEditors()
  const problemOf = useCampaignProblem()
  const remedy = useRemedy()
  const pendingFixOf = usePendingFix()
  const ofRequest = useApprovalAlert()
  const lapses = useLapses()
  const g = t.going
  return (p: Progress): Alert[] => {
    if (!p.attention) return []
    const { head, more, ...when } = problemOf(p, p.attention)
    const { waits, declined } = pendingFixOf(p)
    if (waits) {
      const asked = ofRequest(waits)
      return [{ ...asked, ...when, when: lapses(waits, neededAt(p))?.words ?? when.when, why: `${head} ${asked.why}` }]
    }
    const { label, tab } = may('offers', 'change') || p.attention === 'refused' ? remedy(p) : { label: g.see, tab: 'overview' }
    const why = [p.attention !== 'refused' && head, more, declined && g.declined(nameOf(declined.decided_by))].filter(Boolean).join(' ')
    return [{ ...when, why, key: p.campaign.id, what: (p.attention === 'used_up' && tightest(p)?.codes_closed ? g.noCodeWorks : g.titles[p.attention])(title(p.campaign)), who, label, to: `/campaigns/${p.campaign.id}`, search: { tab } }]
  }
}

/** How long users are reminded of their own pause. */
const ownPauseAlertMillis = 3600_000

/** Recently paused campaigns without a pending request. */
function usePausedAlerts() {
  const { t } = useText()
  const near = useRelativeTime()
  const { member } = useSession()
  const colleague = useMemberName()
  const who = useCampaignEditors()
  const requestsOf = useCampaignApprovals()
  const paused = useQuery({ ...progressOf({ state: 'paused', order: '-updated_at', limit: 50 }), enabled: usePermission()('offers', 'change') })
  const needs = (paused.data?.data ?? []).flatMap(({ campaign: c, paused_at: at, paused_by: by }): Alert[] => {
    if (!at || !by?.id || paused.dataUpdatedAt - Date.parse(at) > (by.id === member.id ? ownPauseAlertMillis : noticeMillis) || requestsOf(c.id).waiting.some(starts)) return []
    const name = colleague(by.id) || by.name
    return [{ key: `paused ${c.id}`, when: t.going.since(near.moment(Date.parse(at))), what: by.id === member.id ? t.going.youPaused(shortName(c.name)) : name ? t.going.pausedBy(name, shortName(c.name)) : t.going.wasPaused(shortName(c.name)), why: `${t.going.pausedHow}.`, who, label: t.going.see, to: `/campaigns/${c.id}` }]
  })
  return { needs, paused }
}

/** Lapsed requests: the user's own, and unrejected ones whose campaign is still inactive. */
function useLapsedAlerts(): Alert[] {
  const { t } = useText()
  const subjects = useSubjects()
  const why = useLapseReason()
  const lost = useLapsed().filter((r) => r.about.id && (r.mine || (starts(r) && r.status !== 'declined')))
  const found = useQueries({ queries: lost.map((r) => campaigns.one(r.about.id ?? '')) })
  return lost.flatMap((r, i) => {
    const c = found[i]?.data // undefined if deleted
    if (!c || isFulfilled(r, c) || (starts(r) && c.active !== false)) return []
    return [{
      key: r.id, when: t.going.now, urgent: starts(r) && r.status !== 'declined', what: t.rq.cameTo(t.rq.states[r.status], subjects(r)), why: [starts(r) && t.going.stillPaused, why(r) || (r.status === 'declined' && t.going.declined(nameOf(r.decided_by)))].filter(Boolean).join(' '),
      who: r.mine ? t.going.you : nameOf(r.asked_by), label: t.going.see, to: `/campaigns/${c.id}`,
    }]
  })
}

/** Alerts unrelated to campaigns. Queries only data that the user may read. */
export function useOtherAlerts() {
  const { t } = useText()
  const may = usePermission()
  const near = useRelativeTime()
  const project = useProject()
  const g = t.going
  const when = (area: string) => ({ enabled: may(area), refetchInterval: pollInterval })
  const sold = useQuery({ ...offlineRedemptions.list({ limit: 1, status: 'OPEN' }), ...when('redemptions') })
  const hooks = useQuery({ ...webhooks.of(project?.id ?? ''), ...when('access'), enabled: may('access') && project !== undefined })
  const letters = useQuery({ ...mails.queue, ...when('access') })
  const nodes = useQuery({ ...servers.all, ...when('nodes') })
  const handed = useQuery({ ...approvals.all, enabled: may('offers', 'change') })
  const ofRequest = useApprovalAlert()
  const lossReason = useLapseReason()
  const isLately = (r: approvals.Approval) => handed.dataUpdatedAt - Date.parse(r.decided_at ?? r.created_at) < noticeMillis
  const since = (at: string) => g.since(near.moment(Date.parse(at)))
  const whoChanges = (area: string) => (may(area, 'change') ? g.you : g.admins)
  const lost = useLapsedAlerts()
  const stopped = usePausedAlerts()
  const needs = [...lost, ...stopped.needs.filter((n) => !lost.some((one) => one.urgent && one.to === n.to))]
  for (const n of nodes.data?.data ?? []) {
    const there = { when: g.now, urgent: true, who: g.operator, label: g.seeServers, to: '/servers' }
    if (servers.isUnhealthy(n)) needs.push({ ...there, key: `server ${n.name}`, what: g.server(n.name), why: g.serverWhy })
    if (n.backup_fails) needs.push({ ...there, key: `backup ${n.name}`, what: g.backup, why: g.backupWhy(n.name) })
  }
  for (const r of handed.data?.data ?? []) {
    if (r.may_decide) needs.push(ofRequest(r))
    if (isLately(r) && r.mine && r.status === 'declined' && (r.kind === 'file' || r.about.type !== 'campaign' || !r.about.id) && !isResubmitted(r, handed.data?.data ?? [])) {
      needs.push({ ...ofRequest(r), when: since(r.decided_at ?? r.created_at), what: t.rq.cameTo(t.rq.states.declined, ofRequest(r).what), why: lossReason(r) || g.declined(nameOf(r.decided_by)), who: g.you })
    }
    if (isReady(r) && !isLoaded(r)) needs.push({ ...ofRequest(r), when: g.now, who: g.you, why: g.fileWhy(nameOf(r.decided_by)) })
  }
  for (const h of hooks.data?.data ?? []) {
    if (h.failing_since) needs.push({ key: h.id, when: since(h.failing_since), what: g.webhook(new URL(h.target_url).host), why: g.webhookWhy(h.waiting ?? 1), who: whoChanges('access'), label: g.seeWebhooks, to: '/webhooks', search: { hook: h.id } })
  }
  const failed = letters.data?.data.filter((m) => m.error).map((m) => m.created_at).sort() ?? []
  if (failed[0]) needs.push({ key: 'mails', when: since(failed[0]), what: g.mails(failed.length), why: g.mailsWhy, who: whoChanges('access'), label: g.seeMails, to: '/mail' })
  if (sold.data?.data.length) needs.push({ key: 'beyond', when: g.now, what: g.beyond(sold.data.total), why: g.beyondWhy, who: whoChanges('redemptions'), label: g.seeSales, to: '/sold-beyond-limit' })
  const asked = [sold, hooks, letters, nodes, handed, stopped.paused]
  return { needs, loading: !project || asked.some((q) => q.isLoading), failed: asked.find((q) => q.error) }
}
