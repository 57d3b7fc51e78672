// The subset of the API that the library uses. See docs/openapi.yaml.

import { createHash } from 'node:crypto'
import { inspect } from 'node:util'
import { roundQuantity, whole } from './money'
import type { Customer, Line, Minor } from './shapes'

export interface Request {
  method: 'GET' | 'POST' | 'DELETE'
  path: string
  body?: unknown
  /** The idempotency key. */
  key?: string
  language?: string
}

/** Status 0 means no response, with the cause in `body.message`. */
export interface ApiResponse {
  status: number
  body: Body
  /** The server's time, in Unix milliseconds. */
  date?: number
  /** The X-Data-Age header, or 0 if there is none. A custom transport must set it for stale validations to be accepted. */
  dataAgeMs?: number
}

export interface Fault {
  key?: string
  message?: string
  shopper_message?: string
  details?: string
  field?: string
  resource_id?: string
  outcome?: 'not_done' | 'unknown'
}

export interface Body extends Fault {
  redeemables?: CodeResult[]
  inapplicable_redeemables?: CodeResult[]
  skipped_redeemables?: CodeResult[]
  redemptions?: Redemption[]
  order?: { items?: Item[]; offers?: Offer[] }
  session?: { ttl: number; ttl_unit: string }
  beyond_limit?: (Fault & { code: string; amount: Minor })[]
  [field: string]: unknown
}

export interface Terms {
  type?: string
  unit_type?: string
  units?: { unit_type?: string }[]
}

/** A promotion, code or card that applies to an order. */
export interface Offer {
  id: string
  object: string
  name?: string
  display_name?: string
  level: 'ITEM' | 'ORDER' | 'PAYMENT'
  amount: Minor
}

export interface CodeResult {
  id: string
  object?: string
  status: string
  order?: { items?: Item[] }
  result?: { discount?: Terms; gift?: { credits: Minor; balance: Minor }; error?: Fault; details?: Fault }
}

export interface Redemption {
  id: string
  order?: { items?: Item[] }
  gift?: { amount: Minor }
  voucher?: { code: string; discount?: Terms }
  promotion_tier?: { id: string; action?: { discount?: Terms } }
}

export interface Item {
  source_id?: string
  product_id?: string
  sku_id?: string
  product?: { source_id?: string; name?: string }
  sku?: { source_id?: string }
  quantity?: number
  measured?: boolean
  amount?: Minor
  metadata?: Record<string, unknown>
  discount_quantity?: number
  total_applied_discount_amount?: Minor
  applied_payment_amount?: Minor
  adjustments?: { offer: string; quantity: number; amount: Minor }[]
}

export const tierObject = 'promotion_tier'

/** The built-in shipping product. */
export const shippingProduct = 'prod_5h1pp1ng'

const fullWidth = '！'.charCodeAt(0) - '!'.charCodeAt(0)

/** The line ID is omitted, because Scrip would read `source_id` as a product ID. */
export function itemOf(line: Line): Item {
  return {
    product_id: line.productId,
    sku_id: line.skuId || undefined,
    product: line.name ? { name: line.name } : undefined,
    quantity: roundQuantity(line.quantity, `the quantity of line ${line.id}`),
    measured: line.measured || undefined,
    amount: whole(line.amount, `the amount of line ${line.id}`),
    metadata: line.metadata,
  }
}

export function shippingItem(amount: Minor): Item {
  return { product_id: shippingProduct, quantity: 1, amount: whole(amount, 'shipping') }
}

/** A name alone does not identify a customer. */
export function customerOf(customer: Customer | undefined): object | undefined {
  if (!customer || !(customer.id || customer.email || customer.phone)) return undefined
  return {
    source_id: customer.id || undefined,
    email: customer.email || undefined,
    phone: customer.phone || undefined,
    name: customer.name || undefined,
    metadata: customer.metadata,
  }
}

export function voucher(code: string, more?: object): object {
  return { object: 'voucher', id: code, ...more }
}

/** The code or tier ID that was redeemed. */
export function codeOf(redemption: Redemption): string {
  return redemption.promotion_tier?.id ?? redemption.voucher?.code ?? ''
}

export function session(key: string | undefined, paying?: boolean): object | undefined {
  return key ? { type: 'LOCK', key, paying: paying || undefined } : undefined
}

export function endSession(key: string): Request {
  return { method: 'DELETE', path: `/v1/sessions/${encodeURIComponent(key)}` }
}

export function endReservation(key: string, code: string): Request {
  return { method: 'DELETE', path: `/v1/vouchers/${encodeURIComponent(code)}/sessions/${encodeURIComponent(key)}` }
}

/** When the granted reservation expires. Counting from `sentAt` makes it independent of Scrip's clock. */
export function reservationEnd({ session: granted }: Body, sentAt: number): number {
  // If the request has no unit, the response uses seconds or milliseconds.
  return sentAt + (granted?.ttl ?? 0) * (granted?.ttl_unit === 'SECONDS' ? 1000 : 1)
}

/** Scrip returns a code's canonical spelling, while shoppers vary case and whitespace. */
export function sameCode(a: string, b: string): boolean {
  return folded(a) === folded(b)
}

export function withCode<T extends { code: string }>(list: readonly T[] | undefined, code: string): T | undefined {
  return list?.find((entry) => sameCode(entry.code, code))
}

/** Normalizes a code like the server: full-width letters, Unicode spaces and dashes, and grouping. */
export function folded(code: string): string {
  const typed = code
    .replace(/[！-～]/g, (wide) => String.fromCharCode(wide.charCodeAt(0) - fullWidth))
    .replace(/[\p{White_Space}\u115f\u1160\u2800\u3164\uffa0]/gu, ' ')
    .replace(/[\p{Pd}\u02d7\u2043\u2212\u2500\u2501\u2796]|(?<![\p{sc=Hiragana}\p{sc=Katakana}ーｰ])[ーｰ]/gu, '-')
    .replace(/[\p{Cc}\p{Cf}\p{Variation_Selector}]|\u034f/gu, '')
    .trim()
  return (/^[\d ]+$/.test(typed) ? typed.replace(/ /g, '') : typed).toLowerCase().toUpperCase().normalize('NFC')
}

export function digest(text: string): string {
  return createHash('sha256').update(text).digest('hex').slice(0, 24)
}

export function succeeded(response: ApiResponse): boolean {
  return response.status >= 200 && response.status < 300
}

/** Whether Scrip definitively rejected the request. Authentication and proxy errors do not count. */
export function refused(response: ApiResponse): boolean {
  return [400, 404, 409, 413].includes(response.status) && typeof response.body.key === 'string'
}

/** Describes a response for staff and logs. */
export function explain({ status, body }: ApiResponse): string {
  const text = [body.message, body.details].filter(Boolean).join(' ')
  return status === 0 ? text : `${text || 'The response did not come from Scrip.'} (${body.key ?? `HTTP ${status}`})`
}

/** Workflows and GraphQL also throw plain objects. */
export function messageOf(error: unknown): string {
  if (typeof error === 'string') return error
  const message = (error as { message?: unknown } | null | undefined)?.message
  return typeof message === 'string' && message !== '' ? message : inspect(error, { breakLength: Infinity })
}
