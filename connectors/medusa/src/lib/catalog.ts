// Describes lines by the current catalog. A line's own metadata is never used, because shoppers can write it.

import type { MedusaContainer } from '@medusajs/framework/types'
import { MathBN } from '@medusajs/framework/utils'
import type { Cart, CatalogFields, Quote } from '../connector'
import { withCatalog } from '../connector/catalog'
import type { Item } from './basket'
import { find, scripOf } from './plugin'

interface Product {
  id: string
  handle: string
  type?: { value: string } | null
  collection?: { handle: string } | null
  categories?: { handle: string }[]
  tags?: { value: string }[]
}

/** The first three are also the keys of the history import. */
export const catalogFields = {
  handle: 'string',
  type: 'string',
  collection: 'string',
  categories: 'string[]',
  tags: 'string[]',
  sale: 'boolean',
} satisfies CatalogFields

type MetadataOf = (productId: string, sale: boolean) => Record<keyof typeof catalogFields, unknown>

export async function readCatalog(container: MedusaContainer, productIds: string[]): Promise<MetadataOf> {
  const fields = ['id', 'handle', 'type.value', 'collection.handle', 'categories.handle', 'tags.value']
  const found = productIds.length > 0 ? await find<Product>(container, 'product', fields, { id: productIds }) : []
  const products = new Map(found.map((product) => [product.id, product]))

  return (productId, sale) => {
    const { handle, type, collection, categories = [], tags = [] } = products.get(productId) ?? {}

    // Null overrides an imported value that the product has lost.
    return {
      handle: handle ?? null,
      type: type?.value ?? null,
      collection: collection?.handle ?? null,
      categories: categories.map((category) => category.handle).sort(),
      tags: tags.map((tag) => tag.value).sort(),
      sale,
    }
  }
}

/** Applies the option catalogMetadata to a cart that was built from `items`. A placed order needs its `last` quote. */
export function describeLines<T extends Omit<Cart, 'codes'>>(
  container: MedusaContainer,
  cart: T,
  items: Item[],
  last?: Quote,
): Promise<T> {
  const enabled = scripOf(container).settings.catalogMetadata

  return withCatalog(cart, { enabled, last }, async () => {
    const productIds = items.flatMap((item) => item.product_id ?? [])
    const metadataOf = await readCatalog(container, productIds)
    const reduced = new Set(items.filter(isReduced).map(({ id }) => id))

    return (line) => metadataOf(line.productId, reduced.has(line.id))
  })
}

/** Medusa sets the comparison price if a sale price list has priced the line. */
function isReduced(item: Item): boolean {
  return MathBN.gt(item.compare_at_unit_price ?? 0, item.unit_price)
}
