import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { RequestError } from '../../api/client'
import * as approvals from '../../api/approvals'
import { Note } from '../../parts'
import { useText } from '../../text'
import { nameOf, outdatedBy, useSubjects } from './describe'

/** Describes the visible pending requests that editing the campaigns would make stale. */
export function useOutdates() {
  const { t } = useText()
  const subjects = useSubjects()
  const all = useQuery({ ...approvals.all, staleTime: 0 }).data?.data ?? []
  return (...campaigns: string[]) => campaigns.flatMap((id) => outdatedBy(id, all))
    .map((r) => (r.mine ? t.rq.outdatesYours(subjects(r)) : t.rq.outdatesTheirs(nameOf(r.asked_by), subjects(r)))).join(' ')
}

/**
 * Precedes the submit button of campaign forms. Hidden if error prompts for approval, which has the
 * same warning.
 */
export function Outdates({ campaigns, error }: { campaigns: string[]; error?: unknown }) {
  const { t } = useText()
  const warning = useOutdates()(...campaigns)
  if (!warning || (error instanceof RequestError && error.answer?.key === 'release_required')) return null
  return <Note tone="warn"><b>{warning}</b> {t.rq.answerFirst} <Link to="/requests">{t.rq.toRequests}</Link></Note>
}
