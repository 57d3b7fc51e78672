import type { components } from '../api/schema'
import { isInName } from '../spelling'
import type { Items } from './labels'

type Schemas = components['schemas']
export type Collection = Schemas['ProductCollection']
type Product = Schemas['Product']

/** Something that can be put into a cart. Without a price somebody has to say one. */
export type CartItem = { name: string; /** The collection that it is of. */ of?: string | undefined; price?: number | undefined; item: Pick<Schemas['OrderItem'], 'source_id' | 'product_id' | 'sku_id'> }
export type Line = CartItem & { price: number; quantity: number }

/** Something of a collection, or a product, for a price that is said. */
export function cartItemOf({ object, id, name }: Items): CartItem {
  return { name, item: object === 'products_collection' ? { source_id: `scrip:collection:${id}` } : object === 'sku' ? { sku_id: id } : { product_id: id } }
}
export const ofCollection = ({ id, name }: Collection) => cartItemOf({ object: 'products_collection', id, name })
/** Something of no collection. */
export const other = (name: string): CartItem => ({ name, item: { source_id: 'scrip:other' } })

export const keyOf = ({ item, price }: CartItem) => JSON.stringify([item, price])

/** So many units more, or fewer. A line without units goes. */
export function change(lines: Line[], what: CartItem & { price: number }, by: number): Line[] {
  const all = lines.some((l) => keyOf(l) === keyOf(what)) ? lines : [...lines, { ...what, quantity: 0 }]
  return all.map((l) => (keyOf(l) === keyOf(what) ? { ...l, quantity: l.quantity + by } : l)).filter((l) => l.quantity > 0)
}

export const totalOf = (lines: Line[]) => lines.reduce((sum, l) => sum + l.price * l.quantity, 0)
export const unitsOf = (lines: Line[]) => lines.reduce((sum, l) => sum + l.quantity, 0)

/** A line that is of no product keeps its name, for those who read the order later. */
export const orderOf = (lines: Line[]): Schemas['Order'] => ({
  items: lines.map(({ item, name, price, quantity }) => ({ ...item, price, quantity, ...(item.source_id && { product: { name } }) })),
})

/** An article with the texts that a scanner may send for it. */
export type SearchableItem = CartItem & { marks: string[]; /** The shop's number for it. */ number?: string }

const identifiersOf = ({ id, source_id, metadata }: Product | Schemas['SKU']) =>
  [id, source_id, ...['barcode', 'ean', 'gtin', 'upc'].map((name) => (metadata as Record<string, unknown>)[name])].filter((mark) => typeof mark === 'string' || typeof mark === 'number').map((mark) => String(mark).toLowerCase())

/** Some shops repeat the product in the name of its variant. */
const variantOf = (product: string, variant: string) => (variant.startsWith(product) ? variant : `${product}, ${variant}`)

/** Products and their variants as articles. Gift cards are sold in another way. */
export function cartItemsOf(products: Product[], collections: Collection[], currency: string): SearchableItem[] {
  const within = (...ids: string[]) => collections.find((c) => c.products?.some((p) => ids.includes(p.id)))?.name
  return products.filter((p) => !p.gift_card).flatMap((p) => {
    const name = p.name ?? p.source_id ?? p.id
    return [
      { name, of: within(p.id), price: p.price ?? undefined, item: { product_id: p.id }, marks: identifiersOf(p), number: p.source_id ?? p.id },
      ...(p.skus?.data ?? []).map((s) => ({
        name: variantOf(name, s.sku ?? s.source_id ?? s.id), of: within(p.id, s.id), item: { product_id: p.id, sku_id: s.id }, marks: identifiersOf(s), number: s.source_id ?? s.id,
        price: s.price === null ? (p.price ?? undefined) : (s.currency ?? currency) === currency ? s.price : undefined,
      })),
    ]
  })
}

export const exactly = (found: SearchableItem[], text: string) => found.find((a) => a.marks.includes(text.toLowerCase()))

/** The server finds a text anywhere in a product. People mean its name or its number. Articles of one name get their numbers beside it. */
export function named(found: SearchableItem[], text: string): SearchableItem[] {
  const meant = found.filter((a) => isInName(a.name, text) || a.marks.slice(1).some((said) => said.includes(text.toLowerCase())))
  const once = meant.filter((a) => !repeatsProduct(a, meant))
  return once.map((a) => (a.number && once.some((b) => b !== a && b.name === a.name) ? { ...a, name: `${a.name} (${a.number})` } : a))
}

/** The only variant that has the name of its product, and also its price, is that product once more. */
function repeatsProduct(a: SearchableItem, all: SearchableItem[]) {
  const [twin, ...more] = all.filter((b) => b !== a && b.name === a.name && b.item.product_id === a.item.product_id)
  return a.item.sku_id !== undefined && twin !== undefined && more.length === 0 && twin.item.sku_id === undefined && twin.price === a.price
}
