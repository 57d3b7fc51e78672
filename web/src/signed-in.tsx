import { useMutation, useQuery } from '@tanstack/react-query'
import { useEffect, useRef, type ReactNode } from 'react'
import { RequestError } from './api/client'
import { pollInterval } from './api/overview'
import * as projects from './api/projects'
import * as session from './api/session'
import { SignIn } from './pages/sign-in'
import { Failed } from './parts'
import { SessionContext, useSession } from './session'
import { useText } from './text'

/** Renders children when signed in, and otherwise the sign-in form. */
export function SignedIn({ children }: { children: ReactNode }): ReactNode {
  const { data, error, refetch } = useQuery(session.current)

  const isSignedOut = error instanceof RequestError && error.status === 401
  if (isSignedOut) return <SignIn sessionExpired={data !== undefined} />

  if (error && !data) {
    return (
      <main className="door">
        <Failed error={error} again={() => void refetch()} />
      </main>
    )
  }

  if (!data) return null

  return (
    <SessionContext value={data}>
      <SyncLanguage key={data.member.id} />
      <FollowsProject />
      {children}
    </SessionContext>
  )
}

/** Another user may change the time zone while the console is open. */
function FollowsProject(): null {
  useQuery({ ...projects.current, refetchInterval: pollInterval, refetchOnWindowFocus: 'always' })

  return null
}

/**
 * Saves the user's language on load and on change. A later choice in another browser is not
 * overwritten until a reload.
 */
function SyncLanguage(): ReactNode {
  const { t, language } = useText()
  const savedLanguage = useRef(useSession().member.language)

  // The scope serializes saves, so the last choice wins.
  const { mutate, error } = useMutation({ ...session.saveLanguage, scope: { id: 'language' }, retry: 2 })

  useEffect(() => {
    if (savedLanguage.current !== language) mutate(language)
    savedLanguage.current = language
  }, [language, mutate])

  return error && <Failed error={error} kept={t.mailsStay} again={() => mutate(language)} />
}
