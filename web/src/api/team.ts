import { queryOptions } from '@tanstack/react-query'
import { change, withoutWaiting } from './mutation'
import { api, unwrap, type Member } from './client'

const keys = { all: ['team'] } as const
const at = (staffId: string) => ({ params: { path: { staffId } } })

export const all = queryOptions({ queryKey: keys.all, queryFn: ({ signal }) => unwrap(api.GET('/staff/v1/members', { signal })) })

/** Returns a one-time link. */
export const invite = withoutWaiting((body: { email: string; name: string; role: Member['role']; projects?: string[] }) => unwrap(api.POST('/staff/v1/members', { body })), 'team')
export const newLink = (id: string) => withoutWaiting(() => unwrap(api.POST('/staff/v1/members/{staffId}/link', at(id))))
export const disable = (id: string, disabled: boolean) => change(() => unwrap(api.PUT('/staff/v1/members/{staffId}', { ...at(id), body: { disabled } })), 'team', 'requests')
export const setRole = (id: string) => change((body: { role: Member['role'] | undefined; projects: string[] | null }) => unwrap(api.PUT('/staff/v1/members/{staffId}', { ...at(id), body })), 'team', 'requests')
export const remove = (id: string) => change(() => unwrap(api.DELETE('/staff/v1/members/{staffId}', at(id))), 'team', 'requests')
