import type { Explained } from '../../api/try'
import { useFormat } from '../../format'
import { isRestReserved } from '../../reserved'
import { useText } from '../../text'
import { useDeclineReason } from '../offers/decline-reason'

type Check = NonNullable<Explained['checks']>[number]

/** Declines that a different cart or an identified customer could resolve. */
const cartDeclines = ['order_rules_violated', 'no_effect', 'missing_order', 'missing_amount', 'missing_customer']

/** Returns the most informative failed check, preferring cart-independent ones that name a condition or limit. */
export function decisive({ key, checks = [] }: Explained, named: boolean): Check | undefined {
  const all = checks.filter((c) => c.passed === false)
  // A guest always fails the owner check, so treat that as a missing customer.
  const asGuest = !named && all.some((c) => c.name === 'not_the_holder')
  const failed = asGuest ? all.map((c) => (c.key === 'customer_rules_violated' ? { ...c, key: 'missing_customer', name: 'missing_customer' } : c)) : all
  const first = asGuest && key === 'customer_rules_violated' ? 'missing_customer' : key
  const meant = cartDeclines.includes(first ?? '') ? (failed.find((c) => !cartDeclines.includes(c.key))?.key ?? first) : first
  const alike = failed.filter((c) => c.key === meant)
  return alike.find((c) => c.name === 'not_the_holder') ?? alike.find((c) => c.key === 'locked_by_session' && !lacksRest(c)) ?? alike.find((c) => c.need) ?? alike[0]
}

/** Returns the remainder of an exceeded budget, which a smaller order may fit. */
export const restOfBudget = (c: Check | undefined) => (c?.key === 'budget_exceeded' && c.unit === 'amount' ? (c.wanted_number ?? 0) - (c.actual_number ?? 0) : 0)

/** Returns the period after which an exceeded limit resets. */
export const periodOf = (c: Check | undefined) => (c?.key === 'budget_exceeded' || c?.key === 'quantity_exceeded' ? (['day', 'week', 'month'] as const).find((p) => c.name.endsWith(`_${p}`)) : undefined)

/** Returns a check's limit scope, as used in decline causes. */
function scopeOf({ name }: Check) {
  const named = /_(per_\w+?)(?:_(?:day|week|month))?$/.exec(name)?.[1]
  return named ?? (name.endsWith('_by_customer') ? 'per_customer_per_code' : '')
}

/** Reports a check that fails because open carts have reserved the rest of a budget or limit. */
export const lacksRest = (c: Check) => isRestReserved(c.key, scopeOf(c))

/** Explains a decline to the user, and in tell to the customer. */
export function useDeclineExplanation() {
  const { t } = useText()
  const f = useFormat()
  const causeOf = useDeclineReason()
  // Omits the time at midnight.
  const when = (key: string, bound: number) => {
    const at = new Date(bound).toISOString()
    const isMidnight = f.day(at) !== f.lastDay(at)
    if (key === 'voucher_not_active') return t.cart.beginsAt(isMidnight ? f.day(at) : f.time(at))
    return isMidnight ? t.cart.endedAt(f.lastDay(at)) : t.tried.endedOn(f.time(at))
  }
  return (result: Explained, named: boolean, /** The code itself is enabled. */ isOn = false): { why: string; tell: string } => {
    const c = decisive(result, named)
    const key = c?.key ?? result.key ?? ''
    const both = (why: string) => ({ why, tell: why })
    if (c?.unit === 'time' && c.wanted_number !== undefined) return both(when(key, c.wanted_number))
    if (key === 'voucher_disabled' && isOn) return { why: t.tried.campaignPaused, tell: t.refusals[key] ?? '' }
    if (c?.name === 'not_the_holder') return both(t.tried.anothers)
    if (key === 'gift_amount_exceeded' && c?.actual_number === 0) return both(t.tried.cardEmpty)
    if (c?.need?.kind === 'first_order') return both(t.tried.firstOnly)
    if (c?.need?.message) return both(c.need.message.replace(/\.$/, ''))
    if (c && lacksRest(c)) {
      const scopeLabel = t.tried.scopes[scopeOf(c)] ?? ''
      return { why: (c.unit === 'amount' ? t.tried.budgetReserved : t.tried.usesReserved)(scopeLabel), tell: scopeOf(c).startsWith('per_customer') ? t.tried.tellOwnCart : t.tried.tellReserved }
    }
    if (c && (key === 'quantity_exceeded' || key === 'budget_exceeded')) {
      const cause = scopeOf(c)
      if (cause.startsWith('per_customer') || cause === 'per_identifier') return { why: causeOf({ key, cause }), tell: t.tried.tellHadIt }
      if (key === 'budget_exceeded' && cause === 'per_campaign') return { why: t.going.budgetGone, tell: t.tried.tellGone }
      return key === 'quantity_exceeded' && !cause && c.wanted_number === 1 ? both(t.tried.usedOnce) : { why: cause || key === 'budget_exceeded' ? causeOf({ key, cause }) : t.tried.usesGone, tell: t.tried.tellGone }
    }
    if (c && key === 'locked_by_session') return both(t.tried.inOtherCart)
    if (key === 'customer_rules_violated') return { why: t.tried.notAmong, tell: t.tried.tellNotAmong }
    return both(t.refusals[key] ?? t.tried.subjects.other)
  }
}
