import { queryOptions } from '@tanstack/react-query'
import { change, type Key } from './mutation'
import { api, unwrap } from './client'

const keys = { of: (project: string): Key => ['filters', project] }

/** The named filters of all lists of a project. */
export const of = (project: string) => queryOptions({ queryKey: keys.of(project), queryFn: ({ signal }) => unwrap(api.GET('/staff/v1/filters', { signal, params: { query: project ? { project } : {} } })), staleTime: 60_000 })

export const save = change((body: { project: string; name: string; list: string; query: string; shared: boolean }) => unwrap(api.PUT('/staff/v1/filters', { body })), 'filters')
export const forget = change((filterId: string) => unwrap(api.DELETE('/staff/v1/filters/{filterId}', { params: { path: { filterId } } })), 'filters')
