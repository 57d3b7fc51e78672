import type { en } from './text/debt'

/** Explains a ledger entry that adds to a card's debt or repays it. worth formats money or points. */
export function debtNote(
  change: number | undefined,
  t: typeof en,
  worth: (amount: number) => string,
): string | undefined {
  if (!change) return undefined

  return change > 0 ? t.incurred(worth(change)) : t.repaid(worth(-change))
}
