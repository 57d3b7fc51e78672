import { queryOptions } from '@tanstack/react-query'
import { api, unwrap } from './client'
import type { components } from './schema'

const keys = { all: ['nodes'] } as const

export const all = queryOptions({ queryKey: keys.all, queryFn: ({ signal }) => unwrap(api.GET('/staff/v1/nodes', { signal })), refetchInterval: 5000 })

export const isUnhealthy = (n: components['schemas']['Node']) => !n.reached || !n.ready || Boolean(n.refuses) || Boolean(n.disk_low)
