/** A statement line. at is '' if unknown. */
export type Line = { key: string; at: string; amount: number; balance: number }

/**
 * Adds write-offs to a deleted card's lines, oldest first: the balance at deletion, and each later
 * refund. deletedAt is '' if unknown. upToNow means that no newer lines exist.
 */
export function withDeletion<T extends Line>(lines: T[], deletedAt: string, upToNow: boolean): (T | Line)[] {
  const isLater = (line: Line) => deletedAt !== '' && Date.parse(line.at) > Date.parse(deletedAt)
  const gone = (after: Line, at: string, held: number) => ({ key: `${after.key} deleted`, at, amount: 0 - held, balance: 0 })
  const [before, later] = [lines.filter((line) => !isLater(line)), lines.filter(isLater)]
  const last = upToNow || later.length > 0 ? before.at(-1) : undefined
  return [...before, ...(last ? [gone(last, deletedAt, last.balance)] : []), ...later.flatMap((line) => [{ ...line, balance: line.amount }, gone(line, line.at, line.amount)])]
}
