import { parseSaleNumber } from '../sale-number'
import { api, ignoreNotFound, omitEmpty, unwrap } from './client'
import type { operations } from './schema'

export type Query = NonNullable<operations['listOrders']['parameters']['query']>

/** Finds an order by its sale number, ID or source ID. */
async function findExact(text: string, signal: AbortSignal) {
  // Without a digit, the text could be another path, such as "export" or "..".
  if (!/\d/.test(text)) return undefined

  const read = (orderId: string) =>
    unwrap(api.GET('/v1/orders/{orderId}', { signal, params: { path: { orderId } } })).catch(ignoreNotFound)

  const saleId = parseSaleNumber(text)
  const sale = saleId ? await read(saleId) : undefined

  return sale ?? read(text)
}

/** Returns the ID of the customer with an email address, if the user may see customers. */
async function findCustomer(text: string, signal: AbortSignal) {
  if (!text.includes('@')) return undefined

  const { data } = await unwrap(api.POST('/v1/find', { signal, body: { text } }))

  return data.find((found) => found.object === 'customer')?.id
}

/**
 * Lists the orders of the customer whose email address is text, or else those whose number contains text, as typed or in
 * upper case. One page scans only part of a long history, so the first starts with the exact match, whatever its age and
 * the other filters.
 */
export async function searchOrders(text: string, filters: Query, signal: AbortSignal) {
  const customer = await findCustomer(text, signal)
  if (customer) return unwrap(api.GET('/v1/orders', { signal, params: { query: { ...omitEmpty(filters), customer } } }))

  const part = text.replace(/^#/, '').replace(/\s+/g, '-')
  const contains = part && { 'filters[source_id][conditions][$contains][]': [...new Set([part, part.toUpperCase()])] }
  const query = { ...omitEmpty(filters), ...contains }

  const [page, exact] = await Promise.all([
    unwrap(api.GET('/v1/orders', { signal, params: { query } })),
    filters.cursor ? undefined : findExact(text, signal),
  ])
  if (!exact) return page

  const orders = [exact, ...page.orders.filter(({ id }) => id !== exact.id)]

  return { ...page, orders, total: Math.max(page.total, orders.length) }
}
