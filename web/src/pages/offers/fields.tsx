import { Radio, TextInput } from '@mantine/core'
import { useEffect, useRef, useState, type ReactNode } from 'react'
import { DayInput } from '../../day-input'
import { useFormat } from '../../format'
import { useText } from '../../text'
import { readClock, type Wall } from '../../zone'
import { cityOf } from './summary'

type Option<V extends string> = { value: V; label: string; help?: string; more?: ReactNode; disabled?: boolean }

/** A radio group whose options can reveal more fields. */
export function Choice<V extends string>({ label, description, value, options, error, onChange }: { label: string; description?: string; value: V | ''; options: Option<V>[]; error?: string | undefined; onChange: (v: V) => void }) {
  return (
    <Radio.Group label={label} description={description} value={value} error={error} onChange={(v) => onChange(v as V)} className="choice">
      {options.map((o) => (
        <div key={o.value}>
          <Radio value={o.value} label={o.label} description={o.help} disabled={o.disabled ?? false} data-unanswered={error ? '' : undefined} />
          {o.more && value === o.value && <div className="then">{o.more}</div>}
        </div>
      ))}
    </Radio.Group>
  )
}

/** Warns about an unusual value. It stays mounted while empty so that screen readers announce it. */
export const FieldWarning = ({ children }: { children: string }) => <p className={children ? 'sub doubt' : 'hidden'} aria-live="polite">{children}</p>

/** Returns a form ref that focuses the first invalid or unanswered field. */
export function useFocusInvalid(wrong: object) {
  const form = useRef<HTMLFormElement>(null)
  useEffect(() => {
    if (Object.keys(wrong).length > 0) form.current?.querySelector<HTMLElement>('input[aria-invalid=true], input[data-unanswered]')?.focus()
  }, [wrong])
  return form
}

/** A date and time in the project's time zone. */
export function DateTimeField({ day, clock, value, error, onChange }: { day: string; clock: string; value: Wall; error?: string | undefined; onChange: (v: Wall) => void }) {
  const { t } = useText()
  const { zone, timeOfDay } = useFormat()
  const [typed, setTyped] = useState<string>() // while the field has the focus
  const write = (text: string) => {
    setTyped(text)
    onChange({ ...value, time: readClock(text) })
  }
  const localized = timeOfDay(value.time)
  const editable = readClock(localized) === value.time ? localized : value.time
  const ofClock = value.date !== '' && !/^(([01]\d|2[0-3]):[0-5]\d|24:00)$/.test(value.time)
  return (
    <div className="when">
      <DayInput label={day} value={value.date} error={ofClock ? undefined : error} onDay={(date) => onChange({ ...value, date })} />
      <TextInput label={t.o.clock} aria-label={clock} error={ofClock && error} value={typed ?? editable} inputMode="numeric" maxLength={8} autoComplete="off" onChange={(e) => write(e.currentTarget.value)} onBlur={() => setTyped(undefined)} />
      <p className="sub">{t.o.clockHelp(cityOf(zone))}</p>
    </div>
  )
}
