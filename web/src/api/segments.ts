import { queryOptions } from '@tanstack/react-query'
import { change } from './mutation'
import { api, unwrap } from './client'

const keys = { all: ['segments'] } as const

export const all = queryOptions({ queryKey: keys.all, queryFn: ({ signal }) => unwrap(api.GET('/v1/segments', { signal, params: { query: { limit: 100 } } })) })

/** Creates a filter-based segment. */
export const create = change((body: { name: string; filter: object }) => unwrap(api.POST('/v1/segments', { body: { type: 'auto-update', ...body } })), 'segments')
export const remove = (segmentId: string) => change(() => unwrap(api.DELETE('/v1/segments/{segmentId}', { params: { path: { segmentId } } })), 'segments')
