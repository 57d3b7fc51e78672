import { queryOptions } from '@tanstack/react-query'
import { replace, type Key } from './mutation'
import { api, unwrap } from './client'
import type { components } from './schema'

const key: Key = ['automations']

export const all = queryOptions({ queryKey: key, queryFn: ({ signal }) => unwrap(api.GET('/v1/automations', { signal })) })
export const save = replace(key, (body: components['schemas']['AutomationsUpdate']) => unwrap(api.PUT('/v1/automations', { body })))
