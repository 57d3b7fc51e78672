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
  /** How long Scrip is not asked after three failures in a row. By default 30,000. */
  pauseMs?: number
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
