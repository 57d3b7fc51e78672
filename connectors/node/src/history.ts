// Imports the shop's existing data. Pages are idempotent, so the import can stop at any point.

import type { Scrip } from './scrip'
import { plainOrder } from './settle'
import type { Customer, Order, Product } from './shapes'
import { historyBefore, type Page, type Store } from './store'
import { type ApiResponse, type Body, customerOf, explain, messageOf, refused, succeeded } from './wire'

/** Pages of a few hundred items, ordered by ID. */
export interface History {
  customers?(cursor: string | undefined): Promise<Page<Customer>>
  products?(cursor: string | undefined): Promise<Page<Product>>
  /** Orders placed in this period, with `placedAt` and without discounts. */
  orders?(cursor: string | undefined, placed: { from: Date; before: Date }): Promise<Page<Order>>
}

export interface Count {
  sent: number
  /** The number of sent items that were rejected. */
  failed: number
  done: boolean
}

export interface Progress {
  done: boolean
  /** Why the import stopped, or else the latest rejection. */
  problem?: string
  customers: Count
  products: Count
  orders: Count
}

// Customers are imported before the orders that refer to them.
const parts = ['customers', 'products', 'orders'] as const
type Part = typeof parts[number]

interface State extends Record<Part, Count> {
  cursor?: string
  /** The previous page's job. The next page waits for it, to keep Scrip's job queue short. */
  job?: string
  /** The last page has been sent. */
  last?: boolean
  refusal?: string
  stopped?: string
}

const historyMillis = 2 * 366 * 24 * 3600_000
const requestMillisMax = 10_000
const jobPollMillis = 100

/** Imports for about `forMs`. The next call resumes, or restarts if `again` is set. Never rejects. */
export async function bringAlong(scrip: Scrip, store: Store, history: History, options: { forMs?: number; again?: boolean } = {}): Promise<Progress> {
  const until = performance.now() + (options.forMs ?? 20_000)
  let state = newState()
  let read = false
  try {
    if (!options.again) state = await stateOf(store)
    read = true
    const before = await historyBefore(store, scrip.now())
    for (const part of parts) {
      while (!state[part].done) {
        state = { ...await advance(scrip, history, part, state, before), stopped: undefined }
        await store.writeValue('bring-along', JSON.stringify(state))
        if (performance.now() >= until) return progressOf(state)
      }
    }
  } catch (error) {
    state = { ...state, stopped: messageOf(error) }
    scrip.log('error', `Scrip: the history import stopped: ${state.stopped}`)
    if (read) await store.writeValue('bring-along', JSON.stringify(state)).catch((e: unknown) => scrip.log('error', `Scrip: ${messageOf(e)}`))
  }
  return progressOf(state)
}

export async function broughtAlong(store: Store): Promise<Progress> {
  return progressOf(await stateOf(store))
}

async function advance(scrip: Scrip, history: History, part: Part, state: State, before: number): Promise<State> {
  const count = (sent: number, failed: number) => ({ sent: state[part].sent + sent, failed: state[part].failed + failed, done: false })
  if (state.job) {
    const response = await scrip.send({ method: 'GET', path: `/v1/async-actions/${state.job}` }, requestMillisMax)
    // Finished jobs expire.
    const job = refused(response) && response.status === 404 ? { status: 'DONE', result: undefined } : bodyOf(response)
    if (job.status !== 'DONE' && job.status !== 'FAILED') return new Promise((resolve) => setTimeout(resolve, jobPollMillis, state))
    const result = job.result as { failed_count?: number; failed?: { code?: string; reason?: string }[] } | undefined
    const failed = result?.failed_count ?? 0
    const [first] = result?.failed ?? []
    const such = first ? `, such as ${first.code ?? 'one'} (${first.reason})` : ''
    const why = failed > 0 || job.status === 'FAILED' ? `Job ${state.job} skipped some ${part}${such}. See the job in the Scrip console.` : state.refusal
    return { ...state, job: undefined, refusal: why, [part]: count(0, failed) }
  }
  if (state.last) return { ...state, cursor: undefined, last: false, [part]: { ...state[part], done: true } }

  const placed = { from: new Date(before - historyMillis), before: new Date(before) }
  const sent = part === 'customers' ? await sendCustomers(scrip, await history.customers?.(state.cursor))
    : part === 'products' ? await sendProducts(scrip, await history.products?.(state.cursor))
      : await sendOrders(scrip, await history.orders?.(state.cursor, placed))
  if (sent.next !== undefined && sent.next === state.cursor) throw new Error(`the shop returned the same cursor twice for ${part}`)
  const refusal = sent.refusals[sent.refusals.length - 1] ?? state.refusal
  return { ...state, cursor: sent.next, last: sent.next === undefined, job: sent.job, refusal, [part]: count(sent.count, sent.refusals.length) }
}

interface Sent {
  count: number
  refusals: string[]
  next?: string
  job?: string
}

async function sendCustomers(scrip: Scrip, page: Page<Customer> = { items: [] }): Promise<Sent> {
  const customers = page.items.flatMap((customer) => customerOf(customer) ?? [])
  return { count: customers.length, refusals: [], next: page.next, job: await startJob(scrip, '/v1/customers/bulk/async', customers) }
}

/** Sent individually, because SKUs have no JSON bulk endpoint. */
async function sendProducts(scrip: Scrip, page: Page<Product> = { items: [] }): Promise<Sent> {
  const refusals: string[] = []
  for (const { id, name, metadata, skus = [] } of page.items) {
    const requests = [
      { path: '/v1/products', body: { source_id: id, name, metadata } },
      ...skus.map((sku) => ({ path: `/v1/products/${encodeURIComponent(id)}/skus`, body: { source_id: sku.id, sku: sku.name, price: sku.price } })),
    ]
    for (const request of requests) {
      const response = await scrip.send({ method: 'POST', ...request }, requestMillisMax)
      if (succeeded(response)) continue
      if (!refused(response)) throw new Error(explain(response))
      refusals.push(`Product ${id}: ${explain(response)}`)
      break
    }
  }
  return { count: page.items.length, refusals, next: page.next }
}

async function sendOrders(scrip: Scrip, page: Page<Order> = { items: [] }): Promise<Sent> {
  const refusals: string[] = []
  const orders = page.items.filter((order) => order.status !== 'open' && order.status !== 'cancelled').flatMap((order) => {
    try {
      return [plainOrder(order, true)]
    } catch (error) {
      refusals.push(`Order ${order.id}: ${messageOf(error)}.`)
      return []
    }
  })
  return { count: orders.length + refusals.length, refusals, next: page.next, job: await startJob(scrip, '/v1/orders/import', orders) }
}

async function startJob(scrip: Scrip, path: string, list: readonly object[]): Promise<string | undefined> {
  if (list.length === 0) return undefined
  const { async_action_id: id } = bodyOf(await scrip.send({ method: 'POST', path, body: list }, requestMillisMax))
  if (typeof id !== 'string') throw new Error(`the response from ${path} has no job ID`)
  return id
}

function bodyOf(response: ApiResponse): Body {
  if (!succeeded(response)) throw new Error(explain(response))
  return response.body
}

function newState(): State {
  const none = () => ({ sent: 0, failed: 0, done: false })
  return { customers: none(), products: none(), orders: none() }
}

async function stateOf(store: Store): Promise<State> {
  const stored = await store.readValue('bring-along')
  return stored ? JSON.parse(stored) as State : newState()
}

function progressOf({ customers, products, orders, stopped, refusal }: State): Progress {
  return { done: customers.done && products.done && orders.done, problem: stopped ?? refusal, customers, products, orders }
}
