import { queryOptions } from '@tanstack/react-query'
import { change, withoutWaiting, type Key } from './mutation'
import { api, unwrap } from './client'

const keys = {
  of: (project: string): Key => ['webhooks', project],
  sent: (project: string, hook: string): Key => ['webhooks', project, 'sent', hook],
}
const at = (projectId: string, webhookId: string) => ({ params: { path: { projectId, webhookId } } })

export const of = (projectId: string) => queryOptions({ queryKey: keys.of(projectId), queryFn: ({ signal }) => unwrap(api.GET('/management/v1/projects/{projectId}/webhooks', { signal, params: { path: { projectId } } })), refetchInterval: 5000 })
/** Recent deliveries and their responses. */
export const deliveries = (project: string, id: string) => queryOptions({ queryKey: keys.sent(project, id), queryFn: ({ signal }) => unwrap(api.GET('/management/v1/projects/{projectId}/webhooks/{webhookId}/deliveries', { signal, ...at(project, id) })), refetchInterval: 5000 })

export type Fields = { target_url: string; events: string[]; max_concurrency: number }

/** Returns the signing secret. */
export const create = (projectId: string) => withoutWaiting((body: Fields) => unwrap(api.POST('/management/v1/projects/{projectId}/webhooks', { params: { path: { projectId } }, body })), 'webhooks')
/** Returns the new secret. The old one also signs for the given number of hours. */
export const newSecret = (project: string, id: string) => withoutWaiting((hours: number) => unwrap(api.PUT('/management/v1/projects/{projectId}/webhooks/{webhookId}', { ...at(project, id), body: { new_secret: true, old_secret_hours: hours } })), 'webhooks')
export const update = (project: string, id: string) => change((body: Partial<Fields>) => unwrap(api.PUT('/management/v1/projects/{projectId}/webhooks/{webhookId}', { ...at(project, id), body })), 'webhooks')
export const setEnabled = (project: string, id: string, active: boolean) => change(() => unwrap(api.PUT('/management/v1/projects/{projectId}/webhooks/{webhookId}', { ...at(project, id), body: { active } })), 'webhooks')
export const remove = (project: string, id: string) => change(() => unwrap(api.DELETE('/management/v1/projects/{projectId}/webhooks/{webhookId}', at(project, id))), 'webhooks')
export const redeliver = (projectId: string, webhookId: string, eventId: string) => change(() => unwrap(api.POST('/management/v1/projects/{projectId}/webhooks/{webhookId}/deliveries/{eventId}', { params: { path: { projectId, webhookId, eventId } } })), 'webhooks')
