import { queryOptions } from '@tanstack/react-query'
import { api, unwrap } from './client'
import { change, quiet, type Key } from './mutation'
import type { components } from './schema'

export type Backtest = components['schemas']['Backtest']
export type Report = components['schemas']['BacktestReport']
type Request = components['schemas']['BacktestRequest']

// Below 'campaigns', so that editing a campaign refreshes `outdated`.
const key: Key = ['campaigns', 'backtests']

export const isRunning = (b: Backtest | null | undefined): boolean => b?.status === 'ENQUEUED' || b?.status === 'IN_PROGRESS'

/** A campaign's newest backtest, or its newest with a report. Polls while it runs. */
export const latest = (campaignId: string, withReport: boolean) => queryOptions({
  queryKey: [...key, campaignId, withReport] as Key,
  queryFn: async ({ signal }): Promise<Backtest | null> => {
    const list = await unwrap(api.GET('/v1/campaigns/{campaignId}/backtests', { signal, params: { path: { campaignId }, query: { limit: 100, order: '-created_at' } } }))
    const found = list.data.find((b) => !withReport || b.status === 'DONE')
    return found?.status === 'DONE' ? unwrap(api.GET('/v1/backtests/{backtestId}', { signal, params: { path: { backtestId: found.id } } })) : (found ?? null)
  },
  refetchInterval: (query) => (isRunning(query.state.data) ? 500 : false),
})

export const start = (campaignId: string) => quiet(change((body: Request) => unwrap(api.POST('/v1/campaigns/{campaignId}/backtests', { params: { path: { campaignId } }, body })), key))
export const cancel = quiet(change((backtestId: string) => unwrap(api.POST('/v1/backtests/{backtestId}/cancel', { params: { path: { backtestId } } })), key))
export const file = (backtestId: string) => unwrap(api.GET('/v1/backtests/{backtestId}/orders.csv', { params: { path: { backtestId }, query: { for: 'spreadsheet' } }, parseAs: 'blob' }))
