import { keepPreviousData, queryOptions } from '@tanstack/react-query'
import { batched, oneOf } from './batch'
import type { Source } from './choices'
import { change, type Key } from './mutation'
import { api, omitEmpty, unwrap } from './client'
import type { components } from './schema'

const read = (search: string, cursor: string, signal: AbortSignal) => unwrap(api.GET('/v1/segments', { signal, params: { query: omitEmpty({ limit: 50, search, cursor }) } }))

export const page = (search: string, cursor: string) => queryOptions({
  queryKey: ['segments', 'page', search, cursor] as Key,
  queryFn: ({ signal }) => read(search, cursor, signal),
  placeholderData: keepPreviousData,
})

export const choices: Source<components['schemas']['Segment']> = {
  key: ['segments'],
  read: async (search, cursor, signal) => {
    const found = await read(search, cursor, signal)

    return { items: found.data, next: found.next_cursor }
  },
}

const readByIds = batched(async (ids) => (await unwrap(api.GET('/v1/segments', { params: { query: { filters: oneOf('id', ids), limit: ids.length } } }))).data)

/** The name for a rule's reference to a segment, which is an ID or already a name. */
export const name = (ref: string) => queryOptions({
  queryKey: ['segments', 'name', ref] as Key,
  queryFn: async () => (ref.startsWith('seg_') && (await readByIds(ref)).find((segment) => segment.id === ref)?.name) || ref,
})

/** Creates a filter-based segment. */
export const create = change((body: { name: string; filter: object }) => unwrap(api.POST('/v1/segments', { body: { type: 'auto-update', ...body } })), 'segments')
export const remove = (segmentId: string) => change(() => unwrap(api.DELETE('/v1/segments/{segmentId}', { params: { path: { segmentId } } })), 'segments')
