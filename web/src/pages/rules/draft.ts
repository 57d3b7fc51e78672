import { useState } from 'react'
import type { components } from '../../api/schema'
import { useFormat } from '../../format'
import { linesOf, messageOf, type Line, type Message } from './conditions'

export type Stored = components['schemas']['ValidationRule']
/** A rule's form state. Rules created through the API may have no lines. */
export type Draft = { name: string; lines: Line[] | undefined; said: Message }

export const emptyLine: Line = { subject: 'order.amount', operator: '$more_than_or_equal', values: [] }

const changedAt = (rule: Stored | undefined) => rule?.updated_at ?? ''

/**
 * Tracks the stored rule until the user edits. After that, a newer version is returned as theirs
 * and never overwrites the draft.
 */
export function useDraft(rule: Stored | undefined) {
  const f = useFormat()
  const [own, setOwn] = useState<{ was: Stored | undefined; draft: Draft }>()
  const draftOf = (r: Stored | undefined): Draft => (r ? { name: r.name ?? '', lines: linesOf(r.rules, f.typed), said: messageOf(r) } : { name: '', lines: [emptyLine], said: {} })
  const { was, draft } = own ?? { was: rule, draft: draftOf(rule) }
  return {
    draft,
    draftOf,
    /** The version being edited. */
    was,
    theirs: changedAt(rule) > changedAt(was) ? rule : undefined,
    set: (changes: Partial<Draft>) => setOwn({ was, draft: { ...draft, ...changes } }),
    drop: () => setOwn(undefined),
    /** Edits made during the save are kept on top of the saved version. */
    saved: (sent: Draft, now: Stored) => setOwn((typed) => (!typed || typed.draft === sent ? undefined : { ...typed, was: now })),
  }
}
