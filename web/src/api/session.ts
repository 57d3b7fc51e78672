import { queryOptions, useQuery, useQueryClient } from '@tanstack/react-query'
import { useEffect } from 'react'
import { change, readOnly, replace, withoutWaiting, type Key } from './mutation'
import { api, unwrap } from './client'

const keys = {
  current: ['session'] as Key,
  all: ['sessions'] as Key,
  link: (token: string): Key => ['links', token],
  entered: (code: string): Key => ['provider', code],
}

export const current = queryOptions({ queryKey: keys.current, queryFn: ({ signal }) => unwrap(api.GET('/staff/v1/session', { signal })), staleTime: 60_000 })

/** The user's active sessions. */
export const all = queryOptions({ queryKey: keys.all, queryFn: ({ signal }) => unwrap(api.GET('/staff/v1/sessions', { signal })) })

/** The recipient of a password link. */
export const link = (token: string) => queryOptions({ queryKey: keys.link(token), queryFn: ({ signal }) => unwrap(api.POST('/staff/v1/links', { signal, body: { token } })), retry: false, staleTime: Infinity })

/** Redeems a single-use authorization code. Leaving the page does not cancel the request. */
export function useSSOCallback(code: string, state: string) {
  const queries = useQueryClient()
  const { data, error } = useQuery({ queryKey: keys.entered(code), queryFn: () => unwrap(api.POST('/staff/v1/provider/session', { body: { code, state } })), enabled: code !== '', retry: false, staleTime: Infinity })
  useEffect(() => {
    if (!data) return
    queries.setQueryData(keys.current, data)
    void queries.invalidateQueries({ queryKey: keys.current })
  }, [data, queries])
  return { session: data, error }
}

export const toProvider = readOnly(() => unwrap(api.POST('/staff/v1/provider')))
// The sign-in response lacks the remaining store credit allowance, so the session is refetched.
export const signIn = replace(keys.current, (body: { email: string; password: string; code: string }) => unwrap(api.POST('/staff/v1/session', { body })), 'session')
export const signInByLink = replace(keys.current, (body: { token: string; email: string; name: string; password: string; code: string }) => unwrap(api.POST('/staff/v1/links', { body })), 'session')
export const requestPasswordReset = readOnly((email: string) => unwrap(api.POST('/staff/v1/resets', { body: { email } })))
export const signOut = () => unwrap(api.DELETE('/staff/v1/session'))
export const revoke = (sessionId: string) => change(() => unwrap(api.DELETE('/staff/v1/sessions/{sessionId}', { params: { path: { sessionId } } })), 'sessions')

/** Sets the language of the user's emails. */
export const saveLanguage = readOnly((language: string) => unwrap(api.PUT('/staff/v1/language', { body: { language } })))

export const changePassword = change((body: { current: string; password: string }) => unwrap(api.PUT('/staff/v1/password', { body })))
export const beginSecondFactor = change((body: { password: string; remove: boolean }) => unwrap(api.POST('/staff/v1/second-factor', { body })), 'session')
/** Returns the backup codes. */
export const confirmSecondFactor = withoutWaiting((body: { secret: string; code: string; password: string }) => unwrap(api.PUT('/staff/v1/second-factor', { body })), 'session')
