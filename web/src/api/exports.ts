import { queryOptions } from '@tanstack/react-query'
import { change, type Key } from './mutation'
import { api, unwrap } from './client'
import type { components } from './schema'

export type Create = components['schemas']['ExportCreate']
export type Reservations = components['schemas']['KeptCodes']

const keys = { all: ['exports'], kept: ['codes', 'kept'] } as const

/** The files that were asked for. */
export const all = queryOptions({
  queryKey: keys.all,
  queryFn: ({ signal }) => unwrap(api.GET('/v1/exports', { signal, params: { query: { limit: 50, order: '-created_at' } } })),
  refetchInterval: (q) => (q.state.data?.exports.some((e) => e.status === 'SCHEDULED' || e.status === 'IN_PROGRESS') ? 1000 : false),
})

/** Makes a file for people: amounts are in the units of their currency. */
export const create = (body: Create) => change(() => unwrap(api.POST('/v1/exports', { body: { ...body, amounts: 'major' } })), 'exports', keys.kept)
export const remove = (exportId: string) => change(() => unwrap(api.DELETE('/v1/exports/{exportId}', { params: { path: { exportId } } })), 'exports')

/** How many codes of a campaign are free, and for which files others are kept. */
export const reservations = (campaignId: string) => queryOptions({
  queryKey: [...keys.kept, campaignId] as Key,
  queryFn: ({ signal }) => unwrap(api.GET('/v1/campaigns/{campaignId}/kept-codes', { signal, params: { path: { campaignId } } })),
})
export const releaseCodes = (campaignId: string, fileId: string) => change(() => unwrap(api.DELETE('/v1/campaigns/{campaignId}/kept-codes/{fileId}', { params: { path: { campaignId, fileId } } })), keys.kept)
