import { Button } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { lazy, useState } from 'react'
import * as campaigns from '../../api/campaigns'
import { LazyBoundary } from '../../lazy-boundary'
import { usePermission } from '../../session'
import { useText } from '../../text'

const GenerateCodes = lazy(() => import('../jobs/generate-codes'))

/** Adds codes to a campaign. Users who cannot create cards see who can. */
export function AddCodes({ campaign }: { campaign: string }) {
  const { t } = useText()
  const may = usePermission()
  const [open, setOpen] = useState(false)
  const c = useQuery({ ...campaigns.one(campaign), enabled: may('offers', 'change') }).data
  if (!may('offers', 'change') || !c?.voucher) return null
  if ((c.voucher.gift ?? c.voucher.loyalty_card) && !may('balances', 'change')) return <span className="dim">{t.j.more.cardsByAdmins}</span>
  return (
    <>
      <Button variant="default" onClick={() => setOpen(true)}>{t.j.more.button}</Button>
      {open && <LazyBoundary><GenerateCodes campaign={c} onClose={() => setOpen(false)} /></LazyBoundary>}
    </>
  )
}
