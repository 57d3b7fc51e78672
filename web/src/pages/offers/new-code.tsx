import { Button } from '@mantine/core'
import { lazy, Suspense, useState } from 'react'
import { useMay } from '../../session'
import { useText } from '../../text'

const Dialog = lazy(() => import('./new-code-dialog'))

/** The short way to one code for everybody. */
export function NewCode({ filled }: { filled?: boolean }) {
  const { t } = useText()
  const may = useMay()
  const [open, setOpen] = useState(false)
  if (!may('offers', 'change')) return null
  return (
    <>
      <Button variant={filled ? 'filled' : 'default'} onClick={() => setOpen(true)}>{t.plan.newCode}</Button>
      {open && <Suspense><Dialog close={() => setOpen(false)} /></Suspense>}
    </>
  )
}
