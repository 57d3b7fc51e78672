// Reads connectors/cases.json, and plays its stories. connectors/DEVELOPING.md describes the file.

import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { type Card, type Cart, describe, MemoryStore, type Order, Outbox, type Quote, Scrip } from '../src'
import { httpTransport, noResponse, type Transport } from '../src/http'
import type { ApiResponse, Request } from '../src/wire'
import { patientMs, root, type Server } from './server'

export interface Exchange {
  request: Request
  /** Null: none came. */
  answer: ApiResponse | null
}

export interface Step {
  about?: string
  merchant?: { method?: string; path: string; body?: unknown; has?: unknown }
  quote?: Cart
  hold?: { cart: Cart; card: Card }
  release?: { id: string; codes: string[] }
  settle?: Order
  language?: string
  /** `away`: no request arrives. `lost`: the first one that writes arrives, and its answer does not. */
  fault?: 'away' | 'lost'
  /** Hours that the shop's clock moves on before the step. */
  later?: number
  want?: unknown
  exchanges?: Exchange[]
}

export interface Story {
  name: string
  vouchers: Record<string, object>
  steps: Step[]
}

export interface Cases {
  now: string
  digits: Record<string, number>
  toMinor: [string, string, number | null][]
  split: [number, number[], number[]][]
  cardShares: [Pick<Order, 'total' | 'cards'>, number, number, Record<string, number>][]
  reasons: [string, string, string][]
  stories: Story[]
}

export const casesFile = join(root, 'connectors/cases.json')
export const cases = JSON.parse(readFileSync(casesFile, 'utf8')) as Cases

/** Answers from the file, and fails on any other request than its next. */
export async function replay(story: Story): Promise<void> {
  const play = player()
  for (const step of story.steps.filter((s) => !s.merchant)) {
    const sent: Request[] = []
    const got = await play(step, async (request) => step.exchanges?.[sent.push(request) - 1]?.answer ?? noResponse('No answer.'))
    assert.deepEqual(plain(sent), step.exchanges?.map((exchange) => exchange.request))
    assert.deepEqual(got, step.want)
  }
}

/** Plays against the real server, and returns the story with the exchanges that it had. */
export async function live(story: Story, server: Server): Promise<Story> {
  for (const [code, body] of Object.entries(story.vouchers)) await server.api(`/v1/vouchers/${code}`, body)
  const play = player()
  const send = httpTransport(server.shop)
  const ids: string[] = []
  const steps: Step[] = []
  for (const step of story.steps) {
    if (step.merchant) {
      const { path, body, method, has = {} } = step.merchant
      assert.deepEqual(partLike(await server.api(path, body, method), has), has, `${story.name}: ${path}`)
      steps.push(step)
      continue
    }
    const exchanges: Exchange[] = []
    const got = await play(step, async (request) => {
      const answer = step.fault === 'away' ? null : await send(request, patientMs)
      const writes = request.method !== 'GET' && !(request.body as { dry?: boolean } | undefined)?.dry
      const heard = step.fault === 'lost' && writes ? null : answer
      const sold = typeof request.body === 'object' && request.body !== null && 'sold' in request.body
      exchanges.push({ request, answer: heard && { status: heard.status, body: essential(heard.body, !sold) as ApiResponse['body'] } })
      return heard ?? noResponse('No answer.')
    })
    assert.deepEqual(withoutWording(got), withoutWording(step.want), `${story.name}, step ${steps.length + 1}: ${JSON.stringify(got)}\n${JSON.stringify(exchanges)}`)
    const numbered = JSON.stringify(exchanges).replace(/\br_[0-9a-z]{16}\b/g, (id) => `r_${ids.indexOf(id) + 1 || ids.push(id)}`)
    steps.push({ ...step, ...got === undefined ? {} : { want: got }, exchanges: JSON.parse(numbered) as Exchange[] })
  }
  return { ...story, steps }
}

/** A shop that stores quotes and rows. Each step is a new process, and sees the row of its own order only. */
function player(): (step: Step, transport: Transport) => Promise<unknown> {
  const stores = new Map<string, MemoryStore>()
  const quotes = new Map<string, Quote>()
  let clock = Date.parse(cases.now)
  return async (step, transport) => {
    // Two minutes: longer than any wait after a failure.
    clock += 120_000 + (step.later ?? 0) * 3600_000
    const scrip = new Scrip({ url: '', appId: '', token: '', transport, timeoutMs: patientMs, now: () => clock, log: () => undefined })
    const { language, settle: order } = step
    if (step.quote) {
      const quote = await scrip.quote(step.quote, { language, last: quotes.get(step.quote.id) })
      quotes.set(step.quote.id, plain(quote))
      return plain({ ...quote, basis: undefined })
    }
    if (step.hold) return plain(await scrip.holdCard(step.hold.cart, step.hold.card, { language }))
    if (step.release) return scrip.release(step.release)
    assert.ok(order, 'a step that does nothing')
    const store = stores.get(order.id) ?? new MemoryStore()
    stores.set(order.id, store)
    await store.mark(order.id)
    await new Outbox(scrip, store, { readOrder: async () => order, changedSince: async () => ({ items: [] }) }).drain()
    const row = await store.get(order.id)
    assert.ok(row)
    const { state, codes, cards } = describe(row)
    return { state, codes, cards: cards.map(({ last4, charged }) => ({ last4, charged })) }
  }
}

// What a connector may read of an answer. The replay shows that it needs no more.
const read = new Set([
  'redeemables', 'inapplicable_redeemables', 'skipped_redeemables', 'redemptions', 'beyond_limit', 'id', 'status', 'order', 'items', 'result',
  'discount', 'type', 'unit_type', 'units', 'gift', 'credits', 'balance', 'amount', 'error', 'details', 'key', 'message', 'shopper_message', 'outcome',
  'field', 'voucher', 'code', 'product_id', 'sku_id', 'source_id', 'product', 'sku', 'discount_quantity', 'total_applied_discount_amount',
  'total_discount_amount', 'returned_amount', 'returned_discount_amount', 'session', 'ttl', 'ttl_unit', 'line', 'paid',
  'offers', 'offer', 'object', 'level', 'adjustments', 'quantity', 'applied_payment_amount',
])

/** `shares`: the priced order is kept. Of a sale the shop knows the shares itself. */
function essential(value: unknown, shares: boolean): unknown {
  if (Array.isArray(value)) return value.map((entry) => essential(entry, shares))
  if (typeof value !== 'object' || value === null) return value
  const varies = (key: string, field: unknown) => (key === 'id' && /^(?!r_)[a-z]+_[0-9a-z]{16,}$/.test(String(field)))
    || (key === 'details' && typeof field === 'string') || (key === 'redemptions' && !Array.isArray(field)) || (key === 'order' && !shares)
  return Object.fromEntries(Object.entries(value).filter(([key, field]) => read.has(key) && !varies(key, field)).map(([key, field]) => [key, essential(field, shares)]))
}

/** Of `value`, the fields that `like` has. */
function partLike(value: unknown, like: unknown): unknown {
  if (typeof like !== 'object' || like === null || typeof value !== 'object' || value === null) return value ?? null
  if (Array.isArray(value)) return value.map((entry, at) => partLike(entry, (like as unknown[])[at]))
  return Object.fromEntries(Object.entries(like).map(([key, part]) => [key, partLike((value as Record<string, unknown>)[key], part)]))
}

/** Masks message texts, which the server may reword. The replay still checks that they are passed on exactly. */
export function withoutWording(value: unknown): unknown {
  return JSON.parse(JSON.stringify(value ?? null, (key, field: unknown) => (key === 'message' || key === 'shopper_message' ? Boolean(field) : field)))
}

function plain<T>(value: T): T {
  return JSON.parse(JSON.stringify(value)) as T
}
