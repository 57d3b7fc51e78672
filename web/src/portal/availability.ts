import type { Code, Unmet } from './session'

/**
 * How a code stands, from the best to the worst. Unsure: it may depend on the order or on where she pays, and the page knows
 * neither. Waiting: a till refuses it now, and takes it later. Barred: until the shop does something.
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

/** What is counted of her only grows: she is too early, or too late. */
function availabilityOfCondition(u: Unmet): Availability {
  if (u.kind === 'limit') return u.limit_period ? 'waiting' : 'ended'
  return byKind[u.kind] ?? (u.most === undefined ? 'waiting' : 'ended')
}

const worst = (all: Availability[]) => availabilities.findLast((one) => all.includes(one)) ?? 'fine'

/** A reason that the page does not know counts as barred. */
export function availability({ refusal, unmet = [] }: Refused): Availability {
  if (!refusal) return 'fine'
  if (unmet.length > 0) return worst([...unmet.map(availabilityOfCondition), refusal.key.startsWith('voucher_not_active') ? 'waiting' : 'fine'])
  return refusal.limit_period ? 'waiting' : (byKey[refusal.key] ?? 'barred')
}

/** The conditions that decide how it stands: she need not hear of Mondays where it is too late. */
export const decisive = (c: Refused) => (c.unmet ?? []).filter((u) => availabilityOfCondition(u) === availability(c))

/** Nothing but its first day is waited for. */
export const isEarly = (c: Refused) => c.refusal?.key === 'voucher_not_active' && decisive(c).length === 0

/** No waiting and no order would make a till take the code of this reward or offer. */
export const isUseless = (r: Refused & Pick<Code, 'times'>) =>
  ['barred', 'ended'].includes(availability(r)) || (r.refusal?.key === 'voucher_not_active_now' && !r.times?.opens_at) || decisive(r).some((u) => u.kind === 'limit' && !u.until)

/** The rewards that the page may urge on her. */
export const offered = (program: Code['program']) => program?.rewards.filter((r) => !isUseless(r)) ?? []

/** What is wrong with the card itself. */
const stopsCollecting = ['voucher_disabled', 'campaign_disabled', 'voucher_not_active', 'voucher_expired']

/** Rules, limits and hours bound only what a loyalty card spends: she goes on showing it. */
export const collects = (c: Code) => Boolean(c.voucher.loyalty_card) && !stopsCollecting.includes(c.refusal?.key ?? '')
