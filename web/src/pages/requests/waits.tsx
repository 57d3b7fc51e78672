import { useQuery } from '@tanstack/react-query'
import * as requests from '../../api/requests'
import { ActButton } from '../../confirm'
import { useFormat } from '../../format'
import { Note } from '../../parts'
import { useText } from '../../text'
import { changeOf, useSubjects } from './shown'

/** The money that waits to be put on a card, as far as the viewer sees it. */
export function WaitsForCard({ card, balance }: { card: string; /** What it has now. */ balance?: number | undefined }) {
  const { t } = useText()
  const f = useFormat()
  const subjects = useSubjects()
  const waiting = useQuery(requests.all).data?.data.filter((r) => r.status === 'waiting' && r.about.id === card) ?? []
  return waiting.map((r) => <Note key={r.id} tone="warn" action={r.mine && <ActButton label={t.rq.takeBack} change={requests.withdraw(r.id)} />}><b>{t.rq.waitsForRelease(subjects(r))}</b> {balance === undefined || balance === changeOf(r, 'balance')?.before ? t.rq.oneForACard : t.rq.otherBalance(f.money(balance, r.currency))}</Note>)
}
