import type { Code, Unmet } from './session'

/**
 * Ordered from best to worst. unsure depends on the order or location; waiting becomes valid later;
 * barred needs action from the shop.
 */
const availabilities = ['fine', 'unsure', 'for friends', 'waiting', 'barred', 'ended'] as const
type Availability = (typeof availabilities)[number]
export type Refused = Pick<Code, 'refusal' | 'unmet'>

const byKey: Record<string, Availability> = {
  order_rules_violated: 'unsure', redemption_rules_violated: 'unsure', missing_order: 'unsure', missing_amount: 'unsure', currency_mismatch: 'unsure',
  referrer_not_permitted_to_redeem: 'for friends',
  voucher_not_active: 'waiting', voucher_not_active_now: 'waiting', locked_by_session: 'waiting',
  voucher_expired: 'ended', quantity_exceeded: 'ended', gift_amount_exceeded: 'ended',
}

const byKind: Partial<Record<Unmet['kind'], Availability>> = { first_order: 'ended', ended: 'ended', customer: 'barred', no_order: 'barred', channel: 'unsure', other: 'unsure' }

/** Customer counters only grow, so a condition is either not met yet or never will be. */
function availabilityOfCondition(u: Unmet): Availability {
  if (u.kind === 'limit') return u.limit_period ? 'waiting' : 'ended'
  return byKind[u.kind] ?? (u.most === undefined ? 'waiting' : 'ended')
}

const worst = (all: Availability[]) => availabilities.findLast((availability) => all.includes(availability)) ?? 'fine'

/** Unknown reasons count as barred. */
export function availability({ refusal, unmet = [] }: Refused): Availability {
  if (!refusal) return 'fine'
  if (unmet.length > 0) return worst([...unmet.map(availabilityOfCondition), refusal.key.startsWith('voucher_not_active') ? 'waiting' : 'fine'])
  return refusal.limit_period ? 'waiting' : (byKey[refusal.key] ?? 'barred')
}

/** Returns only the conditions that determine the availability. */
export const decisive = (c: Refused) => (c.unmet ?? []).filter((u) => availabilityOfCondition(u) === availability(c))

/** Reports whether the start date is the only obstacle. */
export const isEarly = (c: Refused) => c.refusal?.key === 'voucher_not_active' && decisive(c).length === 0

/** Reports whether a reward's or offer's code could never be redeemed. */
export const isUseless = (r: Refused & Pick<Code, 'times'>) =>
  ['barred', 'ended'].includes(availability(r)) || (r.refusal?.key === 'voucher_not_active_now' && !r.times?.opens_at) || decisive(r).some((u) => u.kind === 'limit' && !u.until)

/** Returns the rewards worth promoting. */
export const offered = (program: Code['program']) => program?.rewards.filter((r) => !isUseless(r)) ?? []

/** Declines that concern the card itself. */
const stopsCollecting = ['voucher_disabled', 'campaign_disabled', 'voucher_not_active', 'voucher_expired']

/** Reports whether a card still earns points. Rules, limits and schedules restrict only spending. */
export const collects = (c: Code) => Boolean(c.voucher.loyalty_card) && !stopsCollecting.includes(c.refusal?.key ?? '')
