import { queryOptions, useQueryClient } from '@tanstack/react-query'
import { useEffect } from 'react'
import { allPages, further } from '../further'
import { atOnce, change, question, type Key } from './change'
import { api, ask, filled } from './client'
import type { components, operations } from './schema'

type Schemas = components['schemas']
type Query = NonNullable<operations['listVouchers']['parameters']['query']>

const keys = {
  list: (query: Query): Key => ['codes', 'list', query],
  one: (code: string, ...part: unknown[]): Key => ['codes', 'one', code, ...part],
}
const at = (code: string) => ({ params: { path: { code } } })

/** A page of codes. With readOut it has codes that were typed without their dashes, which the same filter does not find. */
export const list = (query: Query) => queryOptions({
  queryKey: keys.list(query),
  queryFn: async ({ signal }) => {
    const page = (asked: Query) => ask(api.GET('/v1/vouchers', { signal, params: { query: filled(asked) } }))
    const { search = '', ...others } = query
    const heard = search && !query.cursor ? await page({ ...others, read_out: search }) : undefined
    // A search finds what has the very text in it, and other codes with that.
    if (heard?.vouchers.some((v) => !v.code.toLowerCase().includes(search.toLowerCase()))) return { ...heard, readOut: true }
    const matching = (text: string) => further(query.cursor ?? '', (cursor) => page({ ...query, search: text, cursor }), (found) => found.vouchers.length)
    const found = await matching(search)
    const dashed = search.trim().replace(/\s+/g, '-')
    return found.vouchers.length > 0 || dashed === search ? { ...found, readOut: false } : { ...await matching(dashed), readOut: true }
  },
})
export const one = (code: string) => queryOptions({ queryKey: keys.one(code), queryFn: ({ signal }) => ask(api.GET('/v1/vouchers/{code}', { signal, ...at(code) })) })
/** Reads all of a code again and again, while the server is about to change it. */
export function useFollowed(code: string, changes: boolean) {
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
export const uses = (code: string) => queryOptions({ queryKey: keys.one(code, 'uses'), queryFn: ({ signal }) => ask(api.GET('/v1/vouchers/{code}/redemption', { signal, params: { path: { code }, query: { limit: 100 } } })) })
/** All that happened to a code. */
export const life = (code: string, cursor: string) => queryOptions({
  queryKey: keys.one(code, 'life', cursor),
  queryFn: ({ signal }) => ask(api.GET('/v1/vouchers/{code}/timeline', { signal, params: { path: { code }, query: filled({ limit: 50, cursor }) } })),
})
/** What a code is for, and what it needs. */
export const terms = (id: string) => queryOptions({
  queryKey: keys.one(id, 'terms'),
  queryFn: async ({ signal }) => (await ask(api.POST('/v1/explain', { signal, body: { redeemables: [{ object: 'voucher', id, scanned: true }] } }))).terms ?? {},
})
/** What would refuse a code whatever is bought, and what it asks of a sale. The id is that of a code, or of a campaign for one that it could give. */
export const prospect = (id: string, customer: string) => queryOptions({
  queryKey: keys.one(id, 'prospect', customer),
  queryFn: ({ signal }) => ask(api.GET('/v1/prospects/{offerId}', { signal, params: { path: { offerId: id }, query: filled({ customer }) } })),
})
/** Every change of a card's balance. */
export const statement = (code: string, cursor: string) => queryOptions({
  queryKey: keys.one(code, 'statement', cursor),
  queryFn: ({ signal }) => ask(api.GET('/v1/vouchers/{code}/transactions', { signal, params: { path: { code }, query: filled({ limit: 50, cursor }) } })),
})
/** All entries of a statement, the oldest first. withUses has the redemptions and rollbacks, too, which know the orders. */
export async function wholeStatement(code: string, withUses: boolean) {
  const page = (cursor: string) => ({ params: { path: { code }, query: filled({ limit: 100, cursor }) } })
  const entries = await allPages((cursor) => ask(api.GET('/v1/vouchers/{code}/transactions', page(cursor))))
  const used = withUses ? await allPages((cursor) => ask(api.GET('/v1/vouchers/{code}/redemption', page(cursor)))) : []
  return { entries: entries.flatMap((p) => p.data).reverse(), uses: used.flatMap((p) => p.redemption_entries ?? []) }
}

export const turn = (code: string, on: boolean) => change(() => ask(api.POST(on ? '/v1/vouchers/{code}/enable' : '/v1/vouchers/{code}/disable', at(code))), 'codes')
export const edit = (code: string) => change((body: Schemas['VoucherUpdate']) => ask(api.PUT('/v1/vouchers/{code}', { ...at(code), body })), 'codes', 'gift-cards')
export const drawPIN = (code: string) => change(() => ask(api.PUT('/v1/vouchers/{code}', { ...at(code), body: { draw_pin: true } })), 'codes')
export const removePIN = (code: string) => change(() => ask(api.PUT('/v1/vouchers/{code}', { ...at(code), body: { pin: null } })), 'codes')
export const endPINWait = (code: string) => change(() => ask(api.DELETE('/v1/vouchers/{code}/pin-wait', at(code))), 'codes')
type Goodwill = { key: string; amount: number; reason: string }
const putOn = (code: string, { key, ...body }: Goodwill) => ask(api.POST('/v1/vouchers/{code}/balance', { ...at(code), headers: { 'Idempotency-Key': key }, body: { ...body, goodwill: true } }))
/** Puts money on a gift card. The key is that of all attempts: the money is given once. */
export const give = (code: string) => change((goodwill: Goodwill) => putOn(code, goodwill), 'codes', 'gift-cards', 'session')
/** The same on a card that is made for a customer. All attempts make one. */
export const giveOnNewCard = (holder: string) => change(async (goodwill: Goodwill) => {
  const body = { type: 'GIFT_VOUCHER' as const, gift: { amount: 0, origin: 'GOODWILL' as const }, holder_id: holder, redemption: { quantity: null } }
  return putOn((await ask(api.POST('/v1/vouchers', { headers: { 'Idempotency-Key': `card-${goodwill.key}` }, body }))).id, goodwill)
}, 'codes', 'gift-cards', 'session', 'customers')
/** Takes money off it, once for a key. */
export const deduct = (code: string) => change(({ key, amount, reason }: { key: string; amount: number; reason: string }) => ask(api.POST('/v1/vouchers/{code}/balance', { ...at(code), headers: { 'Idempotency-Key': key }, body: { amount: -amount, reason } })), 'codes', 'gift-cards')
/** Blocks a lost card, and answers with the one that has its money. Asked again it makes no other. */
export const replaceCard = (code: string) => atOnce((reason: string) => ask(api.POST('/v1/vouchers/{code}/replacement', { ...at(code), body: { reason } })), 'codes', 'gift-cards', 'campaigns')

/** Counts the codes that a change would touch. */
export const countMatching = question((body: Schemas['MatchingChange']) => ask(api.POST('/v1/vouchers/bulk/preview', { body })))
export const changeMatching = change(({ key, ...body }: Schemas['MatchingChange'] & { key: string }) => ask(api.POST('/v1/vouchers/bulk/matching', { headers: { 'Idempotency-Key': key }, body: body as Schemas['MatchingChange'] })), 'jobs')

type More = { key: string; codes: string[] } | { key: string; count: number; pins: boolean }
const rows = (codes: string[]) => codes.map((code) => ({ code }))

/** What would come of a list of codes for a campaign. */
export const tryList = (campaignId: string) => question(async (codes: string[]) => {
  const report = await ask(api.POST('/v1/campaigns/{campaignId}/import', { params: { path: { campaignId }, query: { dry: true } }, body: rows(codes) }))
  if (!('rejects' in report)) throw new Error('a dry run has made a job')
  return report
})
/** Adds codes to a campaign: those of a list, or so many new ones. A single new one is there at once; all else is a job. */
export const add = (campaignId: string) => change(async (more: More) => {
  const path = { campaignId }
  const header = { 'Idempotency-Key': more.key }
  return 'codes' in more ? ask(api.POST('/v1/campaigns/{campaignId}/import', { params: { path, header }, body: rows(more.codes) }))
    : ask(api.POST('/v1/campaigns/{campaignId}/vouchers', { params: { path, query: { vouchers_count: more.count }, header }, body: more.pins ? { draw_pin: true } : {} }))
}, 'codes', 'campaigns', 'jobs')
