import { useState, type FormEvent } from 'react'
import { api, unwrap, RequestError } from '../api/client'
import { OtherLanguages } from '../text/i18n'
import { useText } from './text'
import { describeFailure, type Failure } from './failure'

export function SignIn({ onIn }: { onIn: () => void }) {
  const { t, language, speak } = useText()
  const [form, setForm] = useState({ email: '', password: '', code: '' })
  const [wrong, setWrong] = useState('')
  const [factor, setFactor] = useState(false)
  const [busy, setBusy] = useState(false)
  const set = (field: keyof typeof form) => (e: { currentTarget: { value: string } }) => setForm({ ...form, [field]: e.currentTarget.value })
  const submit = async (e: FormEvent) => {
    e.preventDefault()
    setBusy(true)
    setWrong('')
    try {
      await unwrap(api.POST('/staff/v1/session', { body: form }))
      onIn()
    } catch (e) {
      const failure: Failure = e instanceof RequestError ? e : { status: 0 }
      const needsCode = failure.answer?.field === 'code'
      if (needsCode) setFactor(true)
      if (failure.answer?.key === 'too_many_requests') setWrong(t.tooOften)
      else if (failure.status === 400 || failure.status === 401) setWrong(factor || !needsCode ? t.wrong : '')
      else setWrong(describeFailure(t, failure)[0])
      setBusy(false)
    }
  }
  return (
    <main className="hand">
      <form className="form" onSubmit={(e) => void submit(e)}>
        <h1>{t.till}</h1>
        <label>{t.email}<input type="email" value={form.email} onChange={set('email')} autoComplete="username" required /></label>
        <label>{t.password}<input type="password" value={form.password} onChange={set('password')} autoComplete="current-password" required /></label>
        {factor && <label>{t.appCode}<input value={form.code} onChange={set('code')} autoComplete="one-time-code" inputMode="numeric" required autoFocus /></label>}
        {wrong && <p className="wrong" role="alert">{wrong}</p>}
        <button type="submit" className="big" disabled={busy}>{t.signIn}</button>
        <OtherLanguages className="big plain" language={language} speak={speak} />
      </form>
    </main>
  )
}
