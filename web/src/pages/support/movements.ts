import type { components } from '../../api/schema'

export type Liability = components['schemas']['CurrencyLiability']

/** Returns the accounting movements between the opening and closing liability. */
export function movementsOf(r: Liability) {
  const { issued_sold = 0, added_sold = 0, added_goodwill = 0, added_replaced = 0, removed_canceled = 0, removed_replaced = 0 } = r
  return {
    sold: issued_sold + added_sold,
    canceled: 0 - removed_canceled,
    goodwill: added_goodwill,
    issued: r.issued - issued_sold,
    added: r.added - added_sold - added_goodwill - added_replaced,
    redeemed: 0 - r.redeemed,
    refunded: r.refunded,
    removed: removed_canceled + removed_replaced - r.removed,
    lost: 0 - removed_replaced,
    replaced: added_replaced,
    deleted: 0 - r.deleted,
  }
}

/**
 * Returns store credit issued on new cards, by currency. It stays within other new cards, because
 * closed periods are final.
 */
export const issuedAsCredit = (origins: components['schemas']['OriginLiability'][] = []) =>
  origins.filter((r) => r.origin === 'GOODWILL').map((r) => ({ amount: movementsOf(r).issued, currency: r.currency })).filter(({ amount }) => amount > 0)

export type Movement = keyof ReturnType<typeof movementsOf>

/** Returns the table's lines in order. Replacement lines appear only if nonzero. */
export function linesOf(rows: Liability[]): Movement[] {
  const all = rows.map(movementsOf)
  return (Object.keys(all[0] ?? {}) as Movement[]).filter((line) => (line !== 'lost' && line !== 'replaced') || all.some((entry) => entry[line] !== 0))
}
