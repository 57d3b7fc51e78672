import { useQuery } from '@tanstack/react-query'
import * as exports from '../../api/exports'
import type { components } from '../../api/schema'
import { useFormat } from '../../format'
import { Failed, Note } from '../../parts'
import { useText } from '../../text'

/** Counts the codes that an edit affects, including assigned and exported ones. */
export function AffectedCodes({ found: { campaign_id: id, codes, cost }, gone }: { found: components['schemas']['Preflight']; gone: boolean }) {
  const { t } = useText()
  const f = useFormat()
  const reservations = useQuery({ ...exports.reservations(id), enabled: codes.count > 0, staleTime: 0 })
  const files = reservations.data?.files.filter((file) => file.codes_count > 0) ?? []
  const inFiles = files.reduce((sum, file) => sum + file.codes_count, 0)
  const isOut = inFiles + codes.held_count > 0
  const each = cost.each_amount ?? 0
  const covered = !gone && cost.bound === 'budget' && each > 0 ? Math.floor(Math.max(0, (cost.most_amount ?? 0) - cost.spent_amount) / each) : Infinity
  const messages = [
    ...files.map((file) => (file.purpose ? t.plan.inFile(file.codes_count, file.purpose) : t.plan.inFileOf(file.codes_count, f.day(file.created_at)))),
    isOut && t.plan.holdsForThem, covered < inFiles + codes.held_count && t.plan.leftCovers(covered, f.money(each, cost.currency)), t.o.keepsTerms,
  ]
  return (
    <>
      <Note tone={isOut ? 'warn' : 'plain'}><b>{t.o.touches(codes.count)}{codes.held_count > 0 && `, ${t.o.touchesHeld(codes.held_count)}`}.</b> {messages.filter(Boolean).join(' ')}</Note>
      {reservations.error && <Failed error={reservations.error} again={() => void reservations.refetch()} />}
    </>
  )
}
