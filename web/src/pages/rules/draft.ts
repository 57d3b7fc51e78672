import { useState } from 'react'
import type { components } from '../../api/schema'
import { useFormat } from '../../format'
import { linesOf, messageOf, type Line, type Message } from './conditions'

export type Stored = components['schemas']['ValidationRule']
/** A rule as its form has it. One that was made by the API may have no lines. */
export type Draft = { name: string; lines: Line[] | undefined; said: Message }

export const emptyLine: Line = { subject: 'order.amount', operator: '$more_than_or_equal', values: [] }

const changedAt = (rule: Stored | undefined) => rule?.updated_at ?? ''

/** What somebody makes of a rule. It follows the stored rule until she types; from then on a newer one is theirs, and takes nothing of hers away. */
export function useDraft(rule: Stored | undefined) {
  const f = useFormat()
  const [own, setOwn] = useState<{ was: Stored | undefined; draft: Draft }>()
  const draftOf = (r: Stored | undefined): Draft => (r ? { name: r.name ?? '', lines: linesOf(r.rules, f.typed), said: messageOf(r) } : { name: '', lines: [emptyLine], said: {} })
  const { was, draft } = own ?? { was: rule, draft: draftOf(rule) }
  return {
    draft,
    draftOf,
    /** The copy that the draft was made from. */
    was,
    theirs: changedAt(rule) > changedAt(was) ? rule : undefined,
    set: (changes: Partial<Draft>) => setOwn({ was, draft: { ...draft, ...changes } }),
    drop: () => setOwn(undefined),
    /** What she has typed while it was on its way stays, as a change of what was saved. */
    saved: (sent: Draft, now: Stored) => setOwn((typed) => (!typed || typed.draft === sent ? undefined : { ...typed, was: now })),
  }
}
