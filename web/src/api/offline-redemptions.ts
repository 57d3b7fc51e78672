import { queryOptions } from '@tanstack/react-query'
import { change, type Key } from './mutation'
import { api, unwrap, omitEmpty } from './client'
import type { components, operations } from './schema'

type Query = NonNullable<operations['listBeyondLimit']['parameters']['query']>
export type Entry = components['schemas']['BeyondLimit']

const keyOf = (query: Query): Key => ['beyond-limit', query]

export const list = (query: Query) => queryOptions({ queryKey: keyOf(query), queryFn: ({ signal }) => unwrap(api.GET('/v1/sold-beyond-limit', { signal, params: { query: omitEmpty(query) } })) })
export const mark = (entryId: string, status: Entry['status']) => change(() => unwrap(api.PUT('/v1/sold-beyond-limit/{entryId}', { params: { path: { entryId } }, body: { status } })), 'beyond-limit')
