/** The time budget for skipping empty pages, in milliseconds. */
const timeout = 700

/** A filtered page can be empty although later ones match, so this briefly follows cursors. */
export async function skipEmptyPages<P extends { next_cursor?: string }>(cursor: string, page: (cursor: string) => Promise<P>, count: (found: P) => number): Promise<P> {
  const began = Date.now()
  for (;;) {
    const found = await page(cursor)
    if (count(found) > 0 || !found.next_cursor || Date.now() - began > timeout) return found
    cursor = found.next_cursor
  }
}

/** Reads every page. Use it only for lists bounded by one resource. */
export async function allPages<P extends { next_cursor?: string }>(page: (cursor: string) => Promise<P>): Promise<P[]> {
  const pages = [await page('')]
  for (let next = pages[0]?.next_cursor; next; next = pages.at(-1)?.next_cursor) pages.push(await page(next))
  return pages
}
