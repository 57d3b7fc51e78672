import { useNavigate, useSearch } from '@tanstack/react-router'
import { useEffect, useState } from 'react'

/**
 * Returns the step in the URL, capped at furthest. It is computed once per navigation; otherwise
 * the first keystroke in a field could complete the step and advance. The URL is then updated with
 * the step and draft, so reloads and links work.
 */
export function useStep(furthest: number, draft: string | undefined): number {
  const asked = useSearch({ from: '/in/campaigns/new' })
  const navigate = useNavigate({ from: '/campaigns/new' })
  const arrive = () => {
    const at = Math.min(asked.step, furthest)
    const search = draft ? { step: at, draft, from: '' } : { ...asked, step: at }
    return { asked: asked.step, at, better: search.step !== asked.step || search.draft !== asked.draft ? search : undefined }
  }
  const [came, setCame] = useState(arrive)
  if (came.asked !== asked.step) setCame(arrive())
  useEffect(() => {
    if (came.better) void navigate({ search: came.better, replace: true, resetScroll: false })
  }, [came, navigate])
  return came.at
}
