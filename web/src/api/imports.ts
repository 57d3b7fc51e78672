import { keepPreviousData, queryOptions } from '@tanstack/react-query'
import { change, type Key } from './mutation'
import { api, unwrap } from './client'

/** The user's mappings and corrections for a file. */
export type Hints = {
  map: string[]; drop: string[]; skip: string[]; fix: string[]
  keepFreeShipping?: boolean
  keepSaleExclusion?: boolean
  /** The codes listed when the user dropped a column. Not sent to the server. */
  named?: { column: string; lines: number[]; count: number }[]
}

export const lists = ['codes', 'customers', 'products', 'orders'] as const
export type List = (typeof lists)[number]

/** The permission area that the server requires for each type of import. */
export const areas: Record<List, string> = { codes: 'codes', customers: 'customers', products: 'products', orders: 'redemptions' }

/** A file with an optional campaign. id identifies the file and its hints, and is the idempotency key. */
export type Import = { file: File; id: string; list: List; campaign: string; hints: Hints }

const keys = { trial: (i: Import | undefined, zone: string): Key => ['imports', i?.id, i?.list, i?.campaign, zone], remembered: ['imports', 'answers'] as Key }

/** Uploads the file. The server detects its format. */
function send({ file, list, campaign: campaignId, hints }: Import, more: { dry: true; signal: AbortSignal } | { key: string }) {
  const form = new FormData()
  form.append('file', file)
  const query = { ...(hints.map.length > 0 && { map: hints.map }), ...(hints.drop.length > 0 && { drop: hints.drop.join(',') }), ...(hints.skip.length > 0 && { skip: hints.skip.join(',') }), ...(hints.fix.length > 0 && { fix: hints.fix }), ...(hints.keepFreeShipping && !campaignId && { keep_free_shipping: true }), ...(hints.keepSaleExclusion && { keep_sale_exclusion: true }), ...('dry' in more && { dry: true }) }
  const header = 'key' in more ? { 'Idempotency-Key': more.key } : {}
  const body = form as unknown as { file: string } // OpenAPI types binary content as a string
  const signal = 'dry' in more ? more.signal : null
  if (list === 'customers') return unwrap(api.POST('/v1/customers/importCSV', { signal, params: { query, header }, body }))
  if (list === 'products') return unwrap(api.POST('/v1/products/importCSV', { signal, params: { query, header }, body }))
  if (list === 'orders') return unwrap(api.POST('/v1/history/importCSV', { signal, params: { query, header }, body }))
  return campaignId
    ? unwrap(api.POST('/v1/campaigns/{campaignId}/importCSV', { signal, params: { path: { campaignId }, query, header }, body }))
    : unwrap(api.POST('/v1/vouchers/importCSV', { signal, params: { query, header }, body }))
}

/** Previews an import. Dates depend on the project's time zone, so it is part of the query key. */
export const dryRun = (i: Import | undefined, zone: string) => queryOptions({
  queryKey: keys.trial(i, zone),
  queryFn: async ({ signal }) => {
    const report = i && (await send(i, { dry: true, signal }))
    if (!report || !('columns' in report)) throw new Error('a dry run has made a job')
    return report
  },
  enabled: i !== undefined, staleTime: Infinity, retry: false, placeholderData: keepPreviousData,
})

/** Returns the job ID. */
export const start = change(async (i: Import) => {
  const job = await send(i, { key: `console-${i.id}-${i.list}-${i.campaign}` })
  if (!('async_action_id' in job)) throw new Error('an import has made no job')
  return job.async_action_id
}, 'jobs', keys.remembered)

export const savedAnswers = (cursor: string) => queryOptions({
  queryKey: [...keys.remembered, cursor] as Key,
  queryFn: ({ signal }) => unwrap(api.GET('/v1/import-answers', { signal, params: { query: { limit: 50, ...(cursor && { cursor }) } } })),
})

export const forget = change((answerId: string) => unwrap(api.DELETE('/v1/import-answers/{answerId}', { params: { path: { answerId } } })), keys.remembered)
