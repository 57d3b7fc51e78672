import { queryOptions, useQuery, useQueryClient } from '@tanstack/react-query'
import { useEffect } from 'react'
import { change, question, replace, atOnce, type Key } from './change'
import { api, ask } from './client'

const keys = {
  current: ['session'] as Key,
  all: ['sessions'] as Key,
  link: (token: string): Key => ['links', token],
  entered: (code: string): Key => ['provider', code],
}

/** Who has signed in. */
export const current = queryOptions({ queryKey: keys.current, queryFn: ({ signal }) => ask(api.GET('/staff/v1/session', { signal })), staleTime: 60_000 })

/** Where somebody has signed in. */
export const all = queryOptions({ queryKey: keys.all, queryFn: ({ signal }) => ask(api.GET('/staff/v1/sessions', { signal })) })

/** For whom a link is that sets a password. */
export const link = (token: string) => queryOptions({ queryKey: keys.link(token), queryFn: ({ signal }) => ask(api.POST('/staff/v1/links', { signal, body: { token } })), retry: false, staleTime: Infinity })

/** Signs in with what an identity provider has said, which opens once: who leaves the page does not end it. */
export function useEntered(code: string, state: string) {
  const queries = useQueryClient()
  const { data, error } = useQuery({ queryKey: keys.entered(code), queryFn: () => ask(api.POST('/staff/v1/provider/session', { body: { code, state } })), enabled: code !== '', retry: false, staleTime: Infinity })
  useEffect(() => {
    if (!data) return
    queries.setQueryData(keys.current, data)
    void queries.invalidateQueries({ queryKey: keys.current })
  }, [data, queries])
  return { session: data, error }
}

export const toProvider = question(() => ask(api.POST('/staff/v1/provider')))
// The answer to a sign-in lacks what is left of the day's goodwill, so the session is read anew.
export const enter = replace(keys.current, (body: { email: string; password: string; code: string }) => ask(api.POST('/staff/v1/session', { body })), 'session')
export const enterByLink = replace(keys.current, (body: { token: string; email: string; name: string; password: string; code: string }) => ask(api.POST('/staff/v1/links', { body })), 'session')
export const forgotten = question((email: string) => ask(api.POST('/staff/v1/resets', { body: { email } })))
export const leave = () => ask(api.DELETE('/staff/v1/session'))
export const end = (sessionId: string) => change(() => ask(api.DELETE('/staff/v1/sessions/{sessionId}', { params: { path: { sessionId } } })), 'sessions')

/** The server keeps it for her mails. */
export const speaks = question((language: string) => ask(api.PUT('/staff/v1/language', { body: { language } })))

export const changePassword = change((body: { current: string; password: string }) => ask(api.PUT('/staff/v1/password', { body })))
export const beginSecondFactor = change((body: { password: string; remove: boolean }) => ask(api.POST('/staff/v1/second-factor', { body })), 'session')
/** Answers with the codes for who loses the device. */
export const confirmSecondFactor = atOnce((body: { secret: string; code: string; password: string }) => ask(api.PUT('/staff/v1/second-factor', { body })), 'session')
