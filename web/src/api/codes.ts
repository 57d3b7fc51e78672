import { queryOptions, useQueryClient } from '@tanstack/react-query'
import { useEffect } from 'react'
import { allPages, skipEmptyPages } from '../pagination'
import { withoutWaiting, change, readOnly, type Key } from './mutation'
import { api, unwrap, omitEmpty } from './client'
import type { components, operations } from './schema'

type Schemas = components['schemas']
type Query = NonNullable<operations['listVouchers']['parameters']['query']>

const keys = {
  list: (query: Query): Key => ['codes', 'list', query],
  one: (code: string, ...part: unknown[]): Key => ['codes', 'one', code, ...part],
}
const at = (code: string) => ({ params: { path: { code } } })

/** A page of codes. readOut marks matches found by ignoring dashes, which the same filter would not select. */
export const list = (query: Query) => queryOptions({
  queryKey: keys.list(query),
  queryFn: async ({ signal }) => {
    const page = (query: Query) => unwrap(api.GET('/v1/vouchers', { signal, params: { query: omitEmpty(query) } }))
    const { search = '', ...others } = query
    const heard = search && !query.cursor ? await page({ ...others, read_out: search }) : undefined
    // Substring search can also return unrelated codes.
    if (heard?.vouchers.some((v) => !v.code.toLowerCase().includes(search.toLowerCase()))) return { ...heard, readOut: true }
    const matching = (text: string) => skipEmptyPages(query.cursor ?? '', (cursor) => page({ ...query, search: text, cursor }), (found) => found.vouchers.length)
    const found = await matching(search)
    const dashed = search.trim().replace(/\s+/g, '-')
    return found.vouchers.length > 0 || dashed === search ? { ...found, readOut: false } : { ...await matching(dashed), readOut: true }
  },
})
export const one = (code: string) => queryOptions({ queryKey: keys.one(code), queryFn: ({ signal }) => unwrap(api.GET('/v1/vouchers/{code}', { signal, ...at(code) })) })
/** Polls all queries of a code while a server-side change is pending. */
export function usePolling(code: string, changes: boolean) {
  const queries = useQueryClient()
  useEffect(() => {
    if (!changes) return
    const read = (cancelRefetch: boolean) => void queries.invalidateQueries({ queryKey: keys.one(code) }, { cancelRefetch })
    const again = setInterval(() => read(false), 1000)
    return () => {
      clearInterval(again)
      read(true) // its statement may be older than its balance
    }
  }, [changes, queries, code])
}
/** The newest redemptions and rollbacks. */
export const uses = (code: string) => queryOptions({ queryKey: keys.one(code, 'uses'), queryFn: ({ signal }) => unwrap(api.GET('/v1/vouchers/{code}/redemption', { signal, params: { path: { code }, query: { limit: 100 } } })) })
export const timeline = (code: string, cursor: string) => queryOptions({
  queryKey: keys.one(code, 'life', cursor),
  queryFn: ({ signal }) => unwrap(api.GET('/v1/vouchers/{code}/timeline', { signal, params: { path: { code }, query: omitEmpty({ limit: 50, cursor }) } })),
})
/** A code's scope and requirements. */
export const terms = (id: string) => queryOptions({
  queryKey: keys.one(id, 'terms'),
  queryFn: async ({ signal }) => (await unwrap(api.POST('/v1/explain', { signal, body: { redeemables: [{ object: 'voucher', id, scanned: true }] } }))).terms ?? {},
})
/** Cart-independent decline reasons and requirements of a code, or of a code that a campaign could assign. */
export const eligibility = (id: string, customer: string) => queryOptions({
  queryKey: keys.one(id, 'prospect', customer),
  queryFn: ({ signal }) => unwrap(api.GET('/v1/prospects/{offerId}', { signal, params: { path: { offerId: id }, query: omitEmpty({ customer }) } })),
})
/** Every change of a card's balance. */
export const statement = (code: string, cursor: string) => queryOptions({
  queryKey: keys.one(code, 'statement', cursor),
  queryFn: ({ signal }) => unwrap(api.GET('/v1/vouchers/{code}/transactions', { signal, params: { path: { code }, query: omitEmpty({ limit: 50, cursor }) } })),
})
/** All statement entries, oldest first. withUses adds redemptions and rollbacks, which identify the orders. */
export async function fullStatement(code: string, withUses: boolean) {
  const page = (cursor: string) => ({ params: { path: { code }, query: omitEmpty({ limit: 100, cursor }) } })
  const entries = await allPages((cursor) => unwrap(api.GET('/v1/vouchers/{code}/transactions', page(cursor))))
  const used = withUses ? await allPages((cursor) => unwrap(api.GET('/v1/vouchers/{code}/redemption', page(cursor)))) : []
  return { entries: entries.flatMap((p) => p.data).reverse(), uses: used.flatMap((p) => p.redemption_entries ?? []) }
}

export const setEnabled = (code: string, on: boolean) => change(() => unwrap(api.POST(on ? '/v1/vouchers/{code}/enable' : '/v1/vouchers/{code}/disable', at(code))), 'codes')
export const edit = (code: string) => change((body: Schemas['VoucherUpdate']) => unwrap(api.PUT('/v1/vouchers/{code}', { ...at(code), body })), 'codes', 'gift-cards')
export const generatePIN = (code: string) => change(() => unwrap(api.PUT('/v1/vouchers/{code}', { ...at(code), body: { draw_pin: true } })), 'codes')
export const removePIN = (code: string) => change(() => unwrap(api.PUT('/v1/vouchers/{code}', { ...at(code), body: { pin: null } })), 'codes')
export const unlockPIN = (code: string) => change(() => unwrap(api.DELETE('/v1/vouchers/{code}/pin-wait', at(code))), 'codes')
type Credit = { key: string; amount: number; reason: string }
const addBalance = (code: string, { key, ...body }: Credit) => unwrap(api.POST('/v1/vouchers/{code}/balance', { ...at(code), headers: { 'Idempotency-Key': key }, body: { ...body, goodwill: true } }))
/** Credits a gift card. Retries share an idempotency key. */
export const credit = (code: string) => change((goodwill: Credit) => addBalance(code, goodwill), 'codes', 'gift-cards', 'session')
/** Credits a new card for a customer. Retries create only one card. */
export const creditNewCard = (holder: string) => change(async (goodwill: Credit) => {
  const body = { type: 'GIFT_VOUCHER' as const, gift: { amount: 0, origin: 'GOODWILL' as const }, holder_id: holder, redemption: { quantity: null } }
  return addBalance((await unwrap(api.POST('/v1/vouchers', { headers: { 'Idempotency-Key': `card-${goodwill.key}` }, body }))).id, goodwill)
}, 'codes', 'gift-cards', 'session', 'customers')
/** Debits a card once per idempotency key. */
export const deduct = (code: string) => change(({ key, amount, reason }: { key: string; amount: number; reason: string }) => unwrap(api.POST('/v1/vouchers/{code}/balance', { ...at(code), headers: { 'Idempotency-Key': key }, body: { amount: -amount, reason } })), 'codes', 'gift-cards')
/** Blocks a lost card and returns its replacement. Idempotent. */
export const replaceCard = (code: string) => withoutWaiting((reason: string) => unwrap(api.POST('/v1/vouchers/{code}/replacement', { ...at(code), body: { reason } })), 'codes', 'gift-cards', 'campaigns')

/** Counts the codes that a bulk edit would affect. */
export const countMatching = readOnly((body: Schemas['MatchingChange']) => unwrap(api.POST('/v1/vouchers/bulk/preview', { body })))
export const changeMatching = change(({ key, ...body }: Schemas['MatchingChange'] & { key: string }) => unwrap(api.POST('/v1/vouchers/bulk/matching', { headers: { 'Idempotency-Key': key }, body: body as Schemas['MatchingChange'] })), 'jobs')

type NewCodes = { key: string; codes: string[] } | { key: string; count: number; pins: boolean }
const rows = (codes: string[]) => codes.map((code) => ({ code }))

/** Dry-runs an import of codes into a campaign. */
export const previewList = (campaignId: string) => readOnly(async (codes: string[]) => {
  const report = await unwrap(api.POST('/v1/campaigns/{campaignId}/import', { params: { path: { campaignId }, query: { dry: true } }, body: rows(codes) }))
  if (!('rejects' in report)) throw new Error('a dry run has made a job')
  return report
})
/** Imports or generates codes. A single generated code is synchronous; anything else starts a job. */
export const add = (campaignId: string) => change(async (more: NewCodes) => {
  const path = { campaignId }
  const header = { 'Idempotency-Key': more.key }
  return 'codes' in more ? unwrap(api.POST('/v1/campaigns/{campaignId}/import', { params: { path, header }, body: rows(more.codes) }))
    : unwrap(api.POST('/v1/campaigns/{campaignId}/vouchers', { params: { path, query: { vouchers_count: more.count }, header }, body: more.pins ? { draw_pin: true } : {} }))
}, 'codes', 'campaigns', 'jobs')

/** All codes and cards of one customer. */
export const heldBy = (customer: string) => queryOptions({
  queryKey: ['codes', 'list', 'held', customer] as Key,
  queryFn: async ({ signal }) => {
    const pages = await allPages((cursor) => unwrap(api.GET('/v1/vouchers', { signal, params: { query: omitEmpty({ limit: 100, customer, cursor }) } })))

    return pages.flatMap((page) => page.vouchers)
  },
})
