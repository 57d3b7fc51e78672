import type { ApiError } from '../api/client'
import type { en } from '../text/portal'
import { isBarred, isTooLate, isUnsure } from './sorted'

/** Why something is refused, in her language. The message and the details of a refusal are English, and for the staff. */
export function reason(t: typeof en, error: ApiError): string {
  if (isTooLate({ refusal: error })) return t.tooLate
  // Both are the same where whoever made the rule has written a message.
  if (error.validation_rule_id && error.details && error.details === error.shopper_message) return error.details
  if (error.limit_period && error.key !== 'locked_by_session') return t.usedUpFor[error.limit_period] ?? t.notNow
  const byOthers = error.key === 'quantity_exceeded' && error.limit_scope === 'per_campaign'
  return t.reasons[byOthers ? 'budget_exceeded' : error.key] ?? (isUnsure({ refusal: error }) ? t.hasCondition : t.notNow)
}

/** Reports a refusal about which only the shop can say more. */
export const asksShop = (refusal: ApiError) => isBarred({ refusal }) || isUnsure({ refusal })

/** One after the other, each with its full stop if there are several. */
export function sentences(...all: (string | false | undefined)[]): string {
  const said = all.filter((one): one is string => Boolean(one))
  return said.map((one) => (said.length > 1 && !/[.!?。]$/.test(one) ? `${one}.` : one)).join(' ')
}
