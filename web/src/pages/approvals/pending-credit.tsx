import { useQuery } from '@tanstack/react-query'
import * as approvals from '../../api/approvals'
import { ActionButton } from '../../confirm'
import { useFormat } from '../../format'
import { Note } from '../../parts'
import { useText } from '../../text'
import { changeOf, useSubjects } from './describe'

/** Shows credit for a card that is awaiting approval. */
export function PendingCredit({ card, balance }: { card: string; /** The current balance. */ balance?: number | undefined }) {
  const { t } = useText()
  const f = useFormat()
  const subjects = useSubjects()
  const waiting = useQuery(approvals.all).data?.data.filter((r) => r.status === 'waiting' && r.about.id === card) ?? []
  return waiting.map((r) => <Note key={r.id} tone="warn" action={r.mine && <ActionButton label={t.rq.takeBack} change={approvals.withdraw(r.id)} />}><b>{t.rq.waitsForRelease(subjects(r))}</b> {balance === undefined || balance === changeOf(r, 'balance')?.before ? t.rq.oneForACard : t.rq.otherBalance(f.money(balance, r.currency))}</Note>)
}
