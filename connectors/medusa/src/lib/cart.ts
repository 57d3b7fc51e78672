// Loads and quotes a cart, and stores notices for the shopper.

import type { BigNumberInput, MedusaContainer } from '@medusajs/framework/types'
import { MedusaError, Modules } from '@medusajs/framework/utils'
import type { Discount, Gift, Quote } from '../connector'
import type { Held } from '../modules/scrip/tables'
import { basketOf, count, giftCodeOf, type Item, lineOf, type Priced, pricedFields, sum } from './basket'
import { isInStock } from './cart-gifts'
import { describeLines } from './catalog'
import { callOptionsOf, find, scripOf } from './plugin'

export interface CreditLine {
  id: string
  reference: string | null
  reference_id: string | null
  amount: BigNumberInput
}

export interface Cart extends Priced {
  total: BigNumberInput
  metadata: Record<string, unknown> | null
  credit_lines: CreditLine[]
}

export interface Notice {
  code: string
  key: string
  message: string
}

export interface Offer {
  quote: Quote
  /** The quote's discounts, including free gift lines. */
  discounts: Discount[]
  /** Gifts that have no line yet. */
  missing: Gift[]
  /** Lines wrongly marked as gifts. Shoppers can write line metadata. */
  stale: Item[]
}

export async function readCart(container: MedusaContainer, id: string): Promise<Cart> {
  const [cart] = await find<Cart>(container, 'cart', [...pricedFields, 'total', 'metadata', 'credit_lines.*'], { id })
  if (!cart) throw new MedusaError(MedusaError.Types.NOT_FOUND, `Cart id not found: ${id}`)
  return cart
}

/** Quotes and reserves the codes. `cart` excludes their adjustments. */
export async function offerFor(
  container: MedusaContainer, cart: Priced, held: Held, options: { paying?: boolean; automaticPromotions: boolean },
): Promise<Offer> {
  const query = await describeLines(container, { ...basketOf(cart), id: cart.id, codes: held.codes, ...options }, cart.items)
  const giftAvailable = (gift: Gift) => isInStock(container, cart, gift)
  const quote = await scripOf(container).client.quote(query, { ...callOptionsOf(container, cart.locale), last: held.quote, giftAvailable })
  const discounts = quote.discounts.map((discount) => ({ ...discount, lines: { ...discount.lines } }))
  const missing = [...quote.gifts]
  const stale: Item[] = []
  for (const item of cart.items.filter(giftCodeOf)) {
    const at = missing.findIndex((gift) => isLineOf(gift, item))
    const discount = discounts.find(({ code }) => code === giftCodeOf(item))
    if (at < 0 || !discount) {
      stale.push(item)
      continue
    }
    missing.splice(at, 1)
    const { amount } = lineOf(item, cart.currency_code)
    if (amount > 0) discount.lines[item.id] = amount
    discount.amount = sum(Object.values(discount.lines)) + discount.shipping
  }
  return { quote, discounts, missing, stale }
}

export function noticesOf(cart: Cart): Notice[] {
  const notices = cart.metadata?.scrip_notices
  return Array.isArray(notices) ? (notices as Notice[]).filter((notice) => typeof notice?.message === 'string') : []
}

/** Writes notices to the cart's metadata, which every storefront response includes. */
export async function report(container: MedusaContainer, cart: Cart, notices: Notice[]): Promise<void> {
  const latest = [...new Map(notices.map(({ code, key, message }) => [code, { code, key, message }])).values()]
  if (latest.length === 0 && noticesOf(cart).length === 0) return
  await container.resolve(Modules.CART).updateCarts(cart.id, { metadata: { ...cart.metadata, scrip_notices: latest } })
}

function isLineOf(gift: Gift, item: Item): boolean {
  const names = [item.variant_sku, item.variant_id, item.product_id, item.product_handle]
  return gift.code === giftCodeOf(item) && names.includes(gift.id) && count(item.quantity) === gift.quantity
}
