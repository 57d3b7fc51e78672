import { queryOptions } from '@tanstack/react-query'
import { change, type Key } from './mutation'
import { api, unwrap, omitEmpty } from './client'
import type { operations } from './schema'

type Query = NonNullable<operations['listPublications']['parameters']['query']>

const keys = { list: (query: Query): Key => ['publications', query] }

/** The codes that customers were given. */
export const list = (query: Query) => queryOptions({ queryKey: keys.list(query), queryFn: ({ signal }) => unwrap(api.GET('/v1/publications', { signal, params: { query: omitEmpty(query) } })) })

/** Gives a customer a code of a campaign. The key is that of all attempts in one dialog: she gets one code. */
export const assign = (customer: string, key: string) => change((campaign: string) => unwrap(api.POST('/v1/publications', { headers: { 'Idempotency-Key': `${key}-${campaign}` }, body: { customer: { id: customer }, campaign: { id: campaign, count: 1 } } })), 'publications', 'codes', 'campaigns', 'customers')

/** The campaigns of discount codes that are switched on, and run or will. The server chooses them: there may be thousands that are over. */
export const sources = (search: string) => queryOptions({
  queryKey: ['campaigns', 'list', 'sources', search] as Key,
  queryFn: async ({ signal }) => {
    const of = async (filters: object) => (await unwrap(api.GET('/v1/campaigns', { signal, params: { query: omitEmpty({ limit: 50, search, campaign_type: 'DISCOUNT_COUPONS' as const, filters: JSON.stringify(filters) }) } }))).campaigns
    const lists = await Promise.all([of({ status: { conditions: { $active: true } } }), of({ start_date: { conditions: { $after: new Date().toISOString() } } })])
    return [...new Map(lists.flat().filter((c) => c.active).map((c) => [c.id, c])).values()]
  },
})
