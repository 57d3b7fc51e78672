import { useQuery } from '@tanstack/react-query'
import type { Reservations } from '../../api/exports'
import * as approvals from '../../api/approvals'
import { useText } from '../../text'
import { usePeople } from './describe'

/** Where the codes of a campaign are that are not free. Empty if all are. */
export function useUnavailableCodes() {
  const { t } = useText()
  return (kept: Reservations | undefined) => (kept ? [kept.kept_count > 0 && t.rq.inFiles(kept.kept_count), kept.taken_count > 0 && t.rq.areTaken(kept.taken_count)].filter(Boolean).join(' ') : '')
}

/** A warning for who keeps the free codes of a campaign while others have asked for them. but is the request that she answers. */
export function useWaitingForCodes(campaign: string, but?: string) {
  const { t } = useText()
  const people = usePeople()
  const waiting = useQuery(approvals.all).data?.data.filter((r) => r.kind === 'file' && r.status === 'waiting' && r.about.id === campaign && r.id !== but) ?? []
  const askers = new Map(waiting.map((r) => [r.asked_by.id, r.asked_by]))
  return askers.size > 0 ? t.rq.alsoAsked(people.all([...askers.values()])) : ''
}
