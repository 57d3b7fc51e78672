// Builds the responses of the admin routes.

import type { MedusaContainer } from '@medusajs/framework/types'
import { MedusaError, Modules } from '@medusajs/framework/utils'
import { describe, toMajor } from '../connector'
import { type Body, explain, type Request, succeeded } from '../connector/wire'
import { catalogFields } from './catalog'
import { progressOf } from './history'
import { numberOf } from './order'
import { find, scripOf, disabledReason } from './plugin'
import type { BeyondLimit, OrderView, Overview } from './views'

const listRows = 50
const requestMillisMax = 5000

export async function overview(container: MedusaContainer): Promise<Overview> {
  const off = await disabledReason(container)
  if (off) return { off }
  const { client, tables, settings } = scripOf(container)
  const regions = await find<{ currency_code: string }>(container, 'region', ['currency_code'], {})
  const connection = await client.check({
    currencies: [...new Set(regions.map((region) => region.currency_code))],
    automaticPromotions: settings.automaticPromotions,
    catalogFields: settings.catalogMetadata ? catalogFields : undefined,
  })
  const { rows, ...counts } = await tables.overview(listRows)
  const orders = await container.resolve(Modules.ORDER).listOrders({ id: rows.map(({ ref }) => ref) }, { select: ['id', 'display_id'] })
  const problems = rows.map((row) => {
    const order = orders.find(({ id }) => id === row.ref)
    return { id: row.ref, number: order ? numberOf(container, order) : row.ref, state: describe(row).state, problem: row.problem ?? '' }
  })
  return { connection, outbox: { ...counts, orders: problems }, history: await progressOf(container) }
}

export async function orderView(container: MedusaContainer, id: string): Promise<OrderView> {
  await demandOn(container)
  const { currency_code: currency } = await container.resolve(Modules.ORDER).retrieveOrder(id, { select: ['id', 'currency_code'] })
  const row = await scripOf(container).tables.get(id)
  if (!row) return { state: 'unknown', problem: null, currency, codes: [], cards: [] }
  const { state, problem, codes, cards } = describe(row)
  return {
    state,
    problem,
    currency,
    codes: codes.map((code) => ({ ...code, amount: toMajor(code.amount, currency) })),
    cards: cards.map((card) => ({ ...card, charged: toMajor(card.charged, currency) })),
  }
}

interface Entry {
  id: string
  order_source_id: string
  code: string
  currency: string
  amount: number
  key: string
  message: string
  sold_at: string
}

export async function beyondLimit(container: MedusaContainer): Promise<BeyondLimit> {
  const { data, total } = await request(container, { method: 'GET', path: `/v1/sold-beyond-limit?status=OPEN&limit=${listRows}` }) as { data: Entry[]; total: number }
  const entries = data.map(({ id, order_source_id, code, currency, amount, message, sold_at }) => (
    // The code may be a gift card's, which is secret.
    { id, order: order_source_id, code: code.length > 4 ? `…${code.slice(-4)}` : code, currency, amount: toMajor(amount, currency), message, soldAt: sold_at }))
  return { total, entries }
}

export async function closeBeyondLimit(container: MedusaContainer, id: string): Promise<void> {
  await request(container, { method: 'PUT' as Request['method'], path: `/v1/sold-beyond-limit/${encodeURIComponent(id)}`, body: { status: 'DONE' } })
}

export async function demandOn(container: MedusaContainer): Promise<void> {
  const off = await disabledReason(container)
  if (off) throw new MedusaError(MedusaError.Types.NOT_ALLOWED, `The Scrip plugin is disabled. ${off}`)
}

async function request(container: MedusaContainer, request: Request): Promise<Body> {
  await demandOn(container)
  const response = await scripOf(container).client.send(request, requestMillisMax)
  if (succeeded(response)) return response.body
  throw new MedusaError(response.status === 404 ? MedusaError.Types.NOT_FOUND : MedusaError.Types.UNEXPECTED_STATE, explain(response))
}
