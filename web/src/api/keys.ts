import { queryOptions } from '@tanstack/react-query'
import { change, atOnce } from './change'
import { api, ask } from './client'
import type { components } from './schema'

const keys = { all: ['keys'] } as const
const at = (keyId: string) => ({ params: { path: { keyId } } })

/** The keys of programs. */
export const all = queryOptions({ queryKey: keys.all, queryFn: ({ signal }) => ask(api.GET('/v1/keys', { signal })) })
export const of = (project: string) => queryOptions({ queryKey: [...keys.all, project] as const, queryFn: ({ signal }) => ask(api.GET('/v1/keys', { signal, headers: { 'X-Scrip-Project': project } })) })

export const hasEnded = (k: components['schemas']['APIKey']) => !!k.revoked_at || (!!k.expires_at && Date.parse(k.expires_at) <= Date.now())

export const make = atOnce((body: components['schemas']['APIKeyCreate']) => ask(api.POST('/v1/keys', { body })), 'keys')
export const rotate = (id: string) => atOnce(() => ask(api.POST('/v1/keys/{keyId}/rotate', at(id))), 'keys')
export const revoke = (id: string) => change(() => ask(api.DELETE('/v1/keys/{keyId}', at(id))), 'keys')
