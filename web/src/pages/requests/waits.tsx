import { useQuery } from '@tanstack/react-query'
import * as requests from '../../api/requests'
import { ActButton } from '../../confirm'
import { Note } from '../../parts'
import { useText } from '../../text'
import { useSubjects } from './shown'

/** The money that waits to be put on a card, as far as the viewer sees it. */
export function WaitsForCard({ card }: { card: string }) {
  const { t } = useText()
  const subjects = useSubjects()
  const waiting = useQuery(requests.all).data?.data.filter((r) => r.status === 'waiting' && r.about.id === card) ?? []
  return waiting.map((r) => <Note key={r.id} tone="warn" action={r.mine && <ActButton label={t.rq.takeBack} change={requests.withdraw(r.id)} />}><b>{t.rq.waitsForRelease(subjects(r))}</b> {t.rq.oneForACard}</Note>)
}
