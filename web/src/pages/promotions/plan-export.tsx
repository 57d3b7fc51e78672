import { Button, Modal } from '@mantine/core'
import { useDisclosure } from '@mantine/hooks'
import { useMutation } from '@tanstack/react-query'
import { useState, type FormEvent } from 'react'
import * as plans from '../../api/promotion-plans'
import { DayInput } from '../../day-input'
import { useFormat } from '../../format'
import { Failed } from '../../parts'
import { saveFile } from '../../save'
import { useText } from '../../text'
import { instantOf } from '../../zone'

/** Downloads the plan with its results, for today's promotions or those of a period. */
export function PlanExport() {
  const { t } = useText()
  const text = t.promotionPlan
  const { zone } = useFormat()
  const [isOpen, dialog] = useDisclosure(false)
  const [from, setFrom] = useState('')
  const [until, setUntil] = useState('')

  const download = useMutation({
    ...plans.exportFile,
    onSuccess: (file) => {
      saveFile('promotions.csv', file)
      dialog.close()
    },
  })

  const isReversed = until !== '' && until < from

  const submit = (e: FormEvent) => {
    e.preventDefault()
    if (isReversed) return

    download.mutate({
      valid_after: instantOf({ date: from, time: '00:00' }, zone) ?? '',
      valid_before: instantOf({ date: until, time: '24:00' }, zone) ?? '',
    })
  }

  return (
    <>
      <Button variant="default" onClick={dialog.open}>
        {text.export}
      </Button>
      <Modal
        opened={isOpen}
        onClose={dialog.close}
        centered
        title={text.export}
        closeButtonProps={{ 'aria-label': t.close }}
      >
        <form className="form" onSubmit={submit}>
          <p>{text.exportHelp}</p>
          <DayInput label={t.desk.from} value={from} onDay={setFrom} />
          <DayInput label={t.desk.until} value={until} error={isReversed ? t.o.endFirst : undefined} onDay={setUntil} />
          {download.error && <Failed error={download.error} />}
          <div className="acts end">
            <Button type="submit" loading={download.isPending}>
              {t.j.download}
            </Button>
          </div>
        </form>
      </Modal>
    </>
  )
}
