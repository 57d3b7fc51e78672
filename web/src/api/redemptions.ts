import { queryOptions } from '@tanstack/react-query'
import { allPages } from '../pagination'
import { change, type Key } from './mutation'
import { api, unwrap, omitEmpty } from './client'
import type { operations } from './schema'

type Query = NonNullable<operations['listRedemptions']['parameters']['query']>

const keys = { list: (query: Query): Key => ['redemptions', 'list', query], one: (id: string): Key => ['redemptions', 'one', id] }
const at = (redemptionId: string) => ({ params: { path: { redemptionId } } })

export const list = (query: Query) => queryOptions({ queryKey: keys.list(query), queryFn: ({ signal }) => unwrap(api.GET('/v1/redemptions', { signal, params: { query: omitEmpty(query) } })) })
/** All redemptions and rollbacks on the order with a number. */
export const ofOrder = (number: string) => queryOptions({
  queryKey: ['redemptions', 'order', number] as Key,
  queryFn: async ({ signal }) => (await allPages((cursor) => unwrap(api.GET('/v1/redemptions', { signal, params: { query: omitEmpty({ order_id: number, with_rollbacks: true, limit: 100, cursor }) } })))).flatMap((page) => page.redemptions),
})
export const one = (id: string) => queryOptions({ queryKey: keys.one(id), queryFn: ({ signal }) => unwrap(api.GET('/v1/redemptions/{redemptionId}', { signal, ...at(id) })) })

/** The cash that the shop must refund after a rollback or cancellation. */
export type CashRefund = { amount: number | undefined; currency: string | undefined }

async function sendRollback(id: string, wholeRequest: boolean, reason: string): Promise<CashRefund> {
  const request = { ...at(id), body: { reason } }
  const response = wholeRequest
    ? await unwrap(api.POST('/v1/redemptions/{redemptionId}/rollbacks', request))
    : await unwrap(api.POST('/v1/redemptions/{redemptionId}/rollback', request))

  return { amount: response.refund_amount, currency: response.order?.currency }
}

/** Rolls back a redemption's usage, amounts and counters. */
export const rollBack = (id: string, wholeRequest = false) => change((reason: string) => sendRollback(id, wholeRequest, reason), 'redemptions', 'campaigns', 'codes', 'customers', 'gift-cards', 'orders', 'promotions')

type CostQuery = NonNullable<operations['getDiscountCosts']['parameters']['query']>

/** Discount costs by campaign for a date range. Without a limit, it has all campaigns. */
export const costs = (query: CostQuery) => queryOptions({
  queryKey: ['redemptions', 'costs', query] as Key,
  queryFn: ({ signal }) => unwrap(api.GET('/v1/discount-costs', { signal, params: { query: omitEmpty(query) } })),
})
