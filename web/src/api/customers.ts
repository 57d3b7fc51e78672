import { keepPreviousData, queryOptions } from '@tanstack/react-query'
import { skipEmptyPages } from '../pagination'
import { readOnly, withoutWaiting, type Key } from './mutation'
import { api, unwrap, omitEmpty } from './client'
import { customersLike } from './customer-search'

const keys = {
  page: (search: string, cursor: string): Key => ['customers', 'page', search, cursor],
  one: (id: string): Key => ['customers', 'one', id],
  consents: ['consents'] as Key,
}
const at = (customerId: string) => ({ params: { path: { customerId } } })

export const page = (search: string, from: string) => queryOptions({
  queryKey: keys.page(search, from),
  queryFn: async ({ signal }) => {
    const some = await skipEmptyPages(from, (cursor) => unwrap(api.GET('/v1/customers', { signal, params: { query: omitEmpty({ limit: 50, cursor, search }) } })), (found) => found.customers.length)
    const none = search !== '' && !from && some.customers.length === 0 && !some.has_more
    return none ? { ...some, ...(await customersLike(search, signal)), has_more: false, alike: true } : { ...some, alike: false }
  },
  placeholderData: keepPreviousData,
})
export const one = (id: string) => queryOptions({ queryKey: keys.one(id), queryFn: ({ signal }) => unwrap(api.GET('/v1/customers/{customerId}', { signal, ...at(id) })) })
export const consents = queryOptions({ queryKey: keys.consents, queryFn: ({ signal }) => unwrap(api.GET('/v1/consents', { signal })), staleTime: 60_000 })

export const exportData = (id: string) => readOnly(() => unwrap(api.GET('/v1/customers/{customerId}/export', at(id))))

/** Does not wait for the refetches, since that of the customer fails. */
export const erase = (id: string) => withoutWaiting(() => unwrap(api.POST('/v1/customers/{customerId}/permanent-deletion', at(id))), 'customers', 'found', 'codes', 'orders', 'publications', 'redemptions', 'refusals')
