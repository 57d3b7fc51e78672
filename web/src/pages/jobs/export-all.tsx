import { Button } from '@mantine/core'
import { useNavigate } from '@tanstack/react-router'
import { useRef, useState } from 'react'
import * as exports from '../../api/exports'
import { ActionButton } from '../../confirm'
import { usePermission } from '../../session'
import { useText } from '../../text'
import ReserveCodes from '../approvals/reserve-codes'

/** Exports every page of a list. For codes, it first asks whether to reserve them. */
export function ExportAll({ of, filters, campaign }: { of: NonNullable<exports.Create['exported_object']>; filters: object[]; campaign?: string }) {
  const { t } = useText()
  const may = usePermission()
  const navigate = useNavigate()
  const [confirming, setConfirming] = useState(false)
  const button = useRef<HTMLButtonElement>(null)
  if (!may('exports', 'change')) return null
  const parameters = { ...(filters.length > 0 && { filters: (filters.length > 1 ? filters : filters[0]) as never }), ...(campaign && { campaign_id: campaign }) }
  const toFiles = () => navigate({ to: '/jobs', search: { cursor: '' } })
  if (of !== 'voucher') return <ActionButton label={t.j.exportAll} change={exports.create({ exported_object: of, parameters })} then={toFiles} />
  const close = () => {
    setConfirming(false)
    button.current?.focus()
  }
  return (
    <>
      <Button variant="default" ref={button} onClick={() => setConfirming(true)}>{t.j.exportAll}</Button>
      {confirming && <ReserveCodes list={{ exported_object: of, parameters }} onClose={close} onMade={toFiles} />}
    </>
  )
}
