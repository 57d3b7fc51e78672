import { queryOptions } from '@tanstack/react-query'
import { change, withoutWaiting } from './mutation'
import { api, unwrap } from './client'
import type { components } from './schema'

const keys = { all: ['keys'] } as const
const at = (keyId: string) => ({ params: { path: { keyId } } })

export const all = queryOptions({ queryKey: keys.all, queryFn: ({ signal }) => unwrap(api.GET('/v1/keys', { signal })) })
export const of = (project: string) => queryOptions({ queryKey: [...keys.all, project] as const, queryFn: ({ signal }) => unwrap(api.GET('/v1/keys', { signal, headers: { 'X-Scrip-Project': project } })) })

export const isExpired = (k: components['schemas']['APIKey']) => !!k.revoked_at || (!!k.expires_at && Date.parse(k.expires_at) <= Date.now())

export const create = withoutWaiting((body: components['schemas']['APIKeyCreate']) => unwrap(api.POST('/v1/keys', { body })), 'keys')
export const rotate = (id: string) => withoutWaiting(() => unwrap(api.POST('/v1/keys/{keyId}/rotate', at(id))), 'keys')
export const revoke = (id: string) => change(() => unwrap(api.DELETE('/v1/keys/{keyId}', at(id))), 'keys')
