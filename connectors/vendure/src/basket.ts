// Converts Vendure's lines and amounts for the library, and discounts in both directions.
import { Inject, Injectable } from '@nestjs/common'
import { type Adjustment, AdjustmentType } from '@vendure/common/lib/generated-types'
import { ConfigService, type Customer as ShopCustomer, type Order, type OrderLine, type ProductVariant, type ShippingLine } from '@vendure/core'
import { type Basket, type Customer, digitsOf, type Discount, type Line, rescale, split } from './connector'
import type { AddedGift, CartState } from './entities'
import { OPTIONS, type ScripPluginOptions } from './options'

const SOURCE = 'SCRIP:'

/** Vendure ignores the case of coupon codes. */
export const sameCode = (a: string, b: string): boolean => a.toLowerCase() === b.toLowerCase()
export const hasCode = (codes: readonly string[], code: string): boolean => codes.some((one) => sameCode(one, code))

/** Scrip's codes that the order has now. */
export const codesOf = (order: Order, state?: CartState): string[] => order.couponCodes.filter((code) => hasCode(state?.codes ?? [], code))

/** The automatic promotions that discount the order's remaining items or its shipping. */
export function promotionsOf(order: Order): Pick<Discount, 'code' | 'promotion'>[] {
  const lines = [...order.lines.filter(({ quantity }) => quantity > 0), ...order.shippingLines]
  const adjustments = lines.flatMap((line) => line.adjustments ?? []).filter(({ data }) => data?.scripPromotion)
  const names = new Map(adjustments.map(({ adjustmentSource, description }) => [adjustmentSource.slice(SOURCE.length), description]))

  // Sorted, or a different database order would look like an edit.
  return [...names].sort(([a], [b]) => (a < b ? -1 : 1)).map(([code, name]) => ({ code, promotion: { name } }))
}

/** Reports whether one of Vendure's own item promotions discounts the line. */
export function isReduced(line: OrderLine): boolean {
  return withoutScrip(line).adjustments.some(({ type, amount }) => type === AdjustmentType.PROMOTION && amount < 0)
}

export const skuOf = (variant: ProductVariant): string => variant.sku || `variant-${variant.id}`

/** Guests have an ID too: Vendure keeps one customer per email address, even after registration. */
export function customerOf(customer: ShopCustomer): Customer {
  return { id: String(customer.id), email: customer.emailAddress, name: `${customer.firstName} ${customer.lastName}`.trim() }
}

@Injectable()
export class Baskets {
  constructor(
    private readonly config: ConfigService,
    @Inject(OPTIONS) private readonly options: ScripPluginOptions,
  ) {}

  /** Vendure uses the same precision for every currency, including yen. */
  toScrip(amount: number, currency: string): number {
    return rescale(amount, this.config.entityOptions.moneyStrategy.precision ?? 2, digitsOf(currency))
  }

  toShop(amount: number, currency: string): number {
    return rescale(amount, digitsOf(currency), this.config.entityOptions.moneyStrategy.precision ?? 2)
  }

  /** The order after the shop's own promotions and before Scrip's, whether or not it has Scrip's discounts already. */
  read(order: Order, state?: CartState): Basket {
    const { countryCode, postalCode } = order.shippingAddress ?? {}
    const shipping = sum(order.shippingLines.map((line) => shippingPrice(withoutScrip(line))))
    return {
      currency: order.currencyCode,
      lines: this.parts(order, state).flatMap(({ parts }) => parts),
      shipping: order.shippingLines.length ? this.toScrip(shipping, order.currencyCode) : undefined,
      customer: order.customer ? customerOf(order.customer) : undefined,
      metadata: { channel: state?.channel, country: countryCode, postal_code: postalCode, ...this.options.orderMetadata?.(order) },
    }
  }

  /** The discount actually applied for each promotion and code. Vendure scales adjustments when a line is partly cancelled. */
  discounts(order: Order, state?: CartState): Discount[] {
    const offers = [...promotionsOf(order), ...codesOf(order, state).map((code) => ({ code }))]
    const discounts = offers.map((offer): Discount => ({ ...offer, amount: 0, lines: {}, shipping: 0 }))
    const shares = (line: OrderLine | ShippingLine, off: number) => {
      // A scaled adjustment may be fractional.
      const weights = discounts.map(({ code }) => Math.ceil(-sum(line.adjustments.filter((a) => a.adjustmentSource === SOURCE + code).map((a) => a.amount))))
      return sum(weights) > 0 ? split(this.toScrip(off, order.currencyCode), weights) : weights.map(() => 0)
    }
    for (const { line, parts } of this.parts(order, state)) {
      const room = new Map(parts.map((part) => [part, part.amount]))
      const ofCodes = shares(line, linePrice(withoutScrip(line)) - linePrice(line))
      // A code's share goes to its own gift first, and the others then share what is left.
      for (const ownGift of [true, false]) {
        discounts.forEach((discount, i) => {
          for (const part of parts.filter((one) => (one.giftOf === discount.code) === ownGift)) {
            const off = Math.min(ofCodes[i], room.get(part) ?? 0)
            if (off > 0) discount.lines[part.id] = off
            room.set(part, (room.get(part) ?? 0) - off)
            ofCodes[i] -= off
          }
        })
      }
    }
    for (const line of order.shippingLines) {
      shares(line, shippingPrice(withoutScrip(line)) - shippingPrice(line)).forEach((off, i) => (discounts[i].shipping += off))
    }
    for (const discount of discounts) discount.amount = discount.shipping + sum(Object.values(discount.lines))
    return discounts
  }

  /** Replaces Scrip's adjustments. Vendure then calculates tax on the discounted lines. */
  write(order: Order, discounts: readonly Discount[]): void {
    for (const line of [...order.lines, ...order.shippingLines]) line.adjustments = withoutScrip(line).adjustments
    for (const { code, promotion, lines, shipping } of discounts) {
      const label = promotion ? { description: promotion.name, data: { scripPromotion: true } } : { description: code, data: {} }
      const adjustment = (off: number): Adjustment => (
        { adjustmentSource: SOURCE + code, type: AdjustmentType.PROMOTION, amount: -off, ...label }
      )
      for (const line of order.lines) {
        const off = sum(Object.entries(lines).filter(([id]) => id.split('/')[0] === String(line.id)).map(([, share]) => share))
        const most = Math.min(this.toShop(off, order.currencyCode), linePrice(line))
        if (most > 0) line.adjustments.push(adjustment(most * scaleOf(line)))
      }
      const prices = order.shippingLines.map(shippingPrice)
      const off = Math.min(this.toShop(shipping, order.currencyCode), sum(prices))
      if (off > 0) split(off, prices).forEach((share, i) => share > 0 && order.shippingLines[i].addAdjustment(adjustment(share)))
    }
  }

  identify(variant: ProductVariant): Pick<Line, 'productId' | 'skuId' | 'name'> {
    return { productId: String(variant.productId), skuId: skuOf(variant), name: this.nameOf(variant) }
  }

  /** Vendure has one line per variant. For Scrip, gift units are separate lines with IDs such as `7/0` and `7/1`. */
  private parts(order: Order, state?: CartState): { line: OrderLine; parts: Line[] }[] {
    const codes = codesOf(order, state)
    const open = new Map((state?.gifts ?? []).filter((gift) => gift.automatic || codes.includes(gift.code)).map((gift) => [gift, gift.quantity]))
    const lines = order.lines.filter((line) => line.quantity > 0)
    lines.sort((a, b) => String(a.id).localeCompare(String(b.id), 'en', { numeric: true }))
    return lines.map((line) => {
      const units = unitsOf(line, open)
      const amounts = split(this.toScrip(linePrice(withoutScrip(line)), order.currencyCode), units.map((unit) => unit.quantity))
      const names = this.identify(line.productVariant)
      return { line, parts: units.map((unit, i) => ({ ...unit, ...names, amount: amounts[i] })) }
    })
  }

  /** The name is for staff, so it ignores the request's language. */
  private nameOf({ translations = [] }: ProductVariant): string | undefined {
    return (translations.find(({ languageCode }) => languageCode === this.config.defaultLanguageCode) ?? translations[0])?.name
  }
}

/** Removes the line's gifts from `open`. */
function unitsOf(line: OrderLine, open: Map<AddedGift, number>): Pick<Line, 'id' | 'quantity' | 'giftOf'>[] {
  const gifts = []
  let bought = line.quantity
  for (const [gift, left] of open) {
    const quantity = gift.variantId === String(line.productVariant.id) ? Math.min(left, bought) : 0
    if (quantity === 0) continue
    gifts.push({ id: `${line.id}/${gifts.length}`, quantity, giftOf: gift.code })
    open.set(gift, left - quantity)
    bought -= quantity
  }
  return bought > 0 ? [{ id: String(line.id), quantity: bought }, ...gifts] : gifts
}

// Adjustments include tax if the list price does.
const linePrice = (line: OrderLine) => (line.listPriceIncludesTax ? line.proratedLinePriceWithTax : line.proratedLinePrice)
const shippingPrice = (line: ShippingLine) => Math.max(0, line.listPriceIncludesTax ? line.discountedPriceWithTax : line.discountedPrice)

/** Vendure 3.7 spreads an adjustment over the quantity placed, and 3.8 over the remaining quantity. */
function scaleOf(line: OrderLine): number {
  if (!(line.orderPlacedQuantity > line.quantity)) return 1
  const amount = line.orderPlacedQuantity * 100
  const probe = copyOf(line, { listPrice: 0, adjustments: [{ type: AdjustmentType.PROMOTION, amount }] })
  return linePrice(probe) < amount ? line.orderPlacedQuantity / line.quantity : 1
}

function withoutScrip<T extends OrderLine | ShippingLine>(line: T): T {
  const adjustments = (line.adjustments ?? []).filter((one) => !one.adjustmentSource.startsWith(SOURCE))
  return copyOf(line, { adjustments })
}

/** The copy uses the class's price getters. Those of a loaded line are bound to it and are not copied. */
function copyOf<T extends OrderLine | ShippingLine>(line: T, changes: object): T {
  const fields = Object.entries(Object.getOwnPropertyDescriptors(line)).filter(([, field]) => !field.get)
  return Object.assign(Object.create(Object.getPrototypeOf(line), Object.fromEntries(fields)), changes) as T
}

export const sum = (numbers: readonly number[]): number => numbers.reduce((a, b) => a + b, 0)
