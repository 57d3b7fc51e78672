// Clears the over-limit messages of orders whose entries have been resolved in Scrip.

import type { Note } from './note'
import type { Scrip } from './scrip'
import type { Row, Store } from './store'
import { explain, succeeded } from './wire'

const pageRows = 100
// Scrip keeps 10,000 entries per project.
const pagesMax = 100
const requestMillisMax = 10_000

/** Marks each order that it clears, so the next drain updates its `problem`. Other warnings and rejections remain. */
export async function clearResolved(scrip: Scrip, store: Store): Promise<void> {
  // Rows are read first, so a sale reported after the list was fetched makes the save below fail.
  const rows = await store.problems?.(pageRows * pagesMax) ?? []
  const candidates = rows.flatMap((row) => withoutOverLimit(row) ?? [])
  if (candidates.length === 0) return
  const resolved = await resolvedOrders(scrip)
  for (const { row, note } of candidates) {
    if (!resolved.get(note.orderId ?? '')) continue
    // Lowering `done` marks the row in the same write.
    await store.save({ ...row, note: JSON.stringify(note), done: row.done - 1 })
  }
}

/** Returns undefined if the row has no over-limit message or is still being delivered. */
function withoutOverLimit(row: Row): { row: Row; note: Note } | undefined {
  if (!row.note || row.marks > row.done) return undefined
  const note = JSON.parse(row.note) as Note
  const beyond = note.beyond.filter((message) => note.warned?.includes(message))
  return beyond.length < note.beyond.length ? { row, note: { ...note, beyond } } : undefined
}

/** Maps each listed order ID to whether all of its entries are resolved. */
async function resolvedOrders(scrip: Scrip): Promise<Map<string, boolean>> {
  const resolved = new Map<string, boolean>()
  let cursor = ''
  for (let page = 0; page < pagesMax; page++) {
    const response = await scrip.send({ method: 'GET', path: `/v1/sold-beyond-limit?limit=${pageRows}${cursor}` }, requestMillisMax)
    if (!succeeded(response)) throw new Error(explain(response))
    for (const { order_source_id: id, status } of response.body.data as { order_source_id: string; status: string }[]) {
      resolved.set(id, status === 'DONE' && resolved.get(id) !== false)
    }
    if (!response.body.has_more) return resolved
    cursor = `&cursor=${encodeURIComponent(String(response.body.next_cursor))}`
  }
  throw new Error(`the list has more than ${pagesMax} pages`)
}
