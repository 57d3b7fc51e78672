/** How long somebody waits without thinking of it. */
const patience = 700

/**
 * Among millions of entries a page of a filter may have none although some come further down. So it looks on for a moment.
 * page asks from a cursor on.
 */
export async function skipEmptyPages<P extends { next_cursor?: string }>(cursor: string, page: (cursor: string) => Promise<P>, count: (found: P) => number): Promise<P> {
  const began = Date.now()
  for (;;) {
    const found = await page(cursor)
    if (count(found) > 0 || !found.next_cursor || Date.now() - began > patience) return found
    cursor = found.next_cursor
  }
}

/** Every page of a list that belongs to one thing, and so has an end. */
export async function allPages<P extends { next_cursor?: string }>(page: (cursor: string) => Promise<P>): Promise<P[]> {
  const pages = [await page('')]
  for (let next = pages[0]?.next_cursor; next; next = pages.at(-1)?.next_cursor) pages.push(await page(next))
  return pages
}
