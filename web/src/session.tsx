import { useMutation, useQuery } from '@tanstack/react-query'
import { createContext, useContext, useEffect, useRef, type ReactNode } from 'react'
import { RequestError, type Session } from './api/client'
import * as imports from './api/imports'
import { pollInterval } from './api/overview'
import * as projects from './api/projects'
import * as session from './api/session'
import { Failed } from './parts'
import { SignIn } from './pages/sign-in'
import { useText } from './text'

const SessionContext = createContext<Session | undefined>(undefined)

/** Returns the session. It must be called inside SignedIn. */
export function useSession(): Session {
  const session = useContext(SessionContext)
  if (!session) throw new Error('useSession must be called inside SignedIn')
  return session
}

/** Permission levels; each includes the previous one. */
const levels = ['none', 'own', 'read', 'change']

/** Returns a function that checks the user's permission in an area. */
export function usePermission() {
  const { rights } = useSession()
  return (area: string, right: 'own' | 'read' | 'change' = 'read') => levels.indexOf(rights[area] ?? 'none') >= levels.indexOf(right)
}

/** Returns the types of files that the user may import. */
export function useImportable(): imports.List[] {
  const may = usePermission()

  return imports.lists.filter((list) => may(imports.areas[list], 'change'))
}

export function useProject() {
  const signedIn = useContext(SessionContext) !== undefined
  return useQuery({ ...projects.current, enabled: signedIn }).data
}

/** Renders children when signed in, and otherwise the sign-in form. */
export function SignedIn({ children }: { children: ReactNode }) {
  const { data, error, refetch } = useQuery(session.current)
  if (error instanceof RequestError && error.status === 401) return <SignIn sessionExpired={data !== undefined} />
  if (error && !data) return <main className="door"><Failed error={error} again={() => void refetch()} /></main>
  if (!data) return null
  return <SessionContext value={data}><SyncLanguage key={data.member.id} /><FollowsProject />{children}</SessionContext>
}

/** Another user may change the time zone while the console is open. */
function FollowsProject() {
  useQuery({ ...projects.current, refetchInterval: pollInterval, refetchOnWindowFocus: 'always' })
  return null
}

/**
 * Saves the user's language on load and on change. A later choice in another browser is not
 * overwritten until a reload.
 */
function SyncLanguage() {
  const { t, language } = useText()
  const savedLanguage = useRef(useSession().member.language)
  const { mutate, error } = useMutation({ ...session.saveLanguage, scope: { id: 'language' }, retry: 2 }) // serialized, so the last choice wins
  useEffect(() => {
    if (savedLanguage.current !== language) mutate(language)
    savedLanguage.current = language
  }, [language, mutate])
  return error && <Failed error={error} kept={t.mailsStay} again={() => mutate(language)} />
}
