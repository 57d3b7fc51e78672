// Where a sale stands.
import { pendingOperations, type Operation } from './operations'
import type { LastSale } from './last-sale'
import type { LookupResult, Valuation } from './lookup'
import type { Failure } from './failure'

/** What was asked about the codes. Only a fresh answer is to the cart as it is now. */
export type Lookup = { at: 'answer'; answer: LookupResult | { is: 'failed'; code: string; trouble: Failure; /** Nobody knows yet whether the text is a code or an article. */ unread: boolean }; fresh: boolean }
export type Step =
  | { at: 'ready'; /** The automatic discounts of a cart without codes. */ automatic?: Valuation | undefined; lookup?: 'pending' | 'failed' }
  | { at: 'looking'; code: string }
  | Lookup
  | { at: 'acting'; act: Operation; sent: boolean; asking: boolean; late: boolean }
  | { at: 'done'; last: LastSale }
  | { at: 'undone'; act: Operation; /** The next customer's cart is begun already. */ beside: boolean }
  | { at: 'unsettled'; act: Operation }

/** Nothing can be changed in the sale any more. */
export const isClosed = (step: Step) => step.at === 'done' || step.at === 'unsettled'

export const isOver = (step: Step) => isClosed(step) || step.at === 'undone'

export const isUnknown = (answer: Lookup['answer']) => answer.is === 'refused' && answer.error?.key === 'not_found'

export function soundOf(answer: LookupResult) {
  if (answer.is === 'lacks' || (answer.is === 'refused' && answer.coveredBy)) return 'wait'
  return answer.is === 'refused' || (answer.is === 'pin' && answer.wrong) ? 'refused' : 'valid'
}

/** A page that was closed while it waited goes on waiting. */
export function begin(): Step {
  const open = pendingOperations().find((a) => !a.left)
  return open ? { at: 'acting', act: open, sent: open.sent ?? true, asking: false, late: true } : { at: 'ready' }
}
