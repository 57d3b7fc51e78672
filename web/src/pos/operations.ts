import { api, unwrap, RequestError, type ApiError } from '../api/client'
import type { components } from '../api/schema'
import type { EntryMethod, Reward } from './lookup'
import { isFinal } from './failure'
import type { SaleRequest } from './pricing'
import { send, undo, type Moved, type RequestOptions, type Write } from './writes'

/** A sale's project and currency. */
export type Place = { project: string; currency: string }

/**
 * Any write of the register. It is persisted before sending and retried with one idempotency key, so
 * it happens once despite network failures and reloads.
 */
export type Operation = {
  kind: 'redeem' | 'undo' | 'write'
  /** Fixed even if the POS switches project. Absent in operations stored by older versions. */
  place?: Place | undefined
  key: string
  /** Empty if the sale has no codes. */
  code: string
  /** The sale has neither codes nor promotions. */
  plain?: boolean | undefined
  /** The other codes. It is set, even if empty, whenever the sale has a parent redemption. */
  also?: string[] | undefined
  off: number
  /** The discount of a code redeemed without a total. */
  discount?: components['schemas']['Discount'] | undefined
  body?: SaleRequest
  write?: Write
  /** The reward bought with a card's points. */
  reward?: (Reward & { card: string }) | undefined
  given?: EntryMethod | undefined
  redemption?: string
  /** An attempt was sent and its outcome is unknown. */
  sent?: boolean | undefined
  /** The sale continued without the code, so any redemption must be rolled back. */
  left?: boolean | undefined
  /** Automatic retries have stopped. It remains until a user confirms it or rolls it back. */
  unsettled?: boolean
  /** When it was redeemed. */
  at: number
}

export type Paid = { code: string; amount: number; /** The remaining balance. */ left?: number | undefined }
type Redeemed = { cards?: Paid[]; id: string; amount?: number; order?: { id?: string; initial_amount?: number; total_discount_amount?: number; total_amount?: number; items?: { discount_amount?: number }[] } | null; reward?: { voucher?: { code: string } | null } | null; replayed?: boolean }
export type Outcome =
  | { is: 'done'; redemption?: Redeemed; moved?: Moved }
  | { is: 'refused'; error?: ApiError }
  | { is: 'unsettled' }
  | { is: 'unknown'; /** The outcome is unknown. */ sent: boolean; signedOut: boolean }

const stored = 'scrip-till-acts'
/** Idempotency keys last at least a day. A later retry could redeem again. */
const keyLifetime = 23 * 3600_000
const requestTimeout = 10_000
export const retryDelay = 3000
const changes = new EventTarget()

export const codesOf = ({ also = [], code }: Pick<Operation, 'also' | 'code'>) => [...also, code].filter(Boolean)

export const newKey = () => `till-${crypto.randomUUID()}`

/** The stored operations as text, for change detection. */
export const serializedOperations = () => localStorage.getItem(stored)

/** Subscribes to changes in this window and others. */
export function onOperations(changed: () => void) {
  changes.addEventListener('change', changed)
  addEventListener('storage', changed)
  return () => {
    changes.removeEventListener('change', changed)
    removeEventListener('storage', changed)
  }
}

const allOperations = () => JSON.parse(serializedOperations() ?? '[]') as Operation[]
/** Operations that are retried until their outcome is known. */
export const pendingOperations = () => allOperations().filter((a) => !a.unsettled)
/** Operations that need manual resolution, oldest first. */
export const unsettledOperations = () => allOperations().filter((a) => a.unsettled).toSorted((a, b) => a.at - b.at)

/** PINs are never stored. A retry without one still returns the earlier outcome. */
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

/** Stores an operation. Its sent and left flags are never cleared. */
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

// Errors that do not rule out an earlier success: missing permission or PIN, or a reused key.
const isInconclusive = ['forbidden', 'pin_required', 'idempotency_key_conflict']

/** Makes one attempt. It counts as declined only if the server confirms that nothing happened. */
export async function attempt(act: Operation): Promise<Outcome> {
  const { sent: before = false } = persist(act)
  if (act.kind !== 'undo' && Date.now() - act.at >= keyLifetime) {
    if (before) return unsettle(act)
    forget(act)
    return { is: 'refused' }
  }

  // A failed request looks the same whether or not it arrived. One that is never sent can be dropped without a trace.
  if (navigator.onLine === false) return { is: 'unknown', sent: before, signedOut: false }

  persist({ ...act, sent: true }) // the page may close before the response

  try {
    const outcome = await perform(act)
    forget(act)
    return outcome
  } catch (e) {
    return afterFailure(act, e, before)
  }
}

async function perform(act: Operation): Promise<Outcome> {
  const options = {
    headers: { 'Idempotency-Key': act.key },
    signal: AbortSignal.timeout(requestTimeout),
    middleware: act.place ? [inProject(act.place.project)] : [],
  }

  if (act.write) return { is: 'done', moved: await send(act.write, act.key, options) }
  if (act.kind === 'undo') return { is: 'done', moved: await undo(act.redemption ?? '', options) }

  return { is: 'done', redemption: await redeem(act, options) }
}

async function redeem(act: Operation, options: RequestOptions): Promise<Redeemed | undefined> {
  if (act.reward) {
    const { card: memberId, id } = act.reward
    return unwrap(api.POST('/v1/loyalties/members/{memberId}/redemption', { ...options, params: { path: { memberId } }, body: { reward: { id }, ...act.given } }))
  }

  const answer = await unwrap(api.POST('/v1/redemptions', { ...options, body: act.body ?? { redeemables: [] } }))

  // With automatic promotions, only the top-level order has the lines.
  const parent = answer.parent_redemption
  const whole = parent && act.body?.options?.automatic_promotions && 'order' in answer ? { ...parent, order: answer.order } : (parent ?? answer.redemptions[0])
  const cards = answer.redemptions.flatMap((r) => (r.gift && r.voucher ? [{ code: r.voucher.code, amount: r.gift.amount, left: 'gift' in r.voucher ? r.voucher.gift?.balance : undefined }] : []))

  return whole && cards.length > 0 ? { ...whole, cards } : whole
}

/** wasSent means that an earlier attempt may have succeeded. */
function afterFailure(act: Operation, e: unknown, wasSent: boolean): Outcome {
  const status = e instanceof RequestError ? e.status : 0
  const error = e instanceof RequestError ? e.answer : undefined

  if (!isFinal({ status, answer: error })) {
    const sent = wasSent || error?.outcome !== 'not_done'
    put({ ...asStored(act), sent })
    return { is: 'unknown', sent, signedOut: status === 401 }
  }

  const needsReview = act.kind === 'undo' ? error?.key !== 'already_rolled_back' : wasSent && isInconclusive.includes(error?.key ?? '')
  if (needsReview) return unsettle(act)

  forget(act)
  return act.kind === 'undo' ? { is: 'done' } : { is: 'refused', error }
}

/** Resolves an abandoned operation, rolling it back if it succeeded. */
export async function settle(act: Operation) {
  const outcome = await attempt(act)
  if (outcome.is === 'done' && outcome.redemption) await attempt(refunding(outcome.redemption, act))
}

/** Builds the rollback of an abandoned redemption. */
export const refunding = (redemption: Redeemed, act: Operation): Operation => ({ ...undoing(redemption.id, { ...act, off: redeemedAmount(redemption, act) }), left: true })

export const redeemedAmount = (redemption: Redeemed | undefined, act: Operation) => {
  const { initial_amount: before, total_amount: left, total_discount_amount: off } = redemption?.order ?? {}
  return before !== undefined && left !== undefined ? before - left : (redemption?.amount ?? off ?? act.off)
}

export function undoing(redemption: string, { place, code, plain, also, off, reward, at }: Pick<Operation, 'place' | 'code' | 'plain' | 'also' | 'off' | 'reward' | 'at'>): Operation {
  return { kind: 'undo', place, key: `undo-${redemption}`, code, ...(plain && { plain }), ...(also && { also }), off, reward, redemption, at }
}
