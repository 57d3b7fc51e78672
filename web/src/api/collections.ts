import { queryOptions } from '@tanstack/react-query'
import { change } from './mutation'
import { api, unwrap } from './client'

const keys = { all: ['collections'] } as const

export const all = queryOptions({ queryKey: keys.all, queryFn: ({ signal }) => unwrap(api.GET('/v1/product-collections', { signal, params: { query: { limit: 100 } } })) })

export const create = change(({ name, products }: { name: string; products: string[] }) => unwrap(api.POST('/v1/product-collections', { body: { name, type: 'STATIC', products: products.map((id) => ({ id, object: 'product' as const })) } })), 'collections')
export const remove = (productCollectionId: string) => change(() => unwrap(api.DELETE('/v1/product-collections/{productCollectionId}', { params: { path: { productCollectionId } } })), 'collections')
