// The order state that Scrip has acknowledged, stored in the order's outbox row.

import { sum } from './money'
import type { Minor, Promotion } from './shapes'
import { type Body, codeOf, type Request, sameCode } from './wire'

export interface Note {
  orderId?: string
  /** The number of completed steps, which makes each idempotency key unique. */
  steps: number
  /** The order has been placed at some time. */
  placed?: boolean
  /** Scrip has recorded the customer and would reject a different one. */
  named?: boolean
  cancelled?: boolean
  /** The digest of the order as last recorded. */
  written?: string
  /** The order as redeemed. */
  basket?: Basket
  /** The digest of the reported discounts. */
  given?: string
  codes: Taken[]
  cards: Taken[]
  /** A card was refunded, but Scrip still deducts what it had paid beyond its balance. */
  excessRefunded?: boolean
  /** The shop's refunds without a return that Scrip has recorded. Scrip may also have some by its own users. */
  goodwill?: Minor
  /** Only order changes report edits and returns. They can lower goodwill, and restore goods that a write has removed. */
  usesChanges?: boolean
  /** Reservations that were redeemed or released. */
  sessions: string[]
  /** Messages that staff have not dismissed: sales beyond a limit, and the order's warnings. */
  beyond: string[]
  /** The order's warnings that have been reported. */
  warned?: string[]
  /** Rejection messages by request digest. These requests are not retried. */
  refusals: Record<string, string>
  /** Stored before it is sent. It blocks the order's other requests until it gets a response. */
  pending?: Step & { since: number; before?: string }
}

export interface Basket {
  /** The digest of the lines and amount as sold. */
  digest: string
  /** The shop's line IDs, by item index in Scrip. */
  lineIds: string[]
  /** The number of items, including shipping. */
  places: number
  returned: Record<string, number>
  restReturned: boolean
  /** Some units were reported by a return, rather than omitted by an order change. */
  hasReturns?: boolean
}

export interface Taken {
  code: string
  promotion?: Promotion
  /** The amount that the shop reported. */
  said: Minor
  /** The amount redeemed, net of refunds and of any part over the limit. */
  amount: Minor
  /** Absent if the whole amount was over the limit or refunded. */
  redemption?: string
}

export interface Reported {
  code: string
  promotion?: Promotion
  amount: Minor
}

export type Effect =
  | {
    kind: 'redeem' | 'change'; basket: Basket; given?: string; codes: Reported[]; cards: Reported[]; session?: string; named: boolean
    /** The note's `written` if Scrip confirms that the request paid the order. */
    writtenIfPaid?: string
    goodwill?: Minor
  }
  | { kind: 'refund'; code: string; left: Minor }
  | { kind: 'roll back'; redemption: string }
  | { kind: 'return'; returned: Record<string, number>; restReturned: boolean }
  | { kind: 'goodwill'; total: Minor; basket?: Basket }
  | { kind: 'write'; digest: string; named: boolean; paid?: { amount: Minor; basket: Basket } }
  | { kind: 'cancel' }
  | { kind: 'release'; session: string }

export interface Step {
  request: Request
  effect: Effect
  /** The order has no further redemption to report. */
  isLastRedemption?: boolean
  /** The shop's refunds for the lines of a return that Scrip might value differently. */
  refunds?: { line: number; amount: Minor }[]
}

export function newNote(): Note {
  return { steps: 0, codes: [], cards: [], sessions: [], beyond: [], refusals: {} }
}

/** Returns the note after a completed step. Throws if the response does not match the step. */
export function noted(before: Note, effect: Effect, body: Body): Note {
  const note: Note = { ...before, steps: before.steps + 1, pending: undefined }
  switch (effect.kind) {
    case 'redeem':
    case 'change':
      return redeemed(note, effect, body)
    case 'refund':
      return withRefund(note, note.cards.map((card) => (card.code === effect.code ? { ...card, said: effect.left, amount: effect.left } : card)))
    case 'roll back': {
      const stays = (taken: Taken) => taken.redemption !== effect.redemption
      const codes = note.codes.filter(stays)
      // An order that loses its last redemption shows its goodwill again after a change. No order has this digest.
      const basket = note.goodwill && note.basket ? { ...note.basket, digest: '' } : note.basket

      return { ...withRefund(note, note.cards.filter(stays)), basket, codes, given: codes.length < note.codes.length ? undefined : note.given }
    }
    case 'return':
      return { ...note, basket: note.basket && { ...note.basket, returned: effect.returned, restReturned: effect.restReturned, hasReturns: true } }
    case 'goodwill':
      return { ...note, goodwill: effect.total, usesChanges: true, basket: effect.basket ?? note.basket }
    case 'write':
      return { ...note, written: effect.digest, named: note.named || effect.named, ...afterIgnoredWrite(effect, body) }
    case 'cancel':
      return { ...note, cancelled: true }
    case 'release':
      return { ...note, sessions: [...note.sessions, effect.session] }
  }
}

/** Scrip takes a write that restores removed goods for a duplicate. Order changes then report this edit and all later ones. */
function afterIgnoredWrite({ paid }: Effect & { kind: 'write' }, body: Body): Partial<Note> {
  return paid && Number(body.amount) < paid.amount ? { usesChanges: true, basket: { ...paid.basket, digest: '' } } : {}
}

function withRefund(note: Note, cards: Taken[]): Note {
  return { ...note, cards, excessRefunded: excessOf(cards) < excessOf(note.cards) || note.excessRefunded }
}

function excessOf(cards: readonly Taken[]): Minor {
  return sum(cards.map((card) => card.said - card.amount))
}

function redeemed(note: Note, effect: Effect & { kind: 'redeem' | 'change' }, body: Body): Note {
  const { redemptions, beyond_limit: beyond = [] } = body
  if (!Array.isArray(redemptions)) throw new Error('the response has no redemptions field')
  // A voucher requested by ID is returned with its code. Results are in request order.
  const unnamed = redemptions.filter((r) => ![...effect.codes, ...effect.cards].some((reported) => sameCode(codeOf(r), reported.code)))
  const taken = (reported: Reported): Taken => {
    const isBeyond = beyond.some((entry) => sameCode(entry.code, reported.code))
    const redemption = redemptions.find((r) => sameCode(codeOf(r), reported.code)) ?? (isBeyond ? undefined : unnamed.shift())
    return { ...reported, said: reported.amount, amount: redemption ? redemption.gift?.amount ?? reported.amount : 0, redemption: redemption?.id }
  }
  const merged = (old: Taken[], reported: Reported[]) => (
    [...old.filter((t) => effect.kind !== 'change' && !reported.some((s) => sameCode(s.code, t.code))), ...reported.map(taken)])
  const messages = beyond.map((entry) => {
    const promotion = effect.codes.find(({ code }) => code === entry.code)?.promotion
    const offer = promotion ? `The promotion ${promotion.name}` : `The code ${entry.code}`
    const what = effect.cards.some((card) => sameCode(card.code, entry.code)) ? `The gift card …${entry.code.slice(-4)}` : offer
    return `${what} was sold beyond its limit: ${entry.message ?? entry.key}`
  })
  // If everything was over the limit, Scrip has no sale to change and has not used the reservation.
  const done = redemptions.length > 0 || (effect.kind === 'change' && note.usesChanges === true)
  const written = done && body.paid === true ? effect.writtenIfPaid : undefined
  return {
    ...note,
    written: written ?? note.written,
    basket: done ? effect.basket : note.basket,
    named: note.named || (done && effect.named),
    given: effect.given ?? note.given,
    goodwill: effect.goodwill ?? note.goodwill,
    codes: merged(note.codes, effect.codes),
    cards: merged(note.cards, effect.cards),
    excessRefunded: effect.kind === 'change' ? undefined : note.excessRefunded,
    sessions: done && effect.session ? [...new Set([...note.sessions, effect.session])] : note.sessions,
    beyond: [...new Set([...note.beyond, ...messages])],
  }
}
