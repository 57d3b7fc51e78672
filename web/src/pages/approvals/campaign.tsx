import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import * as approvals from '../../api/approvals'
import type { Approval } from '../../api/approvals'
import { Note } from '../../parts'
import { useServerMessage } from '../../server-message'
import { useProject } from '../../session'
import { useText } from '../../text'
import { useFulfilled } from './fulfilled'
import { useOutdates } from './outdates'
import { isResubmitted, nameOf, outdatedBy, useSubjects } from './describe'

/** How long notices, such as for a lapsed request, remain visible. */
export const noticeMillis = 3 * 24 * 3600 * 1000

/** Returns recently lapsed campaign requests that were not resubmitted. */
export function useLapsed(): Approval[] {
  const { data, dataUpdatedAt } = useQuery(approvals.all)
  const all = data?.data ?? []
  return all.filter((r) => r.about.type === 'campaign' && r.kind !== 'file' && ['declined', 'stale', 'failed', 'expired'].includes(r.status) &&
    dataUpdatedAt - Date.parse(r.decided_at ?? r.created_at) < noticeMillis && !isResubmitted(r, all))
}

/** Returns a campaign's visible pending requests and the user's latest lapsed one. */
export function useCampaignApprovals(): (campaign: string) => { waiting: Approval[]; lost: Approval | undefined } {
  const all = useQuery(approvals.all).data?.data ?? []
  const lost = useLapsed()
  return (campaign) => ({ waiting: all.filter((r) => r.about.id === campaign && r.kind !== 'file' && r.status === 'waiting'), lost: lost.find((r) => r.mine && r.about.id === campaign) })
}

export function useLapseReason() {
  const { t } = useText()
  const serverMessage = useServerMessage()
  return (r: Approval) => (r.status === 'stale' ? t.rq.staleWhy : r.status !== 'declined' ? serverMessage(r.answer) : r.answer ? t.rq.says(nameOf(r.decided_by), r.answer) : '')
}

/** Returns the confirmation texts for pausing and resuming. Either may be empty. */
export function useToggleWarning(campaign: string) {
  const { t } = useText()
  const outdates = useOutdates()(campaign)
  return useProject()?.releases.campaigns ? { off: `${t.rq.goingOnWaits} ${outdates}`, on: '' } : { off: outdates, on: outdates }
}

/** Returns the start and resume labels used when approval is required. */
export function useApprovalLabels() {
  const { t } = useText()
  return useProject()?.releases.campaigns ? t.rq.asking : undefined
}

/** Shows the status of a campaign's requests, except but, which the page shows elsewhere. */
export function CampaignApprovals({ campaign, but }: { campaign: string; but?: Approval | undefined }) {
  const { t } = useText()
  const reason = useLapseReason()
  const subjects = useSubjects()
  const { waiting: all, lost } = useCampaignApprovals()(campaign)
  const waiting = all.filter((r) => r.id !== but?.id)
  const met = useFulfilled(lost)
  const more = <Link className="nowrap" to="/requests">{t.rq.toRequests}</Link>
  return (
    <>
      {waiting.length > 0 && <Note action={more}><b>{t.rq.waitsForRelease(subjects(...waiting))}</b> {outdatedBy(campaign, waiting).length > 0 && t.rq.changeOutdates}</Note>}
      {lost && met && <Note><b>{t.rq.cameTo(t.rq.met, subjects(lost))}</b> {met}</Note>}
      {lost && !met && <Note tone="warn" action={waiting.length === 0 && more}><b>{t.rq.cameTo(t.rq.states[lost.status], subjects(lost))}</b> {reason(lost)}</Note>}
    </>
  )
}
