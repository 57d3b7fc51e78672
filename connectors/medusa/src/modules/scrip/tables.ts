// The module's tables. They use SQL because the generated methods lack atomic increment and compare-and-set.

import type { Knex } from '@medusajs/framework/mikro-orm/knex'
import type { CardPayment, Discount, Minor, Quote, Row, Store } from '../../connector'

/** Identifies Scrip's adjustments. Those of an automatic promotion have its tier ID as their code. */
export interface Applied {
  codes: string[]
  promotions?: Pick<Discount, 'code' | 'promotion'>[]
}

/** Scrip's state for a cart or draft order. */
export interface Held extends Applied {
  cards: HeldCard[]
  quote?: Quote
  /** The cart's total before gift cards, when they were reserved. */
  total?: Minor
}

export interface HeldCard {
  code: string
  /** Needed to renew the reservation. Deleted when the order is placed, or after `pinUntil`. */
  pin?: string
  /** When the card's latest reservation expires, in Unix milliseconds. */
  pinUntil?: number
  /** Absent while nothing is left for this card to pay. */
  payment?: CardPayment
}

interface OutboxRecord extends Omit<Row, 'ref' | 'notBefore'> {
  id: string
  not_before: Date
}

export class Tables implements Store {
  constructor(private readonly db: Knex) {}

  async exist(): Promise<boolean> {
    const { rows } = await this.db.raw<{ rows: { name: string | null }[] }>("select to_regclass('scrip_outbox') as name")
    return Boolean(rows[0]?.name)
  }

  async held(id: string): Promise<Held | undefined> {
    const found = await this.db<{ id: string; held: Held }>('scrip_cart').where({ id }).first('held')
    return found?.held
  }

  async hold(id: string, held: Held): Promise<void> {
    await this.db('scrip_cart').insert({ id, held: JSON.stringify(held), updated_at: new Date() }).onConflict('id').merge()
  }

  /** Compare-and-set, for callers that do not hold the cart's lock. A concurrent change wins. */
  async replaceHeld(id: string, before: Held, after: Held): Promise<void> {
    await this.db('scrip_cart').where({ id }).whereRaw('held = ?::jsonb', [JSON.stringify(before)]).update({ held: JSON.stringify(after), updated_at: new Date() })
  }

  async codesInUse(id: string): Promise<string[]> {
    const held = await this.held(id)
    return held ? [...held.codes, ...held.cards.map(({ code }) => code)] : []
  }

  /** A PIN stored without `pinUntil` expires with Scrip's default reservation, after 15 minutes. */
  async deleteExpiredPins(now: number): Promise<void> {
    const cards = "jsonb_array_elements(held -> 'cards') with ordinality as cards(card, place)"
    const expired = "card -> 'pin' is not null and coalesce(cast(card ->> 'pinUntil' as numeric), extract(epoch from updated_at + interval '15 minutes') * 1000) <= :now"
    await this.db.raw(`
      update scrip_cart
      set held = jsonb_set(held, '{cards}', (select jsonb_agg(case when ${expired} then card - 'pin' else card end order by place) from ${cards}))
      where jsonb_path_exists(held, '$.cards[*].pin') and deleted_at is null and exists (select from ${cards} where ${expired})`, { now })
  }

  async mark(ref: string): Promise<void> {
    await this.outbox().insert({ id: ref, not_before: new Date(0) }).onConflict('id').merge({ marks: this.db.raw('scrip_outbox.marks + 1') })
  }

  async due(now: number, limit: number): Promise<Row[]> {
    return (await this.waiting().where('not_before', '<=', new Date(now)).orderBy(['not_before', 'id']).limit(limit)).map(rowOf)
  }

  async get(ref: string): Promise<Row | undefined> {
    const found = await this.outbox().where({ id: ref }).first()
    return found && rowOf(found)
  }

  async save({ ref, version, done, notBefore, attempts, problem, note }: Row): Promise<boolean> {
    const change = { version: version + 1, done, not_before: new Date(notBefore), attempts, problem, note, updated_at: new Date() }
    return (await this.db('scrip_outbox').where({ id: ref, version }).update(change)) === 1
  }

  /** Returns the orders that have an outbox row. */
  known(refs: string[]): Promise<string[]> {
    return this.outbox().whereIn('id', refs).pluck('id')
  }

  /** The number of pending orders, and the latest ones with a problem. */
  async overview(limit: number): Promise<{ waiting: number; problems: number; rows: Row[] }> {
    const problems = () => this.outbox().whereNotNull('problem').whereNull('deleted_at')
    const count = async (rows: Knex.QueryBuilder) => Number((await rows.count().first() as { count: string }).count)
    const rows = await problems().orderBy('id', 'desc').limit(limit)
    return { waiting: await count(this.waiting()), problems: await count(problems()), rows: rows.map(rowOf) }
  }

  async problems(limit: number): Promise<Row[]> {
    return (await this.overview(limit)).rows
  }

  async readValue(name: string): Promise<string | undefined> {
    const found = await this.db<{ id: string; value: string }>('scrip_value').where({ id: name }).first('value')
    return found?.value
  }

  async writeValue(name: string, value: string): Promise<void> {
    await this.db('scrip_value').insert({ id: name, value, updated_at: new Date() }).onConflict('id').merge()
  }

  private outbox() {
    return this.db<OutboxRecord>('scrip_outbox')
  }

  private waiting() {
    return this.outbox().whereRaw('marks > done').whereNull('deleted_at')
  }
}

function rowOf({ id, marks, done, version, not_before, attempts, problem, note }: OutboxRecord): Row {
  return { ref: id, marks, done, version, notBefore: not_before.getTime(), attempts, problem, note }
}
