import { api, unwrap, RequestError, type ApiError } from '../api/client'
import type { components } from '../api/schema'
import type { EntryMethod, Reward } from './lookup'
import { isFinal } from './failure'

/** The project that something is sold for, and its money. */
export type Place = { project: string; currency: string }

/**
 * Something that is used or given back. It is written down before it is sent, and its key is that of
 * every attempt: whatever happens to the network or the page, it is done once.
 */
export type Operation = {
  kind: 'redeem' | 'undo'
  /** Where it is done, whatever the till sells for by then. What an older page has kept has none. */
  place?: Place | undefined
  key: string
  /** Empty if the sale has only automatic discounts. */
  code: string
  /** The other codes. It is set, even if empty, whenever the sale has a parent redemption. */
  also?: string[] | undefined
  off: number
  /** What a code gives that is redeemed without a sum. */
  discount?: components['schemas']['Discount'] | undefined
  /** Of a sale that is undone: what cards had paid, and what it costs without its codes. */
  cards?: Paid[] | undefined
  cost?: number | undefined
  body?: components['schemas']['RedeemRequest']
  /** Points of a card are spent for this. */
  reward?: (Reward & { card: string }) | undefined
  given?: EntryMethod | undefined
  redemption?: string
  /** An attempt was sent, and nobody knows what became of it. */
  sent?: boolean | undefined
  /** The sale went on without the code: if it was used, it is given back. */
  left?: boolean | undefined
  /** The till cannot settle it, and asks no more by itself. It stays until somebody confirms it, or gives it back. */
  unsettled?: boolean
  /** When it was redeemed. */
  at: number
}

export type Paid = { code: string; amount: number; /** What stays on the card. */ left?: number | undefined }
type Redeemed = { cards?: Paid[]; id: string; amount?: number; order?: { initial_amount?: number; total_discount_amount?: number; total_amount?: number; items?: { discount_amount?: number }[] } | null; reward?: { voucher?: { code: string } | null } | null; replayed?: boolean }
export type Outcome =
  | { is: 'done'; redemption?: Redeemed }
  | { is: 'refused'; error?: ApiError }
  | { is: 'unsettled' }
  | { is: 'unknown'; /** Perhaps it was done. */ sent: boolean; signedOut: boolean }

const stored = 'scrip-till-acts'
/** The server knows a key for a day at least. Later the same request would redeem again. */
const keyLifetime = 23 * 3600_000
const requestTimeout = 10_000
export const retryDelay = 3000
const changes = new EventTarget()

export const codesOf = ({ also = [], code }: Pick<Operation, 'also' | 'code'>) => [...also, code].filter(Boolean)

export const newKey = () => `till-${crypto.randomUUID()}`

/** The acts as they are written down: another text means that one has changed. */
export const serializedOperations = () => localStorage.getItem(stored)

/** Calls back when an act has changed, here or in another window. */
export function onOperations(changed: () => void) {
  changes.addEventListener('change', changed)
  addEventListener('storage', changed)
  return () => {
    changes.removeEventListener('change', changed)
    removeEventListener('storage', changed)
  }
}

const allOperations = () => JSON.parse(serializedOperations() ?? '[]') as Operation[]
/** What the till asks about until it knows. */
export const pendingOperations = () => allOperations().filter((a) => !a.unsettled)
/** What only a person can settle, the oldest first. */
export const unsettledOperations = () => allOperations().filter((a) => a.unsettled).toSorted((a, b) => a.at - b.at)

/** No PIN is written down. After the page was closed, an attempt without it still learns what was done. */
export const withoutPINs = (name: string, value: unknown) => (name === 'pin' ? undefined : value)

function write(all: Operation[]) {
  localStorage.setItem(stored, JSON.stringify(all, withoutPINs))
  changes.dispatchEvent(new Event('change'))
}

function put(act: Operation): Operation {
  const all = allOperations()
  write(all.some((a) => a.key === act.key) ? all.map((a) => (a.key === act.key ? act : a)) : [...all, act])
  return act
}

const asStored = (act: Operation) => allOperations().find((a) => a.key === act.key) ?? act

/** Writes an act down. That it was sent or left stays true. */
export function persist(act: Operation): Operation {
  const { sent, left } = asStored(act)
  return put({ ...act, sent: act.sent || sent, left: act.left || left })
}

export function forget(act: Operation) {
  write(allOperations().filter((a) => a.key !== act.key))
}

function unsettle(act: Operation): Outcome {
  put({ ...asStored(act), unsettled: true })
  return { is: 'unsettled' }
}

const inProject = (id: string) => ({ onRequest: ({ request }: { request: Request }) => request.headers.set('X-Scrip-Project', id) })

// These say nothing about an earlier attempt: whoever asks now may not redeem or has no PIN, or the key stands for something that was done.
const isInconclusive = ['forbidden', 'pin_required', 'idempotency_key_conflict']

/** One attempt. It is refused only when the server has said that nothing was done. */
export async function attempt(act: Operation): Promise<Outcome> {
  const { sent: before = false } = persist(act)
  if (act.kind === 'redeem' && Date.now() - act.at >= keyLifetime) {
    if (before) return unsettle(act)
    forget(act)
    return { is: 'refused' }
  }
  persist({ ...act, sent: true }) // the page may be closed before the answer
  const headers = { 'Idempotency-Key': act.key }
  const signal = AbortSignal.timeout(requestTimeout)
  const middleware = act.place ? [inProject(act.place.project)] : []
  try {
    if (act.kind === 'undo') {
      const params = { path: { redemptionId: act.redemption ?? '' }, header: headers }
      await unwrap(api.POST(act.also ? '/v1/redemptions/{redemptionId}/rollbacks' : '/v1/redemptions/{redemptionId}/rollback', { params, body: { reason: 'till' }, headers, signal, middleware }))
      forget(act)
      return { is: 'done' }
    }
    if (act.reward) {
      const { card: memberId, id } = act.reward
      const redemption = await unwrap(api.POST('/v1/loyalties/members/{memberId}/redemption', { params: { path: { memberId }, header: headers }, body: { reward: { id }, ...act.given }, headers, signal, middleware }))
      forget(act)
      return { is: 'done', redemption }
    }
    const answer = await unwrap(api.POST('/v1/redemptions', { body: act.body ?? { redeemables: [] }, headers, signal, middleware }))
    forget(act)
    const whole = answer.parent_redemption ?? answer.redemptions[0]
    const cards = answer.redemptions.flatMap((r) => (r.gift && r.voucher ? [{ code: r.voucher.code, amount: r.gift.amount, left: 'gift' in r.voucher ? r.voucher.gift?.balance : undefined }] : []))
    return { is: 'done', redemption: whole && cards.length > 0 ? { ...whole, cards } : whole }
  } catch (e) {
    const status = e instanceof RequestError ? e.status : 0
    const error = e instanceof RequestError ? e.answer : undefined
    if (!isFinal({ status, answer: error })) {
      const sent = before || error?.outcome !== 'not_done'
      put({ ...asStored(act), sent })
      return { is: 'unknown', sent, signedOut: status === 401 }
    }
    if (act.kind === 'undo' && error?.key !== 'already_rolled_back') return unsettle(act)
    if (act.kind === 'redeem' && before && isInconclusive.includes(error?.key ?? '')) return unsettle(act)
    forget(act)
    return act.kind === 'undo' ? { is: 'done' } : { is: 'refused', error }
  }
}

/** Looks after what was left at a sale: what turns out to be used is given back. */
export async function settle(act: Operation) {
  const outcome = await attempt(act)
  if (outcome.is === 'done' && outcome.redemption) await attempt(refunding(outcome.redemption, act))
}

/** Gives back what was used after the sale had gone on without it. */
export const refunding = (redemption: Redeemed, act: Operation): Operation => ({ ...undoing(redemption.id, { ...act, off: redeemedAmount(redemption, act) }), left: true })

export const redeemedAmount = (redemption: Redeemed | undefined, act: Operation) => {
  const { initial_amount: before, total_amount: left, total_discount_amount: off } = redemption?.order ?? {}
  return before !== undefined && left !== undefined ? before - left : (redemption?.amount ?? off ?? act.off)
}

export function undoing(redemption: string, { place, code, also, off, reward, cards, cost, at }: Pick<Operation, 'place' | 'code' | 'also' | 'off' | 'reward' | 'cards' | 'cost' | 'at'>): Operation {
  return { kind: 'undo', place, key: `undo-${redemption}`, code, ...(also && { also }), off, reward, ...(cards && { cards }), ...(cost !== undefined && { cost }), redemption, at }
}
