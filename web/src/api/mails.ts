import { queryOptions } from '@tanstack/react-query'
import { change } from './mutation'
import { api, unwrap } from './client'

const keys = { queue: ['mails'], texts: ['mail-texts'] } as const
const at = (textId: string) => ({ params: { path: { textId } } })

/** Queued and failed emails. */
export const queue = queryOptions({ queryKey: keys.queue, queryFn: ({ signal }) => unwrap(api.GET('/staff/v1/mails', { signal })), refetchInterval: 5000 })
export const texts = queryOptions({ queryKey: keys.texts, queryFn: ({ signal }) => unwrap(api.GET('/staff/v1/mail-texts', { signal })) })

export const remove = (mailId: string) => change(() => unwrap(api.DELETE('/staff/v1/mails/{mailId}', { params: { path: { mailId } } })), 'mails')
export const write = change(({ id, ...body }: { id: string; subject: string; body: string }) => unwrap(api.PUT('/staff/v1/mail-texts/{textId}', { ...at(id), body })), 'mail-texts')
/** Restores the default template. */
export const reset = (id: string) => change(() => unwrap(api.DELETE('/staff/v1/mail-texts/{textId}', at(id))), 'mail-texts')
