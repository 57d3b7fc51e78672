import { queryOptions } from '@tanstack/react-query'
import { change, type Key } from './change'
import { api, ask, filled } from './client'
import type { components, operations } from './schema'

type Query = NonNullable<operations['listBeyondLimit']['parameters']['query']>
export type Entry = components['schemas']['BeyondLimit']

const keyOf = (query: Query): Key => ['beyond-limit', query]

export const list = (query: Query) => queryOptions({ queryKey: keyOf(query), queryFn: ({ signal }) => ask(api.GET('/v1/sold-beyond-limit', { signal, params: { query: filled(query) } })) })
export const mark = (entryId: string, status: Entry['status']) => change(() => ask(api.PUT('/v1/sold-beyond-limit/{entryId}', { params: { path: { entryId } }, body: { status } })), 'beyond-limit')
