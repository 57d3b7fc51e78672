import { queryOptions } from '@tanstack/react-query'
import { change, atOnce } from './change'
import { api, ask, type Member } from './client'

const keys = { all: ['team'] } as const
const at = (staffId: string) => ({ params: { path: { staffId } } })

export const all = queryOptions({ queryKey: keys.all, queryFn: ({ signal }) => ask(api.GET('/staff/v1/members', { signal })) })

/** Answers with the link that opens once. */
export const invite = atOnce((body: { email: string; name: string; role: Member['role'] }) => ask(api.POST('/staff/v1/members', { body })), 'team')
export const newLink = (id: string) => atOnce(() => ask(api.POST('/staff/v1/members/{staffId}/link', at(id))))
export const disable = (id: string, disabled: boolean) => change(() => ask(api.PUT('/staff/v1/members/{staffId}', { ...at(id), body: { disabled } })), 'team', 'requests')
export const giveRole = (id: string) => change((role: Member['role'] | undefined) => ask(api.PUT('/staff/v1/members/{staffId}', { ...at(id), body: { role } })), 'team', 'requests')
export const remove = (id: string) => change(() => ask(api.DELETE('/staff/v1/members/{staffId}', at(id))), 'team', 'requests')
