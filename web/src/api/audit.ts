import { queryOptions } from '@tanstack/react-query'
import type { Key } from './change'
import { api, ask } from './client'

type Asked = { by?: string; event?: string; resource?: string; cursor?: string }

const keys = { page: (asked: Asked): Key => ['audit', asked] }

export const page = (asked: Asked) => {
  const { by, event, resource, cursor } = asked
  const query = { limit: 50, view: 'readable' as const, ...(by && { by }), ...(event && { event }), ...(resource && { resource }), ...(cursor && { cursor }) }
  return queryOptions({ queryKey: keys.page(asked), queryFn: ({ signal }) => ask(api.GET('/staff/v1/audit', { signal, params: { query } })) })
}
