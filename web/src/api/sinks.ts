import { queryOptions } from '@tanstack/react-query'
import { change, withoutWaiting, type Key } from './mutation'
import { api, unwrap } from './client'
import type { components } from './schema'

const keys = { of: (project: string): Key => ['sinks', project] }
const at = (projectId: string, sinkId: string) => ({ params: { path: { projectId, sinkId } } })

export const of = (projectId: string) => queryOptions({ queryKey: keys.of(projectId), queryFn: ({ signal }) => unwrap(api.GET('/management/v1/projects/{projectId}/sinks', { signal, params: { path: { projectId } } })), refetchInterval: 5000 })

export const create = (projectId: string) => withoutWaiting((body: components['schemas']['SinkPut']) => unwrap(api.POST('/management/v1/projects/{projectId}/sinks', { params: { path: { projectId } }, body })), 'sinks')
export const setEnabled = (project: string, id: string, active: boolean) => change(() => unwrap(api.PUT('/management/v1/projects/{projectId}/sinks/{sinkId}', { ...at(project, id), body: { active } })), 'sinks')
export const remove = (project: string, id: string) => change(() => unwrap(api.DELETE('/management/v1/projects/{projectId}/sinks/{sinkId}', at(project, id))), 'sinks')
export const replay = (project: string, id: string) => change((from: string) => unwrap(api.POST('/management/v1/projects/{projectId}/sinks/{sinkId}/replay', { ...at(project, id), body: { from } })), 'sinks')
