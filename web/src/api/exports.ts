import { queryOptions } from '@tanstack/react-query'
import { change, type Key } from './mutation'
import { api, unwrap } from './client'
import type { components } from './schema'

export type Create = components['schemas']['ExportCreate']
export type Reservations = components['schemas']['KeptCodes']

const keys = { all: ['exports'], kept: ['codes', 'kept'] } as const

export const page = (cursor: string) => queryOptions({
  queryKey: [...keys.all, cursor] as Key,
  queryFn: ({ signal }) => unwrap(api.GET('/v1/exports', { signal, params: { query: { limit: 50, order: '-created_at', ...(cursor && { cursor }) } } })),
  refetchInterval: (q) => (q.state.data?.exports.some((e) => e.status === 'SCHEDULED' || e.status === 'IN_PROGRESS') ? 1000 : false),
})

/** Creates an export with amounts in major units. */
export const create = (body: Create) => change(() => unwrap(api.POST('/v1/exports', { body: { ...body, amounts: 'major' } })), 'exports', keys.kept)
export const remove = (exportId: string) => change(() => unwrap(api.DELETE('/v1/exports/{exportId}', { params: { path: { exportId } } })), 'exports')

/** A campaign's available codes, and those reserved for exports. */
export const reservations = (campaignId: string) => queryOptions({
  queryKey: [...keys.kept, campaignId] as Key,
  queryFn: ({ signal }) => unwrap(api.GET('/v1/campaigns/{campaignId}/kept-codes', { signal, params: { path: { campaignId } } })),
})
export const releaseCodes = (campaignId: string, fileId: string) => change(() => unwrap(api.DELETE('/v1/campaigns/{campaignId}/kept-codes/{fileId}', { params: { path: { campaignId, fileId } } })), keys.kept)
