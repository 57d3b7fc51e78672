import type { Campaign } from '../../api/client'
import { useFormat } from '../../format'
import { Note } from '../../parts'
import { useText } from '../../text'
import { useLimitLabels } from './limit-labels'

/** Returns the version that the server uses to detect concurrent edits. */
export const versionOf = (c: Pick<Campaign, 'created_at' | 'updated_at'>) => ({ created_at: c.created_at, ...(c.updated_at && { updated_at: c.updated_at }) })

/** Shown when a limits dialog has reloaded its campaign. */
export function ReloadedNotice({ campaign: c }: { campaign: Campaign }) {
  const { t } = useText()
  const f = useFormat()
  const limits = c.limits ?? []
  const words = useLimitLabels(limits.some((l) => l.scope === 'per_branch'), c.voucher?.gift?.currency)
  return <Note tone="warn"><b>{t.o.changedMeanwhile} ({f.near(c.updated_at)}).</b> {limits.length > 0 && t.plan.limitsNow(words(limits, !c.branch_ids?.length))} {t.plan.typedKept}</Note>
}
