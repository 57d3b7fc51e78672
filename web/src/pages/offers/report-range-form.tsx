import { Button } from '@mantine/core'
import { useState, type FormEvent } from 'react'
import { useFormat } from '../../format'
import { useText } from '../../text'
import { instantOf, type Wall } from '../../zone'
import { DateTimeField } from './fields'
import { customParam, parseCustom } from './report-range'

/** Edits the custom range of a report. onApply receives its URL parameter. */
export function RangeForm({ initial, onApply }: { initial: { from: Wall; to: Wall }; onApply: (param: string) => void }) {
  const { t } = useText()
  const { zone } = useFormat()
  const [from, setFrom] = useState(initial.from)
  const [to, setTo] = useState(initial.to)
  const [rejected, setRejected] = useState<string>()
  const param = customParam(from, to)
  const errorOf = (wall: Wall) => (rejected === param && !instantOf(wall, zone) ? t.report.invalid : undefined)
  const orderError = rejected === param && !errorOf(from) ? t.report.backwards : undefined
  const submit = (e: FormEvent) => {
    e.preventDefault()
    if (parseCustom(param, zone)) onApply(param)
    else setRejected(param)
  }
  return (
    <form className="report-range" noValidate onSubmit={submit}>
      <DateTimeField day={t.desk.from} clock={t.report.fromTime} value={from} error={errorOf(from)} onChange={setFrom} />
      <DateTimeField day={t.desk.until} clock={t.report.toTime} value={to} error={errorOf(to) ?? orderError} onChange={setTo} />
      <Button type="submit" variant="default">{t.report.apply}</Button>
    </form>
  )
}
