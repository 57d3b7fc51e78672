import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import type { Voucher } from '../../api/client'
import * as codes from '../../api/codes'
import { useFormat } from '../../format'
import { Note, StatusBadge, type State } from '../../parts'
import { usePermission } from '../../session'
import { useText } from '../../text'
import { cardSuffix } from './names'
import type { Eligibility } from './eligibility'

/** Returns the transaction that moved a lost card's balance, if any. */
export function useReplacement(v: Voucher | undefined) {
  const may = usePermission()
  const ledger = useQuery({ ...codes.statement(v?.id ?? '', ''), enabled: v?.active === false && v.gift !== undefined && may('balances') })
  return v?.active === false ? ledger.data?.data.findLast(({ details: d }) => d.cause === 'REPLACEMENT' && d.balance.amount < 0) : undefined
}

/** A code's status. Only campaigns are "paused"; codes are disabled or replaced. */
export function CodeState({ v, state, word, prospect }: { v: Voucher; state: State; word?: string | undefined; prospect?: Eligibility | undefined }) {
  const { t } = useText()
  const replaced = useReplacement(v)
  if (prospect?.refusals.length) return <StatusBadge state="usedUp" word={t.rq.groups.refused} />
  if (state === 'running' && prospect?.waits.length) return <StatusBadge state="scheduled" word={t.rq.later} />
  return <StatusBadge state={state} word={word ?? (replaced ? t.lost.replaced : state === 'paused' && v.active === false ? t.story.off : undefined)} />
}

/** Links to a lost card's replacement. */
export function Replaced({ voucher }: { voucher: string }) {
  const { t } = useText()
  const f = useFormat()
  const lost = useQuery(codes.one(voucher)).data
  const entry = useReplacement(lost)
  const id = entry?.details.other_voucher?.id ?? ''
  const next = useQuery({ ...codes.one(id), enabled: id !== '' }).data
  if (!entry) return null
  return (
    <Note>
      {t.lost.reported(f.day(entry.created_at), f.money(-entry.details.balance.amount, lost?.gift?.currency))}{' '}
      {next && <><Link to="/codes/$id" params={{ id }}>{t.story.card(cardSuffix(id, next.code))}</Link>. {t.tried.cardHas(f.money(next.gift?.balance, next.gift?.currency))}</>}
    </Note>
  )
}
