import type { ApiError } from '../api/client'
import { isRestReserved } from '../reserved'
import type { en } from '../text/portal'
import type { Unmet } from './session'
import { decisive, availability, type Refused } from './availability'

type Text = typeof en
type Money = (minor: number) => string

/** Returns a localized decline reason. The error's own texts are English and meant for staff. */
export function reason(t: Text, error: ApiError): string {
  // The two are equal when the rule has a custom message.
  if (error.validation_rule_id && error.details && error.details === error.shopper_message) return error.details
  if (isRestReserved(error.key, error.limit_scope)) return t.reasons['rest_reserved'] ?? t.notNow
  if (error.key === 'quantity_exceeded' || (error.limit_period && error.key !== 'locked_by_session')) return usedUp(t, error)
  return t.reasons[error.key] ?? (availability({ refusal: error }) === 'unsure' ? t.hasCondition : t.notNow)
}

/** Distinguishes per-customer limits from shared ones. */
function usedUp(t: Text, { limit_scope: scope, limit_period: period }: Pick<Unmet, 'limit_scope' | 'limit_period'>): string {
  if (scope === 'per_customer_per_campaign' && !period) return t.offerUsedByYou // perhaps with other codes
  const byCustomer = !scope || scope === 'per_code' || scope.startsWith('per_customer')
  return (period ? (byCustomer ? t.usedByYou : t.usedUpFor)[period] : t.reasons[byCustomer ? 'quantity_exceeded' : 'budget_exceeded']) ?? t.notNow
}

function condition(t: Text, money: Money, u: Unmet): string {
  const [least, most, actual] = [u.least, u.most ?? 0, u.actual ?? 0]
  switch (u.kind) {
    case 'orders': return least ? t.afterOrders(least, actual) : most ? t.onlyFirstOrders(most + 1) : t.tooLate
    case 'spent': return least ? t.afterSpending(money(least), money(least - actual)) : t.spentTooMuch(money(most))
    case 'redemptions': return least ? t.afterRedemptions(least, actual) : t.redeemedTooOften
    case 'age': return least ? t.fromAge(least) : t.upToAge(most)
    case 'limit': return usedUp(t, u)
    default: {
      const plain: Record<typeof u.kind, string | undefined> = {
        first_order: t.tooLate, birthday: t.aroundBirthday, birthdate: t.needsBirthdate, channel: t.someChannels, other: t.hasCondition, no_order: t.notNow,
        customer: t.reasons['customer_rules_violated'], time: t.reasons['voucher_not_active_now'], ended: t.reasons['voucher_expired'],
      }
      return plain[u.kind] ?? t.hasCondition
    }
  }
}

/** Returns the distinct reasons why a code or offer is unavailable. */
export function reasons(t: Text, money: Money, c: Refused): string[] {
  const messages = decisive(c).map((u) => u.message ?? condition(t, money, u))
  return messages.length > 0 ? [...new Set(messages)] : c.refusal ? [reason(t, c.refusal)] : []
}

/** Returns when all obstacles end, if that depends only on time. */
export function passesAt(c: Refused, opens: string | undefined): number | undefined {
  const ends = [...decisive(c).map((u) => u.until), ...(c.refusal?.key === 'voucher_not_active_now' ? [opens] : [])].map((at) => Date.parse(at ?? ''))
  return availability(c) === 'waiting' && ends.length > 0 ? Math.max(...ends) || undefined : undefined
}

/** Reports whether the customer must contact the shop. */
export const needsSupport = (c: Refused) => availability(c) === 'barred' || availability(c) === 'unsure'

/** Joins phrases, adding periods if there are several. */
export function sentences(...all: (string | false | undefined)[]): string {
  const messages = all.filter((text): text is string => Boolean(text))
  return messages.map((text) => (messages.length > 1 && !/[.!?。]$/.test(text) ? `${text}.` : text)).join(' ')
}
