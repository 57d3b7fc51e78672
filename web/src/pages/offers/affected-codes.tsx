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
  const kept = useQuery({ ...exports.reservations(id), enabled: codes.count > 0, staleTime: 0 })
  const files = kept.data?.files.filter((one) => one.codes_count > 0) ?? []
  const inFiles = files.reduce((sum, one) => sum + one.codes_count, 0)
  const isOut = inFiles + codes.held_count > 0
  const each = cost.each_amount ?? 0
  const covered = !gone && cost.bound === 'budget' && each > 0 ? Math.floor(Math.max(0, (cost.most_amount ?? 0) - cost.spent_amount) / each) : Infinity
  const said = [
    ...files.map((one) => (one.purpose ? t.plan.inFile(one.codes_count, one.purpose) : t.plan.inFileOf(one.codes_count, f.day(one.created_at)))),
    isOut && t.plan.holdsForThem, covered < inFiles + codes.held_count && t.plan.leftCovers(covered, f.money(each, cost.currency)), t.o.keepsTerms,
  ]
  return (
    <>
      <Note tone={isOut ? 'warn' : 'plain'}><b>{t.o.touches(codes.count)}{codes.held_count > 0 && `, ${t.o.touchesHeld(codes.held_count)}`}.</b> {said.filter(Boolean).join(' ')}</Note>
      {kept.error && <Failed error={kept.error} again={() => void kept.refetch()} />}
    </>
  )
}
