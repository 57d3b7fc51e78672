import { useCallback, useEffect, useMemo, useRef, useState, type FormEvent } from 'react'
import { api, unwrap, RequestError } from '../api/client'
import { formats } from '../formats'
import { Chevron } from './chevron'
import { CodePage } from './code'
import { signIn, inFrame, load, project, remember, remembered, type Snapshot } from './session'
import { useRefresh } from './refresh'
import { useNow } from './now'
import { to, useScrollAndFocus, useRoute } from './router'
import { You } from './profile'
import { aged } from './sorted'
import { useText } from './text'
import { WalletPage } from './wallet'

type AuthState = 'opening' | 'in' | 'signed out' | 'link gone' | 'offline'

export function Portal() {
  const { t, language, locale } = useText()
  const place = useRoute()
  const [loaded, setKnown] = useState<Snapshot | undefined>(remembered)
  const now = useNow(loaded)
  const known = loaded && { ...loaded, wallet: aged(loaded.wallet, now) }
  const [auth, setAuth] = useState<AuthState>('opening')
  const refresh = useCallback(async () => {
    try {
      // Until a link is accepted, the cookie may be that of the previous customer.
      if (await signIn()) return setAuth('link gone')
      setKnown(await load())
      setAuth('in')
    } catch (e) {
      if (!(e instanceof RequestError) || e.status !== 401) return setAuth('offline')
      remember(undefined)
      setKnown(undefined)
      setAuth('signed out')
    }
  }, [])
  useEffect(() => {
    void refresh()
    const again = () => void refresh()
    addEventListener('online', again)
    return () => removeEventListener('online', again)
  }, [refresh])
  // Shop-provided text is localized by the server.
  const loadedIn = useRef(language)
  useEffect(() => {
    if (loadedIn.current !== language) void refresh()
    loadedIn.current = language
  }, [language, refresh])
  // The first try after the network is back may come too soon.
  useEffect(() => {
    if (auth !== 'offline') return undefined
    const timer = setInterval(() => { if (navigator.onLine) void refresh() }, 3000)
    return () => clearInterval(timer)
  }, [auth, refresh])
  useRefresh(place, auth === 'in', refresh)
  // Moves focus so that screen readers announce the new page.
  useEffect(() => {
    document.title = [(place !== '' && document.querySelector('h1')?.textContent) || t.title, loaded?.session.shop].filter(Boolean).join(' · ')
  }, [t, loaded, place])
  useScrollAndFocus(place)
  const currency = loaded?.session.currency ?? null
  // Times use the customer's time zone.
  const written = useMemo(() => formats(locale, { currency, time_zone: new Intl.DateTimeFormat().resolvedOptions().timeZone }), [locale, currency])
  const format = { ...written, now }
  if (!known) return auth === 'opening' ? null : <SignedOut auth={auth} onIn={() => void refresh()} />
  const code = known.wallet.codes.find((c) => place === `codes/${c.voucher.id}`)
  return (
    <main className="hand portal">
      <header className="top">
        {place === '' ? <b>{known.session.shop}</b> : <a {...to('')}><Chevron back />{t.back}</a>}
        {place !== 'you' && <a {...to('you')}>{known.session.name || t.you}</a>}
      </header>
      {auth === 'offline' && <p className="offline" role="status">{t.offline(format.time(known.wallet.as_of))}</p>}
      {place === 'you' ? <You known={known} format={format} onChange={refresh} /> : code ? <CodePage code={code} among={known.wallet.codes} format={format} onChange={refresh} key={code.voucher.id} /> : <WalletPage known={known} format={format} onChange={refresh} />}
    </main>
  )
}

function SignedOut({ auth, onIn }: { auth: AuthState; onIn: () => void }) {
  const { t } = useText()
  const [title, reason] = auth === 'offline' ? [t.noNetwork, ''] : inFrame ? [t.linkGone, t.frameOver] : auth === 'link gone' ? [t.linkGone, t.linkGoneWhy] : [t.noEntry, t.noEntryWhy]
  return (
    <main className="hand portal door">
      <h1>{title}</h1>
      <p>{reason}</p>
      {auth === 'offline' ? <button type="button" className="big" onClick={onIn}>{t.again}</button> : sendsMail && !inFrame && <ByMail onIn={onIn} />}
    </main>
  )
}

/** Set by the server if email is configured. */
const sendsMail = document.querySelector<HTMLMetaElement>('meta[name=sends-mail]')?.content === 'yes'

function ByMail({ onIn }: { onIn: () => void }) {
  const { t } = useText()
  const [email, setEmail] = useState('')
  const [code, setCode] = useState('')
  const [ticket, setTicket] = useState('')
  const [wrong, setWrong] = useState('')
  const submit = async (e: FormEvent) => {
    e.preventDefault()
    setWrong('')
    try {
      if (!ticket) return setTicket((await unwrap(api.POST('/portal/v1/codes', { body: { email, project: project() } }))).ticket)
      await unwrap(api.POST('/portal/v1/session', { body: { ticket, code } }))
      onIn()
    } catch (e) {
      const apiError = e instanceof RequestError ? e.answer : undefined
      if (ticket && apiError?.key === 'too_many_requests') { // this code is locked, but a new one will work
        setTicket('')
        setCode('')
        return setWrong(t.anotherCode)
      }
      setWrong(!apiError ? t.noNetwork : apiError.key === 'unauthorized' ? t.wrongCode : (t.reasons[apiError.key] ?? apiError.message))
    }
  }
  return (
    <form className="fields" onSubmit={(e) => void submit(e)}>
      <h2>{t.byMail}</h2>
      <p className="dim" role="status">{ticket ? t.codeSent(email) : t.byMailWhy}</p>
      {ticket ? (
        <label>{t.code}<input value={code} onChange={(e) => setCode(e.currentTarget.value)} inputMode="numeric" autoComplete="one-time-code" required autoFocus /></label>
      ) : (
        <label>{t.email}<input type="email" value={email} onChange={(e) => setEmail(e.currentTarget.value)} autoComplete="email" required /></label>
      )}
      {wrong && <p className="wrong" role="alert">{wrong}</p>}
      <button type="submit" className="big">{ticket ? t.enter : t.sendCode}</button>
    </form>
  )
}
