import { Radio, TextInput } from '@mantine/core'
import { useState, type ReactNode } from 'react'
import { DayInput } from '../../day-input'
import { useFormat } from '../../format'
import { useText } from '../../text'
import { readClock, type Wall } from '../../zone'

type Option<V extends string> = { value: V; label: string; help?: string; more?: ReactNode; disabled?: boolean }

/** A question with answers to choose from; an answer may ask for more. */
export function Choice<V extends string>({ label, value, options, error, onChange }: { label: string; value: V | ''; options: Option<V>[]; error?: string | undefined; onChange: (v: V) => void }) {
  return (
    <Radio.Group label={label} value={value} error={error} onChange={(v) => onChange(v as V)} className="choice">
      {options.map((o) => (
        <div key={o.value}>
          <Radio value={o.value} label={o.label} description={o.help} disabled={o.disabled ?? false} />
          {o.more && value === o.value && <div className="then">{o.more}</div>}
        </div>
      ))}
    </Radio.Group>
  )
}

/** A day and a time by the clocks of the shop. */
export function When({ value, error, onChange }: { value: Wall; error?: string | undefined; onChange: (v: Wall) => void }) {
  const { t } = useText()
  const { zone } = useFormat()
  const [typed, setTyped] = useState<string>() // while the field has the focus
  const write = (text: string) => {
    setTyped(text)
    onChange({ ...value, time: readClock(text) })
  }
  return (
    <div className="when">
      <DayInput label={t.o.day} value={value.date} error={error} onDay={(date) => onChange({ ...value, date })} />
      <TextInput label={t.o.clock} value={typed ?? value.time} inputMode="numeric" maxLength={5} autoComplete="off" onChange={(e) => write(e.currentTarget.value)} onBlur={() => setTyped(undefined)} />
      <p className="sub">{t.o.clockHelp(zone)}</p>
    </div>
  )
}
