import { keepPreviousData, queryOptions } from '@tanstack/react-query'
import { oneOf } from './batch'
import { change, type Key } from './mutation'
import { api, omitEmpty, unwrap } from './client'
import * as targets from './targets'

export const page = (search: string, cursor: string) => queryOptions({
  queryKey: ['collections', 'page', search, cursor] as Key,
  queryFn: ({ signal }) => unwrap(api.GET('/v1/product-collections', { signal, params: { query: omitEmpty({ limit: 25, search, cursor }) } })),
  placeholderData: keepPreviousData,
})

/** The name of the newest static collection that lists a product or SKU, or null. */
export const containing = (id: string) => queryOptions({
  queryKey: ['collections', 'containing', id] as Key,
  queryFn: async ({ signal }) => {
    const query = { limit: 1, search: id, filters: oneOf('type', ['STATIC']) }
    const [found] = (await unwrap(api.GET('/v1/product-collections', { signal, params: { query } }))).data

    return found?.products?.some((member) => member.id === id) ? found.name : null
  },
})

export const create = change(({ name, products }: { name: string; products: string[] }) => unwrap(api.POST('/v1/product-collections', { body: { name, type: 'STATIC', products: products.map((id) => ({ id, object: 'product' as const })) } })), 'collections', targets.choices.key)
export const remove = (productCollectionId: string) => change(() => unwrap(api.DELETE('/v1/product-collections/{productCollectionId}', { params: { path: { productCollectionId } } })), 'collections', targets.choices.key)
