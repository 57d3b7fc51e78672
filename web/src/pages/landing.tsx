import { useQuery } from '@tanstack/react-query'
import { useNavigate } from '@tanstack/react-router'
import { useLayoutEffect } from 'react'
import { root } from '../api/client'
import * as projects from '../api/projects'
import { usePermission } from '../session'

/**
 * Redirects to the role's start page, or the POS for cashiers. Avoids <Navigate>, which redirects
 * on every render, even after the user has moved on.
 */
export function Landing() {
  const may = usePermission()
  const navigate = useNavigate()
  const to = may('offers') ? '/home' : may('redeem', 'change') ? 'till' : may('try') ? '/try' : '/account'
  useLayoutEffect(() => {
    if (to === 'till') location.replace(new URL('till/', root))
    else void navigate({ to, replace: true })
  }, [to, navigate])
  return null
}

/** Follows a user's first sign-in. It leads to the setup of a project without data, if they may change it. */
export function FirstLanding() {
  const mayChange = usePermission()('project', 'change')
  const navigate = useNavigate()
  const project = useQuery(projects.current)

  const needsSetup = mayChange && project.data?.empty === true
  useLayoutEffect(() => {
    if (needsSetup) void navigate({ to: '/setup', replace: true })
  }, [needsSetup, navigate])

  const isUndecided = mayChange && project.isPending

  return needsSetup || isUndecided ? null : <Landing />
}
