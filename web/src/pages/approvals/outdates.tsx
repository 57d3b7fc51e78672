import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { RequestError } from '../../api/client'
import * as approvals from '../../api/approvals'
import { Note } from '../../parts'
import { useText } from '../../text'
import { nameOf, outdatedBy, useSubjects } from './describe'

/** Which waiting requests a change of some campaigns would outdate, as far as the viewer sees them. Nothing, if none. */
export function useOutdates() {
  const { t } = useText()
  const subjects = useSubjects()
  const all = useQuery({ ...approvals.all, staleTime: 0 }).data?.data ?? []
  return (...campaigns: string[]) => campaigns.flatMap((id) => outdatedBy(id, all))
    .map((r) => (r.mine ? t.rq.outdatesYours(subjects(r)) : t.rq.outdatesTheirs(nameOf(r.asked_by), subjects(r)))).join(' ')
}

/** Stands before the button of each form that changes campaigns. error is that of the form: the question for a release says it itself. */
export function Outdates({ campaigns, error }: { campaigns: string[]; error?: unknown }) {
  const { t } = useText()
  const said = useOutdates()(...campaigns)
  if (!said || (error instanceof RequestError && error.answer?.key === 'release_required')) return null
  return <Note tone="warn"><b>{said}</b> {t.rq.answerFirst} <Link to="/requests">{t.rq.toRequests}</Link></Note>
}
