import { Button, Modal, TextInput } from '@mantine/core'
import { useDisclosure } from '@mantine/hooks'
import { useMutation } from '@tanstack/react-query'
import { useState, type FormEvent } from 'react'
import type { Voucher } from '../../api/client'
import { withAnnouncement } from '../../api/mutation'
import * as programs from '../../api/programs'
import { Failed } from '../../parts'
import { useText } from '../../text'
import { Choice } from '../offers/fields'
import { readCount } from '../../offer-form/form'
import '../offers/offers.css'
import { ReasonInput } from '../support/reason-input'

/** Adds points to a loyalty card, or deducts them. */
export function AdjustPoints({ card }: { card: Voucher }) {
  const { t } = useText()
  const [opened, dialog] = useDisclosure(false)

  return (
    <>
      <Button onClick={dialog.open}>{t.programs.adjustPoints}</Button>
      <Modal
        opened={opened}
        onClose={dialog.close}
        title={t.programs.adjustPoints}
        closeButtonProps={{ 'aria-label': t.close }}
      >
        <AdjustmentForm card={card} close={dialog.close} />
      </Modal>
    </>
  )
}

function AdjustmentForm({ card, close }: { card: Voucher; close: () => void }) {
  const { t } = useText()
  const [direction, setDirection] = useState<'add' | 'deduct'>('add')
  const [typed, setTyped] = useState('')
  const [reason, setReason] = useState('')
  const [problem, setProblem] = useState<string>()

  const balance = card.loyalty_card?.balance ?? 0
  const describeBalance = (points: number) => t.programs.balanceIs(t.desk.points(points))

  // One key per dialog: if a response is lost, not even an edited retry can apply twice.
  const [key] = useState(() => crypto.randomUUID())
  const adjust = useMutation({
    ...withAnnouncement(programs.adjustPoints(card.id), (result) => describeBalance(result.balance)),
    onSuccess: close,
  })

  const submit = (e: FormEvent) => {
    e.preventDefault()

    const points = readCount(typed)
    if (!points) return setProblem(t.wizard.badQuantity)
    if (direction === 'deduct' && points > balance) return setProblem(t.programs.exceedsBalance)

    adjust.mutate({ key, reason, points: direction === 'add' ? points : -points })
  }

  const labels = { add: t.programs.addPoints, deduct: t.programs.deductPoints }
  const directions = (['add', 'deduct'] as const).map((value) => ({ value, label: labels[value] }))

  return (
    <form className="form" onSubmit={submit} onChange={() => setProblem(undefined)}>
      <Choice label={t.programs.adjustment} value={direction} options={directions} onChange={setDirection} />
      <TextInput
        label={t.programs.points}
        description={describeBalance(balance)}
        value={typed}
        error={problem}
        inputMode="numeric"
        autoComplete="off"
        required
        data-autofocus
        onChange={(e) => setTyped(e.currentTarget.value)}
      />
      <ReasonInput value={reason} onChange={(e) => setReason(e.currentTarget.value)} />

      {adjust.error && <Failed error={adjust.error} />}
      <div className="acts end">
        <Button variant="default" onClick={close}>
          {t.cancel}
        </Button>
        <Button type="submit" loading={adjust.isPending}>
          {labels[direction]}
        </Button>
      </div>
    </form>
  )
}
