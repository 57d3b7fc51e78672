// The wizard's offer types, and their conversion to and from the API's discounts and limits.
import type { Campaign } from '../api/client'
import type { components } from '../api/schema'
import { isFreeShipping, unlimitedRepeat } from '../cart/labels'
import { readInteger, type Formats } from '../formats'

type Schemas = components['schemas']
type Discount = Schemas['Discount']
type Limit = Schemas['CampaignLimit']
type Target = Schemas['DiscountTarget']

export const offerTypes = ['order', 'products', 'shipping', 'buyGet', 'gift', 'flash', 'bundle', 'subscription', 'cards', 'loyalty', 'referral'] as const
export type OfferType = (typeof offerTypes)[number]

export const isProgram = (offer: OfferType) => offer === 'loyalty' || offer === 'referral'

export const isProgramCampaign = (c: Campaign) => c.campaign_type === 'LOYALTY_PROGRAM' || c.campaign_type === 'REFERRAL_PROGRAM'

/** Whether a gift that is already in the cart becomes free, or another is added. */
export const giftEffects = ['ADD_MISSING_ITEMS', 'ADD_NEW_ITEMS'] as const

export type BundleRow = { quantity: string; targets: string[]; fullPrice: boolean }
export type CurrencyAmount = { currency: string; amount: string }

/** The form fields that depend on the offer type, as typed. */
export type OfferFields = {
  offer: OfferType
  /** Entries such as "product prod_…" and "products_collection pc_…". */
  targets: string[]
  pricing: 'discount' | 'price'
  price: string
  buyQuantity: string
  getQuantity: string
  /** With "sets", the cheaper units of each set are discounted, instead of the cheapest of the order. */
  getFrom: 'same' | 'sets' | 'other'
  getTargets: string[]
  getPercent: string
  oncePerOrder: boolean
  /** What earns an amount off the order each time. Empty if it applies once. */
  perSpent: string
  /** The ID of the product or SKU that is added for free, in the quantity getQuantity. */
  gift: string
  giftEffect: (typeof giftEffects)[number]
  bundle: BundleRow[]
  /** Whether a multibuy may mix products and SKUs. */
  counting: 'together' | 'PRODUCT' | 'SKU'
  excludeSaleItems: boolean
  units: string
  unitsPerCustomer: string
  months: string
  subscribers: string
  points: string
  rewardPoints: string
  reward: string
  // The limits of a program. Its uses are referrals, or rewards bought with points.
  usesPerMember: string
  programUses: string
  newCustomersOnly: boolean
  friendMinimum: string
  friendBudget: string
  expiryMonths: string
}

export const blankOffer: OfferFields = {
  offer: 'order', targets: [], pricing: 'price', price: '',
  buyQuantity: '1', getQuantity: '1', getFrom: 'same', getTargets: [], getPercent: '100', oncePerOrder: false, perSpent: '',
  gift: '', giftEffect: 'ADD_MISSING_ITEMS',
  bundle: [{ quantity: '2', targets: [], fullPrice: false }], counting: 'together', excludeSaleItems: false,
  units: '', unitsPerCustomer: '', months: '', subscribers: '', points: '1', rewardPoints: '', reward: '',
  usesPerMember: '', programUses: '', newCustomersOnly: true, friendMinimum: '', friendBudget: '', expiryMonths: '',
}

/** Whether the offer sets a price instead of deducting a value. */
export const setsPrice = (form: OfferFields) => (form.offer === 'flash' || form.offer === 'bundle') && form.pricing === 'price'
export const hasDiscountValue = (form: OfferFields) => !setsPrice(form) && !['shipping', 'buyGet', 'gift', 'loyalty', 'cards'].includes(form.offer)
/** Whether the user chooses between the order and products, and can cap the discount. */
export const hasScope = ({ offer }: OfferFields) => offer === 'order' || offer === 'products' || offer === 'subscription'

/** Counting per product or SKU needs one list of products throughout the offer. */
export function canCountSeparately(form: OfferFields): boolean {
  const areEqual = (lists: string[][]) => new Set(lists.map((keys) => String(keys.toSorted()))).size === 1
  if (form.offer === 'buyGet') return form.getFrom !== 'other' || areEqual([form.targets, form.getTargets])

  return form.offer === 'bundle' && areEqual(form.bundle.map((row) => row.targets))
}

export const toTargets = (keys: string[]): Target[] => keys.map((key) => ({ object: key.split(' ')[0] as Target['object'], id: key.slice(key.indexOf(' ') + 1) }))
export const targetKey = (t: Target) => `${t.object ?? 'product'} ${t.id ?? t.source_id}`
const toKeys = (targets: Target[] | null | undefined) => (targets ?? []).map(targetKey)

export function readPercent(typed: string): number | undefined {
  const found = /^(\d{1,3})(?:[.,](\d{1,2}))?$/.exec(typed.replace(/%|percent|prozent|\s/gi, ''))
  const percent = found ? Number(`${found[1]}.${found[2] ?? 0}`) : 0
  return percent > 0 && percent <= 100 ? percent : undefined
}

export const bundleOf = (rows: BundleRow[]) =>
  rows.map((row) => ({ quantity: readInteger(row.quantity) ?? 0, of: toTargets(row.targets), ...(row.fullPrice && { full_price: true }) }))

export function buyGetDiscount(form: OfferFields): Discount | undefined {
  const [buy, get, percent] = [readInteger(form.buyQuantity), readInteger(form.getQuantity), readPercent(form.getPercent)]
  if (!buy || !get || !percent || form.targets.length === 0) return undefined
  const value = { type: 'PERCENT' as const, percent_off: percent }
  const of = toTargets(form.targets)
  const repeat = form.oncePerOrder ? 1 : unlimitedRepeat
  if (form.getFrom === 'same') {
    return { ...value, effect: 'APPLY_TO_CHEAPEST', aggregated_quantity_limit: get, applicable_to: of, buy: { quantity: buy + get, of, repeat } }
  }
  if (form.getFrom === 'sets') return { ...value, effect: 'APPLY_TO_ITEMS', applicable_to: of, buy: { quantity: buy, get, of, repeat } }

  // In a bundle, a unit that is in both selections cannot qualify for its own discount.
  const bundle = [{ quantity: buy, of, full_price: true }, { quantity: get, of: toTargets(form.getTargets) }]
  return { ...value, effect: 'APPLY_TO_ITEMS', bundle, ...(form.oncePerOrder && { aggregated_quantity_limit: get }) }
}

/** The inverse of buyGetDiscount. It returns undefined for any other discount. */
export function readBuyGet(d: Discount) {
  if (d.type !== 'PERCENT' || d.amount_limit || d.aggregated_amount_limit) return undefined
  const limit = d.aggregated_quantity_limit ?? 0
  const [first, second, third] = d.bundle ?? []
  if (first?.full_price && second && !third && [0, second.quantity].includes(limit)) {
    return { buy: first.quantity, get: second.quantity, of: first.of ?? [], other: second.of ?? [], once: limit > 0 }
  }
  const { quantity = 0, repeat = 1, of } = d.buy ?? {}
  const sameProducts = String(toKeys(of)) === String(toKeys(d.applicable_to))
  if (!sameProducts || ![1, unlimitedRepeat].includes(repeat)) return undefined

  const terms = { of: of ?? [], other: undefined, once: repeat === 1 }
  if (d.buy?.get) return { ...terms, buy: quantity, get: d.buy.get }

  return d.effect === 'APPLY_TO_CHEAPEST' && limit && quantity > limit ? { ...terms, buy: quantity - limit, get: limit } : undefined
}

/** Returns what earns a discount of an amount for every sum spent, if the wizard can edit it. */
function readPerSpent(d: Discount): number | undefined {
  const isAmountOffOrder = d.type === 'AMOUNT' && d.effect === 'APPLY_TO_ORDER'
  const namesProducts = Boolean(d.applicable_to?.length || d.buy?.of?.length)
  const namesCurrencies = Boolean(d.amounts?.length || d.currency)
  const isLimited = Boolean(d.aggregated_amount_limit) || d.buy?.repeat !== unlimitedRepeat

  if (!isAmountOffOrder || namesProducts || namesCurrencies || isLimited) return undefined

  return d.buy?.amount ?? undefined
}

export function giftDiscount(form: OfferFields): Discount | undefined {
  const quantity = readInteger(form.getQuantity)
  if (!quantity || !form.gift) return undefined

  return { type: 'UNIT', unit_off: quantity, unit_type: form.gift, effect: form.giftEffect }
}

/** The inverse of giftDiscount. It returns undefined for any other discount. */
export function readGift(d: Discount) {
  const effect = giftEffects.find((one) => one === d.effect)
  const hasOtherTerms = Boolean(d.buy || d.exclude_sale_items || d.applicable_to?.length)
  if (d.type !== 'UNIT' || isFreeShipping(d) || hasOtherTerms) return undefined

  return effect && d.unit_type && d.unit_off ? { id: d.unit_type, quantity: d.unit_off, effect } : undefined
}

const limitFields = [
  { offer: 'flash', field: 'units', scope: 'per_campaign', measure: 'units' },
  { offer: 'flash', field: 'unitsPerCustomer', scope: 'per_customer_per_campaign', measure: 'units' },
  { offer: 'subscription', field: 'months', scope: 'per_customer_per_campaign', measure: 'duration_in_months' },
  { offer: 'subscription', field: 'subscribers', scope: 'per_campaign', measure: 'customers' },
] as const

/** The form field that edits a limit, if the offer type has one. */
export const limitFieldOf = (offer: OfferType | undefined, l: Limit) => limitFields.find((one) => one.offer === offer && one.scope === l.scope && !l.period && l[one.measure])

export const offerLimits = (form: OfferFields): Limit[] => limitFields.flatMap(({ offer, field, scope, measure }) => {
  const maximum = offer === form.offer && readInteger(form[field])
  return maximum ? [{ scope, [measure]: maximum }] : []
})

const discountIn = (c: Campaign) => c.promotion?.tiers?.[0]?.action?.discount ?? c.voucher?.discount

/** Whether the product picker can represent the targets without losing a setting. */
const arePickable = (targets: Target[] | null | undefined) =>
  Boolean(targets?.length && targets.every((t) => t.id && Object.keys(t).every((key) => ['object', 'id', 'source_id'].includes(key))))

/** The offer type whose form can edit the whole of a campaign's discount, if there is one. */
export function offerTypeOf(c: Campaign): OfferType | undefined {
  if (isProgramCampaign(c) || (c.promotion?.tiers?.length ?? 1) !== 1) return undefined
  const d = discountIn(c)
  if (!d) return c.voucher?.gift ? 'cards' : undefined
  const buyGet = readBuyGet(d)
  if (buyGet) return arePickable(buyGet.of) && arePickable(buyGet.other ?? buyGet.of) ? 'buyGet' : undefined
  const capped = Boolean(d.amount_limit || d.aggregated_amount_limit)
  const hasOtherCondition = d.buy && !readPerSpent(d)
  const hasOtherLimit = d.aggregated_quantity_limit || (capped && d.amounts?.length)
  if (hasOtherCondition || hasOtherLimit) return undefined
  if (readGift(d)) return 'gift'
  if (d.type === 'UNIT') return isFreeShipping(d) && d.effect === 'ADD_MISSING_ITEMS' && d.unit_off === 1 ? 'shipping' : undefined
  if (d.bundle?.length) return !capped && d.bundle.every((item) => arePickable(item.of)) ? 'bundle' : undefined
  const hasLimit = (offer: OfferType, field: string) => c.limits?.some((l) => limitFieldOf(offer, l)?.field === field)
  if (hasLimit('flash', 'units') && !capped && d.effect === perUnitEffect(d) && arePickable(d.applicable_to)) return 'flash'
  if (c.sale && d.type !== 'FIXED' && d.effect === perUnitEffect(d)) return d.applicable_to?.length ? 'products' : 'order'
  const onItems = d.type === 'PERCENT' ? d.effect === 'APPLY_TO_ITEMS' : Boolean(d.applicable_to?.length) && Object.values(amountEffects).some((e) => e === d.effect)
  if (d.type === 'FIXED' || (d.effect && d.effect !== 'APPLY_TO_ORDER' && !onItems)) return undefined
  if (hasLimit('subscription', 'months')) return 'subscription'
  return d.applicable_to?.length ? 'products' : 'order'
}

/** The effects of an amount off products. The form offers "line" only to a campaign that has it. */
export const amountEffects = { order: 'APPLY_TO_ITEMS_PROPORTIONALLY', piece: 'APPLY_TO_ITEMS_BY_QUANTITY', line: 'APPLY_TO_ITEMS' } as const

export const perUnitEffect = (d: Discount) => (d.type === 'AMOUNT' ? amountEffects.piece : amountEffects.line)

export function offerFieldsOf(c: Campaign, { currency, field, typed, point }: Formats): OfferFields {
  const d = discountIn(c)
  const offer = offerTypeOf(c) ?? 'order'
  const form: OfferFields = { ...blankOffer, offer, targets: toKeys(d?.applicable_to), counting: d?.same ?? 'together', excludeSaleItems: d?.exclude_sale_items ?? false }
  for (const l of c.limits ?? []) {
    const found = limitFieldOf(offer, l)
    if (found) form[found.field] = String(l[found.measure])
  }
  if (!d) return form
  const gift = readGift(d)
  if (gift) return { ...form, gift: gift.id, getQuantity: String(gift.quantity), giftEffect: gift.effect }
  const buyGet = readBuyGet(d)
  if (buyGet) {
    const sameOrSets = d.buy?.get ? 'sets' : 'same'

    return {
      ...form, buyQuantity: String(buyGet.buy), targets: toKeys(buyGet.of), oncePerOrder: buyGet.once,
      getQuantity: String(buyGet.get), getFrom: buyGet.other ? 'other' : sameOrSets, getTargets: toKeys(buyGet.other), getPercent: String(d.percent_off).replace('.', point),
    }
  }
  const write = (d.currency ?? currency) === currency ? field : typed // a foreign price must not pass for a local one
  const bundle = d.bundle?.map((item) => ({ quantity: String(item.quantity), targets: toKeys(item.of), fullPrice: item.full_price ?? false }))
  const perSpent = readPerSpent(d)
  return { ...form, perSpent: perSpent ? field(perSpent) : '', pricing: d.type === 'FIXED' ? 'price' : 'discount', price: d.fixed_amount ? write(d.fixed_amount, d.currency) : '', bundle: bundle ?? form.bundle }
}
