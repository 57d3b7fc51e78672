import { queryOptions } from '@tanstack/react-query'
import { affected, headersOf, type Booking } from './booking'
import { change, quiet, readOnly, type Key } from './mutation'
import { api, unwrap } from './client'
import { searchOrders, type Query } from './order-search'
import type { components } from './schema'

type Change = components['schemas']['OrderChange']
type Cancellation = components['schemas']['OrderCancellation']

const keys = { list: (query: Query, text: string): Key => ['orders', 'list', query, text], one: (id: string): Key => ['orders', 'one', id], cards: (id: string): Key => ['orders', 'cards', id] }

export const list = (query: Query, text = '') => queryOptions({ queryKey: keys.list(query, text), queryFn: ({ signal }) => searchOrders(text, query, signal) })
export const one = (orderId: string) => queryOptions({ queryKey: keys.one(orderId), queryFn: ({ signal }) => unwrap(api.GET('/v1/orders/{orderId}', { signal, params: { path: { orderId } } })) })

const at = (orderId: string) => ({ params: { path: { orderId } } })

export const receipt = (id: string) => queryOptions({ queryKey: [...keys.one(id), 'receipt'] as Key, queryFn: ({ signal }) => unwrap(api.GET('/v1/orders/{orderId}/receipt', { signal, ...at(id) })) })
export const changes = (id: string) => queryOptions({ queryKey: [...keys.one(id), 'changes'] as Key, queryFn: ({ signal }) => unwrap(api.GET('/v1/orders/{orderId}/changes', { signal, ...at(id) })) })

/** Reads the displayed orders again. */
export const reload = quiet(change(() => Promise.resolve(), 'orders'))

/** Previews a change. */
export const previewChange = (id: string) => readOnly(({ store, ...body }: Change & Pick<Booking, 'store'>) => unwrap(api.POST('/v1/orders/{orderId}/changes', { ...at(id), headers: headersOf({ store }), body: { ...body, dry: true } })))
/** Updates an order and recalculates its redemptions. */
export const applyChange = (id: string) => change(({ key, store, ...body }: Change & Booking) => unwrap(api.POST('/v1/orders/{orderId}/changes', { ...at(id), headers: headersOf({ key, store }), body })), ...affected)

/** Gift cards sold in an order. Polls while server-side work is pending. */
export const cards = (id: string) => queryOptions({
  queryKey: keys.cards(id),
  queryFn: ({ signal }) => unwrap(api.GET('/v1/orders/{orderId}/gift-cards', { signal, ...at(id) })),
  refetchInterval: ({ state }) => (state.data?.data.some((card) => card.status === 'PENDING') ? 1000 : false),
})
export const sendCard = (orderId: string, cardNumber: number) => change(() => unwrap(api.POST('/v1/orders/{orderId}/gift-cards/{cardNumber}/send', { params: { path: { orderId, cardNumber } } })), 'orders', 'mails')
/** Also cancels gift cards sold in the order. */
export const cancel = (id: string) => quiet(change(({ key, store, ...body }: Cancellation & Booking) => unwrap(api.POST('/v1/orders/{orderId}/cancellation', { ...at(id), headers: headersOf({ key, store }), body })), ...affected))
