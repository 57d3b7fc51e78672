import type { Order, RequestContext } from '@vendure/core'

export interface ScripPluginOptions {
  /** Scrip's address. By default `SCRIP_SERVER`. */
  url?: string
  /** By default `SCRIP_APP_ID`. */
  appId?: string
  /** By default `SCRIP_APP_TOKEN`. */
  token?: string
  /** Applies Scrip's automatic promotions to every cart. By default true. */
  automaticPromotions?: boolean
  /** Sends each line's current facets, collections and `sale` as its metadata. By default offers use the imported products. */
  catalogMetadata?: boolean
  /** The total timeout per shop request. By default 300. */
  timeoutMs?: number
  /** The circuit breaker's longest pause. By default 30,000. */
  pauseMs?: number
  /** During an outage, these codes apply only while they are reserved. By default all. */
  requireReservation?: boolean | ((code: string) => boolean)
  /** The initial retry delay, which grows with each attempt. By default 1,000. */
  retryMs?: number
  /** How long a crashed process keeps its lease on an order. By default 30,000. */
  leaseMs?: number
  /** Do not roll back the codes of cancelled orders. Gift cards are always refunded. */
  keepCodesOfCancelled?: boolean
  /** Adds to `channel`, `country` and `postal_code` in `order.metadata`, for validation rules. */
  orderMetadata?: (order: Order) => Record<string, unknown>
}

export const OPTIONS = Symbol('ScripPluginOptions')
export const LOG = 'ScripPlugin'

export function appliesPromotions(options: ScripPluginOptions): boolean {
  return options.automaticPromotions ?? true
}

/** Calls during one request share a cache and a timeout. Transactions copy the context but keep its `req`. */
export function callOptionsOf(ctx: RequestContext): { scope: object; language: string } {
  return { scope: ctx.req ?? ctx, language: ctx.languageCode }
}
