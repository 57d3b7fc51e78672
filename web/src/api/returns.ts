import { affected, headersOf, type Booking } from './booking'
import { api, unwrap } from './client'
import { change, quiet, readOnly } from './mutation'
import type { components } from './schema'

export type Request = components['schemas']['ReturnRequest']
export type Return = components['schemas']['Return']

const post = (orderId: string, body: Request, headers: Record<string, string> = {}) =>
  unwrap(api.POST('/v1/orders/{orderId}/returns', { params: { path: { orderId } }, headers, body }))

export const preview = (orderId: string) => readOnly((body: Request) => post(orderId, { ...body, dry: true }))

/** Records a return on an order. Retries must use the same key. */
export function record(orderId: string) {
  const send = ({ key, store, ...body }: Request & Booking) => post(orderId, body, headersOf({ key, store }))
  return quiet(change(send, ...affected, 'session'))
}
