import { useState, type FormEvent, type ReactNode } from 'react'
import { Result } from './result'
import { useText } from './text'

/** A card that was typed, and has a PIN. Nothing of it is shown before that. */
export function PIN({ code, wrong, give, leave }: { code: string; wrong: boolean; give: (pin: string) => void; leave: ReactNode }) {
  const { t } = useText()
  const [pin, setPIN] = useState('')
  const submit = (e: FormEvent) => {
    e.preventDefault()
    if (pin.trim() !== '') give(pin)
  }
  return (
    <>
      {wrong ? <Result tone="bad" sign="no" title={t.pinWrong} code={code}>{t.pinWrongWhy}</Result> : <Result tone="plain" sign="ask" title={t.pinNeeded} code={code}>{t.pinNeededWhy}</Result>}
      <form className="sum" id="pin" onSubmit={submit}>
        <label>{t.pin}<input type="password" value={pin} onChange={(e) => setPIN(e.currentTarget.value)} autoComplete="one-time-code" maxLength={16} autoFocus /></label>
      </form>
      <div className="thumb"><button type="submit" form="pin" className="big">{t.pinGive}</button>{leave}</div>
    </>
  )
}
