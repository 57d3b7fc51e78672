// Where a sale stands.
import { openActs, type Act } from './acts'
import type { Last } from './last'
import type { Answer } from './look'
import type { Trouble } from './trouble'

/** What was asked about the codes. Only a fresh answer is to the cart as it is now. */
export type Asked = { at: 'answer'; answer: Answer | { is: 'failed'; code: string; trouble: Trouble; /** Nobody knows yet whether the text is a code or an article. */ unread: boolean }; fresh: boolean }
export type Step =
  | { at: 'ready' }
  | { at: 'looking'; code: string }
  | Asked
  | { at: 'acting'; act: Act; sent: boolean; asking: boolean; late: boolean }
  | { at: 'done'; last: Last }
  | { at: 'undone'; act: Act; /** The next customer's cart is begun already. */ beside: boolean }
  | { at: 'unsettled'; act: Act }

/** Nothing can be changed in the sale any more. */
export const isClosed = (step: Step) => step.at === 'done' || step.at === 'unsettled'

export const isOver = (step: Step) => isClosed(step) || step.at === 'undone'

export const isUnknown = (answer: Asked['answer']) => answer.is === 'refused' && answer.error?.key === 'not_found'

export function soundOf(answer: Answer) {
  if (answer.is === 'lacks' || (answer.is === 'refused' && answer.coveredBy)) return 'wait'
  return answer.is === 'refused' || (answer.is === 'pin' && answer.wrong) ? 'refused' : 'valid'
}

/** A page that was closed while it waited goes on waiting. */
export function begin(): Step {
  const open = openActs().find((a) => !a.left)
  return open ? { at: 'acting', act: open, sent: open.sent ?? true, asking: false, late: true } : { at: 'ready' }
}
