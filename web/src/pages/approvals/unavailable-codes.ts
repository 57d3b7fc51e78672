import { useQuery } from '@tanstack/react-query'
import type { Reservations } from '../../api/exports'
import * as approvals from '../../api/approvals'
import { useText } from '../../text'
import { usePeople } from './describe'

/** Explains why some of a campaign's codes are unavailable, or returns ''. */
export function useUnavailableCodes() {
  const { t } = useText()
  return (reservations: Reservations | undefined) => (reservations ? [reservations.kept_count > 0 && t.rq.inFiles(reservations.kept_count), reservations.taken_count > 0 && t.rq.areTaken(reservations.taken_count)].filter(Boolean).join(' ') : '')
}

/** Warns that reserving codes affects other pending requests. but is the request being decided. */
export function useWaitingForCodes(campaign: string, but?: string) {
  const { t } = useText()
  const people = usePeople()
  const waiting = useQuery(approvals.all).data?.data.filter((r) => r.kind === 'file' && r.status === 'waiting' && r.about.id === campaign && r.id !== but) ?? []
  const requesters = new Map(waiting.map((r) => [r.asked_by.id, r.asked_by]))
  return requesters.size > 0 ? t.rq.alsoAsked(people.all([...requesters.values()])) : ''
}
