import type { Order, RequestContext } from '@vendure/core'

export interface ScripPluginOptions {
  /** Scrip's address. By default `SCRIP_SERVER`. */
  url?: string
  /** By default `SCRIP_APP_ID`. */
  appId?: string
  /** By default `SCRIP_APP_TOKEN`. */
  token?: string
  /** How long one request of a shopper waits for Scrip, in sum. By default 300. */
  timeoutMs?: number
  /** The circuit breaker's longest pause. By default 30,000. */
  pauseMs?: number
  /** During an outage, these codes apply only while they are reserved. Recommended for limited codes. By default none. */
  requireReservation?: boolean | ((code: string) => boolean)
  /** The first wait before an order is sent again. It grows with each attempt. By default 1,000. */
  retryMs?: number
  /** How long an order rests if the process that was sending it has died. By default 30,000. */
  leaseMs?: number
  /** Codes of cancelled orders stay used. Gift cards get their money back in any case. */
  keepCodesOfCancelled?: boolean
  /** More for validation rules about `order.metadata`, beside `channel`, `country` and `postal_code`. */
  orderMetadata?: (order: Order) => Record<string, unknown>
}

export const OPTIONS = Symbol('ScripPluginOptions')
export const LOG = 'ScripPlugin'

/** Questions of one request share their answers and their time. Each transaction copies the context, and keeps its `req`. */
export function askingOf(ctx: RequestContext): { scope: object; language: string } {
  return { scope: ctx.req ?? ctx, language: ctx.languageCode }
}
