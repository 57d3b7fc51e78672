import type { components } from '../api/schema'

/** A statement as far as it was read, the newest entry first, and the cursor by which it goes on. */
export type Entries = { entries: components['schemas']['Transaction'][]; next?: string | undefined }

/** The first page was read anew. What she has opened below it stays, unless entries between the two are missing. */
export function withNewer(had: Entries | undefined, first: Entries): Entries {
  const joint = had?.entries.findIndex((e) => e.id === first.entries.at(-1)?.id) ?? -1
  return had && joint >= 0 ? { entries: [...first.entries, ...had.entries.slice(joint + 1)], next: had.next } : first
}

/** A page counts only where the statement still ends at its cursor: she may have tapped twice. */
export const withOlder = (had: Entries | undefined, cursor: string, older: Entries) =>
  (had?.next === cursor ? { entries: [...had.entries, ...older.entries], next: older.next } : had)
