import { Injectable } from '@nestjs/common'
import { type ID, Order, type RequestContext, TransactionalConnection } from '@vendure/core'
import { IsNull, LessThanOrEqual, Not } from 'typeorm'
import type { Row, Store } from './connector'
import { type CartState, emptyCart, ScripCart, ScripOutboxRow, ScripValue } from './entities'

/** The plugin's tables. Methods with a context use its transaction; the others commit before returning. */
@Injectable()
export class ScripStore implements Store {
  constructor(private readonly connection: TransactionalConnection) {}

  async hasTables(): Promise<boolean> {
    const source = this.connection.rawConnection
    const runner = source.createQueryRunner()
    try {
      for (const entity of [ScripCart, ScripOutboxRow, ScripValue]) {
        if (!(await runner.hasTable(source.getMetadata(entity).tablePath))) return false
      }
      return true
    } finally {
      await runner.release()
    }
  }

  async cart(ctx: RequestContext | undefined, order: Pick<Order, 'code'>): Promise<CartState | undefined> {
    return (await this.connection.getRepository(ctx, ScripCart).findOneBy({ orderCode: order.code }))?.state
  }

  async codesInUse(orderCode: string): Promise<string[]> {
    const state = await this.cart(undefined, { code: orderCode })
    return state ? [...state.codes, ...Object.values(state.cards).map(({ code }) => code)] : []
  }

  /** Updates the cart's latest state, locking the order until the transaction ends. */
  async changeCart(ctx: RequestContext, order: Order, change: (state: CartState) => void): Promise<CartState> {
    await this.lock(ctx, order)
    const state = (await this.cart(ctx, order)) ?? emptyCart(ctx)
    change(state)
    const carts = this.connection.getRepository(ctx, ScripCart)
    await carts.save({ orderCode: order.code, state }, { reload: false, transaction: false })
    return state
  }

  async deleteCart(ctx: RequestContext, order: Order): Promise<void> {
    await this.connection.getRepository(ctx, ScripCart).delete({ orderCode: order.code })
  }

  /** Returns whether the order has had a code or card, and locks it if so. */
  async lockIfOurs(ctx: RequestContext, id: ID): Promise<boolean> {
    const ours = await this.connection.getRepository(ctx, ScripCart).createQueryBuilder('cart')
      .innerJoin(Order, 'o', 'o.code = cart.orderCode').where('o.id = :id', { id }).getExists()
    if (ours) await this.lock(ctx, { id })
    return ours
  }

  /** Must precede every write. Vendure also writes the order's row, so another lock order could deadlock. */
  async lock(ctx: RequestContext, { id }: Pick<Order, 'id'>): Promise<void> {
    // A no-op update locks the row in every database without blocking line inserts.
    const updatedAt = () => this.connection.rawConnection.driver.escape('updatedAt')
    await this.connection.getRepository(ctx, Order).update({ id }, { updatedAt })
  }

  async mark(ref: string, ctx?: RequestContext): Promise<void> {
    const rows = this.rows(ctx)
    const fresh = { ref, marks: 0, done: 0, waiting: 0, version: 0, notBefore: 0, attempts: 0 }
    await rows.createQueryBuilder().insert().values(fresh).orIgnore().updateEntity(false).execute()
    await rows.update({ ref }, { marks: () => 'marks + 1', waiting: 1 })
  }

  async due(now: number, limit: number): Promise<Row[]> {
    // SQLite shares one connection. Inside another transaction, the outbox could send uncommitted data.
    const runner = this.connection.rawConnection.createQueryRunner()
    const shared = runner.isTransactionActive
    await runner.release()
    if (shared) return []
    return this.rows().find({ where: { waiting: 1, notBefore: LessThanOrEqual(now) }, order: { notBefore: 'ASC' }, take: limit })
  }

  async get(ref: string): Promise<Row | undefined> {
    return (await this.rows().findOneBy({ ref })) ?? undefined
  }

  async save({ ref, done, version, notBefore, attempts, problem, note }: Row): Promise<boolean> {
    const waiting = () => `CASE WHEN marks > ${Math.trunc(done)} THEN 1 ELSE 0 END`
    const changes = { done, waiting, version: version + 1, notBefore: Math.ceil(notBefore), attempts, problem, note }
    return (await this.rows().update({ ref, version }, changes)).affected === 1
  }

  countWaiting(): Promise<number> {
    return this.rows().countBy({ waiting: 1 })
  }

  withProblem(skip: number, take: number): Promise<[Row[], number]> {
    return this.rows().findAndCount({ where: { problem: Not(IsNull()) }, order: { ref: 'ASC' }, skip, take })
  }

  async problems(limit: number): Promise<Row[]> {
    const [rows] = await this.withProblem(0, limit)
    return rows
  }

  async readValue(name: string): Promise<string | undefined> {
    return (await this.connection.rawConnection.getRepository(ScripValue).findOneBy({ name }))?.value
  }

  async writeValue(name: string, value: string): Promise<void> {
    await this.connection.rawConnection.getRepository(ScripValue).upsert({ name, value }, ['name'])
  }

  private rows(ctx?: RequestContext) {
    return this.connection.getRepository(ctx, ScripOutboxRow)
  }
}
