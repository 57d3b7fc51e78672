import { api, unwrap } from './client'
import { change, quiet, readOnly } from './mutation'
import type { components } from './schema'

export type Request = components['schemas']['ReturnRequest']
export type Return = components['schemas']['Return']

const post = (redemptionId: string, body: Request, headers: Record<string, string> = {}) =>
  unwrap(api.POST('/v1/redemptions/{redemptionId}/returns', { params: { path: { redemptionId } }, headers, body }))

export const preview = (redemptionId: string) => readOnly((body: Request) => post(redemptionId, { ...body, dry: true }))

const affected = ['orders', 'redemptions', 'campaigns', 'codes', 'customers', 'gift-cards', 'promotions'] as const

/** Records a return on the order of a redemption. Retries must use the same key. */
export function record(redemptionId: string) {
  const send = ({ key, ...body }: Request & { key: string }) => post(redemptionId, body, { 'Idempotency-Key': key })
  return quiet(change(send, ...affected))
}
