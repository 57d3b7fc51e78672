import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import * as requests from '../../api/requests'
import type { Request } from '../../api/requests'
import { Note } from '../../parts'
import { useSaid } from '../../said'
import { useProject } from '../../session'
import { useText } from '../../text'
import { nameOf, outdatedBy, useSubjects } from './shown'

/** For so long a campaign's page says that a request has come to nothing. */
const toldFor = 3 * 24 * 3600 * 1000

/** The requests to change a campaign, as far as the viewer sees them: those that wait, and her last one if it has come to nothing. */
export function useRequestsOf(): (campaign: string) => { waiting: Request[]; lost: Request | undefined } {
  const { data, dataUpdatedAt } = useQuery(requests.all)
  return (campaign) => {
    const all = data?.data.filter((r) => r.about.id === campaign && r.kind !== 'file') ?? []
    const last = all.find((r) => r.mine)
    const lost = last && ['declined', 'stale', 'failed', 'expired'].includes(last.status) && dataUpdatedAt - Date.parse(last.decided_at ?? last.created_at) < toldFor
    return { waiting: all.filter((r) => r.status === 'waiting'), lost: lost ? last : undefined }
  }
}

/** What a question before a pause has to add, if anything. */
export function useGoingOnWaits(): string {
  const { t } = useText()
  return useProject()?.releases.campaigns ? t.rq.goingOnWaits : ''
}

/** Says on the pages of a campaign where its requests stand. */
export function RequestsOf({ campaign }: { campaign: string }) {
  const { t } = useText()
  const said = useSaid()
  const subjects = useSubjects()
  const { waiting, lost } = useRequestsOf()(campaign)
  const more = <Link className="nowrap" to="/requests">{t.rq.toRequests}</Link>
  const why = (r: Request) => (r.status === 'stale' ? t.rq.staleWhy : r.status !== 'declined' ? said(r.answer) : r.answer ? t.rq.says(nameOf(r.decided_by), r.answer) : '')
  return (
    <>
      {waiting.length > 0 && <Note action={more}><b>{t.rq.waitsForRelease(subjects(...waiting))}</b> {outdatedBy(campaign, waiting).length > 0 && t.rq.changeOutdates}</Note>}
      {lost && <Note tone="warn" action={waiting.length === 0 && more}><b>{t.rq.cameTo(t.rq.states[lost.status], subjects(lost))}</b> {why(lost)}</Note>}
    </>
  )
}
