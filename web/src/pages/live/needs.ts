import { useQuery } from '@tanstack/react-query'
import * as beyond from '../../api/beyond-limit'
import * as mails from '../../api/mails'
import * as servers from '../../api/nodes'
import { every, type Progress } from '../../api/overview'
import * as requests from '../../api/requests'
import * as webhooks from '../../api/webhooks'
import { useFormat } from '../../format'
import { useMay, useProject, useSession } from '../../session'
import { useText } from '../../text'
import { isReady } from '../requests/files'
import { nameOf, useSubject } from '../requests/shown'
import { freeOf, tightest, useGoing, useNear, useRemedy } from './going'

/** Something that needs somebody. Where it is urgent, customers feel it now or soon. */
export type Need = { key: string; when: string; urgent?: boolean; what: string; why: string; who: string; label: string; to: string; search?: Record<string, string> }

/** What a campaign needs, as a line of the first page. */
export function useCampaignNeed() {
  const { t } = useText()
  const f = useFormat()
  const may = useMay()
  const { member } = useSession()
  const going = useGoing()
  const near = useNear()
  const remedy = useRemedy()
  const g = t.going
  return (p: Progress): Need[] => {
    if (!p.attention) return []
    const a = tightest(p)
    const write = a?.money ? f.money : f.count
    const free = a ? g.free(write(freeOf(a)), write(a.limit)) : ''
    const by = (at: string | undefined) => (at ? g.by(near.moment(Date.parse(at) - 1)) : g.now)
    const said = {
      used_up: { when: g.now, urgent: true, why: `${going(p)}. ${g.nowRefused}` },
      no_codes: { when: g.now, why: g.noCodesWhy },
      runs_out: { when: by(a?.empty_at), urgent: true, why: a?.empty_at ? `${going(p)}. ${free}` : free },
      refused: { when: g.timesAWeek(f.count(p.refused)), urgent: true, why: g.mostly(t.refusals[p.refused_key ?? ''] ?? g.otherReason) },
      few_codes: { when: g.now, why: `${going(p)}.` },
      ends_soon: { when: by(p.campaign.expiration_date), why: `${going(p)}. ${free}` },
    }[p.attention]
    const { label, tab } = may('offers', 'change') || p.attention === 'refused' ? remedy(p) : { label: g.see, tab: 'overview' }
    const who = !may('offers', 'change') ? g.marketing : member.role === 'marketer' ? g.you : g.youOrMarketing
    return [{ ...said, key: p.campaign.id, what: g.titles[p.attention](p.campaign.name), who, label, to: `/campaigns/${p.campaign.id}`, search: { tab } }]
  }
}

/** What needs somebody beside campaigns. Nothing is asked that the viewer may not read. */
export function useOtherNeeds() {
  const { t } = useText()
  const may = useMay()
  const near = useNear()
  const project = useProject()
  const g = t.going
  const when = (area: string) => ({ enabled: may(area), refetchInterval: every })
  const sold = useQuery({ ...beyond.list({ limit: 1, status: 'OPEN' }), ...when('redemptions') })
  const hooks = useQuery({ ...webhooks.of(project?.id ?? ''), ...when('access'), enabled: may('access') && project !== undefined })
  const letters = useQuery({ ...mails.queue, ...when('access') })
  const nodes = useQuery({ ...servers.all, ...when('nodes') })
  const handed = useQuery({ ...requests.all, enabled: may('offers', 'change') })
  const subject = useSubject()
  const since = (at: string) => g.since(near.moment(Date.parse(at)))
  const whoChanges = (area: string) => (may(area, 'change') ? g.you : g.admins)
  const needs: Need[] = []
  for (const n of nodes.data?.data ?? []) {
    const there = { when: g.now, urgent: true, who: g.operator, label: g.seeServers, to: '/servers' }
    if (servers.isUnwell(n)) needs.push({ ...there, key: `server ${n.name}`, what: g.server(n.name), why: g.serverWhy })
    if (n.backup_fails) needs.push({ ...there, key: `backup ${n.name}`, what: g.backup, why: g.backupWhy(n.name) })
  }
  for (const r of handed.data?.data ?? []) {
    const there = { key: r.id, who: g.you, label: g.seeRequests, to: '/requests', what: subject(r).join(' ').trim() }
    if (r.may_decide) needs.push({ ...there, when: since(r.created_at), why: g.requestWhy(nameOf(r.asked_by)) })
    if (isReady(r)) needs.push({ ...there, when: g.now, why: g.fileWhy(nameOf(r.decided_by)) })
  }
  for (const h of hooks.data?.data ?? []) {
    if (h.failing_since) needs.push({ key: h.id, when: since(h.failing_since), what: g.webhook(new URL(h.target_url).host), why: g.webhookWhy(h.waiting ?? 1), who: whoChanges('access'), label: g.seeWebhooks, to: '/webhooks', search: { hook: h.id } })
  }
  const failed = letters.data?.data.filter((m) => m.error).map((m) => m.created_at).sort() ?? []
  if (failed[0]) needs.push({ key: 'mails', when: since(failed[0]), what: g.mails(failed.length), why: g.mailsWhy, who: whoChanges('access'), label: g.seeMails, to: '/mail' })
  if (sold.data?.data.length) needs.push({ key: 'beyond', when: g.now, what: g.beyond(sold.data.total), why: g.beyondWhy, who: whoChanges('redemptions'), label: g.seeSales, to: '/sold-beyond-limit' })
  const asked = [sold, hooks, letters, nodes, handed]
  return { needs, loading: !project || asked.some((q) => q.isLoading), failed: asked.find((q) => q.error) }
}
