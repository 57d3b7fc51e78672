import { useNavigate } from '@tanstack/react-router'
import { useLayoutEffect } from 'react'
import { root } from '../api/client'
import { usePermission } from '../session'

/**
 * The first page of somebody is one that her role shows. Shop staff work at the till, which is a page of its own.
 * She is led there once: the router's Navigate does it at each render, also when she has chosen another page meanwhile.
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
