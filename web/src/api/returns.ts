import { api, unwrap } from './client'
import { change, quiet, readOnly } from './mutation'
import type { components } from './schema'

export type Request = components['schemas']['ReturnRequest']
export type Return = components['schemas']['Return']

const post = (orderId: string, body: Request, headers: Record<string, string> = {}) =>
  unwrap(api.POST('/v1/orders/{orderId}/returns', { params: { path: { orderId } }, headers, body }))

export const preview = (orderId: string) => readOnly((body: Request) => post(orderId, { ...body, dry: true }))

const affected = ['orders', 'redemptions', 'campaigns', 'codes', 'customers', 'gift-cards', 'promotions'] as const

/** Records a return on an order. Retries must use the same key. */
export function record(orderId: string) {
  const send = ({ key, ...body }: Request & { key: string }) => post(orderId, body, { 'Idempotency-Key': key })
  return quiet(change(send, ...affected))
}
