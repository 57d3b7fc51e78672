import type { components } from '../api/schema'
import { roundQuantity } from '../formats'
import { isInName } from '../spelling'
import type { Items } from './labels'

type Schemas = components['schemas']
export type Collection = Schemas['ProductCollection']
type Product = Schemas['Product']

/** An item that can be added to a cart. If it has no price, the user must enter one. */
export type CartItem = { name: string; /** The item's collection. */ of?: string | undefined; price?: number | undefined; item: Pick<Schemas['OrderItem'], 'source_id' | 'product_id' | 'sku_id'> }
export type Line = CartItem & { price: number; quantity: number }

/** An unpriced item for a product or collection. */
export function cartItemOf({ object, id, name }: Items): CartItem {
  return { name, item: object === 'products_collection' ? { source_id: `scrip:collection:${id}` } : object === 'sku' ? { sku_id: id } : { product_id: id } }
}
export const ofCollection = ({ id, name }: Collection) => cartItemOf({ object: 'products_collection', id, name })
/** An item outside every collection. */
export const other = (name: string): CartItem => ({ name, item: { source_id: 'scrip:other' } })

const depositId = 'scrip:deposit'

/** A credit for returned bottles or crates. Its price is negative. */
export const deposit = (name: string): CartItem => ({ name, item: { source_id: depositId } })
export const isDeposit = ({ item }: CartItem): boolean => item.source_id === depositId

export const keyOf = ({ item, price }: CartItem) => JSON.stringify([item, price])

/** Adjusts a line's quantity, removing the line at zero. */
export function change(lines: Line[], item: CartItem & { price: number }, by: number): Line[] {
  const all = lines.some((l) => keyOf(l) === keyOf(item)) ? lines : [...lines, { ...item, quantity: 0 }]
  return all.map((l) => (keyOf(l) === keyOf(item) ? { ...l, quantity: roundQuantity(l.quantity + by) } : l)).filter((l) => l.quantity > 0)
}

/** A quantity with a fraction is a weight, length or volume, and counts as one item. */
export const isMeasured = ({ quantity }: Line): boolean => !Number.isInteger(quantity)

/** Rounds half away from zero, as the server does. */
export const amountOf = ({ price, quantity }: Line): number => Math.sign(price) * Math.round((Math.abs(price) * Math.round(quantity * 1000)) / 1000)

export const totalOf = (lines: Line[]) => lines.reduce((sum, l) => sum + amountOf(l), 0)
export const unitsOf = (lines: Line[]) => lines.reduce((sum, l) => sum + (isMeasured(l) ? 1 : l.quantity), 0)

/** Lines without a product keep their name, so the order stays readable. */
export const orderOf = (lines: Line[]): Schemas['Order'] => ({
  items: lines.map(({ item, name, price, quantity }) => ({ ...item, price, quantity, ...(item.source_id && { product: { name } }) })),
})

/** An item with its scannable identifiers. */
export type SearchableItem = CartItem & { marks: string[]; /** The shop's item number. */ number?: string; metadata?: object }

const identifiersOf = ({ id, source_id, barcodes = [] }: Product | Schemas['SKU']) =>
  [id, ...(source_id ? [source_id] : []), ...barcodes].map((mark) => mark.toLowerCase())

const comparable = (text: string) => (/^\d{7,14}$/.test(text) ? text.padStart(14, '0') : text.toLowerCase())
const hasMark = (item: SearchableItem, text: string) => item.marks.some((mark) => comparable(mark) === comparable(text))

export const productName = (product: Product): string => product.name || product.source_id || product.id

/** Some shops repeat the product in the name of its variant. */
export function variantName(product: Product, sku: Schemas['SKU']): string {
  const variant = sku.sku ?? sku.source_id ?? sku.id

  return variant.startsWith(productName(product)) ? variant : `${productName(product)}, ${variant}`
}

/** Lists products and variants as cart items. Gift cards are sold separately. */
export function cartItemsOf(products: Product[], collections: Collection[], currency: string): SearchableItem[] {
  const within = (...ids: string[]) => collections.find((c) => c.products?.some((p) => ids.includes(p.id)))?.name
  return products.filter((p) => !p.gift_card).flatMap((p) => {
    const name = productName(p)
    return [
      { name, of: within(p.id), price: p.price ?? undefined, item: { product_id: p.id }, marks: identifiersOf(p), metadata: p.metadata, number: p.source_id ?? p.id },
      ...(p.skus?.data ?? []).map((s) => ({
        name: variantName(p, s), of: within(p.id, s.id), item: { product_id: p.id, sku_id: s.id }, marks: identifiersOf(s), metadata: s.metadata, number: s.source_id ?? s.id,
        price: s.price === null ? (p.price ?? undefined) : (s.currency ?? currency) === currency ? s.price : undefined,
      })),
    ]
  })
}

/**
 * Selects the product or variant for which the server matched an identifier. That is only in the metadata
 * if it is a WooCommerce SKU, or if a v1.5.0 node responds during an upgrade.
 */
export function exactly(found: SearchableItem[], text: string): SearchableItem | undefined {
  const isInMetadata = (item: SearchableItem) => Object.values(item.metadata ?? {}).some((value) => String(value).toLowerCase() === text.toLowerCase())

  return found.find((a) => a.marks.includes(text.toLowerCase())) ?? found.find((a) => hasMark(a, text)) ?? found.find(isInMetadata)
}

/**
 * Narrows the server's full-text matches to names and numbers, exact ones first. Duplicate names get
 * their number appended.
 */
export function named(found: SearchableItem[], text: string): SearchableItem[] {
  const isExact = (a: SearchableItem) => a.name.toLowerCase() === text.toLowerCase() || hasMark(a, text)
  const meant = found.filter((a) => isExact(a) || isInName(a.name, text) || a.marks.slice(1).some((mark) => mark.includes(text.toLowerCase())))
  const once = meant.filter((a) => !repeatsProduct(a, meant)).sort((a, b) => Number(isExact(b)) - Number(isExact(a)))
  return once.map((a) => (a.number && once.some((b) => b !== a && b.name === a.name) ? { ...a, name: `${a.name} (${a.number})` } : a))
}

/** Reports whether a sole variant duplicates its product's name and price. */
function repeatsProduct(a: SearchableItem, all: SearchableItem[]) {
  const [twin, ...more] = all.filter((b) => b !== a && b.name === a.name && b.item.product_id === a.item.product_id)
  return a.item.sku_id !== undefined && twin !== undefined && more.length === 0 && twin.item.sku_id === undefined && twin.price === a.price
}
