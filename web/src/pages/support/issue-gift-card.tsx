import { Button, CopyButton, Modal, TextInput } from '@mantine/core'
import { useMutation } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { useState, type FormEvent } from 'react'
import type { Voucher } from '../../api/client'
import { issue } from '../../api/gift-cards'
import { DayInput } from '../../day-input'
import { useFormat } from '../../format'
import { Failed, Note } from '../../parts'
import { useText } from '../../text'
import { UnitInput } from '../../unit-input'
import { instantOf } from '../../zone'
import { Choice, useFocusInvalid } from '../offers/fields'

const origins = ['SOLD', 'GIVEN_AWAY'] as const

export function IssueGiftCard() {
  const { t } = useText()
  const [open, setOpen] = useState(false)
  return (
    <>
      <Button onClick={() => setOpen(true)}>{t.wizard.issueCard}</Button>
      <Modal opened={open} onClose={() => setOpen(false)} centered title={t.wizard.issueCard} closeButtonProps={{ 'aria-label': t.close }}>
        <IssueForm close={() => setOpen(false)} />
      </Modal>
    </>
  )
}

function IssueForm({ close }: { close: () => void }) {
  const { t } = useText()
  const f = useFormat()
  const w = t.wizard
  const [key] = useState(() => crypto.randomUUID()) // shared by all attempts, so a retry cannot issue a second card
  const [value, setValue] = useState('')
  const [origin, setOrigin] = useState<(typeof origins)[number]>('SOLD')
  const [date, setDate] = useState('')
  const [errors, setErrors] = useState<{ value?: string; date?: string }>({})
  const form = useFocusInvalid(errors)
  const create = useMutation(issue(key))
  const submit = (e: FormEvent<HTMLFormElement>) => {
    e.preventDefault()
    const amount = f.amount(value)
    const expires = date && instantOf({ date, time: '24:00' }, f.zone)
    if (!amount) return setErrors({ value: f.notMoney(value, t.o.badMoney, t.otherMoney) })
    if (expires === undefined || e.currentTarget.querySelector('[type=date]:invalid')) return setErrors({ date: t.halfDay })
    if (Date.parse(expires) <= Date.now()) return setErrors({ date: t.o.endPast })
    setErrors({})
    create.mutate({ type: 'GIFT_VOUCHER', gift: { amount, origin }, redemption: { quantity: null }, ...(expires && { expiration_date: expires }) })
  }
  if (create.data) return <Issued card={create.data} />
  return (
    <form ref={form} className="form" noValidate onSubmit={submit} onChange={() => setErrors({})}>
      <UnitInput label={w.initialValue} unit={f.currency} inputMode="decimal" autoComplete="off" data-autofocus value={value} error={errors.value} onChange={(e) => setValue(e.currentTarget.value)} />
      <Choice label={w.origin} value={origin} onChange={setOrigin} options={origins.map((one) => ({ value: one, label: w.origins[one] }))} />
      <DayInput label={w.expires} value={date} error={errors.date} min="1000-01-01" onDay={setDate} />
      {create.error && <Failed error={create.error} />}
      <div className="acts end">
        <Button variant="default" onClick={close}>{t.cancel}</Button>
        <Button type="submit" loading={create.isPending}>{w.issueCard}</Button>
      </div>
    </form>
  )
}

function Issued({ card }: { card: Voucher }) {
  const { t } = useText()
  const f = useFormat()
  return (
    <div className="form">
      <Note tone="ok">{t.wizard.cardIssued(f.money(card.gift?.amount, card.gift?.currency))}</Note>
      <div className="copied">
        <TextInput label={t.code} value={card.code} readOnly autoFocus onFocus={(e) => e.currentTarget.select()} classNames={{ input: 'mono' }} />
        <CopyButton value={card.code}>{({ copied, copy }) => <Button variant="default" onClick={copy}>{copied ? t.copied : t.copy}</Button>}</CopyButton>
      </div>
      <div className="acts end"><Button renderRoot={(props) => <Link to="/codes/$id" params={{ id: card.id }} {...props} />}>{t.wizard.viewCard}</Button></div>
    </div>
  )
}
