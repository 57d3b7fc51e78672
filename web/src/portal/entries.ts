import type { components } from '../api/schema'

/** The loaded statement entries, newest first, and the next cursor. */
export type Entries = { entries: components['schemas']['Transaction'][]; next?: string | undefined }

/** Merges a refreshed first page, keeping older entries unless there is a gap. */
export function withNewer(had: Entries | undefined, first: Entries): Entries {
  const joint = had?.entries.findIndex((e) => e.id === first.entries.at(-1)?.id) ?? -1
  return had && joint >= 0 ? { entries: [...first.entries, ...had.entries.slice(joint + 1)], next: had.next } : first
}

/** Appends a page only if its cursor still matches, which guards against double taps. */
export const withOlder = (had: Entries | undefined, cursor: string, older: Entries) =>
  (had?.next === cursor ? { entries: [...had.entries, ...older.entries], next: older.next } : had)
