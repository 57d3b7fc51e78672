/** A line of a card's statement. at is '' where it is not known. */
export type Line = { key: string; at: string; amount: number; balance: number }

/**
 * The lines of a deleted card, the oldest first, with those that take its money out of what is owed: all that it held when it was
 * deleted, and at once whatever is given back to it later. deletedAt is '' where it is not known. upToNow: no newer lines follow.
 */
export function withDeletion<T extends Line>(lines: T[], deletedAt: string, upToNow: boolean): (T | Line)[] {
  const isLater = (line: Line) => deletedAt !== '' && Date.parse(line.at) > Date.parse(deletedAt)
  const gone = (after: Line, at: string, held: number) => ({ key: `${after.key} deleted`, at, amount: 0 - held, balance: 0 })
  const [before, later] = [lines.filter((line) => !isLater(line)), lines.filter(isLater)]
  const last = upToNow || later.length > 0 ? before.at(-1) : undefined
  return [...before, ...(last ? [gone(last, deletedAt, last.balance)] : []), ...later.flatMap((line) => [{ ...line, balance: line.amount }, gone(line, line.at, line.amount)])]
}
