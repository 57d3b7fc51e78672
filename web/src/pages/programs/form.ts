// Converts between the campaign form and a loyalty or referral program.
import type { Campaign } from '../../api/client'
import type { components } from '../../api/schema'
import type { Formats } from '../../formats'
import type { Text } from '../../text/en'
import { instantOf } from '../../zone'
import {
  changesOf,
  discountOf,
  formOf,
  namesOf,
  readCount,
  type Create,
  type Form,
  type Update,
} from '../../offer-form/form'
import { offerTypeOf } from '../../offer-form/offer-types'
import { problemsOf, type Problems } from '../offers/problems'

type Limit = components['schemas']['CampaignLimit']
type Voucher = components['schemas']['CampaignVoucher']

type LimitField = {
  field: 'usesPerMember' | 'programUses' | 'friendMinimum' | 'friendBudget' | 'expiryMonths'
  label: string
  help?: string
  isMoney?: boolean
}

/** The optional numeric limits of a program, in display order. */
export function limitFields(form: Form, { programs: text }: Text): LimitField[] {
  if (form.offer === 'loyalty') {
    return [
      { field: 'expiryMonths', label: text.expiry, help: text.expiryHelp },
      { field: 'usesPerMember', label: text.rewardsPerMember },
      { field: 'programUses', label: text.rewardsTotal, help: text.rewardsTotalHelp },
    ]
  }

  return [
    { field: 'friendMinimum', label: text.minimum, isMoney: true },
    { field: 'usesPerMember', label: text.referralsPerMember },
    { field: 'programUses', label: text.referralsTotal },
    { field: 'friendBudget', label: text.budget, help: text.budgetHelp, isMoney: true },
  ]
}

/** Validates the limits. Only a program that has begun may end in the past. */
export function limitProblems(form: Form, t: Text, f: Formats, begun = false): Problems {
  const problems: Problems = {}

  for (const { field, isMoney } of limitFields(form, t)) {
    const typed = form[field].trim()
    if (!typed) continue

    if (isMoney && !f.amount(typed)) problems[field] = f.notMoney(typed, t.o.badMoney, t.otherMoney)
    if (!isMoney && !readCount(typed)) problems[field] = t.wizard.badQuantity
  }

  const end = endOf(form, f)
  if (form.ends === 'at' && !end) problems.end = t.o.badDay
  if (end && !begun && Date.parse(end) <= Date.now()) problems.end = t.o.endPast

  return problems
}

/** Validates a step of the wizard: type, rewards, limits, review. */
export function programProblems(step: number, form: Form, t: Text, f: Formats): Problems {
  if (step < 3) return problemsOf(step, form, t, f)
  return step === 3 ? limitProblems(form, t, f) : {}
}

const endOf = (form: Form, f: Formats) => (form.ends === 'at' ? instantOf(form.end, f.zone) : undefined)

/** The fields that are stored as campaign limits. Referrals per referrer are the usage limit of a code. */
function storedLimits({ offer }: Form) {
  const total = { field: 'programUses', scope: 'per_campaign', measure: 'redemptions' } as const
  const perMember = { field: 'usesPerMember', scope: 'per_customer_per_campaign', measure: 'redemptions' } as const
  const budget = { field: 'friendBudget', scope: 'per_campaign', measure: 'discount_amount' } as const

  return [total, offer === 'loyalty' ? perMember : budget]
}

const fieldOfLimit = (form: Form, limit: Limit) =>
  storedLimits(form).find(({ scope, measure }) => limit.scope === scope && !limit.period && limit[measure])

function limitsOf(form: Form, f: Formats): Limit[] {
  return storedLimits(form).flatMap(({ field, scope, measure }) => {
    const maximum = measure === 'discount_amount' ? f.amount(form[field]) : readCount(form[field])
    return maximum ? [{ scope, [measure]: maximum }] : []
  })
}

function expiryOf(form: Form) {
  const months = readCount(form.expiryMonths)
  return months ? { period_type: 'MONTH' as const, period_value: months } : undefined
}

function voucherOf(form: Form, f: Formats): Voucher {
  if (form.offer === 'loyalty') {
    const expiry = expiryOf(form)
    return { type: 'LOYALTY_CARD', loyalty_card: { points: 0, ...(expiry && { expiration_rules: expiry }) } }
  }

  const discount = discountOf(form, f.amount)
  const redemption = { quantity: readCount(form.usesPerMember) ?? null, per_customer: 1 }
  return { type: 'DISCOUNT_VOUCHER', redemption, ...(discount && { discount }) }
}

/** The campaign of a validated form, without its rules and rewards. */
export function programOf(form: Form, f: Formats): Create & { voucher: Voucher } {
  const limits = limitsOf(form, f)
  const end = endOf(form, f)

  return {
    ...namesOf(form),
    ...(limits.length > 0 && { limits }),
    ...(end && { expiration_date: end }),
    voucher: voucherOf(form, f),
  }
}

/** Reports whether a campaign's discount is one percentage or amount off the order, in the project's currency. */
export function hasSimpleDiscount(campaign: Campaign, f: Formats): boolean {
  const discount = campaign.voucher?.discount
  if (!discount || discount.amounts?.length) return false

  const isLocal = (discount.currency ?? f.currency) === f.currency
  return isLocal && offerTypeOf({ ...campaign, campaign_type: 'DISCOUNT_COUPONS' }) === 'order'
}

/** Reads a stored program, except for the fields that come from its validation rules. */
export function programFormOf(campaign: Campaign, f: Formats): Form {
  const isLoyalty = campaign.campaign_type === 'LOYALTY_PROGRAM'
  const form: Form = {
    ...formOf(campaign, f),
    offer: isLoyalty ? 'loyalty' : 'referral',
    expiryMonths: String(campaign.voucher?.loyalty_card?.expiration_rules?.period_value ?? ''),
    usesPerMember: isLoyalty ? '' : String(campaign.voucher?.redemption?.quantity ?? ''),
  }

  const otherLimits: Limit[] = []
  for (const limit of campaign.limits ?? []) {
    const stored = fieldOfLimit(form, limit)
    if (stored) form[stored.field] = limit.discount_amount ? f.field(limit.discount_amount) : String(limit.redemptions)
    else otherLimits.push(limit)
  }

  return { ...form, rest: { limits: otherLimits } }
}

/** The server merges these fields into the stored ones. */
function voucherChanges(campaign: Campaign, before: Form, after: Form, f: Formats): Partial<Voucher> {
  if (after.offer === 'loyalty') {
    if (before.expiryMonths === after.expiryMonths) return {}

    const expiry = expiryOf(after)
    const stored = campaign.voucher?.loyalty_card?.expiration_rules
    const rounding = stored?.period_type === 'MONTH' ? stored : {}
    return { loyalty_card: { expiration_rules: expiry ? { ...rounding, ...expiry } : {} } } // {} clears the policy
  }

  const discount = before.off === after.off ? undefined : discountOf(after, f.amount)
  const redemption = { quantity: readCount(after.usesPerMember) ?? null }
  return { ...(discount && { discount }), ...(before.usesPerMember !== after.usesPerMember && { redemption }) }
}

/** Returns only what the user edited, so that settings made through the API are preserved. */
export function programChanges(campaign: Campaign, after: Form, f: Formats): Update {
  const before = programFormOf(campaign, f)
  const { voucher: stored, ...was } = programOf(before, f)
  const { voucher: _edited, ...now } = programOf(after, f)
  const changes = changesOf(was, now, undefined)

  if (changes.limits !== undefined) {
    const limits = [...(before.rest.limits ?? []), ...(changes.limits ?? [])]
    changes.limits = limits.length > 0 ? limits : null
  }

  const voucher = voucherChanges(campaign, before, after, f)
  if (Object.keys(voucher).length > 0) changes.voucher = { ...voucher, type: stored.type }

  return changes
}

/**
 * The most that a new program can cost, or undefined where nothing bounds it. 100 referrals with
 * 5.00 off and a 7.00 reward cost at most 500.00 and 700.00; a budget of 300.00 lowers the first.
 */
export function maximumCost(form: Form, f: Formats) {
  const uses = readCount(form.programUses) ?? Infinity
  const perFriend = discountOf(form, f.amount)?.amount_off ?? Infinity
  const budget = f.amount(form.friendBudget) ?? Infinity
  const bounded = (amount: number) => (Number.isFinite(amount) ? amount : undefined)

  return {
    discounts: bounded(Math.min(budget, uses * perFriend)),
    rewards: bounded(uses * (f.amount(form.reward) ?? Infinity)),
  }
}
