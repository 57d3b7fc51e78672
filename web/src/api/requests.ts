import { queryOptions } from '@tanstack/react-query'
import { change, question } from './change'
import { api, ask, Refused } from './client'
import type { components } from './schema'

export type Request = components['schemas']['Request']
export type Requests = components['schemas']['Requests']

/** How often the pages look for what a colleague has asked or answered. */
const every = 15_000

/** The requests that somebody may see, the newest first. Those with may_decide wait for her. */
export const all = queryOptions({ queryKey: ['requests'], queryFn: ({ signal }) => ask(api.GET('/v1/requests', { signal })), refetchInterval: every })

const path = (requestId: string) => ({ params: { path: { requestId } } })

/** Sends a change that was refused once more, and asks for its release. waits is the request; if it needs none by now, it is done. */
export const askFor = ({ request }: Refused) => change(async (reason: string) => {
  if (!request) throw new Error('the change that was refused is not known')
  const again = request.clone()
  again.headers.set('X-Scrip-Ask', encodeURIComponent(reason || ' '))
  try {
    await ask(fetch(again).then(async (response) => ({ response, error: response.ok ? undefined : ((await response.json()) as unknown) })))
    return { waits: undefined }
  } catch (e) {
    if (e instanceof Refused && e.answer?.key === 'release_requested') return { waits: e.answer.resource_id ?? '' }
    throw e
  }
}, 'requests')

export const askForFile = change((body: components['schemas']['FileRequest']) => ask(api.POST('/v1/requests', { body })), 'requests')
export const release = (id: string) => change(() => ask(api.POST('/v1/requests/{requestId}/release', path(id))), 'requests', 'campaigns', 'codes', 'exports', 'gift-cards', 'jobs', 'project', 'rules')
export const decline = (id: string) => change((reason: string) => ask(api.POST('/v1/requests/{requestId}/decline', { ...path(id), body: { reason } })), 'requests')
export const withdraw = (id: string) => change(() => ask(api.DELETE('/v1/requests/{requestId}', path(id))), 'requests')

/** The file that somebody was given. */
export const file = (requestId: string) => question(() => ask(api.GET('/v1/requests/{requestId}/file', { params: { path: { requestId }, query: { for: 'spreadsheet' } }, parseAs: 'blob' })))
