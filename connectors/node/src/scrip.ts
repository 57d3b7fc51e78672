// What a checkout asks. No method rejects: whatever goes wrong, the sale goes on.

import { checkConnection, type Connection } from './check'
import { type Address, httpTransport, type Transport } from './http'
import { basisOf, keptQuote } from './kept'
import { whole } from './money'
import { type Log, Patience } from './patience'
import { dryChange, mayBeCode, orderOf, readQuote, sortOut, validation, verdictsOf } from './quote'
import { refusal, tagOf } from './reasons'
import type { CardPayment, Cart, Minor, Quote, Refusal } from './shapes'
import { type Reservation, UnconfirmedReservations } from './unconfirmed'
import {
  type Answer, customerOf, digest, endReservation, endSession, explain, folded, messageOf, refused, type Request, reservationEnd, session, succeeded,
  voucher, withCode,
} from './wire'

export interface Options extends Address {
  /** All that one request of the shop waits for Scrip: 300. */
  timeoutMs?: number
  /** The circuit breaker's longest pause: 30,000. It starts at one second after three consecutive failures, and doubles. */
  pauseMs?: number
  /** During an outage, these codes apply only while they are reserved. Others apply for up to 24 hours. Default: none. */
  requireReservation?: boolean | ((code: string) => boolean)
  /**
   * Returns the codes and gift cards that a stored cart or its order uses. If set, any other code that a timed-out request may
   * have reserved is released as soon as Scrip responds again.
   */
  codesInUse?: (cartId: string) => Promise<string[]>
  /** The console, if absent. */
  log?: Log
  now?: () => number
  /** In place of HTTP. */
  transport?: Transport
}

export interface Asking {
  /** Any object that lives as long as the shop's request. The same question in it is asked once, and all share one timeout. */
  scope?: object
  /** Such as `de`, or an Accept-Language header. */
  language?: string
}

export interface Card {
  code: string
  pin?: string
  /** What is left to pay, with tax. */
  due: Minor
  /** Becomes `CardPayment.id`. Without it the code decides. */
  id?: string
}

export type Hold = { ok: true; payment: CardPayment; balance: Minor } | { ok: false; refusal: Refusal }

// Bounds a stored quote while a customer tries one code after another during an outage.
const reservedMax = 60

/** Reads what `scrip keys shop` prints. If something is missing Scrip counts as away, and `check` says why. */
export function optionsFromEnv(env: Record<string, string | undefined> = process.env): Options {
  return { url: env.SCRIP_SERVER?.trim() ?? '', appId: env.SCRIP_APP_ID?.trim() ?? '', token: env.SCRIP_APP_TOKEN?.trim() ?? '' }
}

/** One for the process: it counts failures, and keeps connections open. */
export class Scrip {
  readonly log: Log
  readonly now: () => number
  /** Any request, without the pause and the timeout of a checkout. */
  readonly send: Transport
  /** Applies `Options.requireReservation`. */
  readonly requiresReservation: (code: string) => boolean
  private readonly patience: Patience
  private readonly unconfirmed?: UnconfirmedReservations
  private readonly connection: (shop: { currencies: string[] }) => Promise<Connection>

  constructor(options: Options) {
    this.log = options.log ?? ((level, text) => console[level](text))
    this.now = options.now ?? Date.now
    this.send = options.transport ?? httpTransport(options)
    const settings = { timeoutMs: options.timeoutMs ?? 300, pauseMs: options.pauseMs ?? 30_000, now: this.now, log: this.log }
    this.patience = new Patience(this.send, settings)
    const { requireReservation = false, codesInUse } = options
    this.requiresReservation = typeof requireReservation === 'function' ? requireReservation : () => requireReservation
    this.unconfirmed = codesInUse && new UnconfirmedReservations(this.send, { ...settings, codesInUse })
    this.connection = (shop) => checkConnection(options, this.send, shop, settings)
  }

  /** Says what the codes take off, and reserves them. A cart that has no codes, and had none, asks nothing. */
  async quote(cart: Cart, asking: Asking & { last?: Quote | null } = {}): Promise<Quote> {
    const scoped = { ...asking, scope: asking.scope ?? {} }
    const { asked, refused: unasked } = sortOut(cart.codes, asking.language)
    const answered = await this.guarded('a cart', () => this.answered(cart, asked, scoped))
    const quote = answered ?? this.kept({ ...cart, codes: asked }, asking)
    // The request may have arrived. The next quote releases what the cart no longer has.
    if (!answered && !cart.placed) quote.basis.reserved = [...new Set([...quote.basis.reserved, ...asked])].slice(-reservedMax)
    return { ...quote, refused: [...quote.refused, ...unasked], ...!answered && cart.placed ? { unanswered: true } : {} }
  }

  /** For a cart that was merged, deleted or given up. */
  async release(cart: { id: string; codes: string[] }, asking: Asking = {}): Promise<void> {
    if (cart.codes.length > 0) await this.guarded('a cart', () => this.patience.ask(endSession(cart.id), cart.id, asking.scope ?? {}))
  }

  /**
   * Reserves what the card can pay of `due`. The outbox charges it once an order has the payment, so that a shop which stops in
   * between has taken nothing. Again with the same id it replaces the hold.
   */
  async holdCard(cart: Omit<Cart, 'codes'>, card: Card, asking: Asking = {}): Promise<Hold> {
    const hold = await this.guarded('a gift card', () => this.held(cart, card, { ...asking, scope: asking.scope ?? {} }))
    return hold ?? { ok: false, refusal: refusal(card.code, { key: 'unchecked' }, asking.language) }
  }

  /** For a hold that has not become part of an order. */
  async releaseCard(payment: CardPayment, asking: Asking = {}): Promise<void> {
    if (payment.session) await this.release({ id: payment.session, codes: [payment.code] }, asking)
  }

  /** For a page of the staff: whether Scrip answers, and what is set up wrongly. */
  check(shop: { currencies: string[] }): Promise<Connection> {
    return this.connection(shop)
  }

  private async answered(cart: Cart, codes: string[], asking: Asking & { scope: object; last?: Quote | null }): Promise<Quote | undefined> {
    const ask = (request: Request, subject = cart.id) => this.patience.ask(request, subject, asking.scope)
    let quote: Quote = { source: 'scrip', discounts: [], gifts: [], refused: [], basis: basisOf(cart, this.now()) }
    if (codes.length > 0) {
      const sentAt = this.now()
      const reservations = cart.placed ? [] : codes.map((code) => ({ cartId: cart.id, session: cart.id, code }))
      let answer = cart.placed && cart.orderId ? await ask(dryChange(cart, cart.orderId, codes, asking.language), `${cart.id}:change`) : undefined
      // An order without redemptions cannot be changed, and a change names one refused code only.
      if (!answer || refused(answer) || answer.status === 423) answer = await this.reserve(reservations, () => ask(validation(cart, codes, asking.language)))
      if (!this.usable(answer)) return undefined
      quote = readQuote(cart, codes, answer.body, asking.language, this.now())
      quote.basis.reservedUntil = reservationEnd(answer.body, sentAt)
    }
    if (cart.placed) return this.asSold(cart, codes, quote, asking)

    // A validation that passes replaces the reservation. Otherwise the old one would stay.
    const before = asking.last?.basis.reserved ?? []
    if (quote.discounts.length === 0 && before.length + quote.basis.reserved.length > 0) {
      const ended = succeeded(await ask(endSession(cart.id), codes.length > 0 ? `${cart.id}:end` : cart.id))
      quote.basis.reserved = ended ? [] : [...new Set([...before, ...quote.basis.reserved])]
      return quote
    }
    for (const code of quote.basis.reserved.filter((held) => quote.refused.some((r) => r.code === held))) {
      await ask(endReservation(cart.id, code), `${cart.id}:end:${code}`)
    }
    return quote
  }

  /** Sends a validation, and tracks its reservations if the outcome is unknown. */
  private async reserve(reservations: Reservation[], validate: () => Promise<Answer>): Promise<Answer> {
    // A pending release must not undo this attempt.
    const pending = reservations.filter((reservation) => this.unconfirmed?.remove(reservation))
    const answer = await validate()
    if (succeeded(answer)) return answer
    const mayHaveReserved = !refused(answer) && answer.body.outcome !== 'not_done'
    for (const reservation of mayHaveReserved ? reservations : pending) this.unconfirmed?.add(reservation)
    return answer
  }

  /** A placed order never loses a code that it was sold with, such as one that went beyond its limit. */
  private asSold(cart: Cart, codes: string[], quote: Quote, asking: Asking & { last?: Quote | null }): Quote {
    if (!quote.refused.some((r) => withCode(asking.last?.discounts, r.code))) return quote
    const kept = this.kept({ ...cart, codes }, asking)
    return { ...kept, refused: kept.refused.map((r) => quote.refused.find((said) => said.code === r.code) ?? r) }
  }

  private kept(cart: Cart, { last, language }: Asking & { last?: Quote | null }): Quote {
    try {
      const expired = last && !cart.placed && this.now() >= (last.basis.reservedUntil ?? 0)
      const usable = expired ? { ...last, discounts: last.discounts.filter(({ code }) => !this.requiresReservation(code)) } : last
      return keptQuote(cart, usable, language, this.now())
    } catch (error) {
      this.log('error', `Scrip: the last quote for cart ${cart.id} cannot be used: ${messageOf(error)}.`)
      const unchecked = cart.codes.map((code) => refusal(code, { key: 'unchecked' }, language))
      return { source: 'last', discounts: [], gifts: [], refused: unchecked, basis: { currency: '', at: 0, lines: {}, reserved: [] } }
    }
  }

  private async held(cart: Omit<Cart, 'codes'>, card: Card, asking: Asking & { scope: object }): Promise<Hold | undefined> {
    const no = (key: string): Hold => ({ ok: false, refusal: refusal(card.code, { key }, asking.language) })
    if (!mayBeCode(card.code)) return no('not_found')
    if (whole(card.due, 'the amount due') <= 0) return no('no_effect')
    const id = card.id ?? digest(`${cart.id}:${folded(card.code)}`)
    const key = `${cart.id}:card:${id}`
    // Without the order's number, and with `due` as its amount: the shop knows best what is left to pay.
    const body = {
      redeemables: [voucher(card.code, { pin: card.pin || undefined })],
      customer: customerOf(cart.customer),
      session: session(key, cart.paying ?? true),
      order: { ...orderOf(cart), amount: card.due },
    }
    const request: Request = { method: 'POST', path: '/v1/validations', language: tagOf(asking.language), body }
    const sentAt = this.now()
    const answer = await this.reserve([{ cartId: cart.id, session: key, code: card.code }], () => this.patience.ask(request, key, asking.scope))
    if (refused(answer) && answer.body.field?.endsWith('pin')) return no('wrong_pin')
    if (!this.usable(answer)) return undefined
    const [verdict] = verdictsOf(answer.body)
    if (!verdict) throw new Error('the response has no result for the gift card')
    const { result } = verdict
    if (verdict.status !== 'APPLICABLE') return { ok: false, refusal: refusal(card.code, result?.error ?? result?.details ?? {}, asking.language) }
    if (result?.gift && result.gift.credits > 0) {
      const amount = Math.min(whole(result.gift.credits), card.due)
      return { ok: true, payment: { id, code: card.code, amount, session: key, reservedUntil: reservationEnd(answer.body, sentAt) }, balance: result.gift.balance }
    }
    await this.patience.ask(endSession(key), key, asking.scope)
    return no(result?.gift ? 'gift_amount_exceeded' : 'no_gift_card')
  }

  private usable(answer: Answer): boolean {
    if (refused(answer)) this.log('error', `Scrip rejected a request: ${explain(answer)}`)
    return succeeded(answer)
  }

  private async guarded<T>(what: string, work: () => Promise<T>): Promise<T | undefined> {
    try {
      return await work()
    } catch (error) {
      this.log('error', `Scrip: invalid request or response for ${what}: ${messageOf(error)}.`)
      return undefined
    }
  }
}
