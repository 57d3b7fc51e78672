import { queryOptions } from '@tanstack/react-query'
import { change, readOnly, replace, type Key } from './mutation'
import { api, unwrap } from './client'
import type { components } from './schema'

type Job = components['schemas']['AsyncAction']

const keys = { page: (cursor: string): Key => ['jobs', 'page', cursor], one: (id: string): Key => ['jobs', 'one', id] }
const at = (asyncActionId: string) => ({ params: { path: { asyncActionId } } })

export const isFinished = (j: Job) => j.status === 'DONE' || j.status === 'FAILED'

/** The API reports a plan's job under a type that older clients accept. */
export const kindOf = (j: Job): string => (j.promotion_plan ? 'PROMOTIONS.BULK_UPDATE' : j.type)

export const page = (cursor: string) => queryOptions({
  queryKey: keys.page(cursor),
  queryFn: ({ signal }) => unwrap(api.GET('/v1/async-actions', { signal, params: { query: { limit: 25, ...(cursor && { cursor }) } } })),
  refetchInterval: (q) => (q.state.data?.async_actions.every(isFinished) ? 10_000 : 1000),
})
export const one = (id: string) => queryOptions({
  queryKey: keys.one(id),
  queryFn: ({ signal }) => unwrap(api.GET('/v1/async-actions/{asyncActionId}', { signal, ...at(id) })),
  refetchInterval: (q) => (q.state.data && isFinished(q.state.data) ? false : 1000),
})

export const cancel = (id: string) => replace(keys.one(id), () => unwrap(api.POST('/v1/async-actions/{asyncActionId}/cancel', at(id))))
/** Returns the undo job. */
export const undo = (id: string) => change(() => unwrap(api.POST('/v1/async-actions/{asyncActionId}/undo', at(id))), 'jobs')
export const pins = (id: string) => readOnly(() => unwrap(api.GET('/v1/async-actions/{asyncActionId}/pins.csv', { params: { path: { asyncActionId: id }, query: { for: 'spreadsheet' } }, parseAs: 'blob' })))
export const rejects = (id: string) => readOnly(() => unwrap(api.GET('/v1/async-actions/{asyncActionId}/rejects.csv', { params: { path: { asyncActionId: id }, query: { for: 'spreadsheet' } }, parseAs: 'blob' })))
export const deleted = (id: string) => readOnly(() => unwrap(api.GET('/v1/async-actions/{asyncActionId}/deleted.csv', { params: { path: { asyncActionId: id }, query: { for: 'spreadsheet' } }, parseAs: 'blob' })))
