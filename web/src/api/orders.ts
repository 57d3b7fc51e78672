import { queryOptions } from '@tanstack/react-query'
import { change, readOnly, type Key } from './mutation'
import { api, unwrap } from './client'
import { searchOrders, type Query } from './order-search'
import type { components } from './schema'

type Change = components['schemas']['OrderChange']

const keys = { list: (query: Query, text: string): Key => ['orders', 'list', query, text], one: (id: string): Key => ['orders', 'one', id], cards: (id: string): Key => ['orders', 'cards', id] }

export const list = (query: Query, text = '') => queryOptions({ queryKey: keys.list(query, text), queryFn: ({ signal }) => searchOrders(text, query, signal) })
export const one = (orderId: string) => queryOptions({ queryKey: keys.one(orderId), queryFn: ({ signal }) => unwrap(api.GET('/v1/orders/{orderId}', { signal, params: { path: { orderId } } })) })

const at = (orderId: string) => ({ params: { path: { orderId } } })

export const changes = (id: string) => queryOptions({ queryKey: [...keys.one(id), 'changes'] as Key, queryFn: ({ signal }) => unwrap(api.GET('/v1/orders/{orderId}/changes', { signal, ...at(id) })) })

/** Previews a change. */
export const previewChange = (id: string) => readOnly((body: Change) => unwrap(api.POST('/v1/orders/{orderId}/changes', { ...at(id), body: { ...body, dry: true } })))
/** Updates an order and recalculates its redemptions. Retries share an idempotency key. */
export const applyChange = (id: string) => change(({ key, ...body }: Change & { key: string }) => unwrap(api.POST('/v1/orders/{orderId}/changes', { ...at(id), headers: { 'Idempotency-Key': key }, body })), 'orders', 'redemptions', 'campaigns', 'codes', 'customers', 'gift-cards', 'promotions')

/** Gift cards sold in an order. Polls while server-side work is pending. */
export const cards = (id: string) => queryOptions({
  queryKey: keys.cards(id),
  queryFn: ({ signal }) => unwrap(api.GET('/v1/orders/{orderId}/gift-cards', { signal, ...at(id) })),
  refetchInterval: ({ state }) => (state.data?.data.some((card) => card.status === 'PENDING') ? 1000 : false),
})
export const sendCard = (orderId: string, cardNumber: number) => change(() => unwrap(api.POST('/v1/orders/{orderId}/gift-cards/{cardNumber}/send', { params: { path: { orderId, cardNumber } } })), 'orders', 'mails')
/** Also cancels gift cards sold in the order. */
export const cancel = (id: string) => change(() => unwrap(api.PUT('/v1/orders/{orderId}', { ...at(id), body: { status: 'CANCELED' } })), 'orders', 'codes', 'gift-cards', 'customers')
