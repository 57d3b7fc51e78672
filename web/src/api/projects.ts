import { queryOptions } from '@tanstack/react-query'
import { replace, atOnce } from './change'
import { api, ask } from './client'
import type { components } from './schema'

const keys = { current: ['project'], all: ['projects'] } as const

/** The project that somebody works in. */
export const current = queryOptions({ queryKey: keys.current, queryFn: ({ signal }) => ask(api.GET('/v1/project', { signal })), staleTime: 300_000 })
export const all = queryOptions({ queryKey: keys.all, queryFn: ({ signal }) => ask(api.GET('/management/v1/projects', { signal })) })

export const save = replace(keys.current, (body: components['schemas']['ProjectUpdate']) => ask(api.PUT('/v1/project', { body })), 'projects')
/** Answers with the first key. */
export const make = atOnce((body: components['schemas']['ManagedProjectPut']) => ask(api.POST('/management/v1/projects', { body })), 'projects')
