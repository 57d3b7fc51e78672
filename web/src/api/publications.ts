import { queryOptions } from '@tanstack/react-query'
import { change, type Key } from './mutation'
import { api, unwrap, omitEmpty } from './client'
import type { operations } from './schema'

type Query = NonNullable<operations['listPublications']['parameters']['query']>

const keys = { list: (query: Query): Key => ['publications', query] }

export const list = (query: Query) => queryOptions({ queryKey: keys.list(query), queryFn: ({ signal }) => unwrap(api.GET('/v1/publications', { signal, params: { query: omitEmpty(query) } })) })

/** Assigns a code to a customer. Retries within a dialog share an idempotency key. */
export const assign = (customer: string, key: string) => change((campaign: string) => unwrap(api.POST('/v1/publications', { headers: { 'Idempotency-Key': `${key}-${campaign}` }, body: { customer: { id: customer }, campaign: { id: campaign, count: 1 } } })), 'publications', 'codes', 'campaigns', 'customers')
