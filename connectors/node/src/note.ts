// What Scrip knows of an order, by the answers that it gave. The shop stores the note with the order's row.

import type { Minor } from './shapes'
import { type Body, type Request, sameCode } from './wire'

export interface Note {
  orderId?: string
  /** Counts the steps that were done, and so gives each its own idempotency key. */
  steps: number
  /** The order has been placed at some time. */
  placed?: boolean
  /** Scrip knows its customer, and would refuse another. */
  named?: boolean
  cancelled?: boolean
  /** The digest of the order as it was written down last. */
  written?: string
  /** The order that the redemptions are on. */
  basket?: Basket
  /** The digest of what the codes were said to take off. */
  given?: string
  codes: Taken[]
  cards: Taken[]
  /** Reservations that were used or ended. */
  sessions: string[]
  /** Messages that staff have not dismissed: sales beyond a limit, and the order's warnings. */
  beyond: string[]
  /** The order's warnings that have been reported. */
  warned?: string[]
  /** Why Scrip refused a request, by its digest. It is not sent again. */
  refusals: Record<string, string>
  /** Stored before it is sent. Until it has an answer, nothing else is sent for this order. */
  pending?: Step & { since: number; before?: string }
}

export interface Basket {
  /** Of lines and amount as sold. */
  digest: string
  /** The ids of the shop's lines, at their places in Scrip. */
  lineIds: string[]
  /** The places of all lines, shipping too. */
  places: number
  returned: Record<string, number>
  restReturned: boolean
  /** Some of that was told by a return. A change leaves the goods out instead. */
  hasReturns?: boolean
}

export interface Taken {
  code: string
  /** What the shop has said. */
  said: Minor
  /** What Scrip has taken and not given back. Less, if the rest went beyond a limit. */
  amount: Minor
  /** Absent if all of it went beyond a limit, or was given back. */
  redemption?: string
}

export interface Said {
  code: string
  amount: Minor
}

export type Effect =
  | { kind: 'redeem' | 'change'; basket: Basket; given?: string; codes: Said[]; cards: Said[]; session?: string; named: boolean }
  | { kind: 'refund'; code: string; left: Minor }
  | { kind: 'roll back'; redemption: string }
  | { kind: 'return'; returned: Record<string, number>; restReturned: boolean }
  | { kind: 'write'; digest: string; named: boolean }
  | { kind: 'cancel' }
  | { kind: 'release'; session: string }

export interface Step {
  request: Request
  effect: Effect
}

export function newNote(): Note {
  return { steps: 0, codes: [], cards: [], sessions: [], beyond: [], refusals: {} }
}

/** The note after a step was done. Throws if the answer is not that of the step. */
export function noted(before: Note, effect: Effect, body: Body): Note {
  const note: Note = { ...before, steps: before.steps + 1, pending: undefined }
  switch (effect.kind) {
    case 'redeem':
    case 'change':
      return redeemed(note, effect, body)
    case 'refund':
      return { ...note, cards: note.cards.map((card) => (card.code === effect.code ? { ...card, said: effect.left, amount: effect.left } : card)) }
    case 'roll back': {
      const stays = (taken: Taken) => taken.redemption !== effect.redemption
      const codes = note.codes.filter(stays)
      return { ...note, codes, cards: note.cards.filter(stays), given: codes.length < note.codes.length ? undefined : note.given }
    }
    case 'return':
      return { ...note, basket: note.basket && { ...note.basket, returned: effect.returned, restReturned: effect.restReturned, hasReturns: true } }
    case 'write':
      return { ...note, written: effect.digest, named: note.named || effect.named }
    case 'cancel':
      return { ...note, cancelled: true }
    case 'release':
      return { ...note, sessions: [...note.sessions, effect.session] }
  }
}

function redeemed(note: Note, effect: Effect & { kind: 'redeem' | 'change' }, body: Body): Note {
  const { redemptions, beyond_limit: beyond = [] } = body
  if (!Array.isArray(redemptions)) throw new Error('the response has no redemptions field')
  // A voucher that was named by its id comes back with its code. Answers have the order of the request.
  const unnamed = redemptions.filter((r) => ![...effect.codes, ...effect.cards].some((said) => sameCode(r.voucher?.code ?? '', said.code)))
  const taken = (said: Said): Taken => {
    const isBeyond = beyond.some((entry) => sameCode(entry.code, said.code))
    const redemption = redemptions.find((r) => sameCode(r.voucher?.code ?? '', said.code)) ?? (isBeyond ? undefined : unnamed.shift())
    return { code: said.code, said: said.amount, amount: redemption ? redemption.gift?.amount ?? said.amount : 0, redemption: redemption?.id }
  }
  const merged = (old: Taken[], said: Said[]) => (
    [...old.filter((t) => !(effect.kind === 'change' && t.redemption) && !said.some((s) => sameCode(s.code, t.code))), ...said.map(taken)])
  const sentences = beyond.map((entry) => {
    const what = effect.cards.some((card) => sameCode(card.code, entry.code)) ? `The gift card …${entry.code.slice(-4)}` : `The code ${entry.code}`
    return `${what} was sold beyond its limit: ${entry.message ?? entry.key}`
  })
  // If all went beyond, Scrip has not written the order, and the reservation is not used.
  const done = redemptions.length > 0
  return {
    ...note,
    basket: done ? effect.basket : note.basket,
    named: note.named || (done && effect.named),
    given: effect.given ?? note.given,
    codes: merged(note.codes, effect.codes),
    cards: merged(note.cards, effect.cards),
    sessions: done && effect.session ? [...new Set([...note.sessions, effect.session])] : note.sessions,
    beyond: [...new Set([...note.beyond, ...sentences])],
  }
}
