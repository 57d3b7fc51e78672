import { queryOptions } from '@tanstack/react-query'
import { change } from './mutation'
import { api, unwrap } from './client'

const keys = { all: ['guessers'] } as const

export const all = queryOptions({ queryKey: keys.all, queryFn: ({ signal }) => unwrap(api.GET('/v1/guessers', { signal })), refetchInterval: 5000 })

export const unblock = (guesserId: string) => change(() => unwrap(api.DELETE('/v1/guessers/{guesserId}', { params: { path: { guesserId } } })), 'guessers')
