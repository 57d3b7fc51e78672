import { useNavigate } from '@tanstack/react-router'
import { useLayoutEffect } from 'react'
import { root } from '../api/client'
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
