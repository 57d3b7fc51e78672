import type { components } from '../api/schema'
import type { Campaign } from '../api/client'
import { readInteger, type Formats } from '../formats'
import { perOf, shippingUnit } from '../cart/labels'
import { endOf, instantOf, wallAt, type Wall } from '../zone'
import {
  amountEffects, blankOffer, bundleOf, buyGetDiscount, canCountSeparately, giftDiscount, hasDiscountValue, hasScope, isProgram, limitFieldOf, offerFieldsOf, offerLimits, offerTypeOf,
  perUnitEffect, readPercent, setsPrice, toTargets, type CurrencyAmount, type OfferFields, type OfferType,
} from './offer-types'

type Schemas = components['schemas']
type Limit = Schemas['CampaignLimit']
type Discount = Schemas['Discount']
export type Create = Schemas['CampaignCreate']
export type Update = Schemas['CampaignUpdate']

export type Kind = 'each' | 'shared' | 'promotion' | 'cards'
export const kinds: Kind[] = ['each', 'shared', 'promotion', 'cards']

/** Raw wizard input. Text is stored as typed, so going back loses nothing. */
export type Form = OfferFields & {
  name: string
  shownAs: string // the display name
  shownIn: Record<string, string> // display names by language
  kind: Kind
  off: string // "20 %", "5,00 €"
  unit: '' | 'percent' | 'money' // applies when off has no unit
  capped: '' | 'no' | 'yes'
  cap: string
  products: '' | 'all' | 'some'
  values: CurrencyAmount[] // the discount in other currencies
  currency: string // of the main value, if there are others
  per: keyof typeof amountEffects
  who: '' | 'all' | 'some'
  rules: string[]
  least: string // the minimum order amount, until it is saved as a rule
  minimums: CurrencyAmount[] // the same in other currencies
  begins: '' | 'now' | 'at'
  start: Wall
  ends: '' | 'never' | 'at'
  end: Wall
  signUps: 'open' | 'until'
  joinBy: Wall
  uses: '' | 'once' | 'many' | 'ever'
  usesMany: string
  inAll: string // total uses across codes
  person: '' | 'ever' | 'some'
  personSome: string
  budgeted: '' | 'no' | 'yes'
  budget: string
  exclusive: boolean
  inStore: boolean
  automatic: boolean
  sale: boolean
  count: string // the number of codes
  text: string // the shared code
  prefix: string
  rest: Partial<Create> // other campaign fields, preserved
}

export const blank: Form = {
  ...blankOffer, values: [], currency: '', minimums: [], inStore: false, automatic: false, sale: false, signUps: 'open', joinBy: { date: '', time: '24:00' },
  name: '', shownAs: '', shownIn: {}, kind: 'each', off: '', unit: '', capped: '', cap: '', products: 'all', per: 'order', who: 'all', rules: [], least: '', begins: 'now', start: { date: '', time: '00:00' },
  ends: '', end: { date: '', time: '24:00' }, uses: '', usesMany: '', inAll: '', person: '', personSome: '', budgeted: '', budget: '', exclusive: false, count: '', text: '', prefix: '', rest: {},
}

export type Amount = (typed: string, currency?: string) => number | undefined
export type DiscountValue = { percent: number } | { money: number } | 'unit' | undefined

/** Parses the discount value. Returns "unit" if a number needs a unit. */
export function readDiscount(form: Pick<Form, 'off' | 'unit'>, amount: Amount): DiscountValue {
  const typed = form.off.trim()
  const isPercent = /%|percent|prozent/i.test(typed)
  if (!isPercent && !form.unit && /^[\d.,\s]+$/.test(typed)) return 'unit'
  if (isPercent || (form.unit === 'percent' && /^[\d.,\s]+$/.test(typed))) {
    const percent = readPercent(typed)
    return percent ? { percent } : undefined
  }
  const money = amount(typed)
  return money ? { money } : undefined
}

/** Parses a positive integer. */
export const readCount = (typed: string) => readInteger(typed) || undefined

export const readBudget = (form: Form, amount: Amount) => (form.budgeted === 'yes' ? amount(form.budget) : undefined)

/** A sale reduces each unit by itself, which rules out multibuys and caps. */
export const canBeSale = (form: Form) => form.kind === 'promotion' && form.automatic && (hasScope(form) || form.offer === 'flash')
export const isSale = (form: Form) => form.sale && canBeSale(form)

export function canExcludeSaleItems(form: Form): boolean {
  const discountsItems = !isProgram(form.offer) && !['shipping', 'gift', 'cards'].includes(form.offer)

  return discountsItems && !isSale(form)
}

/** Returns how often a product amount applies, or undefined for other discounts. */
export function perIn(form: Form, amount: Amount) {
  const off = readDiscount(form, amount)
  const isAmount = typeof off === 'object' && 'money' in off
  if (!isAmount || !hasScope(form)) return undefined
  if (isSale(form)) return 'piece'

  return form.products === 'some' ? form.per : undefined
}

/** Reports whether the discount grows with the order, so that a cap is useful. */
export function grows(form: Form, amount: Amount): boolean {
  const off = readDiscount(form, amount)
  return hasScope(form) && typeof off === 'object' && ('percent' in off || (perIn(form, amount) ?? 'order') !== 'order')
}

export const canBeCapped = (form: Form, amount: Amount) => grows(form, amount) && !isSale(form)

export const readCap = (form: Form, amount: Amount) => (canBeCapped(form, amount) && form.capped === 'yes' ? amount(form.cap) : undefined)

/** Reports whether the discount is an amount off the whole order, in one currency. */
export function canRepeatPerSpent(form: Form, amount: Amount): boolean {
  const off = readDiscount(form, amount)
  const isAmount = typeof off === 'object' && 'money' in off
  const isOnWholeOrder = form.offer === 'order' && form.products === 'all' && !isSale(form)
  const hasOneCurrency = form.values.length === 0

  return isAmount && isOnWholeOrder && hasOneCurrency
}

export const readPerSpent = (form: Form, amount: Amount): number | undefined => (canRepeatPerSpent(form, amount) && amount(form.perSpent)) || undefined

/** Returns the maximum discount per use, if bounded. */
export function maxDiscountOf(form: Form, amount: Amount) {
  if (readPerSpent(form, amount)) return undefined

  const off = readDiscount(form, amount)
  return hasScope(form) && !grows(form, amount) && typeof off === 'object' && 'money' in off ? off.money : readCap(form, amount)
}

export const readTotalUses = (form: Form) => (form.kind === 'cards' ? undefined : readCount(form.kind !== 'promotion' ? form.inAll : form.uses === 'many' ? form.usesMany : form.uses === 'once' ? '1' : ''))

/** Returns an entered minimum that is not yet a rule. */
export const minimumOrderOf = (form: Form) => (form.who === 'some' ? form.least.trim() : '')

/** Normalizes a code prefix to end in one dash. */
export function readPrefix(typed: string): string {
  const letters = typed.trim().replace(/[\s\p{Pd}]+$/u, '')
  return letters && `${letters}-`
}

/** The amount that earns loyalty points: one major unit of the currency. */
export const spendUnit = (amount: Amount) => amount('1') ?? 1

/** Whether the value is an uncapped amount or a price, which can be set per currency. */
export function hasFixedValue(form: Form, amount: Amount): boolean {
  const off = hasDiscountValue(form) && !isProgram(form.offer) && readDiscount(form, amount)
  return setsPrice(form) || (typeof off === 'object' && 'money' in off && !readCap(form, amount))
}

function valueOf(form: Form, amount: Amount): Discount | undefined {
  const others = (field: 'fixed_amount' | 'amount_off') => form.values.length > 0 && hasFixedValue(form, amount) &&
    { currency: form.currency, amounts: form.values.map((row) => ({ currency: row.currency, [field]: amount(row.amount, row.currency) })) }
  if (setsPrice(form)) {
    const price = amount(form.price)
    return price ? { type: 'FIXED', fixed_amount: price, ...others('fixed_amount') } : undefined
  }
  const off = hasDiscountValue(form) && readDiscount(form, amount)
  if (typeof off !== 'object') return undefined
  return 'money' in off ? { type: 'AMOUNT', amount_off: off.money, ...others('amount_off') } : { type: 'PERCENT', percent_off: off.percent }
}

export function discountOf(form: Form, amount: Amount): Discount | undefined {
  const discount = offerDiscount(form, amount)

  return discount && {
    ...discount,
    ...(canCountSeparately(form) && form.counting !== 'together' && { same: form.counting }),
    ...(canExcludeSaleItems(form) && form.excludeSaleItems && { exclude_sale_items: true }),
  }
}

function offerDiscount(form: Form, amount: Amount): Discount | undefined {
  if (form.offer === 'shipping') return { type: 'UNIT', unit_off: 1, unit_type: shippingUnit, effect: 'ADD_MISSING_ITEMS' }
  if (form.offer === 'buyGet') return buyGetDiscount(form)
  if (form.offer === 'gift') return giftDiscount(form)
  const value = valueOf(form, amount)
  if (!value) return undefined
  if (form.offer === 'bundle') return { ...value, effect: 'APPLY_TO_ITEMS', bundle: bundleOf(form.bundle) }
  if (form.offer === 'flash') return { ...value, effect: perUnitEffect(value), applicable_to: toTargets(form.targets) }
  const [cap, perSpent] = [readCap(form, amount), readPerSpent(form, amount)]
  if (perSpent) return { ...value, effect: 'APPLY_TO_ORDER', buy: { amount: perSpent } }
  if (form.products !== 'some') return { ...value, ...(cap && { amount_limit: cap }), effect: isSale(form) ? perUnitEffect(value) : 'APPLY_TO_ORDER' }
  return { ...value, ...(cap && { aggregated_amount_limit: cap }), effect: amountEffects[perIn(form, amount) ?? 'line'], applicable_to: toTargets(form.targets) }
}

function limitsOf(form: Form, amount: Amount): Limit[] {
  const person = form.person === 'some' ? readCount(form.personSome) : undefined
  const others = form.rest.limits ?? []
  const budget = readBudget(form, amount)
  const uses = readTotalUses(form)
  return [
    ...others,
    ...offerLimits(form),
    ...(person && form.kind !== 'cards' ? [{ scope: 'per_customer_per_campaign' as const, redemptions: person }] : []),
    ...(uses ? [{ scope: 'per_campaign' as const, redemptions: uses }] : []),
    ...(budget && form.kind !== 'cards' ? [{ scope: 'per_campaign' as const, discount_amount: budget }] : []),
  ]
}

export const codesOf = (form: Form) => (form.kind === 'shared' ? 1 : form.kind === 'promotion' ? 0 : (readCount(form.count) ?? 0))

export function namesOf(form: Form) {
  const shownIn = Object.keys(form.shownIn).sort().map((tag) => [tag, form.shownIn[tag]?.trim()]).filter(([, name]) => name)
  return {
    name: form.name.trim(),
    ...(form.shownAs.trim() && { display_name: form.shownAs.trim() }),
    ...(shownIn.length > 0 && { display_names: Object.fromEntries(shownIn) }),
  }
}

/** Builds the POST /v1/campaigns body for the draft. */
export function createOf(form: Form, zone: string, amount: Amount): Create {
  const discount = discountOf(form, amount)
  const start = form.begins === 'at' ? instantOf(form.start, zone) : undefined
  const end = form.ends === 'at' ? instantOf(form.end, zone) : undefined
  const joinBy = form.signUps === 'until' ? instantOf(form.joinBy, zone) : undefined
  const limits = limitsOf(form, amount)
  const quantity = form.uses === 'ever' || form.uses === '' ? null : form.uses === 'once' ? 1 : (readCount(form.usesMany) ?? 1)
  const prefix = readPrefix(form.prefix)
  const looks = form.kind !== 'shared' && prefix ? { code_config: { pattern: `${prefix}##########` } } : {}
  const { limits: _, voucher: more, ...rest } = form.rest
  const held = more?.holder_only ? { holder_only: true } : {}
  const person = more?.redemption?.per_customer
  return {
    ...rest,
    ...namesOf(form),
    draft: true,
    ...(form.kind === 'promotion' && form.inStore && { in_store: true }),
    ...(form.kind === 'promotion' && form.automatic && { automatic: true }),
    ...(isSale(form) && { sale: true }),
    ...(form.kind === 'promotion' && discount
      ? { campaign_type: 'PROMOTION', promotion: { tiers: [{ name: form.name.trim(), action: { discount } }] } }
      : form.kind === 'cards'
        ? { voucher: { type: 'GIFT_VOUCHER', gift: { amount: amount(form.off) ?? 0 }, ...held, ...looks } }
        : { voucher: { type: 'DISCOUNT_VOUCHER', ...(discount && { discount }), redemption: { quantity, ...(person && { per_customer: person }) }, ...held, ...looks } }),
    ...(form.exclusive && form.kind !== 'cards' && { exclusive: true }),
    ...(start && { start_date: start }),
    ...(end && { expiration_date: end }),
    ...(joinBy && { join_by: joinBy }),
    ...(limits.length > 0 && { limits }),
    ...(form.who === 'some' && form.rules.length > 0 && { validation_rules: form.rules.slice(0, 1) }),
  }
}

const differ = (a: unknown, b: unknown) => JSON.stringify(a ?? null) !== JSON.stringify(b ?? null)

const clearable = ['amount_limit', 'aggregated_amount_limit', 'aggregated_quantity_limit', 'applicable_to', 'buy', 'bundle', 'amounts', 'same', 'exclude_sale_items'] as const

/** An update that keeps the type is merged into the stored discount, so removed fields must be null. */
export function discountPatch(was: Discount | undefined, now: Discount): Discount {
  const removed = clearable.filter((field) => was?.type === now.type && (was[field] || field === 'aggregated_amount_limit' || (field === 'amount_limit' && now.type === 'PERCENT')))
  const losesSets = was?.buy?.get && now.buy && !now.buy.get

  return { ...Object.fromEntries(removed.map((field) => [field, null])), ...now, ...(losesSets && { buy: { ...now.buy, get: null } }) }
}

/** Returns only the fields changed since the last save. */
export function changesOf(was: Create, now: Create, rules: string[] | undefined): Update {
  const out: Update = {}
  if (was.name !== now.name) out.name = now.name
  if (differ(was.display_name, now.display_name)) out.display_name = now.display_name ?? null
  if (differ(was.display_names, now.display_names)) out.display_names = now.display_names ?? null
  if (differ(was.start_date, now.start_date)) out.start_date = now.start_date ?? null
  if (differ(was.expiration_date, now.expiration_date)) out.expiration_date = now.expiration_date ?? null
  if (differ(was.limits, now.limits)) out.limits = now.limits ?? null
  if (differ(was.exclusive, now.exclusive)) out.exclusive = now.exclusive ?? null
  if (differ(was.in_store, now.in_store)) out.in_store = now.in_store ?? null
  if (differ(was.automatic, now.automatic)) out.automatic = now.automatic ?? null
  if (differ(was.sale, now.sale)) out.sale = now.sale ?? null
  if (differ(was.join_by, now.join_by)) out.join_by = now.join_by ?? null
  if (rules) out.validation_rules = rules.length ? rules : null
  if (now.voucher && differ(was.voucher, now.voucher)) {
    const d = now.voucher.discount
    const voucher = { ...now.voucher, code_config: now.voucher.code_config ?? { pattern: '############' } }
    out.voucher = d ? { ...voucher, discount: discountPatch(was.voucher?.discount, d) } : voucher
  }
  return out
}

const isAsked = (l: Limit, c: Campaign) => !l.period && ((l.scope === 'per_customer_per_campaign' && l.redemptions !== undefined) ||
  (l.scope === 'per_campaign' && (l.discount_amount !== undefined || (!c.voucher?.gift && l.redemptions !== undefined))))

/** The metadata key for a draft's wizard state. */
export const draftKey = 'draft'

/** Returns the fields that the form does not edit. */
function restOf(c: Campaign): Partial<Create> {
  const { [draftKey]: _, ...metadata } = (c.metadata ?? {}) as Record<string, unknown>
  const { description, category, time_zone, session_ttl_max, public_codes, ask_pin, branch_ids, validity_timeframe, validity_day_of_week, validity_hours, join_once, activity_duration_after_publishing } = c
  const all = { description, category, metadata, time_zone, session_ttl_max, public_codes, ask_pin, branch_ids, validity_timeframe, validity_day_of_week, validity_hours, join_once, activity_duration_after_publishing }
  const set = Object.fromEntries(Object.entries(all).filter(([, v]) => v && JSON.stringify(v) !== '{}')) as Partial<Create>
  const limits = (c.limits ?? []).filter((l) => !isAsked(l, c) && !limitFieldOf(offerTypeOf(c), l))
  const v = c.voucher
  const person = v?.redemption?.per_customer
  return { ...set, ...(limits.length > 0 && { limits }), ...(v && { voucher: { type: v.type, ...(v.holder_only && { holder_only: true }), ...(person && { redemption: { per_customer: person } }) } }) }
}

/** Whether the form can edit the campaign without losing part of its discount. */
export const isPlain = (c: Campaign) => offerTypeOf(c) !== undefined

/** Builds the form for continuing, editing or duplicating a campaign. */
export function formOf(c: Campaign, formats: Formats): Form {
  const { zone, typed, field, point } = formats
  const tier = c.promotion?.tiers?.[0]
  const d = tier?.action?.discount ?? c.voucher?.discount
  const limit = (scope: string, measure: keyof Limit) => c.limits?.find((l) => l.scope === scope && !l.period && l[measure])?.[measure] as number | undefined
  const person = limit('per_customer_per_campaign', 'redemptions')
  const budget = limit('per_campaign', 'discount_amount')
  const inAll = limit('per_campaign', 'redemptions')
  const per = perOf(d)
  const quantity = c.campaign_type === 'PROMOTION' ? inAll : c.voucher?.redemption?.quantity
  const cap = d?.amount_limit ?? d?.aggregated_amount_limit
  const rules = (c.validation_rules_assignments?.data ?? []).flatMap((a) => a.rule_id ?? [])
  const bare = (minor: number | null | undefined) => (minor ? field(minor) : '') // the field shows the currency
  const pattern = c.voucher?.code_config?.pattern ?? ''
  return {
    ...blank,
    ...offerFieldsOf(c, formats),
    name: c.name,
    shownAs: c.display_name ?? '',
    shownIn: c.display_names ?? {},
    kind: c.campaign_type === 'PROMOTION' ? 'promotion' : c.voucher?.gift ? 'cards' : 'each',
    off: c.voucher?.gift ? bare(c.voucher.gift.amount) : d?.percent_off ? `${String(d.percent_off).replace('.', point)} %` : d?.amount_off ? typed(d.amount_off, d.amounts?.length ? d.currency : undefined) : '',
    capped: cap ? 'yes' : 'no',
    cap: bare(cap),
    products: d?.applicable_to?.length ? 'some' : 'all',
    values: (d?.amounts ?? []).map((a) => ({ currency: a.currency, amount: field(a.amount_off ?? a.fixed_amount ?? 0, a.currency) })),
    currency: d?.currency ?? '',
    per: per === 'piece' || per === 'line' ? per : 'order',
    who: rules.length ? 'some' : 'all',
    rules,
    begins: c.start_date ? 'at' : 'now',
    start: c.start_date ? wallAt(Date.parse(c.start_date), zone) : blank.start,
    ends: c.expiration_date ? 'at' : 'never',
    end: c.expiration_date ? endOf(c.expiration_date, zone) : blank.end,
    uses: quantity == null ? 'ever' : quantity === 1 ? 'once' : 'many',
    usesMany: quantity && quantity > 1 ? String(quantity) : '',
    inAll: inAll && c.campaign_type !== 'PROMOTION' ? String(inAll) : '',
    person: person ? 'some' : 'ever',
    personSome: person ? String(person) : '',
    budgeted: budget ? 'yes' : 'no',
    budget: bare(budget),
    exclusive: c.exclusive ?? false,
    inStore: c.in_store ?? false,
    automatic: c.automatic ?? false,
    sale: c.sale ?? false,
    signUps: c.join_by ? 'until' : 'open',
    joinBy: c.join_by ? endOf(c.join_by, zone) : blank.joinBy,
    prefix: /^(.+)-#+$/.exec(pattern)?.[1] ?? '',
    rest: restOf(c),
  }
}

/** The form after selecting another offer type. */
export function withOffer(form: Form, offer: OfferType): Form {
  const kind = offer === 'cards' ? 'cards' : form.kind === 'cards' ? 'each' : form.kind
  return withKind({ ...form, offer, values: [], signUps: 'open', products: offer === 'products' ? 'some' : 'all' }, kind)
}

/** A subscription's code defaults to unlimited uses, because each renewal redeems it. */
export const withKind = (form: Form, kind: Kind): Form => ({ ...form, kind, uses: form.offer === 'subscription' ? 'ever' : usesAs(kind, form) })

/** Completes a form from browser storage, which may predate offer types. */
export const restored = (base: Form, stored: Partial<Form>): Form => ({ ...base, ...stored, ...(stored.kind === 'cards' && { offer: 'cards' }) })

/** Returns the usage limit after a type change. Total and per-code limits do not carry over. */
function usesAs(kind: Kind, { uses, kind: was }: Pick<Form, 'uses' | 'kind'>): Form['uses'] {
  if (kind === 'each') return uses && 'once'
  return (was === 'each' || uses === 'once') && kind !== 'cards' ? '' : uses
}
