// All orders reach Scrip through the outbox. A shop event only marks an order; requests are derived from its state.

import { Delivery, type Outcome } from './delivery'
import type { Note } from './note'
import { clearResolved } from './resolved'
import type { Scrip } from './scrip'
import type { BeyondLimit, Order } from './shapes'
import { historyBefore, overlapMillis, type Page, type Store } from './store'
import { messageOf } from './wire'

/** A method that throws is retried later. */
export interface Shop {
  /** Returns the committed order, or undefined. If a missing order was never placed, its cards are refunded. */
  readOrder(ref: string): Promise<Order | undefined>
  /** Lists changed orders that are placed, cancelled, or open with gift cards. */
  changedSince(since: Date, cursor: string | undefined): Promise<Page<string>>
}

export interface OutboxOptions {
  /** Cancellation refunds gift cards but does not roll back codes. */
  keepCodesOfCancelled?: boolean
  /** The initial retry delay. It doubles, up to a factor of sixty. Default: 1,000. */
  retryMs?: number
  /** How long a crashed process keeps its lease on a row. Default: 30,000. */
  leaseMs?: number
  /** Called when Scrip reports a sale beyond a limit. A crash or an order edit can repeat the call. Errors are logged. */
  onBeyondLimit?: (sale: BeyondLimit) => unknown
}

export interface Drained {
  settled: number
  waiting: number
  refused: number
}

const batchRows = 50
// Bounds one drain while orders keep arriving.
const batchesMax = 200
const reconcileMillis = 60_000

/** Safe to run in several processes. No method rejects. */
export class Outbox {
  private timers: NodeJS.Timeout[] = []
  private draining: Promise<unknown> = Promise.resolve()
  private queued?: Promise<Drained>
  private reconciling?: Promise<number>
  private stopped = false

  constructor(private readonly scrip: Scrip, private readonly store: Store, private readonly shop: Shop, private readonly options: OutboxOptions = {}) {
  }

  /** Drains and reconciles periodically. A shop with a scheduler can call both methods itself. */
  start(everyMs = 5000): void {
    this.timers.forEach(clearInterval)
    this.stopped = false
    const reconcileAndDrain = () => void this.reconcile().then(() => this.wake())
    this.timers = [setInterval(() => this.wake(), everyMs).unref(), setInterval(reconcileAndDrain, reconcileMillis).unref()]
    reconcileAndDrain()
  }

  /** Waits for the delivery in progress. */
  async stop(): Promise<void> {
    this.timers.forEach(clearInterval)
    this.stopped = true
    await Promise.all([this.draining, this.reconciling])
  }

  /** Schedules a drain. Call it after committing a mark. */
  wake(): void {
    void this.drain()
  }

  /** Delivers due orders, including all marked before the call. */
  drain(): Promise<Drained> {
    if (!this.queued) {
      this.queued = this.draining.then(() => {
        this.queued = undefined
        return this.drainNow()
      })
      this.draining = this.queued
    }
    return this.queued
  }

  /** Marks and counts the orders changed since the last call, in case events were lost. Also clears resolved over-limit sales. */
  reconcile(): Promise<number> {
    this.reconciling ??= this.reconcileNow().finally(() => { this.reconciling = undefined })
    return this.reconciling
  }

  /** Admin action: retries rejected requests and dismisses over-limit messages. */
  async retry(ref: string): Promise<void> {
    try {
      const row = await this.store.get(ref)
      if (row) {
        const note = row.note && JSON.stringify({ ...JSON.parse(row.note) as Note, refusals: {}, beyond: [] })
        // This fails if another process is delivering the order.
        await this.store.save({ ...row, note, notBefore: 0, attempts: 0 })
      }
      await this.store.mark(ref)
    } catch (error) {
      this.scrip.log('error', `Scrip: order ${ref} could not be queued: ${messageOf(error)}.`)
    }
    await this.drain()
  }

  private async drainNow(): Promise<Drained> {
    const outcomes: Outcome[] = []
    const shouldContinue = () => !this.stopped && outcomes[outcomes.length - 1] !== 'away'
    try {
      const began = this.scrip.now()
      for (let batch = 0; batch < batchesMax && shouldContinue(); batch++) {
        const rows = await this.store.due(began, batchRows)
        if (rows.length === 0) break
        const { retryMs = 1000, leaseMs = 30_000 } = this.options
        const settings = { ...this.options, retryMs: Math.max(retryMs, 1), leaseMs, historyBefore: await historyBefore(this.store, began) }
        for (const row of rows) {
          if (shouldContinue()) outcomes.push(await new Delivery(this.scrip, this.store, row, settings).run((ref) => this.shop.readOrder(ref)))
        }
      }
    } catch (error) {
      this.scrip.log('error', `Scrip: the outbox cannot access its table: ${messageOf(error)}.`)
    }
    const count = (...kinds: Outcome[]) => outcomes.filter((outcome) => kinds.includes(outcome)).length
    return { settled: count('settled'), waiting: count('waiting', 'away'), refused: count('refused') }
  }

  private async reconcileNow(): Promise<number> {
    let marked = 0
    try {
      const began = this.scrip.now()
      const first = await historyBefore(this.store, began)
      const last = await this.store.readValue('reconciled')
      const since = new Date(last ? Number(last) - overlapMillis : first)
      let cursor: string | undefined
      do {
        if (this.stopped) return marked
        const page: Page<string> = await this.shop.changedSince(since, cursor)
        for (const ref of page.items) await this.store.mark(ref)
        marked += page.items.length
        if (page.next !== undefined && page.next === cursor) throw new Error('changedSince returned the same cursor twice')
        cursor = page.next
      } while (cursor !== undefined)
      // Advance last, so an interrupted scan is repeated in full.
      await this.store.writeValue('reconciled', String(began))
    } catch (error) {
      this.scrip.log('error', `Scrip: could not scan for changed orders: ${messageOf(error)}.`)
    }
    try {
      if (!this.stopped) await clearResolved(this.scrip, this.store)
    } catch (error) {
      this.scrip.log('warn', `Scrip: could not check for resolved over-limit sales: ${messageOf(error)}`)
    }
    return marked
  }
}
