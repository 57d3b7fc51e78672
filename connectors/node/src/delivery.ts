// Delivers one order to Scrip. The process may crash at any point:
//
//   D1  A request is stored before it is sent, and retried unchanged until it gets a response. Only then is the next one computed.
//   D2  Each write compares the row's version, so only one of several processes continues.

import { newNote, type Note, noted, type Reported, type Step } from './note'
import type { Scrip } from './scrip'
import { nameOf, nextStep, type Policy } from './settle'
import type { BeyondLimit, Order } from './shapes'
import type { Row, Store } from './store'
import { type ApiResponse, type Body, explain, messageOf, refused, succeeded, withCode } from './wire'

/** `away`: Scrip is unavailable, so other orders can wait. `taken`: another process has leased the row. */
export type Outcome = 'settled' | 'refused' | 'waiting' | 'away' | 'taken'

export interface Settings extends Policy {
  retryMs: number
  leaseMs: number
  onBeyondLimit?: (sale: BeyondLimit) => unknown
}

// Ample: rolling back 628 promotion tiers and 30 codes or cards takes about 690 steps.
const stepsMax = 1400
// Scrip retains an idempotency key for at least 24 hours.
const keyMillisMax = 23 * 3600_000
const requestMillisMax = 10_000
// With the default initial delay, an order is delivered within a minute of recovery.
const backOffMax = 60

class RowTaken extends Error {}

export class Delivery {
  private note: Note = newNote()

  constructor(private readonly scrip: Scrip, private readonly store: Store, private row: Row, private readonly settings: Settings) {}

  /** Rejects only if the store does. */
  async run(readOrder: (ref: string) => Promise<Order | undefined>): Promise<Outcome> {
    try {
      if (this.row.note) this.note = JSON.parse(this.row.note) as Note
      return await this.deliver(readOrder)
    } catch (error) {
      if (error instanceof RowTaken) return 'taken'
      const problem = `The order could not be sent: ${messageOf(error)}.`
      this.scrip.log('error', `Scrip: order ${this.row.ref}: ${problem}`)
      // Use the last stored note, which satisfies D1 wherever the error occurred.
      return await this.store.save({ ...this.row, ...this.later(problem) }) ? 'waiting' : 'taken'
    }
  }

  private async deliver(readOrder: (ref: string) => Promise<Order | undefined>): Promise<Outcome> {
    // Lease the row before reading the order, or a slow process could send a stale state after a newer one.
    await this.save({})
    const resumed = this.note.pending && await this.resume(this.note.pending)
    if (resumed) return resumed
    const order = await readOrder(this.row.ref)
    if (order) this.note = { ...this.note, orderId: order.id, placed: this.note.placed || order.status !== 'open' }
    for (const warning of order?.warnings ?? []) this.warnOnce(warning)
    for (let steps = 0; steps < stepsMax; steps++) {
      const { step, paying, problems } = this.next(order)
      if (!step) {
        const problem = [...problems, ...this.note.beyond].join('\n') || null
        await this.save({ done: this.row.marks, attempts: 0, notBefore: 0, problem })
        return problem ? 'refused' : 'settled'
      }

      const chosen = paying ?? step
      const stopped = await (chosen.refunds?.length ? this.previewReturn(chosen) : this.begin(chosen))
      if (stopped) return stopped
    }
    throw new Error(`it is still not synchronized after ${stepsMax} requests`)
  }

  /** Inconsistent amounts are not retried until the order is marked again. */
  private next(order: Order | undefined): ReturnType<typeof nextStep> {
    try {
      return nextStep(order, this.note, this.settings)
    } catch (error) {
      const problem = `The order data is invalid: ${messageOf(error)}.`
      this.scrip.log('error', `Scrip: order ${this.row.ref}: ${problem}`)
      return { problems: [problem] }
    }
  }

  /**
   * If a limit discounted two of four 100.00 shoes by half, the shop refunds 75.00 for one, and Scrip 100.00. Such a return is
   * reported as an order change, which takes the shop's amounts.
   */
  private async previewReturn({ refunds = [], ...step }: Step): Promise<Outcome | undefined> {
    const { method, path, body } = step.request
    const preview = await this.scrip.send({ method, path, body: { ...body as object, dry: true } }, this.timeout())
    if (refused(preview)) return this.begin(step)
    if (!succeeded(preview)) return this.wait(preview)

    const items = preview.body.items as typeof refunds
    const agrees = refunds.every(({ line, amount }) => items.some((item) => item.line === line && item.amount === amount))
    if (agrees) return this.begin(step)

    // No order has this digest, so the next step is a change.
    this.note = { ...this.note, basket: this.note.basket && { ...this.note.basket, digest: '' } }

    return undefined
  }

  private async begin(step: Step): Promise<Outcome | undefined> {
    let before: string | undefined
    if (needsIdempotencyKey(step)) {
      const order = await this.fetchOrder()
      if (!succeeded(order) && !refused(order)) return this.wait(order)
      before = sumsOf(order, step)
    }
    this.note = { ...this.note, pending: { ...step, since: this.scrip.now(), before } }
    await this.save({})
    return this.send(step, true)
  }

  private async resume(pending: NonNullable<Note['pending']>): Promise<Outcome | undefined> {
    if (needsIdempotencyKey(pending) && this.scrip.now() - pending.since > keyMillisMax) {
      // The idempotency key may have expired. The order's totals show whether the request was applied.
      const order = await this.fetchOrder()
      if (!succeeded(order) && !refused(order)) return this.wait(order)
      if (sumsOf(order, pending) !== pending.before) {
        this.note = noted(this.note, pending.effect, {})
        return undefined
      }
    }
    return this.send(pending, false)
  }

  /** Returns undefined if the step is complete. */
  private async send({ request, effect }: Step, first: boolean): Promise<Outcome | undefined> {
    const response = await this.scrip.send(request, this.timeout())
    // A cancellation or a user in Scrip may already have rolled it back.
    const rolledBack = response.body.key === 'already_rolled_back' && ['roll back', 'refund', 'return', 'goodwill'].includes(effect.kind)
    if (succeeded(response) || rolledBack) {
      this.note = noted(this.note, effect, response.body)
      if ('cards' in effect) await this.reportBeyondLimit(response.body, effect.cards)
      return undefined
    }
    if (refused(response)) {
      const problem = `Scrip rejected the request to ${verbs[effect.kind]}: ${explain(response)}`
      this.scrip.log('error', `Scrip: order ${this.note.orderId}: ${problem}`)
      this.note = { ...this.note, pending: undefined, refusals: { ...this.note.refusals, [nameOf(request)]: problem } }
      return undefined
    }
    // Drop a request that was certainly not applied, since the order may be cancelled before the retry. A 423 is definitive, so no
    // earlier attempt was applied either.
    if (response.status === 423 || (first && response.body.outcome === 'not_done')) this.note = { ...this.note, pending: undefined }
    return this.wait(response)
  }

  private warnOnce(warning: string): void {
    const { beyond, warned = [], orderId } = this.note
    if (warned.includes(warning)) return
    this.scrip.log('warn', `Scrip: order ${orderId}: ${warning}`)
    this.note = { ...this.note, beyond: [...beyond, warning], warned: [...warned, warning] }
  }

  private async reportBeyondLimit(body: Body, cards: Reported[]): Promise<void> {
    const { orderId = '' } = this.note
    for (const { code: full, amount, key = '' } of body.beyond_limit ?? []) {
      const code = withCode(cards, full) ? `…${full.slice(-4)}` : full
      this.scrip.log('warn', `Scrip: order ${orderId}: ${code} was sold beyond its limit (${key}). Review it in the Scrip console.`)
      try {
        await this.settings.onBeyondLimit?.({ ref: this.row.ref, orderId, code, amount, key })
      } catch (error) {
        this.scrip.log('error', `Scrip: order ${orderId}: onBeyondLimit failed: ${messageOf(error)}.`)
      }
    }
  }

  private fetchOrder(): Promise<ApiResponse> {
    return this.scrip.send({ method: 'GET', path: `/v1/orders/${encodeURIComponent(this.note.orderId ?? '')}` }, this.timeout())
  }

  private async wait(response: ApiResponse): Promise<Outcome> {
    const problem = `Will be retried. ${explain(response)}`
    if (this.row.attempts === 0) this.scrip.log('warn', `Scrip: order ${this.note.orderId}: ${problem}`)
    await this.save(this.later(problem))
    return response.status === 423 || response.status === 403 ? 'waiting' : 'away'
  }

  private later(problem: string): Partial<Row> {
    const { attempts } = this.row
    return { problem, attempts: attempts + 1, notBefore: this.scrip.now() + this.settings.retryMs * Math.min(2 ** attempts, backOffMax) }
  }

  private timeout(): number {
    return Math.min(requestMillisMax, this.settings.leaseMs)
  }

  private async save(fields: Partial<Row>): Promise<void> {
    const row = { ...this.row, notBefore: this.scrip.now() + this.settings.leaseMs, note: JSON.stringify(this.note), ...fields }
    if (!await this.store.save(row)) throw new RowTaken()
    this.row = { ...row, version: row.version + 1 }
  }
}

const verbs = {
  'redeem': 'redeem',
  'change': 'change the order',
  'refund': 'refund a gift card',
  'roll back': 'roll back a redemption',
  'return': 'record a return',
  'goodwill': 'record a refund without a return',
  'write': 'record the order',
  'cancel': 'cancel the order',
  'release': 'release a reservation',
}

/** These steps rely on their idempotency key. The others are naturally idempotent. */
function needsIdempotencyKey({ effect }: Step): boolean {
  return ['refund', 'return', 'goodwill'].includes(effect.kind)
}

function sumsOf({ body }: ApiResponse, { effect }: Step): string {
  if (effect.kind === 'goodwill') return String(body.refunded_amount ?? 0)

  return `${Number(body.total_discount_amount ?? 0)}/${Number(body.returned_amount ?? 0)}`
}
