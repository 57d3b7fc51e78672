// The outbox's tables in PostgreSQL. The shop supplies the driver.

import type { Row, Store } from './store'

/** A `Pool` or `Client` of the package `pg`, or an adapter for another driver. Parameters are `$1`, `$2` and so on. */
export interface Queryable {
  query(text: string, values: unknown[]): Promise<{ rows: Record<string, unknown>[] }>
}

/** Give the outbox a pool, so that each statement commits by itself. */
export class PostgresStore implements Store {
  /** The statements for the shop's migration. They are safe to repeat. */
  static readonly schema: readonly string[] = [
    `CREATE TABLE IF NOT EXISTS scrip_outbox (
      ref text PRIMARY KEY,
      marks bigint NOT NULL DEFAULT 1,
      done bigint NOT NULL DEFAULT 0,
      version bigint NOT NULL DEFAULT 0,
      not_before bigint NOT NULL DEFAULT 0,
      attempts bigint NOT NULL DEFAULT 0,
      problem text,
      note text
    )`,
    'CREATE INDEX IF NOT EXISTS scrip_outbox_due ON scrip_outbox (not_before) WHERE marks > done',
    'CREATE INDEX IF NOT EXISTS scrip_outbox_problem ON scrip_outbox (ref) WHERE problem IS NOT NULL',
    'CREATE TABLE IF NOT EXISTS scrip_value (name text PRIMARY KEY, value text NOT NULL)',
  ]

  constructor(private readonly db: Queryable) {}

  /** Runs `schema`. Call it from one process at a time. */
  async createTables(): Promise<void> {
    for (const statement of PostgresStore.schema) await this.db.query(statement, [])
  }

  /** Pass the client of the order's transaction, so that the mark commits with the order. */
  async mark(ref: string, transaction: Queryable = this.db): Promise<void> {
    await transaction.query(
      'INSERT INTO scrip_outbox (ref) VALUES ($1) ON CONFLICT (ref) DO UPDATE SET marks = scrip_outbox.marks + 1',
      [ref],
    )
  }

  due(now: number, limit: number): Promise<Row[]> {
    return this.select('marks > done AND not_before <= $1 ORDER BY not_before LIMIT $2', [Math.floor(now), limit])
  }

  async get(ref: string): Promise<Row | undefined> {
    const [row] = await this.select('ref = $1', [ref])

    return row
  }

  async save({ ref, version, done, notBefore, attempts, problem, note }: Row): Promise<boolean> {
    const { rows } = await this.db.query(
      `UPDATE scrip_outbox SET version = version + 1, done = $3, not_before = $4, attempts = $5, problem = $6, note = $7
      WHERE ref = $1 AND version = $2 RETURNING ref`,
      // A problem can quote invalid input, and a row that cannot be saved would stop every drain.
      [ref, version, done, Math.ceil(notBefore), attempts, problem && problem.split('\0').join(''), note],
    )

    return rows.length === 1
  }

  problems(limit: number): Promise<Row[]> {
    return this.select('problem IS NOT NULL ORDER BY ref LIMIT $1', [limit])
  }

  async readValue(name: string): Promise<string | undefined> {
    const { rows } = await this.db.query('SELECT value FROM scrip_value WHERE name = $1', [name])

    return rows[0]?.value as string | undefined
  }

  async writeValue(name: string, value: string): Promise<void> {
    await this.db.query(
      'INSERT INTO scrip_value (name, value) VALUES ($1, $2) ON CONFLICT (name) DO UPDATE SET value = excluded.value',
      [name, value],
    )
  }

  private async select(condition: string, values: unknown[]): Promise<Row[]> {
    const { rows } = await this.db.query(`SELECT * FROM scrip_outbox WHERE ${condition}`, values)

    return rows.map(rowOf)
  }
}

/** Drivers return a bigint as a string. */
function rowOf(record: Record<string, unknown>): Row {
  return {
    ref: String(record.ref),
    marks: Number(record.marks),
    done: Number(record.done),
    version: Number(record.version),
    notBefore: Number(record.not_before),
    attempts: Number(record.attempts),
    problem: record.problem as string | null,
    note: record.note as string | null,
  }
}
