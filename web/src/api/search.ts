import { keepPreviousData, queryOptions } from '@tanstack/react-query'
import type { Key } from './mutation'
import { searchOrders } from './order-search'
import { api, unwrap } from './client'
import { customersLike } from './customer-search'

const keys = { found: (text: string, ...by: string[]): Key => ['found', text, ...by] }

/** Looks up any identifier. Results are not cached. */
export const lookup = (text: string) => queryOptions({ queryKey: keys.found(text), queryFn: ({ signal }) => unwrap(api.POST('/v1/find', { signal, body: { text } })), enabled: text !== '', placeholderData: keepPreviousData, gcTime: 0 })

/** A deleted gift card retains only its statement. */
export const isDeleted = (o: { object: string; status?: string }) => o.object === 'voucher' && o.status === 'DELETED'

/** Results per type. The server bounds its scan and reports whether there are more. */
const few = 5

export const customersByName = (text: string) => queryOptions({ queryKey: keys.found(text, 'name'), gcTime: 0, queryFn: async ({ signal }) => {
  const { customers, has_more } = await customersLike(text, signal)
  return { customers: customers.slice(0, few), has_more: has_more || customers.length > few }
} })
export const ordersByNumber = (text: string) => queryOptions({ queryKey: keys.found(text, 'order'), gcTime: 0, queryFn: ({ signal }) => searchOrders(text, { limit: few }, signal) })
/** Matches a substring of the code, treating spaces as dashes. Requires access to full codes. */
export const codesContaining = (text: string) => queryOptions({ queryKey: keys.found(text, 'part'), queryFn: ({ signal }) => unwrap(api.GET('/v1/vouchers', { signal, params: { query: { limit: few, search: text.replace(/\s+/g, '-') } } })), gcTime: 0 })
