import { queryOptions } from '@tanstack/react-query'
import { change, type Key } from './mutation'
import { api, unwrap } from './client'

const keys = { of: (project: string): Key => ['sources', project], letters: (project: string, source: string): Key => ['sources', project, source] }
const at = (projectId: string, sourceId: string) => ({ params: { path: { projectId, sourceId } } })
const deadLetterAt = (projectId: string, sourceId: string, deadLetterId: string) => ({ params: { path: { projectId, sourceId, deadLetterId } } })

export const of = (projectId: string) => queryOptions({ queryKey: keys.of(projectId), queryFn: ({ signal }) => unwrap(api.GET('/management/v1/projects/{projectId}/sources', { signal, params: { path: { projectId } } })), refetchInterval: 5000 })
export const deadLetters = (project: string, id: string) => queryOptions({ queryKey: keys.letters(project, id), queryFn: ({ signal }) => unwrap(api.GET('/management/v1/projects/{projectId}/sources/{sourceId}/dead-letters', { signal, ...at(project, id) })) })

export const setEnabled = (project: string, id: string, active: boolean) => change(() => unwrap(api.PUT('/management/v1/projects/{projectId}/sources/{sourceId}', { ...at(project, id), body: { active } })), 'sources')
export const remove = (project: string, id: string) => change(() => unwrap(api.DELETE('/management/v1/projects/{projectId}/sources/{sourceId}', at(project, id))), 'sources')
export const retry = (project: string, source: string, id: string) => change(() => unwrap(api.POST('/management/v1/projects/{projectId}/sources/{sourceId}/dead-letters/{deadLetterId}/retry', deadLetterAt(project, source, id))), 'sources')
export const drop = (project: string, source: string, id: string) => change(() => unwrap(api.DELETE('/management/v1/projects/{projectId}/sources/{sourceId}/dead-letters/{deadLetterId}', deadLetterAt(project, source, id))), 'sources')
