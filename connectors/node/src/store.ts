// The outbox's storage: one row per order, and a small key-value table.

import type { Note } from './note'
import type { Minor, Promotion } from './shapes'

export interface Row {
  /** The primary key, passed to `Shop.readOrder`. */
  ref: string
  /** Only `mark` writes this field and only `save` writes the others, so a mark during delivery is not lost. */
  marks: number
  /** The number of processed marks. This and the next three fields start at 0. */
  done: number
  version: number
  /** The lease expiry or next retry time, in Unix milliseconds. */
  notBefore: number
  attempts: number
  /** A message for staff: a rejection, an over-limit sale or the reason for a delay. */
  problem: string | null
  /** The acknowledged state and pending request. It contains gift card codes, so never display it. */
  note: string | null
}

/** Must be safe for concurrent processes. Methods may throw. */
export interface Store {
  /** Atomically increments `marks`, inserting the row if necessary. */
  mark(ref: string): Promise<void>
  /** Rows with `marks` > `done` and `notBefore` <= `now`, by `notBefore`. */
  due(now: number, limit: number): Promise<Row[]>
  get(ref: string): Promise<Row | undefined>
  /** If the stored version is `row.version`, increments it, commits all fields but `marks`, and returns true. */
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
  codes: { code: string; promotion?: Promotion; amount: Minor; redeemed: boolean }[]
  cards: { id: string; last4: string; charged: Minor }[]
}

/** Describes a row for an admin page, omitting rolled-back codes and cards. */
export function describe(row: Row): Description {
  const note = row.note ? JSON.parse(row.note) as Note : undefined
  return {
    state: row.marks > row.done ? 'waiting' : row.problem ? 'attention' : 'settled',
    problem: row.problem,
    orderId: note?.orderId,
    codes: (note?.codes ?? []).map(({ code, promotion, said, redemption }) => ({ code, ...promotion && { promotion }, amount: said, redeemed: redemption !== undefined })),
    cards: (note?.cards ?? []).map((taken, at) => ({ id: taken.redemption ?? `beyond-${at}`, last4: taken.code.slice(-4), charged: taken.amount })),
  }
}

/** Allows for database clock skew and late commits. */
export const overlapMillis = 5 * 60_000

/** The cutoff between historical orders and those that the outbox delivers. The first call sets it. */
export async function historyBefore(store: Store, now: number): Promise<number> {
  const stored = await store.readValue('history-before')
  if (stored) return Number(stored)
  await store.writeValue('history-before', String(now - overlapMillis))
  return now - overlapMillis
}

/** The reference implementation, for tests. */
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
