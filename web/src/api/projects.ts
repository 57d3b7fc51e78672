import { queryOptions } from '@tanstack/react-query'
import { replace, withoutWaiting } from './mutation'
import { api, unwrap } from './client'
import type { components } from './schema'

const keys = { current: ['project'], all: ['projects'] } as const

export const current = queryOptions({ queryKey: keys.current, queryFn: ({ signal }) => unwrap(api.GET('/v1/project', { signal })), staleTime: 300_000 })
export const all = queryOptions({ queryKey: keys.all, queryFn: ({ signal }) => unwrap(api.GET('/management/v1/projects', { signal })) })

export const save = replace(keys.current, (body: components['schemas']['ProjectUpdate']) => unwrap(api.PUT('/v1/project', { body })), 'projects')
/** Returns the project's first API key. */
export const create = withoutWaiting((body: components['schemas']['ManagedProjectPut']) => unwrap(api.POST('/management/v1/projects', { body })), 'projects')
