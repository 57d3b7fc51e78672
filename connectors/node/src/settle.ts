// From an order as it is now, and the note of what Scrip knows, follows the next request. Nothing here waits, sends or stores.

import { sum } from './money'
import type { Basket, Note, Said, Step, Taken } from './note'
import { checkFigures, keptOf, needsRounding, type Sale, saleOf, soldOf } from './sale'
import type { Minor, Order } from './shapes'
import { customerOf, digest, endSession, type Request, sameCode, session, voucher, withCode } from './wire'

export interface Policy {
  /** A cancellation gives back what cards paid, and leaves codes used. */
  keepCodesOfCancelled?: boolean
  /** Orders that were placed before it, in milliseconds since 1970, are history. */
  historyBefore?: number
}

interface CardDue extends Said {
  session?: string
}

const statuses = { open: undefined, placed: 'CREATED', paid: 'PAID', fulfilled: 'FULFILLED', cancelled: 'CANCELED' }

/**
 * The first step that Scrip has not refused before. Without a step the order is settled, as far as `problems` let it.
 * `order` is undefined if the shop has deleted it. Throws if a figure of the order cannot be true.
 */
export function nextStep(order: Order | undefined, note: Note, policy: Policy = {}): { step?: Step; problems: string[] } {
  const problems: string[] = []
  for (const step of stepsOf(order, note, policy)) {
    const refusal = note.refusals[nameOf(step.request)]
    if (refusal === undefined) return { step, problems }
    problems.push(refusal)
  }
  return { problems }
}

/** Without the key, which changes with each step that was done in between. */
export function nameOf({ path, body }: Request): string {
  return digest(path + JSON.stringify(body ?? null))
}

/** An order without codes, or one of the past, as `POST /v1/orders` takes it. */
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
  // Money goes back first: what a card no longer pays must not be in the way of what takes its place.
  yield* refunds(cards, note)
  if (!note.basket?.hasReturns) yield* leaving(order, note).map((code) => rollBack(code, note))
  // A redemption does not change the lines of an order that is paid.
  if (note.written !== undefined && !hasRedemptions(note)) yield* write(order, note, policy)
  yield* redemptions(order, placed, cards, note)
  if (order.status !== 'open' && (note.written === undefined || hasRedemptions(note))) yield* write(order, note, policy)
  yield* returns(order, note)
  // No redemption ends the session of an order without codes, but a timed-out validation may have reserved one.
  const unredeemed = order.status !== 'open' && order.discounts.length === 0 && !isPast(order, note, policy)
  yield* releases([unredeemed ? order.cartId : undefined, ...(order.cards ?? []).map((card) => card.session)], note)
}

function* cancellation(order: Order, note: Note, policy: Policy): Generator<Step> {
  // First, so that Scrip refuses a redemption that is still on its way.
  if (!note.cancelled) {
    const past = isPast(order, note, policy) ? { past: true, created_at: order.placedAt } : {}
    const unknown = note.written === undefined && !note.basket ? unknownOrder(order) : {}
    yield { request: post('/v1/orders', { source_id: order.id, status: 'CANCELED', ...unknown, ...past }), effect: { kind: 'cancel' } }
  }
  // Whether or not the project rolls cancelled orders back by itself: Scrip gives nothing back twice.
  yield* live([...note.cards, ...policy.keepCodesOfCancelled ? [] : note.codes]).map((taken) => rollBack(taken, note))
  yield* releases([isPast(order, note, policy) ? undefined : order.cartId, ...(order.cards ?? []).map((card) => card.session)], note)
}

/** What was ordered, and by whom, for an order that is cancelled before Scrip has heard of it. */
function unknownOrder(order: Order): object {
  try {
    return { ...orderBody(order, saleOf(order)), customer: customerOf(order.customer) }
  } catch (error) {
    // A cancellation holds, whatever the figures are.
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

  const tell = (kind: 'redeem' | 'change', discounts: Sale['given'], payments: readonly Said[], key: string | undefined): Step => {
    const redeemables = [
      ...discounts.map((d) => voucher(d.code, { given: { amount: d.amount, items: d.items } })),
      ...payments.map((card) => voucher(card.code, { gift: { credits: card.amount } })),
    ]
    const body = { sold: true, redeemables, session: session(key), order: { ...orderBody(order, sale), amount } }
    const customer = kind === 'redeem' ? customerOf(order.customer) : undefined
    const request = kind === 'redeem' ? post('/v1/redemptions', { ...body, customer, created_at: order.placedAt })
      : post(`/v1/orders/${encodeURIComponent(order.id)}/changes`, body, note)
    const said = (list: readonly Said[]) => list.map((entry) => ({ code: entry.code, amount: entry.amount }))
    const tellsCodes = discounts.length > 0 || (kind === 'change' && live(note.codes).length > 0)
    return { request, effect: { kind, basket, given: tellsCodes ? given : undefined, codes: said(discounts), cards: said(payments), session: key, named: customer !== undefined } }
  }

  const topUp = more.find((card) => withCode(note.cards, card.code)?.redemption)
  const hasCodes = live(note.codes).length > 0
  if (hasRedemptions(note) && (needsChange(order, note, cards.length > 0) || topUp || (hasCodes && given !== note.given))) {
    const paying = live(note.cards).map((card) => (topUp && sameCode(topUp.code, card.code) ? topUp : card))
    // Returns would stay with an order whose last code is rolled back. So they leave it first, by a change in which that code takes nothing.
    const idle = leaving(order, note).map(({ code }) => ({ code, amount: 0, items: sale.items.map(() => 0) }))
    // An order that had no codes gets them below, with their reservation.
    yield tell('change', hasCodes ? [...codes, ...idle] : [], paying, topUp?.session)
    return
  }
  // Cards first: while a code waits for the reservations of others, that of a card would end.
  for (const card of more) yield tell('redeem', [], [card], card.session)
  // A code that went beyond its limit stays so for this order, whatever becomes of its lines.
  const fresh = codes.filter(({ code }) => !withCode(note.codes, code))
  if (fresh.length > 0) yield tell('redeem', fresh, [], order.cartId)
}

/**
 * A return would credit a gift card by Scrip's own split, and the shop has its own. So where a card has paid, goods that came back
 * leave the order by a change. So do goods whose worth Scrip would round by itself.
 */
function needsChange(order: Order, note: Note, withCards: boolean): boolean {
  const [basket, known] = [basketOf(order), note.basket]
  // After a return Scrip has the order with all that was sold, and a card is to pay for what she has kept.
  if (known?.digest !== basket.digest || (withCards && known.hasReturns)) return true
  if (order.lines.some((line) => (line.returned ?? 0) > (known.returned[line.id] ?? 0) && needsRounding(order, line))) return true
  const ids = [...Object.keys(basket.returned), ...Object.keys(known.returned)]
  const grown = ids.map((id) => (basket.returned[id] ?? 0) - (known.returned[id] ?? 0)).concat(Number(basket.restReturned) - Number(known.restReturned))
  return grown.some((by) => by < 0 || (by > 0 && withCards))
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
  yield { request, effect: { kind: 'return', returned: basket.returned, restReturned: basket.restReturned } }
}

function* write(order: Order, note: Note, policy: Policy): Generator<Step> {
  const { customer, ...all } = plainOrder(order, isPast(order, note, policy))
  // Lines and amounts of an order with redemptions are those that the redemptions have said, unless these had to say too much.
  const sale = saleOf(order)
  const corrects = hasRedemptions(note) && overpaid(order, sale) > 0
  const body = hasRedemptions(note) ? { source_id: order.id, status: all.status, ...corrects ? orderBody(order, sale) : {} } : all
  // Each change says too much again, and gives the redemptions new ids.
  const written = digest(JSON.stringify(body) + (corrects ? live([...note.codes, ...note.cards]).map((taken) => taken.redemption).join() : ''))
  if (written === note.written) return
  const request = post('/v1/orders', { ...body, customer: note.named ? undefined : customer })
  yield { request, effect: { kind: 'write', digest: written, named: customer !== undefined } }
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

/** What each card is to have paid by now. Scrip takes two payments of one card for the same, so they are added up. */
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

/** Goods may come back before the card has its refund. No card pays more than an order costs, so a redemption adds this, and `write` takes it off. */
function overpaid(order: Order, sale: Sale): Minor {
  const codes = sum(sale.given.map((given) => given.amount))
  const over = Math.max(0, codes + sum(cardsOf(order).map((card) => card.amount)) - sale.amount)
  // Scrip ignores an amount that is written down if it is exactly what the codes have left to pay.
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

function orderBody(order: Order, sale: Sale): object {
  return { source_id: order.id, currency: order.currency.toUpperCase(), amount: sale.amount, items: sale.items, metadata: order.metadata }
}

function isPast(order: Order, note: Note, { historyBefore = -Infinity }: Policy): boolean {
  return Date.parse(order.placedAt ?? '') < historyBefore && !note.basket && order.discounts.length === 0 && !order.cards?.length
}

/** They leave by a rollback. After a change that took one off, Scrip would answer its next sale with that of the first. */
function leaving(order: Order, note: Note): (Taken & { redemption: string })[] {
  return live(note.codes).filter(({ code }) => !withCode(order.discounts, code))
}

function hasRedemptions(note: Note): boolean {
  return live([...note.codes, ...note.cards]).length > 0
}

function live(list: readonly Taken[]): (Taken & { redemption: string })[] {
  return list.filter((taken): taken is Taken & { redemption: string } => taken.redemption !== undefined)
}

/** With a note the request gets a key. Sales and orders need none: the order's number is their key, for good. */
function post(path: string, body: object, note?: Note): Request {
  return { method: 'POST', path, body, key: note && `shop-${digest(note.orderId ?? '')}-${note.steps}` }
}
