import type { ApiError } from '../api/client'
import { isRestReserved } from '../reserved'
import type { en } from '../text/till'
import { ofBranch } from './branch'

type Texts = typeof en

/** A failed request. Status 0 means no response; a negative one means a response not from Scrip. */
export type Failure = { status: number; answer?: ApiError | undefined }

/** Returns a title and message. Only an unreachable server is reported as offline. */
export function describeFailure(t: Texts, { status, answer }: Failure): [title: string, reason: string] {
  if (status === 0) return [t.noNetwork, t.noNetworkWhy]
  if (status < 0) return [t.stranger, t.strangerWhy]
  if (status === 429) return [t.busy, t.soonAgain]
  return [reasonOf(t, answer) ?? t.serverTrouble, status >= 500 ? t.soonAgain : t.nothingTaken]
}

export function reasonOf(t: Texts, error: ApiError | undefined): string | undefined {
  if (error?.key === 'resource_not_found' && error.resource_type === 'customer') return t.customerGone
  if (isRestReserved(error?.key, error?.limit_scope)) return t.reasons['rest_reserved']
  if (error?.limit_scope === 'per_branch') return t.reasons['branch_spent']
  if (error?.limit_scope && ['quantity_exceeded', 'budget_exceeded'].includes(error.key)) {
    const isPerCustomer = error.limit_scope.startsWith('per_customer') || error.limit_scope === 'per_identifier'
    if (isPerCustomer || error.limit_period) return (isPerCustomer ? t.herLimit : t.itsLimit)(t.limitPer[error.limit_period ?? ''] ?? '')
    if (error.limit_scope === 'per_campaign') return t.reasons['budget_exceeded']
  }
  return ofBranch(error, t.day) ?? t.reasons[error?.key ?? ''] ?? t.errors[error?.key ?? ''] ?? error?.message
}

/** Reports whether a retry would fail the same way. Errors without a key come from an intermediary. */
export const isFinal = ({ status, answer }: Failure) => answer?.key !== undefined && status >= 400 && status < 500 && status !== 401 && status !== 429
