// Targets are the products, SKUs and collections that discounts and rules refer to.
import { queryOptions } from '@tanstack/react-query'
import { productName, variantName } from '../cart/lines'
import { batched, oneOf } from './batch'
import { identifyProducts, searchCollections, searchVariants } from './catalog-search'
import { choicesPerPage, type Source } from './choices'
import { api, unwrap } from './client'
import type { Key } from './mutation'
import type { components } from './schema'

type Schemas = components['schemas']
export type Target = Schemas['Product'] | Schemas['ProductCollection']

export const isCollectionId = (id: string): boolean => /^pc_[0-9A-Za-z]{16,}$/.test(id)

/** Each page has collections and then products. Its cursor pairs theirs, with null for a finished list. */
export const choices: Source<Target> = {
  key: ['products', 'targets'],
  read: async (search, cursor, signal) => {
    const [collectionCursor, productCursor]: [string | null, string | null] = cursor ? JSON.parse(cursor) : ['', '']
    const query = { search, limit: choicesPerPage }

    const [collections, products] = await Promise.all([
      collectionCursor === null ? undefined : searchCollections({ ...query, cursor: collectionCursor }, signal),
      productCursor === null ? undefined : searchVariants({ ...query, cursor: productCursor }, signal),
    ])
    const cursors = [collections?.next_cursor ?? null, products?.next_cursor ?? null]

    return {
      items: [...(collections?.data ?? []), ...(products?.products ?? [])],
      next: cursors.some(Boolean) ? JSON.stringify(cursors) : undefined,
    }
  },
}

const readProducts = batched(identifyProducts)
const readCollections = batched(async (ids) => {
  const page = await unwrap(
    api.GET('/v1/product-collections', { params: { query: { filters: oneOf('id', ids), limit: ids.length } } }),
  )

  return page.data
})

async function readName(id: string): Promise<string | null> {
  if (isCollectionId(id)) return (await readCollections(id)).find((c) => c.id === id)?.name ?? null

  const hasId = (item: Schemas['Product'] | Schemas['SKU']) => item.id === id || item.source_id === id
  const products = await readProducts(id)

  const product = products.find(hasId)
  if (product) return productName(product)

  for (const parent of products) {
    const sku = parent.skus?.data?.find(hasId)
    if (sku) return variantName(parent, sku)
  }

  return null
}

/** The name for an ID or source ID, or null if the catalog does not have it. */
export const name = (id: string) =>
  queryOptions({ queryKey: ['products', 'name', id] as Key, queryFn: () => readName(id), staleTime: 60_000 })
