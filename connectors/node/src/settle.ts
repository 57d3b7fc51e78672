// Pure functions that derive the next request from an order's current and acknowledged states.

import { reportForms } from './catalog'
import { sum } from './money'
import type { Basket, Note, Reported, Step, Taken } from './note'
import { averageRefund, checkFigures, keptOf, needsRounding, redeemableOf, type Sale, saleOf, soldOf } from './sale'
import type { Minor, Order } from './shapes'
import { customerOf, digest, endSession, type Request, sameCode, session, voucher, withCode } from './wire'

export interface Policy {
  /** Cancellation refunds gift cards but does not roll back codes. */
  keepCodesOfCancelled?: boolean
  /** Orders placed before this time, in Unix milliseconds, are historical. */
  historyBefore?: number
}

interface CardDue extends Reported {
  session?: string
}

const statuses = { open: undefined, placed: 'CREATED', paid: 'PAID', fulfilled: 'FULFILLED', cancelled: 'CANCELED' }

/**
 * Returns the first step that Scrip has not rejected. No step means that the order is settled, apart from `problems`. `order` is
 * undefined if it was deleted. Throws if its amounts are inconsistent. `paying` replaces the step, unless Scrip has rejected it.
 */
export function nextStep(order: Order | undefined, note: Note, policy: Policy = {}): { step?: Step; paying?: Step; problems: string[] } {
  const problems: string[] = []
  for (const step of stepsOf(order, note, policy)) {
    const forms = order?.catalogMetadata ? reportForms(step.request) : [step.request]
    const refusals = forms.map((form) => note.refusals[nameOf(form)])

    const request = forms.find((_, at) => refusals[at] === undefined)
    if (request) {
      const next = { ...step, request }

      return { step: next, paying: order && withPayment(next, order, note), problems }
    }

    problems.push(refusals.pop() ?? '')
  }
  return { problems }
}

/** Returns the last redemption of a paid order in the form that also pays it, unless Scrip has rejected that form. */
function withPayment({ request, effect, isLastRedemption }: Step, order: Order, note: Note): Step | undefined {
  const isNewlyPaid = order.status === 'paid' && note.written === undefined
  if (effect.kind !== 'redeem' || !isLastRedemption || !isNewlyPaid) return undefined

  // An overstated total must be corrected before it is paid.
  if (overpaid(order, saleOf(order)) > 0) return undefined

  const body = request.body as { order: object }
  const paying = { ...request, body: { ...body, order: { ...body.order, ...statusBody(order) } } }
  if (nameOf(paying) in note.refusals) return undefined

  return { request: paying, effect: { ...effect, writtenIfPaid: digest(JSON.stringify(statusBody(order))) } }
}

/** Excludes the idempotency key, which changes with every completed step. */
export function nameOf({ path, body }: Request): string {
  return digest(path + JSON.stringify(body ?? null))
}

/** The `POST /v1/orders` body of a historical order or one without codes. */
export function plainOrder(order: Order, past: boolean): Record<string, unknown> {
  const sale = saleOf(order)
  return {
    ...orderBody(order, sale),
    status: statuses[order.status],
    discount_amount: sum(sale.given.map((given) => given.amount)),
    customer: customerOf(order.customer),
    ...past ? { past: true, created_at: order.placedAt } : {},
  }
}

function* stepsOf(order: Order | undefined, note: Note, policy: Policy): Generator<Step> {
  if (!order) {
    if (!note.placed) yield* live(note.cards).map((card) => rollBack(card, note))
    return
  }
  if (order.status === 'cancelled') {
    yield* cancellation(order, note, policy)
    return
  }
  checkFigures(order)
  const cards = cardsOf(order)
  const placed = order.status !== 'open' || note.placed === true
  // Refund first, so that an old card payment does not block its replacement.
  yield* refunds(cards, note)
  if (!note.basket?.hasReturns) yield* leaving(order, note).map((code) => rollBack(code, note))
  // A redemption does not change the lines of an order that is paid.
  if (note.written !== undefined && !needsReports(note)) yield* write(order, note, policy)
  yield* redemptions(order, placed, cards, note)
  if (order.status !== 'open' && (note.written === undefined || needsReports(note))) yield* write(order, note, policy)
  yield* returns(order, note)
  if (!isPast(order, note, policy)) yield* goodwill(order, note)
  // No redemption ends the session of an order without codes, but a timed-out validation may have reserved one.
  const unredeemed = order.status !== 'open' && order.discounts.length === 0 && !isPast(order, note, policy)
  yield* releases([unredeemed ? order.cartId : undefined, ...(order.cards ?? []).map((card) => card.session)], note)
}

function* cancellation(order: Order, note: Note, policy: Policy): Generator<Step> {
  // Cancel first, so that Scrip declines any redemption still in flight.
  if (!note.cancelled) {
    const past = isPast(order, note, policy) ? { past: true, created_at: order.placedAt } : {}
    const unknown = note.written === undefined && !note.basket ? unknownOrder(order) : {}
    const kept = policy.keepCodesOfCancelled ? { keep_codes: true } : {}
    yield { request: post('/v1/orders', { source_id: order.id, status: 'CANCELED', ...kept, ...unknown, ...past }), effect: { kind: 'cancel' } }
  }
  // Safe although a cancellation rolls back too: Scrip never refunds twice.
  yield* live([...note.cards, ...policy.keepCodesOfCancelled ? [] : note.codes]).map((taken) => rollBack(taken, note))
  yield* releases([isPast(order, note, policy) ? undefined : order.cartId, ...(order.cards ?? []).map((card) => card.session)], note)
}

/** The lines and customer of an order that was cancelled before it reached Scrip. */
function unknownOrder(order: Order): object {
  try {
    return { ...orderBody(order, saleOf(order)), customer: customerOf(order.customer) }
  } catch (error) {
    // A cancellation applies even if the amounts are invalid.
    if (error instanceof RangeError) return {}
    throw error
  }
}

function* refunds(cards: readonly CardDue[], note: Note): Generator<Step> {
  for (const card of live(note.cards)) {
    const left = withCode(cards, card.code)?.amount ?? 0
    if (left === 0) {
      yield rollBack(card, note)
    } else if (left < card.amount) {
      const request = post(`/v1/redemptions/${card.redemption}/rollback`, { amount: card.amount - left, reason: 'Refunded in the shop' }, note)
      yield { request, effect: { kind: 'refund', code: card.code, left } }
    }
  }
}

function* redemptions(order: Order, placed: boolean, cards: readonly CardDue[], note: Note): Generator<Step> {
  const [sale, sold, basket] = [saleOf(order), soldOf(order), basketOf(order)]
  const codes = placed ? sale.given : []
  const given = codes.length > 0 ? digest(JSON.stringify(sold.given)) : ''
  const more = cards.filter((card) => card.amount > (withCode(note.cards, card.code)?.said ?? 0))
  const amount = sale.amount + overpaid(order, sale)
  const keptGoodwill = note.goodwill && Math.min(note.goodwill, goodwillOf(order))
  const goodwillReduction = note.goodwill ? note.goodwill - (keptGoodwill ?? 0) : undefined

  const report = (kind: 'redeem' | 'change', discounts: Sale['given'], payments: readonly Reported[], key: string | undefined): Step => {
    const redeemables = [
      ...discounts.map(redeemableOf),
      ...payments.map((card) => voucher(card.code, { gift: { credits: card.amount } })),
    ]
    const body = { sold: true, redeemables, session: session(key), order: { ...orderBody(order, sale), amount } }
    const customer = kind === 'redeem' ? customerOf(order.customer) : undefined
    const request = kind === 'redeem' ? post('/v1/redemptions', { ...body, customer, created_at: order.placedAt })
      : post(`/v1/orders/${encodeURIComponent(order.id)}/changes`, { ...body, goodwill_reduction: goodwillReduction }, note)
    const reported = (list: readonly Reported[]) => list.map((entry) => ({ code: entry.code, promotion: entry.promotion, amount: entry.amount }))
    const reportsCodes = discounts.length > 0 || (kind === 'change' && note.codes.length > 0)
    const effect = { kind, basket, given: reportsCodes ? given : undefined, codes: reported(discounts), cards: reported(payments), session: key }

    return { request, effect: { ...effect, named: customer !== undefined, goodwill: kind === 'change' ? keptGoodwill : undefined } }
  }

  const topUp = more.find((card) => withCode(note.cards, card.code)?.redemption)
  const hasCodes = live(note.codes).length > 0
  const paying = paymentsOf(cards, note, topUp)
  const amountsDiffer = topUp || (note.codes.length > 0 && given !== note.given) || hasStaleExcess(order, paying, note)
  if (needsReports(note) && (needsChange(order, note, cards.length > 0) || amountsDiffer || keptGoodwill !== note.goodwill)) {
    // Returns would remain on an order whose last code is rolled back. Clear them first, with a change in which that code discounts
    // nothing.
    const idle = leaving(order, note).map(({ code, promotion }) => ({ code, promotion, amount: 0, items: sale.items.map(() => 0) }))
    // An order without redeemed codes gets new ones below, with their reservation.
    yield report('change', hasCodes ? [...codes, ...idle] : codes.filter(({ code }) => withCode(note.codes, code)), paying, topUp?.session)
    return
  }
  // An over-limit code remains so for this order, even if the lines change.
  const fresh = codes.filter(({ code }) => !withCode(note.codes, code))

  // Cards first: their reservations could expire while a code is locked by other sessions.
  const reports = more.map((card) => report('redeem', [], [card], card.session))
  if (fresh.length > 0) reports.push(report('redeem', fresh, [], order.cartId))

  yield* reports.map((step) => ({ ...step, isLastRedemption: reports.length === 1 }))
}

/** A change replaces every amount, so it also lists what cards paid beyond their balance. It can raise only one redemption. */
function paymentsOf(cards: readonly CardDue[], note: Note, topUp: CardDue | undefined): Reported[] {
  return note.cards.flatMap(({ code, said, amount: charged, redemption }) => {
    if (topUp && sameCode(topUp.code, code)) return [topUp]

    const due = withCode(cards, code)?.amount ?? 0
    const amount = redemption ? Math.max(Math.min(due, said), charged) : due

    return amount > 0 ? [{ code, amount }] : []
  })
}

/** An over-limit amount has no redemption to roll back, so only a change corrects it. */
function hasStaleExcess(order: Order, payments: readonly Reported[], note: Note): boolean {
  const lostCode = note.codes.some(({ code, redemption }) => !redemption && !withCode(order.discounts, code))
  const cardDiffers = note.cards.some(({ code, said }) => withCode(payments, code)?.amount !== said)

  return lostCode || cardDiffers || note.excessRefunded === true
}

/** A return uses Scrip's proration and rounding instead of the shop's. Use an order change if a gift card paid, after goodwill, or if rounding matters. */
function needsChange(order: Order, note: Note, withCards: boolean): boolean {
  const [basket, known] = [basketOf(order), note.basket]
  // After a return, Scrip's order still has all sold items, but a card must pay only for the remaining ones.
  if (known?.digest !== basket.digest || (withCards && known.hasReturns)) return true
  if (order.lines.some((line) => (line.returned ?? 0) > (known.returned[line.id] ?? 0) && needsRounding(order, line))) return true
  const ids = [...Object.keys(basket.returned), ...Object.keys(known.returned)]
  const grown = ids.map((id) => (basket.returned[id] ?? 0) - (known.returned[id] ?? 0)).concat(Number(basket.restReturned) - Number(known.restReturned))
  return grown.some((by) => by < 0 || (by > 0 && (withCards || note.usesChanges === true)))
}

function* returns(order: Order, note: Note): Generator<Step> {
  const basket = basketOf(order)
  const [code] = live(note.codes)
  const known = note.basket
  if (!code || !known || needsChange(order, note, cardsOf(order).length + live(note.cards).length > 0)) return
  const items = known.lineIds
    .map((id, line) => ({ line, quantity: (basket.returned[id] ?? 0) - (known.returned[id] ?? 0) }))
    .filter(({ quantity }) => quantity > 0)
  const rest = basket.restReturned && !known.restReturned
  if (rest && known.places > known.lineIds.length) items.push({ line: known.lineIds.length, quantity: 1 })
  if (items.length === 0 && !rest) return
  const request = post(`/v1/redemptions/${code.redemption}/returns`, { items, rest, policy: 'KEEP' }, note)

  const refunds = items.flatMap(({ line, quantity }) => {
    const perUnit = averageRefund(order, known.lineIds[line])

    return perUnit === undefined ? [] : [{ line, amount: perUnit * quantity }]
  })

  yield { request, refunds, effect: { kind: 'return', returned: basket.returned, restReturned: basket.restReturned } }
}

function* goodwill(order: Order, note: Note): Generator<Step> {
  const total = goodwillOf(order)
  const amount = total - (note.goodwill ?? 0)
  if (amount <= 0) return

  const request = post(`/v1/orders/${encodeURIComponent(order.id)}/returns`, { amount, reason: 'Refunded in the shop' }, note)

  yield { request, effect: { kind: 'goodwill', total, basket: needsReports(note) ? undefined : basketOf(order) } }
}

/** The goodwill of a paid order, up to what the kept goods have cost in cash. */
function goodwillOf(order: Order): Minor {
  if (!isPaid(order)) return 0

  const sale = saleOf(order)
  const cash = sale.amount - sum([...sale.given, ...cardsOf(order)].map(({ amount }) => amount))

  return Math.max(Math.min(order.goodwill ?? 0, cash), 0)
}

function* write(order: Order, note: Note, policy: Policy): Generator<Step> {
  const { customer, ...all } = plainOrder(order, isPast(order, note, policy))
  // The redemptions have already recorded the lines and amounts, unless they had to overstate the total.
  const sale = saleOf(order)
  const corrects = hasRedemptions(note) && overpaid(order, sale) > 0
  const body = needsReports(note) ? { ...statusBody(order), ...corrects ? orderBody(order, sale) : {} } : all
  // Each change overstates the total again and assigns new redemption IDs.
  const written = digest(JSON.stringify(body) + (corrects ? live([...note.codes, ...note.cards]).map((taken) => taken.redemption).join() : ''))
  if (written === note.written) return
  const request = post('/v1/orders', { ...body, customer: note.named ? undefined : customer })
  const isPaidEdit = !needsReports(note) && note.written !== undefined && isPaid(order)
  const paid = isPaidEdit ? { amount: sale.amount, basket: basketOf(order) } : undefined

  yield { request, effect: { kind: 'write', digest: written, named: customer !== undefined, paid } }
}

function* releases(keys: readonly (string | undefined)[], note: Note): Generator<Step> {
  for (const key of keys) {
    if (key && !note.sessions.includes(key)) yield { request: endSession(key), effect: { kind: 'release', session: key } }
  }
}

function rollBack(taken: Taken & { redemption: string }, note: Note): Step {
  const request = post(`/v1/redemptions/${taken.redemption}/rollback`, { reason: 'Rolled back by the shop' }, note)
  return { request, effect: { kind: 'roll back', redemption: taken.redemption } }
}

/** The net amount due from each card. Payments by one card are summed, since Scrip would treat them as duplicates. */
function cardsOf(order: Order): CardDue[] {
  const cards: CardDue[] = []
  for (const payment of order.cards ?? []) {
    const amount = payment.amount - (payment.refunded ?? 0)
    const same = withCode(cards, payment.code)
    if (amount > 0 && same) Object.assign(same, { amount: same.amount + amount, session: payment.session })
    else if (amount > 0) cards.push({ code: payment.code, amount, session: payment.session })
  }
  return cards
}

/**
 * Items may be returned before the card is refunded. A card cannot pay more than the total, so redemptions add this excess and
 * `write` removes it.
 */
function overpaid(order: Order, sale: Sale): Minor {
  const codes = sum(sale.given.map((given) => given.amount))
  const over = Math.max(0, codes + sum(cardsOf(order).map((card) => card.amount)) - sale.amount)
  // Scrip ignores a recorded amount that equals the total after discounts.
  return over > 0 && over === codes ? over + 1 : over
}

function basketOf(order: Order): Basket {
  const [sale, sold] = [saleOf(order), soldOf(order)]
  const lines = sold.items.map((item, at) => [sold.lineIds[at], item.product_id, item.sku_id, item.quantity, item.amount])
  return {
    digest: digest(JSON.stringify([lines, sold.amount, overpaid(order, sale)])),
    lineIds: sale.lineIds,
    places: sale.items.length,
    returned: Object.fromEntries(order.lines.filter((line) => line.returned).map((line) => [line.id, line.quantity - keptOf(line)])),
    restReturned: order.restReturned === true,
  }
}

function statusBody(order: Order): object {
  return { source_id: order.id, status: statuses[order.status] }
}

function orderBody(order: Order, sale: Sale): object {
  return { source_id: order.id, currency: order.currency.toUpperCase(), amount: sale.amount, items: sale.items, metadata: order.metadata }
}

function isPaid({ status }: Order): boolean {
  return status === 'paid' || status === 'fulfilled'
}

function isPast(order: Order, note: Note, { historyBefore = -Infinity }: Policy): boolean {
  return Date.parse(order.placedAt ?? '') < historyBefore && !note.basket && order.discounts.length === 0 && !order.cards?.length
}

/** Removed codes are rolled back. If a change removed one, redeeming it again would replay the first response. */
function leaving(order: Order, note: Note): (Taken & { redemption: string })[] {
  return live(note.codes).filter(({ code }) => !withCode(order.discounts, code))
}

/** Whether edits are reported as order changes. Otherwise the whole order is written. */
function needsReports(note: Note): boolean {
  return hasRedemptions(note) || note.usesChanges === true
}

function hasRedemptions(note: Note): boolean {
  return live([...note.codes, ...note.cards]).length > 0
}

function live(list: readonly Taken[]): (Taken & { redemption: string })[] {
  return list.filter((taken): taken is Taken & { redemption: string } => taken.redemption !== undefined)
}

/** Passing a note adds an idempotency key. Sales and orders need none: the order ID is their permanent key. */
function post(path: string, body: object, note?: Note): Request {
  return { method: 'POST', path, body, key: note && `shop-${digest(note.orderId ?? '')}-${note.steps}` }
}
