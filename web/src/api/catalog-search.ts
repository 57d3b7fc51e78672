// Catalog requests that the console and the point of sale share.
import { api, omitEmpty, RequestError, unwrap } from './client'

type Query = { search: string; cursor: string; limit: number }

/** Reads a list in an order, or in its default order if a v1.4.0 node responds during an upgrade. */
export async function inOrder<const Order, Page>(
  order: Order,
  read: (query: { order?: Order }) => Promise<Page>,
): Promise<Page> {
  try {
    return await read({ order })
  } catch (error) {
    if (error instanceof RequestError && error.answer?.field === 'order') return read({})
    throw error
  }
}

/** A page of products, with exact matches of an ID, barcode or name first. */
export function searchProducts(query: Query, signal: AbortSignal) {
  const read = (order: { order?: 'relevance' }) =>
    unwrap(api.GET('/v1/products', { signal, params: { query: omitEmpty({ ...query, ...order }) } }))

  return query.search ? inOrder('relevance', read) : read({})
}

/** Also finds the product of "Shirt, XL", which is how carts name a variant. */
export async function searchVariants(query: Query, signal: AbortSignal) {
  const page = await searchProducts(query, signal)
  const comma = query.search.lastIndexOf(',')

  return page.total === 0 && comma > 0
    ? searchProducts({ ...query, search: query.search.slice(0, comma) }, signal)
    : page
}

/** The products that have one of the IDs or barcodes, or whose SKUs do. */
export async function identifyProducts(identifier: string[], signal: AbortSignal | null = null) {
  const page = await unwrap(api.GET('/v1/products', { signal, params: { query: { identifier, limit: 100 } } }))

  return page.products
}

/** A page of collections, by name. */
export const searchCollections = (query: Query, signal: AbortSignal) =>
  inOrder('name', (order) =>
    unwrap(api.GET('/v1/product-collections', { signal, params: { query: omitEmpty({ ...query, ...order }) } })),
  )
