import { Button, Modal, TextInput } from '@mantine/core'
import { useDisclosure } from '@mantine/hooks'
import { useMutation } from '@tanstack/react-query'
import { useState, type FormEvent } from 'react'
import { withAnnouncement } from '../../api/mutation'
import type { Voucher } from '../../api/client'
import * as codes from '../../api/codes'
import { DayInput } from '../../day-input'
import { useFormat } from '../../format'
import { MoneyInput } from '../../money-input'
import { Failed } from '../../parts'
import { useText } from '../../text'
import { dayAfter, instantOf, wallAt } from '../../zone'
import { readCount } from '../../offer-form/form'
import { ReasonInput } from './reason-input'

type Props = { v: Voucher; onClose: () => void }

/** Opens a freshly mounted form. */
function Opens({ label, title, form: Form, v }: { label: string; title: string; form: typeof Terms; v: Voucher }) {
  const { t } = useText()
  const [open, box] = useDisclosure(false)
  return (
    <>
      <Button variant="default" onClick={box.open}>{label}</Button>
      <Modal opened={open} onClose={box.close} title={title} closeButtonProps={{ 'aria-label': t.close }}><Form v={v} onClose={box.close} /></Modal>
    </>
  )
}

/** Edits a code's discount, expiration and limit. */
export function ChangeCode({ v }: { v: Voucher }) {
  const w = useText().t.j.later
  return <Opens label={w.change} title={w.changeTitle} form={Terms} v={v} />
}

/** Debits a gift card that was spent elsewhere. */
export function Deduct({ v }: { v: Voucher }) {
  const w = useText().t.j.later
  return <Opens label={w.deduct} title={w.deduct} form={Deduction} v={v} />
}

/** Sends only changed fields: others may be inherited, and the expiration may include a time. */
function Terms({ v, onClose }: Props) {
  const { t } = useText()
  const f = useFormat()
  const w = t.j.later
  const d = v.discount
  const [was] = useState({
    off: d?.type === 'AMOUNT' ? f.typed(d.amount_off ?? 0, d.currency) : String(d?.percent_off ?? ''),
    day: v.expiration_date ? wallAt(Date.parse(v.expiration_date) - 1, f.zone).date : '',
    times: String(v.redemption?.quantity ?? ''),
  })
  const [now, setNow] = useState(was)
  const [tried, setTried] = useState(false)
  const save = useMutation({ ...codes.edit(v.id), onSuccess: onClose })
  const percent = /^\d+([.,]\d\d?)? ?%?$/.test(now.off.trim()) ? Number.parseFloat(now.off.replace(',', '.')) : 0
  const off = (d?.type === 'AMOUNT' ? f.amount(now.off, d.currency) : percent <= 100 && percent) || 0
  const quantity = now.times.trim() ? readCount(now.times) : null
  const wrong = { off: now.off !== was.off && !off, times: now.times !== was.times && quantity !== null && !quantity }
  const submit = (e: FormEvent) => {
    e.preventDefault()
    if (wrong.off || wrong.times) return setTried(true)
    const end = now.day ? instantOf({ date: dayAfter(now.day, 1), time: '00:00' }, f.zone) ?? now.day : null
    save.mutate({
      ...(now.off !== was.off && { discount: d?.type === 'AMOUNT' ? { type: 'AMOUNT', amount_off: off } : { type: 'PERCENT', percent_off: off } }),
      ...(now.day !== was.day && { expiration_date: end }),
      ...(now.times !== was.times && { redemption: { quantity: quantity ?? null } }),
    })
  }
  return (
    <form className="form" onSubmit={submit}>
      {d?.type === 'AMOUNT' && <MoneyInput label={w.money} value={now.off} onText={(typed) => setNow({ ...now, off: typed })} error={tried && wrong.off ? f.notMoney(now.off, t.desk.sumUnclear, t.otherMoney, d.currency) : undefined} />}
      {d?.type === 'PERCENT' && <TextInput inputMode="decimal" label={w.percent} value={now.off} onChange={(e) => setNow({ ...now, off: e.currentTarget.value })} error={tried && wrong.off && w.percentWrong} autoComplete="off" />}
      <DayInput label={t.j.many.day.end} description={w.lastDayHelp(f.zone)} value={now.day} onDay={(day) => setNow({ ...now, day })} />
      {d && <TextInput inputMode="numeric" label={t.j.many.times} description={w.timesHelp} value={now.times} onChange={(e) => setNow({ ...now, times: e.currentTarget.value })} error={tried && wrong.times && t.j.many.timesMissing} autoComplete="off" />}
      {save.error && <Failed error={save.error} />}
      <div className="acts end">
        <Button variant="default" onClick={onClose}>{t.cancel}</Button>
        <Button type="submit" loading={save.isPending}>{w.save}</Button>
      </div>
    </form>
  )
}

function Deduction({ v, onClose }: Props) {
  const { t } = useText()
  const f = useFormat()
  const w = t.j.later
  const { balance = 0, currency } = v.gift ?? {}
  const [key] = useState(() => crypto.randomUUID()) // the idempotency key
  const [sum, setSum] = useState('')
  const [reason, setReason] = useState('')
  const amount = f.amount(sum, currency)
  const take = useMutation({ ...withAnnouncement(codes.deduct(v.id), (response) => w.deducted(f.money(Math.abs(response.amount ?? 0), currency), f.money(response.balance, currency))), onSuccess: onClose })
  const wrong = sum !== '' && !amount ? f.notMoney(sum, t.desk.sumUnclear, t.otherMoney, currency) : take.isIdle && (amount ?? 0) > balance ? w.deductTooMuch : undefined
  return (
    <form className="form" onSubmit={(e) => { e.preventDefault(); if (amount && !wrong) take.mutate({ key, amount, reason }) }}>
      <MoneyInput label={t.amount} description={w.deductHelp(f.money(balance, currency))} value={sum} onText={setSum} error={wrong} required data-autofocus />
      <ReasonInput value={reason} onChange={(e) => setReason(e.currentTarget.value)} />
      {take.error && <Failed error={take.error} />}
      <div className="acts end">
        <Button variant="default" onClick={onClose}>{t.cancel}</Button>
        <Button type="submit" loading={take.isPending}>{w.deduct}</Button>
      </div>
    </form>
  )
}
