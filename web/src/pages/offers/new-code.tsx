import { Button } from '@mantine/core'
import { lazy, useState } from 'react'
import { LazyBoundary } from '../../lazy-boundary'
import { usePermission } from '../../session'
import { useText } from '../../text'

const Dialog = lazy(() => import('./new-code-dialog'))

/** A shortcut for creating a shared code. */
export function NewCode({ filled }: { filled?: boolean }) {
  const { t } = useText()
  const may = usePermission()
  const [open, setOpen] = useState(false)
  if (!may('offers', 'change')) return null
  return (
    <>
      <Button variant={filled ? 'filled' : 'default'} onClick={() => setOpen(true)}>{t.plan.newCode}</Button>
      {open && <LazyBoundary><Dialog close={() => setOpen(false)} /></LazyBoundary>}
    </>
  )
}
