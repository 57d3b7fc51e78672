import { queryOptions } from '@tanstack/react-query'
import { change, readOnly } from './mutation'
import { api, unwrap, RequestError } from './client'
import type { components } from './schema'

export type Approval = components['schemas']['Request']
export type ApprovalList = components['schemas']['Requests']

const pollInterval = 15_000

/** Visible approval requests, newest first. The user can decide those with may_decide. */
export const all = queryOptions({ queryKey: ['requests'], queryFn: ({ signal }) => unwrap(api.GET('/v1/requests', { signal })), refetchInterval: pollInterval })

const path = (requestId: string) => ({ params: { path: { requestId } } })

/** The products that a request adds to and removes from a collection, or null. They never change, so they are not polled. */
export const products = (id: string) => queryOptions({
  queryKey: ['requests', id, 'products'],
  queryFn: async ({ signal }) => (await unwrap(api.GET('/v1/requests/{requestId}', { ...path(id), signal }))).products ?? null,
  staleTime: Infinity,
})

/**
 * Resends a rejected change as an approval request (waits). If approval is no longer required, the
 * change is applied.
 */
export const requestApproval = ({ request }: RequestError) => change(async (reason: string) => {
  if (!request) throw new Error('the change that was refused is not known')
  const again = request.clone()
  again.headers.set('X-Scrip-Ask', encodeURIComponent(reason || ' '))
  try {
    await unwrap(fetch(again).then(async (response) => ({ response, error: response.ok ? undefined : ((await response.json()) as unknown) })))
    return { waits: undefined }
  } catch (e) {
    if (e instanceof RequestError && e.answer?.key === 'release_requested') return { waits: e.answer.resource_id ?? '' }
    throw e
  }
}, 'requests')

export const requestExport = change((body: components['schemas']['FileRequest']) => unwrap(api.POST('/v1/requests', { body })), 'requests')
export const approve = (id: string) => change(() => unwrap(api.POST('/v1/requests/{requestId}/release', path(id))), 'requests', 'campaigns', 'codes', 'exports', 'gift-cards', 'jobs', 'project', 'promotions', 'rules')
export const reject = (id: string) => change((reason: string) => unwrap(api.POST('/v1/requests/{requestId}/decline', { ...path(id), body: { reason } })), 'requests')
export const withdraw = (id: string) => change(() => unwrap(api.DELETE('/v1/requests/{requestId}', path(id))), 'requests')

/** Downloads an approved export. */
export const file = (requestId: string) => readOnly(() => unwrap(api.GET('/v1/requests/{requestId}/file', { params: { path: { requestId }, query: { for: 'spreadsheet' } }, parseAs: 'blob' })))
