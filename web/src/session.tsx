import { useQuery } from '@tanstack/react-query'
import { createContext, useContext } from 'react'
import type { Session } from './api/client'
import * as imports from './api/imports'
import * as projects from './api/projects'

export const SessionContext = createContext<Session | undefined>(undefined)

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
