// Converts a tier to the wizard's form and back, without losing the terms that the form lacks.
import type { Campaign } from '../../api/client'
import type { Tier, TierUpdate } from '../../api/promotions'
import type { components } from '../../api/schema'
import type { Formats } from '../../formats'
import { createOf, discountOf, discountPatch, formOf, readCount, type Form } from '../../offer-form/form'
import { readPercent, targetKey, toTargets } from '../../offer-form/offer-types'

type Discount = components['schemas']['Discount']
type Target = components['schemas']['DiscountTarget']

export type TierForm = Form & {
  /** The typed value of a discount that no offer type expresses. Only it and the products are editable. */
  customValue?: string
}

const valueFields = { PERCENT: 'percent_off', AMOUNT: 'amount_off', FIXED: 'fixed_amount', UNIT: 'unit_off' } as const

/** A promotion's tiers, in priority order. */
export const tiersOf = (campaign: Campaign): Tier[] =>
  (campaign.promotion?.tiers ?? []).toSorted((a, b) => a.hierarchy - b.hierarchy)

/** A tier that a newer version wrote has no readable discount. Its form starts blank, and the server rejects it. */
export const tierDiscount = (tier: Tier): Discount => tier.action.discount ?? { type: 'PERCENT' }

export const tierRules = (tier: Tier): string[] =>
  ((tier.validation_rule_assignments?.data ?? []) as unknown as { rule_id: string }[]).map((a) => a.rule_id)

export const targetsOf = (d: Discount): Target[] => [
  ...(d.applicable_to ?? []),
  ...(d.buy?.of ?? []),
  ...(d.bundle ?? []).flatMap((item) => item.of ?? []),
]

const mapTargets = (d: Discount, convert: (target: Target) => Target): Discount => ({
  ...d,
  ...(d.applicable_to && { applicable_to: d.applicable_to.map(convert) }),
  ...(d.buy?.of && { buy: { ...d.buy, of: d.buy.of.map(convert) } }),
  ...(d.bundle && { bundle: d.bundle.map((item) => ({ ...item, of: item.of?.map(convert) })) }),
})

const byId = (target: Target): Target => ({ object: target.object ?? 'product', id: target.id ?? target.source_id })

/** Equal for discounts that differ only in defaults, read-only fields and the order of keys. */
function fingerprint(d: Discount, currency: string): string {
  const complete = {
    ...mapTargets({ ...d, buy: d.buy && { ...d.buy, repeat: d.buy.repeat || 1 } }, byId),
    effect: d.effect ?? 'APPLY_TO_ORDER',
    currency: d.currency ?? currency,
    evaluation: undefined,
    product: undefined,
  }

  return JSON.stringify(complete, (_, value: unknown) => {
    if (Array.isArray(value)) return value.length > 0 ? value : undefined
    if (!value || typeof value !== 'object') return value || undefined

    return Object.fromEntries(Object.entries(value).sort(([a], [b]) => a.localeCompare(b)))
  })
}

function writeValue(d: Discount, f: Formats): string {
  const value = d[valueFields[d.type]]
  if (value === undefined) return ''

  return d.type === 'AMOUNT' || d.type === 'FIXED' ? f.field(value, d.currency) : String(value).replace('.', f.point)
}

function readValue(typed: string, d: Discount, f: Formats): number | undefined {
  if (d.type === 'PERCENT') return readPercent(typed)

  return d.type === 'UNIT' ? readCount(typed) : f.amount(typed, d.currency)
}

export function tierFormOf(campaign: Campaign, tier: Tier, f: Formats): TierForm {
  const discount = tierDiscount(tier)
  const rules = tierRules(tier)
  const tierAlone: Campaign = {
    ...campaign,
    name: tier.name,
    start_date: tier.start_date,
    expiration_date: tier.expiration_date,
    join_by: undefined,
    limits: [],
    promotion: { ...campaign.promotion!, tiers: [{ ...tier, action: { discount: mapTargets(discount, byId) } }] },
  }

  const form: Form = { ...formOf(tierAlone, f), rules, who: rules.length > 0 ? 'some' : 'all' }
  if (discount.type === 'FIXED' && discount.applicable_to?.length) form.offer = 'flash'

  const rebuilt = discountOf(form, f.amount)
  const isExpressible = rebuilt && fingerprint(rebuilt, f.currency) === fingerprint(discount, f.currency)

  return isExpressible ? form : { ...form, customValue: writeValue(discount, f) }
}

function customDiscount(stored: Discount, typed: string, targets: string[], f: Formats): Discount | undefined {
  if (stored.units?.length) return stored // several gifts have no single value

  const value = readValue(typed, stored, f)
  if (value === undefined) return undefined

  const edited = { ...stored, [valueFields[stored.type]]: value }
  if (!stored.applicable_to?.length) return edited

  const products = toTargets(targets)
  const requiresSameProducts = String(stored.buy?.of?.map(targetKey)) === String(stored.applicable_to.map(targetKey))

  return { ...edited, applicable_to: products, ...(requiresSameProducts && { buy: { ...stored.buy!, of: products } }) }
}

/** The whole discount after an edit, or undefined if the form is incomplete. */
export function editedDiscount(stored: Discount, form: TierForm, f: Formats): Discount | undefined {
  const { customValue, targets } = form
  const edited =
    customValue === undefined ? discountOf(form, f.amount) : customDiscount(stored, customValue, targets, f)

  // A retained product keeps both of its identifiers, of which the form holds one.
  const originals = new Map(targetsOf(stored).map((target) => [targetKey(target), target]))

  return edited && mapTargets(edited, (target) => originals.get(targetKey(target)) ?? target)
}

/** All editable terms of a valid form. */
export function tierTerms(stored: Discount, form: TierForm, f: Formats) {
  const { name, start_date, expiration_date } = createOf(form, f.zone, f.amount)

  return {
    name,
    start_date,
    expiration_date,
    action: { discount: editedDiscount(stored, form, f) ?? stored },
    validation_rules: form.who === 'some' ? form.rules : [],
  }
}

export type TierTerms = ReturnType<typeof tierTerms>

/** The update that applies only the user's changes to the current tier. */
export function tierChanges(before: TierTerms, after: TierTerms, current: Tier): TierUpdate {
  const changed = (field: keyof TierTerms) => JSON.stringify(before[field]) !== JSON.stringify(after[field])

  return {
    ...(changed('name') && { name: after.name }),
    ...(changed('start_date') && { start_date: after.start_date ?? null }),
    ...(changed('expiration_date') && { expiration_date: after.expiration_date ?? null }),
    ...(changed('action') && { action: { discount: discountPatch(current.action.discount, after.action.discount) } }),
    ...(changed('validation_rules') && { validation_rules: after.validation_rules }),
  }
}
