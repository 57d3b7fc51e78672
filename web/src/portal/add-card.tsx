import { useState, type FormEvent } from 'react'
import { api, unwrap, RequestError } from '../api/client'
import { Chevron } from './chevron'
import { go } from './router'
import { useText } from './text'

/** Claims a gift card by its code and PIN. */
export function AddCard({ onChange }: { onChange: () => Promise<void> }) {
  const { t } = useText()
  const [code, setCode] = useState('')
  const [pin, setPin] = useState('')
  const [busy, setBusy] = useState(false)
  const [wrong, setWrong] = useState('')
  const submit = async (e: FormEvent) => {
    e.preventDefault()
    setBusy(true)
    setWrong('')
    try {
      const { id } = await unwrap(api.POST('/portal/v1/cards', { body: { code, pin } }))
      await onChange()
      go(`codes/${id}`, 'added')
    } catch (failure) {
      const apiError = failure instanceof RequestError ? failure.answer : undefined
      setWrong(!apiError ? t.unknown : apiError.key === 'not_applicable' ? t.notAdded : (t.reasons[apiError.key] ?? apiError.message))
      setBusy(false)
    }
  }
  const asTyped = { autoComplete: 'off', autoCorrect: 'off', autoCapitalize: 'none', spellCheck: false }
  return (
    <details className="given">
      <summary>{t.given}<Chevron /></summary>
      <p className="dim">{t.givenHow}</p>
      <p className="dim">{t.givenListed}</p>
      <form className="fields" onSubmit={(e) => void submit(e)}>
        <label>{t.cardCode}<input value={code} onChange={(e) => setCode(e.currentTarget.value)} maxLength={200} required {...asTyped} /></label>
        <label>{t.cardPIN}<input value={pin} onChange={(e) => setPin(e.currentTarget.value)} maxLength={32} required {...asTyped} /></label>
        {wrong && <p className="wrong" role="alert">{wrong}</p>}
        <button type="submit" className="big" disabled={busy}>{t.addCard}</button>
      </form>
    </details>
  )
}
