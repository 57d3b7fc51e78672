// Converts lines and adjustments between Medusa's fractional major units and the library's minor units.

import type { BigNumberInput } from '@medusajs/framework/types'
import { MathBN } from '@medusajs/framework/utils'
import { type Basket, type Discount, type Line, type Minor, split, toMajor, toMinor } from '../connector'
import type { Applied } from '../modules/scrip/tables'

export type Exact = ReturnType<typeof MathBN.convert>

export interface Adjustment {
  code?: string | null
  description?: string | null
  amount: BigNumberInput
  is_tax_inclusive?: boolean
  promotion_id?: string | null
}

/** An item or a shipping method. */
export interface Charge {
  id: string
  is_tax_inclusive: boolean
  tax_lines?: { rate: BigNumberInput }[]
  adjustments?: Adjustment[]
}

export interface Item extends Charge {
  title: string
  quantity: BigNumberInput
  unit_price: BigNumberInput
  compare_at_unit_price?: BigNumberInput | null
  is_discountable: boolean
  product_id: string | null
  product_handle: string | null
  variant_id: string | null
  variant_sku: string | null
  metadata?: Record<string, unknown> | null
  detail?: Partial<Record<'shipped_quantity' | `return_${'requested' | 'received' | 'dismissed'}_quantity`, BigNumberInput>>
}

export interface Shipping extends Charge {
  amount: BigNumberInput
}

/** A cart, an order, or the preview of a changed order. */
export interface Priced {
  id: string
  currency_code: string
  email: string | null
  locale?: string | null
  region_id: string | null
  sales_channel_id: string | null
  customer?: { id: string; has_account: boolean } | null
  shipping_address?: { country_code: string | null } | null
  items: Item[]
  shipping_methods: Shipping[]
}

export const pricedFields = [
  'id', 'currency_code', 'email', 'locale', 'region_id', 'sales_channel_id', 'customer.id', 'customer.has_account', 'shipping_address.country_code',
  'items.*', 'items.tax_lines.*', 'items.adjustments.*', 'shipping_methods.*', 'shipping_methods.tax_lines.*', 'shipping_methods.adjustments.*',
]

/** The output of Medusa's step prepare-adjustments-from-promotion-actions. */
export interface Prepared {
  lineItemAdjustmentsToCreate: (Adjustment & { item_id: string })[]
  shippingMethodAdjustmentsToCreate: (Adjustment & { shipping_method_id: string })[]
  computedPromotionCodes: string[]
}

/** The key in the metadata of a line that was added as a gift. Its value is the code. */
export const giftKey = 'scrip_gift'

export function giftCodeOf(item: Item): string | undefined {
  const code = item.metadata?.[giftKey]
  return typeof code === 'string' ? code : undefined
}

export function minor(amount: BigNumberInput, currency: string): Minor {
  return toMinor(MathBN.convert(amount).toFixed(), currency)
}

export function count(quantity: BigNumberInput | undefined): number {
  return MathBN.convert(quantity ?? 0).toNumber()
}

/** Replaces the stored adjustments with those that Medusa is about to write for its own promotions. */
export function asPrepared<T extends Priced>(priced: T, prepared: Prepared): T {
  return {
    ...priced,
    items: priced.items.map((item) => ({ ...item, adjustments: prepared.lineItemAdjustmentsToCreate.filter((a) => a.item_id === item.id) })),
    shipping_methods: priced.shipping_methods.map((method) => (
      { ...method, adjustments: prepared.shippingMethodAdjustmentsToCreate.filter((a) => a.shipping_method_id === method.id) })),
  }
}

export function offersOf({ codes, promotions = [] }: Applied): Pick<Discount, 'code' | 'promotion'>[] {
  return [...promotions, ...codes.map((code) => ({ code }))]
}

/** Adds the promotions among `discounts` that `applied` lacks. */
export function withPromotions<T extends Applied>(applied: T, discounts: Discount[]): T {
  const known = applied.promotions ?? []
  const added = discounts.filter(({ code, promotion }) => promotion && !known.some((other) => other.code === code))

  return { ...applied, promotions: [...known, ...added.map(({ code, promotion }) => ({ code, promotion }))] }
}

export function without<T extends Priced>(priced: T, applied: Applied): T {
  const codes = offersOf(applied).map(({ code }) => code)
  const own = <C extends Charge>(charge: C): C => ({ ...charge, adjustments: charge.adjustments?.filter((a) => !codes.includes(a.code ?? '')) })
  return { ...priced, items: priced.items.map(own), shipping_methods: priced.shipping_methods.map(own) }
}

/** Returns the discountable lines. `priced` excludes Scrip's adjustments. */
export function basketOf(priced: Priced): Basket {
  const { currency_code: currency, customer, email, shipping_methods: methods } = priced
  const account = customer?.has_account ? customer.id : undefined
  return {
    currency,
    lines: priced.items.filter((item) => item.is_discountable && !giftCodeOf(item)).map((item) => lineOf(item, currency)),
    shipping: methods.length > 0 ? sum(methods.map((method) => minor(left(method), currency))) : undefined,
    customer: account || email ? { id: account, email: email ?? undefined } : undefined,
    metadata: {
      country: priced.shipping_address?.country_code?.toUpperCase(),
      region_id: priced.region_id ?? undefined,
      sales_channel_id: priced.sales_channel_id ?? undefined,
    },
  }
}

export function lineOf(item: Item, currency: string): Line {
  return {
    id: item.id,
    productId: item.product_id ?? item.title,
    skuId: item.variant_sku || item.variant_id || undefined,
    name: item.title,
    quantity: count(item.quantity),
    amount: minor(left(item), currency),
  }
}

/** Converts the adjustments of these codes and promotions to discounts. */
export function discountsIn(priced: Priced, applied: Applied): Discount[] {
  return offersOf(applied).map(({ code, promotion }) => {
    const off = (charge: Charge) => minor(adjusted(charge, charge.adjustments?.filter((a) => a.code === code)), priced.currency_code)
    const lines = Object.fromEntries(priced.items.map((item) => [item.id, off(item)] as const).filter(([, share]) => share > 0))
    const shipping = sum(priced.shipping_methods.map(off))
    return { code, promotion, lines, shipping, amount: sum(Object.values(lines)) + shipping }
  })
}

/** Adds the discounts' adjustments, which `priced` must not include. */
export function prepare(prepared: Prepared, priced: Priced, discounts: Discount[], promotionIds: Map<string, string>): void {
  const currency = priced.currency_code
  const rest = new Map([...priced.items, ...priced.shipping_methods].map((charge) => [charge.id, left(charge)]))
  const restOf = (charge: Charge) => rest.get(charge.id) ?? MathBN.convert(0)
  const take = (charge: Charge, share: Minor) => {
    const amount = upTo(restOf(charge), share, currency)
    rest.set(charge.id, restOf(charge).minus(amount))
    return amount
  }
  for (const { code, promotion, lines, shipping } of discounts) {
    const named = { code, description: promotion?.name, promotion_id: promotionIds.get(code) }
    for (const item of priced.items) {
      const share = lines[item.id]
      if (share) prepared.lineItemAdjustmentsToCreate.push({ ...named, item_id: item.id, is_tax_inclusive: item.is_tax_inclusive, amount: take(item, share).toFixed() })
    }
    if (shipping === 0) continue
    const shares = split(shipping, priced.shipping_methods.map((method) => minor(restOf(method), currency)))
    priced.shipping_methods.forEach((method, at) => {
      const amount = take(method, shares[at] ?? 0)
      // Shipping adjustments always exclude tax.
      const net = method.is_tax_inclusive ? amount.div(taxFactor(method)) : amount
      if (net.gt(0)) prepared.shippingMethodAdjustmentsToCreate.push({ ...named, shipping_method_id: method.id, amount: net.toFixed() })
    })
  }
}

/** Converts `amount` to major units. If it covers the rounded `whole`, returns `whole` exactly, so no fraction of a cent remains. */
export function upTo(whole: Exact, amount: Minor, currency: string): Exact {
  return amount >= minor(whole, currency) ? whole : MathBN.convert(toMajor(amount, currency))
}

/** A charge's amount after adjustments, including tax if its price does. */
export function left(charge: Item | Shipping): Exact {
  const price = 'unit_price' in charge ? MathBN.mult(charge.unit_price, charge.quantity) : MathBN.convert(charge.amount)
  return MathBN.max(price.minus(adjusted(charge, charge.adjustments)), 0)
}

/** A charge's amount after adjustments, including tax. */
export function payable(charge: Item | Shipping): Exact {
  return charge.is_tax_inclusive ? left(charge) : left(charge).times(taxFactor(charge))
}

export function sum(amounts: number[]): number {
  return amounts.reduce((a, b) => a + b, 0)
}

function adjusted(charge: Charge, adjustments: Adjustment[] = []): Exact {
  return MathBN.sum(0, ...adjustments.map(({ amount, is_tax_inclusive = false }) => {
    if (is_tax_inclusive === charge.is_tax_inclusive) return amount
    return is_tax_inclusive ? MathBN.div(amount, taxFactor(charge)) : MathBN.mult(amount, taxFactor(charge))
  }))
}

function taxFactor(charge: Charge): Exact {
  return MathBN.sum(100, ...(charge.tax_lines ?? []).map((line) => line.rate)).div(100)
}
