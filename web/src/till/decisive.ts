// A refusal names the first condition that fails. A cashier needs the one that no change of the sale can mend.
import type { ApiError } from '../api/client'
import type { components } from '../api/schema'
import { isRestReserved } from '../reserved'

type Check = components['schemas']['ExplainCheck']

/** Refusals that another cart would mend, or saying who buys. */
const ofSale = ['order_rules_violated', 'no_effect', 'missing_order', 'missing_amount', 'missing_customer']
const ofRules = ['customer_rules_violated', 'redemption_rules_violated']

/** A refusal of the till's own, for which it has words. */
export const own = (key: string): ApiError => ({ code: 400, key, message: '', outcome: 'not_done' })

/** Reports a refusal of which the checks of the code may say more. */
export const isVague = ({ key }: ApiError) => ofSale.includes(key) || key === 'customer_rules_violated'

/** Reports a refusal that another customer may not get. */
export const isOfCustomer = (error: ApiError | undefined) => ['customer_rules_violated', 'ordered_before'].includes(error?.key ?? '') || Boolean(error?.limit_scope?.startsWith('per_customer'))

/** What the shop has written for the rule that refuses. Other sentences for shoppers do not speak to a cashier. */
export const customMessage = (error: ApiError | undefined) =>
  error?.lacks?.needs.find((n) => n.message)?.message ?? (error?.validation_rule_id && error.shopper_message === error.details ? error.details : undefined)

/** The refusal that stays whatever is bought, or undefined if only the sale stands in the way. firstOnly: the code is for first orders. */
export function decisive(checks: Check[], firstOnly: boolean): { error: ApiError; said?: string | undefined } | undefined {
  const broken = brokenConditions(checks).filter((c) => !/^(order|product|sku)\./.test(subjectOf(c)))
  const first = firstOnly && broken.find((c) => subjectOf(c) === 'customer.first_order')
  if (first) return { error: own('ordered_before'), said: first.need?.message }
  const ofCode = checks.find((c) => c.passed === false && !c.need && !isRule(c) && !ofSale.includes(c.key) && !(ofRules.includes(c.name) && broken.length > 0))
  if (ofCode) return { error: errorOf(ofCode) }
  if (broken.length === 0) return undefined
  const ofCustomer = broken.every((c) => /^(customer|publication)\./.test(subjectOf(c)))
  return { error: own(ofCustomer ? 'customer_rules_violated' : 'redemption_rules_violated'), said: broken.find((c) => c.need?.message)?.need?.message }
}

const isRule = (c: Check) => c.name.startsWith('validation_rule ')
const subjectOf = (c: Check) => c.name.slice(c.name.lastIndexOf(' ') + 1)

/** Conditions follow their rule. One that fails in a rule that holds was one of several ways. */
const brokenConditions = (checks: Check[]) => checks.filter((c, i) => c.need && c.passed === false && checks.slice(0, i).findLast(isRule)?.passed === false)

function errorOf({ name, key, wanted }: Check): ApiError {
  if (name === 'branch') return { ...own(key), field: 'branch', details: wanted }
  if (name === 'not_the_holder') return own('anothers')
  if (isRestReserved(key, /per_\w+?(?=_day$|_week$|_month$|$)/.exec(name)?.[0])) return own('rest_reserved')
  if (name.includes('_per_branch')) return own('branch_spent')
  if (/_(per|by)_customer/.test(name)) return { ...own(key), limit_scope: 'per_customer_per_code' }
  return own(name.includes('_per_campaign') ? 'budget_exceeded' : key)
}
