import { useNavigate, useSearch } from '@tanstack/react-router'
import { useEffect, useState } from 'react'

/**
 * The step that the wizard shows: that of the address, or furthest if that is an earlier one. This is decided once, when somebody comes to
 * the address. Answers must not decide it again: the first key of 3000 or of WINTER is a whole answer, and would end its step.
 *
 * The address is then made to name this step and the draft, so that a reload and a link lead to the same.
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
