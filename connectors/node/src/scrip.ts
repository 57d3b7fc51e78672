// The checkout API. No method rejects, so a failure never blocks a sale.

import { checkConnection, type Connection } from './check'
import type { ShopSettings } from './check-options'
import { type Address, httpTransport, type Transport } from './http'
import { basisOf, emptyQuote, keptQuote, promotionIds } from './fallback'
import { mistakenGifts, withKeptGifts, withListedGifts } from './listed-gifts'
import { type GiftCheck, quoteAvailable } from './gift-stock'
import { whole } from './money'
import { listPrices, salePrices } from './prices'
import { type Log, CircuitBreaker } from './circuit-breaker'
import {
  dryChange, mayBeCode, needsSession, orderOf, readQuote, partitionCodes, selectsPromotions, validation, codeResultsOf, withoutUnsupported, withSoldNames,
} from './quote'
import { refusal, tagOf } from './reasons'
import type { CardPayment, Cart, Listing, Minor, Prices, Quote, Refusal } from './shapes'
import { allowStale, withMaxAge } from './stale'
import { type Reservation, UnconfirmedReservations } from './unconfirmed'
import {
  type ApiResponse, customerOf, digest, endReservation, endSession, explain, folded, messageOf, refused, type Request, reservationEnd, session, succeeded,
  voucher, withCode,
} from './wire'

export interface Options extends Address {
  /** The default of `Cart.automaticPromotions`. It applies to a placed order only if its `last` quote has a promotion. Default: true. */
  automaticPromotions?: boolean
  /** The total timeout per shop request, once for browsing and once for checkout. Default: 300. */
  timeoutMs?: number
  /** The circuit breaker's longest pause: 30,000. It starts at one second after three consecutive failures, and doubles. */
  pauseMs?: number
  /** Lets a node price carts that reserve nothing from local data up to this old, even without a quorum. Default: off. */
  staleMaxAgeMs?: number
  /** During an outage, these codes apply only while they are reserved. Others, and promotions, apply for up to 24 hours. Default: all. */
  requireReservation?: boolean | ((code: string) => boolean)
  /**
   * Returns the codes and gift cards that a stored cart or its order uses. If set, any other code that a timed-out request may
   * have reserved is released as soon as Scrip responds again.
   */
  codesInUse?: (cartId: string) => Promise<string[]>
  /** Default: the console. */
  log?: Log
  now?: () => number
  /** Replaces the HTTP transport. */
  transport?: Transport
}

export interface Asking {
  /** An object with the lifetime of the shop's request. Calls with the same scope are deduplicated and share one timeout. */
  scope?: object
  /** Such as `de`, or an Accept-Language header. */
  language?: string
}

type QuoteOptions = Asking & { last?: Quote | null; giftAvailable?: GiftCheck }
type CartInput = Omit<Cart, 'codes'> & { codes?: string[] }

export interface Card {
  code: string
  pin?: string
  /** The balance due, including tax. */
  due: Minor
  /** Becomes `CardPayment.id`. By default it is derived from the code. */
  id?: string
}

export type Hold = { ok: true; payment: CardPayment; balance: Minor } | { ok: false; refusal: Refusal }

// Bounds a stored quote while a customer tries one code after another during an outage.
const reservedMax = 60

/** Reads the variables that `scrip keys shop` prints. If one is missing, Scrip counts as unavailable and `check` reports why. */
export function optionsFromEnv(env: Record<string, string | undefined> = process.env): Options {
  return { url: env.SCRIP_SERVER?.trim() ?? '', appId: env.SCRIP_APP_ID?.trim() ?? '', token: env.SCRIP_APP_TOKEN?.trim() ?? '' }
}

/** Create one per process: it holds the circuit breaker and the connection pool. */
export class Scrip {
  readonly log: Log
  readonly now: () => number
  /** Sends a request, bypassing the circuit breaker and checkout timeout. */
  readonly send: Transport
  /** Applies `Options.requireReservation`. */
  readonly requiresReservation: (code: string) => boolean
  private readonly breaker: CircuitBreaker
  /** For prices and validations without a session. Scrip delays them under load, which must not pause checkouts. */
  private readonly browsing: CircuitBreaker
  private readonly allowsStale: boolean
  private readonly automaticPromotions: boolean
  private readonly unconfirmed?: UnconfirmedReservations
  private readonly connection: (shop: ShopSettings) => Promise<Connection>

  constructor(options: Options) {
    this.log = options.log ?? ((level, text) => console[level](text))
    this.now = options.now ?? Date.now
    this.send = options.transport ?? httpTransport(options)
    const settings = { timeoutMs: options.timeoutMs ?? 300, pauseMs: options.pauseMs ?? 30_000, now: this.now, log: this.log }
    this.breaker = new CircuitBreaker(this.send, settings)
    this.browsing = new CircuitBreaker(withMaxAge(this.send, options.staleMaxAgeMs ?? 0), settings)
    this.allowsStale = typeof options.staleMaxAgeMs === 'number'
    this.automaticPromotions = options.automaticPromotions ?? true
    const { requireReservation = true, codesInUse } = options
    this.requiresReservation = typeof requireReservation === 'function' ? requireReservation : () => requireReservation
    this.unconfirmed = codesInUse && new UnconfirmedReservations(this.send, { ...settings, codesInUse })
    this.connection = (shop) => checkConnection(options, this.send, shop, settings)
  }

  /**
   * Calculates the discounts and reserves the codes. With `automaticPromotions` off, a cart that never had codes sends no request.
   * With `giftAvailable`, a cart gets the next best offer in place of a promotion's gift that is out of stock.
   */
  async quote(cart: CartInput, callOptions: QuoteOptions = {}): Promise<Quote> {
    const quote = await this.guarded('a cart', () => this.quoteInStock(this.withDefaults(cart, callOptions.last), callOptions))

    // The last basis lets the next quote release the cart's reservations.
    return quote ?? emptyQuote(callOptions?.last?.basis)
  }

  private withDefaults(cart: CartInput, last?: Quote | null): Cart {
    const codes = cart.codes ?? []
    if (!Array.isArray(codes) || codes.some((code) => typeof code !== 'string')) throw new TypeError('codes must be a list of strings')

    const byDefault = this.automaticPromotions && (!cart.placed || promotionIds(last?.discounts).length > 0)

    return { ...cart, codes, automaticPromotions: cart.automaticPromotions ?? byDefault }
  }

  private async quoteInStock(cart: Cart, callOptions: QuoteOptions): Promise<Quote> {
    const { giftAvailable, ...scoped } = { ...callOptions, scope: callOptions.scope ?? {} }
    if (!giftAvailable || !cart.automaticPromotions || cart.placed) return this.quoteOnce(cart, scoped)

    const request = (next: Cart, last?: Quote | null) => this.quoteOnce(next, { ...scoped, last })
    const quote = await this.guarded('the stock of a gift', () => quoteAvailable(cart, scoped.last, giftAvailable, request))

    return quote ?? this.quoteOnce(cart, scoped)
  }

  private async quoteOnce(cart: Cart, callOptions: Asking & { scope: object; last?: Quote | null }): Promise<Quote> {
    const { asked, refused: unasked } = partitionCodes(cart.codes, callOptions.language)
    const responded = await this.guarded('a cart', () => this.responded(cart, asked, callOptions))
    const quote = responded ?? this.kept({ ...cart, codes: asked }, callOptions)
    // The request may have arrived. The next quote releases what the cart no longer has.
    const promotions = cart.paying ? promotionIds(quote.discounts) : []
    if (!responded && !cart.placed) quote.basis.reserved = [...new Set([...quote.basis.reserved, ...promotions, ...asked])].slice(-reservedMax)

    const startsPayment = cart.automaticPromotions && cart.paying && !cart.placed
    const awaitsRelease = !responded && callOptions.last?.basis?.paymentStarted
    if (startsPayment || awaitsRelease) quote.basis.paymentStarted = true

    return { ...quote, refused: [...quote.refused, ...unasked], ...!responded && cart.placed ? { unanswered: true } : {} }
  }

  /** Returns the sale price of each item, or list prices during an outage. It reserves nothing. */
  async prices(listing: Listing, callOptions: Pick<Asking, 'scope'> = {}): Promise<Prices> {
    const scope = callOptions?.scope ?? {}
    const send = async (request: Request, subject: string): Promise<object | undefined> => {
      const response = await this.browsing.request(this.allowsStale ? allowStale(request) : request, subject, scope)

      return this.usable(response) ? response.body : undefined
    }

    return await this.guarded('prices', () => salePrices(listing, send)) ?? listPrices(listing)
  }

  /** Releases the reservations of a merged, deleted or abandoned cart. */
  async release(cart: { id: string; codes?: string[]; automaticPromotions?: boolean }, callOptions: Asking = {}): Promise<void> {
    await this.guarded('a cart', async () => {
      const reservesNothing = cart.codes?.length === 0 && !(cart.automaticPromotions ?? this.automaticPromotions)

      if (!reservesNothing) await this.breaker.request(endSession(cart.id), cart.id, callOptions.scope ?? {})
    })
  }

  /**
   * Reserves up to `due` on a gift card. The outbox charges it once an order has the payment, so a crash in between charges nothing.
   * Reusing an ID replaces the hold.
   */
  async holdCard(cart: Omit<Cart, 'codes'>, card: Card, callOptions: Asking = {}): Promise<Hold> {
    const hold = await this.guarded('a gift card', () => this.held(cart, card, { ...callOptions, scope: callOptions.scope ?? {} }))
    return hold ?? { ok: false, refusal: refusal(card?.code, { key: 'unchecked' }, callOptions?.language) }
  }

  /** Releases a hold that is not part of an order. */
  async releaseCard(payment: CardPayment, callOptions: Asking = {}): Promise<void> {
    await this.guarded('a gift card', async () => {
      if (payment.session) await this.release({ id: payment.session }, callOptions)
    })
  }

  /** Checks connectivity and configuration, for an admin page. */
  check(shop: ShopSettings = {}): Promise<Connection> {
    return this.connection({ automaticPromotions: this.automaticPromotions, ...shop })
  }

  private async responded(cart: Cart, codes: string[], callOptions: Asking & { scope: object; last?: Quote | null }): Promise<Quote | undefined> {
    const request = (request: Request, subject = cart.id) => this.breaker.request(request, subject, callOptions.scope)
    let quote: Quote = { source: 'scrip', discounts: [], gifts: [], refused: [], basis: basisOf(cart, this.now()) }
    const automatic = selectsPromotions(cart)
    const needsRequest = codes.length > 0 || automatic
    if (needsRequest) {
      const sentAt = this.now()
      let response = cart.placed && cart.orderId ? await request(dryChange(cart, cart.orderId, codes, callOptions.language), `${cart.id}:change`) : undefined
      // An order without redemptions cannot be changed, and a change reports only one declined code.
      if (!response || refused(response) || response.status === 423) {
        const supported = response && withoutUnsupported(cart, response.body)
        if (supported) return this.responded(supported, codes, callOptions)
        if (cart.placed && automatic) return this.withSoldPromotions(cart, codes, callOptions)

        response = await this.validate(cart, codes, callOptions)
      }

      if (!this.usable(response)) {
        const supported = withoutUnsupported(cart, response.body)

        return supported && this.responded(supported, codes, callOptions)
      }

      quote = readQuote(cart, codes, response.body, callOptions.language, this.now())

      const mistaken = response.body.repricing === 'as_sold' ? mistakenGifts(cart, quote) : []
      if (mistaken.length > 0) {
        const listed = await this.responded(withListedGifts(cart, mistaken), codes, callOptions)

        return listed && withKeptGifts(listed, mistaken, callOptions.last)
      }

      quote.basis.reservedUntil = reservationEnd(response.body, sentAt)
      if (response.dataAgeMs) quote.dataAgeMs = response.dataAgeMs
    }
    if (cart.placed) return this.asSold(cart, codes, quote, callOptions)

    // Only a successful validation replaces the reservation; otherwise it must be released.
    const before = callOptions.last?.basis.reserved ?? []
    const keepsReservation = quote.discounts.some(({ code }) => quote.basis.reserved.includes(code))
    const leavesPayment = !needsRequest && callOptions.last?.basis.paymentStarted
    if (leavesPayment || (!keepsReservation && before.length + quote.basis.reserved.length > 0)) {
      const ended = succeeded(await request(endSession(cart.id), needsRequest ? `${cart.id}:end` : cart.id))
      quote.basis.reserved = ended ? [] : [...new Set([...before, ...quote.basis.reserved])]
      return quote
    }
    for (const code of quote.basis.reserved.filter((held) => quote.refused.some((r) => r.code === held))) {
      await request(endReservation(cart.id, code), `${cart.id}:end:${code}`)
    }
    return quote
  }

  private validate(cart: Cart, codes: string[], { language, last, scope }: Asking & { scope: object; last?: Quote | null }): Promise<ApiResponse> {
    const withSession = needsSession(cart, codes, last)
    const request = validation(cart, codes, language, withSession)
    if (!withSession) {
      // The price of an order edit is final: no reservation verifies it.
      const stale = this.allowsStale && !cart.placed

      return this.browsing.request(stale ? allowStale(request) : request, cart.id, scope)
    }

    const reservations = codes.map((code) => ({ cartId: cart.id, session: cart.id, code }))

    return this.reserve(reservations, () => this.breaker.request(request, cart.id, scope))
  }

  /** Sends a validation, and tracks its reservations if the outcome is unknown. */
  private async reserve(reservations: Reservation[], validate: () => Promise<ApiResponse>): Promise<ApiResponse> {
    // A pending release must not undo this attempt.
    const pending = reservations.filter((reservation) => this.unconfirmed?.remove(reservation))
    const response = await validate()
    if (succeeded(response)) return response
    const mayHaveReserved = !refused(response) && response.body.outcome !== 'not_done'
    for (const reservation of mayHaveReserved ? reservations : pending) this.unconfirmed?.add(reservation)
    return response
  }

  /** A placed order keeps the codes that it was sold with, even those over their limit. */
  private asSold(cart: Cart, codes: string[], quote: Quote, callOptions: Asking & { last?: Quote | null }): Quote {
    const sold = callOptions.last?.discounts
    if (!quote.refused.some((r) => withCode(sold, r.code))) return { ...quote, discounts: withSoldNames(quote.discounts, sold) }
    return this.keptWithReasons({ ...cart, codes }, quote.refused, callOptions)
  }

  /** A validation would select today's promotions, so it only provides the reasons for declined codes. */
  private async withSoldPromotions(cart: Cart, codes: string[], callOptions: Asking & { scope: object; last?: Quote | null }): Promise<Quote | undefined> {
    const ofCodes = await this.responded({ ...cart, automaticPromotions: false }, codes, callOptions)

    return ofCodes && this.keptWithReasons({ ...cart, codes }, ofCodes.refused, callOptions)
  }

  private keptWithReasons(cart: Cart, reasons: readonly Refusal[], callOptions: Asking & { last?: Quote | null }): Quote {
    const kept = this.kept(cart, callOptions)
    return { ...kept, refused: kept.refused.map((r) => reasons.find((reported) => reported.code === r.code) ?? r) }
  }

  private kept(cart: Cart, { last, language }: Asking & { last?: Quote | null }): Quote {
    try {
      const expired = last && !cart.placed && this.now() >= (last.basis.reservedUntil ?? 0)
      const usable = expired ? { ...last, discounts: last.discounts.filter(({ code, promotion }) => promotion || !this.requiresReservation(code)) } : last
      return keptQuote(cart, usable, language, this.now())
    } catch (error) {
      this.log('error', `Scrip: the last quote for cart ${cart.id} cannot be used: ${messageOf(error)}.`)
      const unchecked = cart.codes.map((code) => refusal(code, { key: 'unchecked' }, language))
      return { ...emptyQuote(), refused: unchecked }
    }
  }

  private async held(cart: Omit<Cart, 'codes'>, card: Card, callOptions: Asking & { scope: object }): Promise<Hold | undefined> {
    const no = (key: string): Hold => ({ ok: false, refusal: refusal(card.code, { key }, callOptions.language) })
    if (!mayBeCode(card.code)) return no('not_found')
    if (whole(card.due, 'the amount due') <= 0) return no('no_effect')
    const id = card.id ?? digest(`${cart.id}:${folded(card.code)}`)
    const key = `${cart.id}:card:${id}`
    // Omit the order ID and use `due` as the amount: the shop's balance due is authoritative.
    const body = {
      redeemables: [voucher(card.code, { pin: card.pin || undefined })],
      customer: customerOf(cart.customer),
      session: session(key, cart.paying ?? true),
      order: { ...orderOf(cart), amount: card.due },
    }
    const request: Request = { method: 'POST', path: '/v1/validations', language: tagOf(callOptions.language), body }
    const sentAt = this.now()
    const response = await this.reserve([{ cartId: cart.id, session: key, code: card.code }], () => this.breaker.request(request, key, callOptions.scope))
    if (refused(response) && response.body.field?.endsWith('pin')) return no('wrong_pin')
    if (!this.usable(response)) return undefined
    const [verdict] = codeResultsOf(response.body)
    if (!verdict) throw new Error('the response has no result for the gift card')
    const { result } = verdict
    if (verdict.status !== 'APPLICABLE') return { ok: false, refusal: refusal(card.code, result?.error ?? result?.details ?? {}, callOptions.language) }
    if (result?.gift && result.gift.credits > 0) {
      const amount = Math.min(whole(result.gift.credits), card.due)
      return { ok: true, payment: { id, code: card.code, amount, session: key, reservedUntil: reservationEnd(response.body, sentAt) }, balance: result.gift.balance }
    }
    await this.breaker.request(endSession(key), key, callOptions.scope)
    return no(result?.gift ? 'gift_amount_exceeded' : 'no_gift_card')
  }

  private usable(response: ApiResponse): boolean {
    if (refused(response)) this.log('error', `Scrip rejected a request: ${explain(response)}`)
    return succeeded(response)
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
