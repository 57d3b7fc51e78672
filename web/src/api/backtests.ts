import { queryOptions, skipToken } from '@tanstack/react-query'
import { oneOf } from './batch'
import { api, unwrap } from './client'
import { change, quiet, type Key } from './mutation'
import type { components } from './schema'

export type Backtest = components['schemas']['Backtest']
export type Report = components['schemas']['BacktestReport']
type Request = components['schemas']['BacktestRequest']
export type FilePreview = components['schemas']['ImportReport']
/** An order export and its mapping entries. `id` identifies the selection of the file. */
export type OrderFile = { file: File; id: number; map: string[] }

// Below 'campaigns', so that editing a campaign refreshes `outdated`.
const key: Key = ['campaigns', 'backtests']

export const isRunning = (b: Backtest | null | undefined): boolean => b?.status === 'ENQUEUED' || b?.status === 'IN_PROGRESS'

/** A campaign's newest backtest, or its newest with a report. Polls while it runs. */
export const latest = (campaignId: string, withReport: boolean) => queryOptions({
  queryKey: [...key, campaignId, withReport] as Key,
  queryFn: async ({ signal }): Promise<Backtest | null> => {
    const list = await unwrap(api.GET('/v1/campaigns/{campaignId}/backtests', { signal, params: { path: { campaignId }, query: { limit: 1, order: '-created_at', ...(withReport && { filters: oneOf('status', ['DONE']) }) } } }))
    const [found] = list.data
    return found?.status === 'DONE' ? unwrap(api.GET('/v1/backtests/{backtestId}', { signal, params: { path: { backtestId: found.id } } })) : (found ?? null)
  },
  refetchInterval: (query) => (isRunning(query.state.data) ? 500 : false),
})

function formOf(file: File) {
  const form = new FormData()
  form.append('file', file)
  return form as unknown as { file: string } // OpenAPI types binary content as a string
}

/** The mapping table of a file. The previous table stays while an edit of it is checked. */
export const preview = (campaignId: string, orders: OrderFile | undefined) => queryOptions<FilePreview, Error, FilePreview, Key>({
  queryKey: ['imports', orders?.id, campaignId, orders?.map] as Key,
  queryFn: orders
    ? ({ signal }) => unwrap(api.POST('/v1/campaigns/{campaignId}/backtests/preview', { signal, params: { path: { campaignId }, query: { map: orders.map } }, body: formOf(orders.file) }))
    : skipToken,
  placeholderData: (previous, query) => (query?.queryKey[1] === orders?.id ? previous : undefined),
  staleTime: Infinity,
  retry: false,
})

function create(campaignId: string, { orders, ...request }: Request & { orders: OrderFile | undefined }) {
  const path = { campaignId }
  if (!orders) return unwrap(api.POST('/v1/campaigns/{campaignId}/backtests', { params: { path }, body: request }))

  return unwrap(api.POST('/v1/campaigns/{campaignId}/backtests/upload', { params: { path, query: { ...request, map: orders.map } }, body: formOf(orders.file) }))
}

export const start = (campaignId: string) => quiet(change((request: Parameters<typeof create>[1]) => create(campaignId, request), key))
export const cancel = quiet(change((backtestId: string) => unwrap(api.POST('/v1/backtests/{backtestId}/cancel', { params: { path: { backtestId } } })), key))
export const file = (backtestId: string) => unwrap(api.GET('/v1/backtests/{backtestId}/orders.csv', { params: { path: { backtestId }, query: { for: 'spreadsheet', amounts: 'major' } }, parseAs: 'blob' }))
