import { useCallback, useEffect, useMemo, useRef, useState } from 'react'
import { api, unwrap, RequestError, root, setRequestProject, type Project, type Session } from '../api/client'
import { formats } from '../formats'
import { Day } from './day'
import { projectKey } from './project'
import { clearBasket } from './storage'
import { NewTill, scannerKnown, type Entered } from './new-till'
import { useAnswered, useOnline } from './online'
import { Sale } from './sale-page'
import { Sign } from './sign'
import { SignIn } from './sign-in'
import { OtherLanguages } from '../text/i18n'
import { useText } from './text'
import { describeFailure, type Failure } from './failure'
import { Unsettled } from './unsettled'

type Named = { id: string; name: string }
type AuthState = { is: 'asking' } | { is: 'signed out' } | { is: 'failed'; trouble: Failure } | { is: 'in'; session: Session; project: Project; projects: Named[] }

const choose = (id: string) => {
  if (id) localStorage.setItem(projectKey, id)
  else localStorage.removeItem(projectKey)
  setRequestProject(id)
}

/** The POS app. It requires the redeem permission, and starts with a scanner test on a new device. */
export function Till() {
  const { t, locale } = useText()
  const [auth, setAuth] = useState<AuthState>({ is: 'asking' })
  const [trying, setTrying] = useState(!scannerKnown())
  const [showsDay, showDay] = useState(false)
  const entered = useRef<Entered>(undefined) // at the end of the scanner's test
  const takeEntered = () => {
    const first = entered.current
    entered.current = undefined
    return first
  }
  const find = useCallback(async () => {
    try {
      const session = await unwrap(api.GET('/staff/v1/session'))
      const projects = await unwrap(api.GET('/management/v1/projects')).then((list) => list.data)
      const chosen = localStorage.getItem(projectKey) ?? ''
      choose(projects.some((p) => p.id === chosen) ? chosen : '')
      const project = await unwrap(api.GET('/v1/project'))
      setAuth({ is: 'in', session, project, projects })
    } catch (e) {
      const trouble = e instanceof RequestError ? e : { status: 0 }
      setAuth(trouble.status === 401 ? { is: 'signed out' } : { is: 'failed', trouble })
    }
  }, [])
  useEffect(() => {
    document.title = t.till
  }, [t])
  useEffect(() => void find(), [find])
  const project = auth.is === 'in' ? auth.project : undefined
  const format = useMemo(() => formats(locale, project), [locale, project])
  const signedOut = useCallback(() => setAuth({ is: 'signed out' }), [])
  if (auth.is === 'asking') return null
  if (auth.is === 'signed out') return <SignIn onIn={() => void find()} />
  if (auth.is === 'failed') {
    const [title, reason] = describeFailure(t, auth.trouble)
    return (
      <main className="hand">
        <div className="result plain" role="alert"><h1>{title}</h1><p>{reason}</p></div>
        <div className="thumb"><button type="button" className="big" onClick={() => void find()}>{t.askNow}</button></div>
      </main>
    )
  }
  const leave = async () => {
    await unwrap(api.DELETE('/staff/v1/session')).catch(() => undefined) // the next request shows whether the session survived
    await find()
    clearBasket()
  }
  const sellFor = (id: string) => {
    setAuth({ is: 'asking' }) // blocks sales that would mix two projects
    choose(id)
    void find()
  }
  const { member, rights } = auth.session
  const nameOf = (id: string | undefined) => (auth.projects.length > 1 ? auth.projects.find((p) => p.id === id)?.name : undefined)
  return (
    <main className="hand">
      <Top name={auth.project.name === 'default' ? t.till : auth.project.name} member={member.name || member.email} onLeave={() => void leave()} onTry={() => setTrying(true)} onDay={rights['redeem'] === 'change' ? () => showDay(true) : undefined} projects={auth.projects} here={auth.project.id} onProject={sellFor} />
      {showsDay && <Day format={format} onClose={() => showDay(false)} />}
      <Unsettled format={format} nameOf={nameOf} mayGiveBack={rights['roll_back'] === 'change' && member.role !== 'till'} />
      {rights['redeem'] !== 'change' ? (
        <div className="result plain"><h1>{t.till}</h1><p>{t.notYours}</p><p><a href={new URL('console/', root).href}>{t.toConsole}</a></p></div>
      ) : trying ? (
        <NewTill onDone={(first) => {
          entered.current = first
          setTrying(false)
        }} />
      ) : (
        <Sale key={auth.project.id} place={{ project: auth.project.id, currency: format.currency }} format={format} first={takeEntered} onSignedOut={signedOut} />
      )}
    </main>
  )
}

type Bar = { name: string; member: string; projects: Named[]; here: string; onProject: (id: string) => void; onLeave: () => void; onTry: () => void; onDay: (() => void) | undefined }

function Top({ name, member, projects, here, onProject, onLeave, onTry, onDay }: Bar) {
  const { t, language, speak } = useText()
  const [online, reachable] = [useOnline(), useAnswered()]
  return (
    <header className="top">
      <b>{name}</b>
      <span className={online && reachable ? 'net' : 'net down'} role="status">{!online ? t.noNetwork : reachable ? t.connected : t.serverAway}</span>
      <details>
        <summary>{member}<Sign name="down" size={16} /></summary>
        <div className="menu" onClick={(e) => e.currentTarget.closest('details')?.removeAttribute('open')}>
          {projects.map((p, i) => p.id !== here && <button type="button" key={p.id} onClick={() => onProject(i === 0 ? '' : p.id)}>{t.sellFor(p.name)}</button>)}
          {onDay && <button type="button" onClick={onDay}>{t.day.today}</button>}
          <button type="button" onClick={onTry}>{t.testScanner}</button>
          <OtherLanguages language={language} speak={speak} />
          <button type="button" onClick={onLeave}>{t.signOut}</button>
        </div>
      </details>
    </header>
  )
}
