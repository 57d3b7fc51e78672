import { queryOptions } from '@tanstack/react-query'
import type { Key } from './mutation'
import { api, unwrap, omitEmpty } from './client'
import type { operations } from './schema'

type Query = NonNullable<operations['listRefusals']['parameters']['query']>

const keys = { list: (query: Query): Key => ['refusals', 'list', query], counts: (campaign: string, since: string): Key => ['refusals', 'counts', campaign, since] }

export const list = (query: Query) => queryOptions({ queryKey: keys.list(query), queryFn: ({ signal }) => unwrap(api.GET('/v1/refusals', { signal, params: { query: { with_validations: true, ...omitEmpty(query) } } })) })
/** Rounds up to a whole minute, the resolution of decline counts. */
export const countedFrom = (at: number) => new Date(Math.ceil(at / 60_000) * 60_000).toISOString()
/** A campaign's decline counts by cause. */
export const counts = (campaign: string, since = '') => queryOptions({ queryKey: keys.counts(campaign, since), queryFn: ({ signal }) => unwrap(api.GET('/v1/refusals/counts', { signal, params: { query: { campaign, by: 'cause', ...(since && { 'created_at[after]': since }) } } })), refetchInterval: 5000 })
