import { useNavigate, useSearch } from '@tanstack/react-router'
import { useEffect, useState } from 'react'

/**
 * Returns the step in the URL, capped at furthest. It is computed once per navigation; otherwise
 * the first keystroke in a field could complete the step and advance. The URL is then updated with
 * the step and draft, so reloads and links work.
 */
export function useStep(furthest: number, draft: string | undefined): number {
  const params = useSearch({ from: '/in/campaigns/new' })
  const navigate = useNavigate({ from: '/campaigns/new' })
  const arrive = () => {
    const at = Math.min(params.step, furthest)
    const search = draft ? { step: at, draft, from: '' } : { ...params, step: at }
    return { asked: params.step, at, better: search.step !== params.step || search.draft !== params.draft ? search : undefined }
  }
  const [came, setCame] = useState(arrive)
  if (came.asked !== params.step) setCame(arrive())
  useEffect(() => {
    if (came.better) void navigate({ search: came.better, replace: true, resetScroll: false })
  }, [came, navigate])
  return came.at
}
