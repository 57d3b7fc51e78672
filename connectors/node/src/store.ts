// What the shop stores for the outbox: one row for each order, and a few named texts.

import type { Note } from './note'
import type { Minor } from './shapes'

export interface Row {
  /** The primary key: whatever `Shop.readOrder` finds the order by. */
  ref: string
  /** Only `mark` writes this, and only `save` the others. So a mark that comes while the order is being sent is not lost. */
  marks: number
  /** The marks that are dealt with. 0 in a new row, like the next three. */
  done: number
  version: number
  /** Milliseconds since 1970. Until then another process works on the row, or it waits for its next attempt. */
  notBefore: number
  attempts: number
  /** For staff: what Scrip refused, what was sold beyond a limit, or why the order still waits. */
  problem: string | null
  /** What Scrip knows, and the request that is under way. It has the codes of gift cards: show it to nobody. */
  note: string | null
}

/** Several processes may call it at once. Each method may throw. */
export interface Store {
  /** Inserts the row with `marks` 1, or adds 1, in one step. */
  mark(ref: string): Promise<void>
  /** Rows with `marks` > `done` and `notBefore` <= `now`, by `notBefore`. */
  due(now: number, limit: number): Promise<Row[]>
  get(ref: string): Promise<Row | undefined>
  /** If the stored row has `row.version`: writes all but `marks`, with `version` + 1, and commits. Says whether it did. */
  save(row: Row): Promise<boolean>
  /** Returns rows that have a `problem`. Without this method, over-limit messages remain until `Outbox.retry`. */
  problems?(limit: number): Promise<Row[]>
  readValue(name: string): Promise<string | undefined>
  writeValue(name: string, value: string): Promise<void>
}

export interface Page<T> {
  items: T[]
  /** The cursor of the next page. The last page has none. */
  next?: string
}

export interface Description {
  state: 'waiting' | 'settled' | 'attention'
  problem: string | null
  orderId?: string
  codes: { code: string; amount: Minor; redeemed: boolean }[]
  cards: { id: string; last4: string; charged: Minor }[]
}

/** A row for a page of the staff. Codes and cards that were given back are not in it. */
export function describe(row: Row): Description {
  const note = row.note ? JSON.parse(row.note) as Note : undefined
  return {
    state: row.marks > row.done ? 'waiting' : row.problem ? 'attention' : 'settled',
    problem: row.problem,
    orderId: note?.orderId,
    codes: (note?.codes ?? []).map((taken) => ({ code: taken.code, amount: taken.said, redeemed: taken.redemption !== undefined })),
    cards: (note?.cards ?? []).map((taken, at) => ({ id: taken.redemption ?? `beyond-${at}`, last4: taken.code.slice(-4), charged: taken.amount })),
  }
}

/** A clock of the database, and a transaction that commits late, may be this far behind the process. */
export const overlapMillis = 5 * 60_000

/** Orders from before this time are history, and later ones are the outbox's. The first call fixes it. */
export async function historyBefore(store: Store, now: number): Promise<number> {
  const stored = await store.readValue('history-before')
  if (stored) return Number(stored)
  await store.writeValue('history-before', String(now - overlapMillis))
  return now - overlapMillis
}

/** For tests, and the model of what a table has to do. */
export class MemoryStore implements Store {
  private readonly rows = new Map<string, Row>()
  private readonly values = new Map<string, string>()

  async mark(ref: string): Promise<void> {
    const row = this.rows.get(ref) ?? { ref, marks: 0, done: 0, version: 0, notBefore: 0, attempts: 0, problem: null, note: null }
    this.rows.set(ref, { ...row, marks: row.marks + 1 })
  }

  async due(now: number, limit: number): Promise<Row[]> {
    const rows = [...this.rows.values()].filter((row) => row.marks > row.done && row.notBefore <= now)
    return rows.sort((a, b) => a.notBefore - b.notBefore).slice(0, limit).map((row) => ({ ...row }))
  }

  async get(ref: string): Promise<Row | undefined> {
    const row = this.rows.get(ref)
    return row && { ...row }
  }

  async save(row: Row): Promise<boolean> {
    const stored = this.rows.get(row.ref)
    if (stored?.version !== row.version) return false
    this.rows.set(row.ref, { ...row, marks: stored.marks, version: row.version + 1 })
    return true
  }

  async problems(limit: number): Promise<Row[]> {
    return [...this.rows.values()].filter((row) => row.problem).slice(0, limit).map((row) => ({ ...row }))
  }

  async readValue(name: string): Promise<string | undefined> {
    return this.values.get(name)
  }

  async writeValue(name: string, value: string): Promise<void> {
    this.values.set(name, value)
  }
}
