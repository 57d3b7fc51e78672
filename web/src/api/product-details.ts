import { keepPreviousData, queryOptions } from '@tanstack/react-query'
import { oneOf } from './batch'
import { api, unwrap } from './client'
import type { Key } from './mutation'
import type { components } from './schema'

export const variantsPerPage = 50

/** A page of the imported products that are variants of a parent, oldest first. */
export const variantsOf = (parent: string, page: number) =>
  queryOptions({
    queryKey: ['products', 'variants', parent, page] as Key,
    queryFn: ({ signal }) => {
      const query = { filters: oneOf('variant_of', [parent]), order: 'created_at', page, limit: variantsPerPage }

      return unwrap(api.GET('/v1/products', { signal, params: { query } }))
    },
    placeholderData: keepPreviousData,
  })

/** The online prices for a guest, in the order of the items. */
export const prices = (items: components['schemas']['OrderItem'][]) =>
  queryOptions({
    queryKey: ['promotions', 'prices', items] as Key,
    queryFn: async ({ signal }) => (await unwrap(api.POST('/v1/prices', { signal, body: { order: { items } } }))).data,
  })
