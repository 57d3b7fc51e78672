import type { components } from '../api/schema'
import type { en } from '../text/portal'

/** Labels a statement entry for the card's owner. */
export function movement(t: typeof en, { type, details: { balance: change, reward, cause } }: components['schemas']['Transaction']) {
  if (type.endsWith('REDEMPTION')) return reward ?? t.paid
  if (type.endsWith('REFUND')) return t.givenBack
  if (cause === 'REPLACEMENT') return change.amount < 0 ? t.movedAway : t.movedHere
  if (type === 'POINTS_EXPIRATION') return t.pointsEnded
  return change.amount < 0 ? t.takenOff : type === 'POINTS_ACCRUAL' ? t.earned : t.issued
}
