import { queryOptions } from '@tanstack/react-query'
import type { Key } from './mutation'
import { api, unwrap } from './client'

type Query = { by?: string; event?: string; resource?: string; cursor?: string }

const keys = { page: (filter: Query): Key => ['audit', filter] }

export const page = (filter: Query) => {
  const { by, event, resource, cursor } = filter
  const query = { limit: 50, ...(by && { by }), ...(event && { event }), ...(resource && { resource }), ...(cursor && { cursor }) }
  return queryOptions({ queryKey: keys.page(filter), queryFn: ({ signal }) => unwrap(api.GET('/staff/v1/audit', { signal, params: { query } })) })
}
