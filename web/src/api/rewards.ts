import { queryOptions } from '@tanstack/react-query'
import type { Key } from './mutation'
import { api, unwrap, omitEmpty } from './client'

/** The ids of the campaigns whose codes customers get as rewards. */
export const campaigns = queryOptions({
  queryKey: ['campaigns', 'of rewards'] as Key,
  queryFn: async ({ signal }) => {
    const ids: string[] = []
    let cursor = ''
    do {
      const page = await unwrap(api.GET('/v1/rewards', { signal, params: { query: omitEmpty({ limit: 100, cursor }) } }))
      ids.push(...page.data.flatMap((r) => r.parameters.campaign?.id ?? []))
      cursor = page.next_cursor ?? ''
    } while (cursor)
    return ids
  },
  staleTime: 60_000,
})
