// The states of a sale.
import type { ApiError } from '../api/client'
import { pendingOperations, type Operation } from './operations'
import type { LastSale } from './last-sale'
import type { LookupResult, Valuation } from './lookup'
import type { Failure } from './failure'
import type { Moved, Write } from './writes'

/** A validation result. Only a fresh one matches the current cart. */
export type Lookup = { at: 'answer'; answer: LookupResult | { is: 'failed'; code: string; trouble: Failure; /** The input may be a code or an item. */ unread: boolean }; fresh: boolean; /** The server has declined a sale without codes or promotions. */ plain?: boolean | undefined }
export type Step =
  | { at: 'ready'; /** The automatic discounts of a cart without codes. */ automatic?: Valuation | undefined; lookup?: 'pending' | 'failed' }
  | { at: 'looking'; code: string }
  | Lookup
  | { at: 'acting'; act: Operation; sent: boolean; asking: boolean; late: boolean }
  | { at: 'done'; last: LastSale }
  | { at: 'written'; write: Write; moved: Moved }
  | { at: 'not written'; write: Write; error: ApiError | undefined }
  | { at: 'undone'; act: Operation; moved: Moved | undefined; /** The next sale has already started. */ beside: boolean }
  | { at: 'unsettled'; act: Operation }

/** Reports whether the sale can no longer be edited. */
export const isClosed = (step: Step) => step.at === 'done' || (step.at === 'unsettled' && !step.act.write)

export const isOver = (step: Step) => ['done', 'undone', 'unsettled', 'written', 'not written'].includes(step.at)

export const isUnknown = (answer: Lookup['answer']) => answer.is === 'refused' && answer.error?.key === 'not_found'

/** Reports whether a code was only looked up, and is no part of the sale. A blank card would pay once sold. */
export const isAside = (answer: Lookup['answer']) => ['load', 'points', 'sale'].includes(answer.is) || isUnknown(answer)

export function soundOf(answer: LookupResult) {
  if (answer.is === 'lacks' || answer.is === 'sale' || (answer.is === 'refused' && answer.coveredBy)) return 'wait'
  return answer.is === 'refused' || (answer.is === 'pin' && answer.wrong) ? 'refused' : 'valid'
}

/** Resumes a pending operation after a reload. */
export function begin(): Step {
  const open = pendingOperations().find((a) => !a.left)
  return open ? { at: 'acting', act: open, sent: open.sent ?? true, asking: false, late: true } : { at: 'ready' }
}
