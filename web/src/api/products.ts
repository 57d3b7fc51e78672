import { keepPreviousData, queryOptions } from '@tanstack/react-query'
import { searchProducts } from './catalog-search'
import { choicesPerPage, type Source } from './choices'
import { change, type Key } from './mutation'
import { api, unwrap, ignoreNotFound } from './client'
import type { components } from './schema'

type Card = Pick<components['schemas']['ProductPut'], 'gift_card'>

const keys = {
  page: (search: string, cursor: string): Key => ['products', 'page', search, cursor],
  inCollection: (id: string): Key => ['products', 'in', id],
}
const at = (productId: string) => ({ params: { path: { productId } } })

export const page = (search: string, cursor: string) => queryOptions({
  queryKey: keys.page(search, cursor),
  queryFn: ({ signal }) => searchProducts({ search, cursor, limit: 50 }, signal),
  placeholderData: keepPreviousData,
})

export const one = (id: string) => queryOptions({ queryKey: ['products', 'one', id] as Key, queryFn: ({ signal }) => unwrap(api.GET('/v1/products/{productId}', { signal, ...at(id) })) })

export const choices: Source<components['schemas']['Product']> = {
  key: ['products'],
  read: async (search, cursor, signal) => {
    const found = await searchProducts({ search, cursor, limit: choicesPerPage }, signal)

    return { items: found.products, next: found.next_cursor }
  },
}

/** The first products of a collection. */
export const inCollection = (productCollectionId: string) => queryOptions({
  queryKey: keys.inCollection(productCollectionId),
  queryFn: ({ signal }) => unwrap(api.GET('/v1/product-collections/{productCollectionId}/products', { signal, params: { path: { productCollectionId }, query: { limit: 3 } } })),
})

/** A new product's ID is already used by the named product. */
export class Taken extends Error {
  constructor(readonly by: string) {
    super(by)
  }
}

/** Creates a product. Checks the ID first, because the route upserts. */
export const create = change(async (body: { source_id: string; name: string; price: number | null; min_price: number | null } & Card) => {
  const there = await unwrap(api.GET('/v1/products/{productId}', at(body.source_id))).catch(ignoreNotFound)
  if (there) throw new Taken(there.name || body.source_id)
  return unwrap(api.POST('/v1/products', { body }))
}, 'products')
export const save = (id: string) => change((body: { name: string | null; price: number | null; min_price: number | null } & Card) => unwrap(api.PUT('/v1/products/{productId}', { ...at(id), body })), 'products', 'promotions')
/** The deleted product's page is still open, so it is not refetched. */
export const remove = (id: string) => change(() => unwrap(api.DELETE('/v1/products/{productId}', at(id))), ['products', 'page'], ['products', 'name'])
