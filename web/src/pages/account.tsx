import { Button, TextInput } from '@mantine/core'
import { useMutation, useQuery } from '@tanstack/react-query'
import { useState, type FormEvent } from 'react'
import { renderSVG } from 'uqr'
import * as session from '../api/session'
import { ActionButton } from '../confirm'
import { useFormat } from '../format'
import { Failed, Note, PageHead, Section } from '../parts'
import { PasswordInput } from '../password-input'
import { useSession } from '../session'
import { useText } from '../text'

export function Account() {
  const { t } = useText()
  const { member } = useSession()
  return (
    <>
      <PageHead title={t.account} lead={`${member.email}, ${t.roles[member.role]}`} />
      <div className="cols">
        <div><Password /><SecondFactor /></div>
        <Sessions />
      </div>
    </>
  )
}

function Password() {
  const { t } = useText()
  const [current, setCurrent] = useState('')
  const [password, setPassword] = useState('')
  const change = useMutation({
    ...session.changePassword,
    onSuccess: () => {
      setCurrent('')
      setPassword('')
    },
  })
  const submit = (e: FormEvent) => {
    e.preventDefault()
    change.mutate({ current, password })
  }
  return (
    <Section title={t.changePassword}>
      <form className="form pad" onSubmit={submit}>
        <PasswordInput label={t.currentPassword} value={current} onChange={(e) => setCurrent(e.currentTarget.value)} autoComplete="current-password" required />
        <PasswordInput label={t.newPassword} description={t.passwordHelp} value={password} onChange={(e) => setPassword(e.currentTarget.value)} autoComplete="new-password" required />
        {change.error && <Failed error={change.error} />}
        {change.isSuccess && <Note tone="ok">{t.passwordChanged}</Note>}
        <Button type="submit" loading={change.isPending}>{t.changePassword}</Button>
      </form>
    </Section>
  )
}

function SecondFactor() {
  const { t } = useText()
  const { member } = useSession()
  const [password, setPassword] = useState('')
  const [code, setCode] = useState('')
  const begin = useMutation(session.beginSecondFactor)
  const factor = begin.data
  const confirm = useMutation(session.confirmSecondFactor)
  const finish = () => {
    setPassword('')
    setCode('')
    begin.reset()
    confirm.reset()
  }
  const submit = (act: () => void) => (e: FormEvent) => {
    e.preventDefault()
    act()
  }
  if (confirm.data) {
    return (
      <Section title={t.backupCodes}>
        <div className="form pad"><p>{t.backupHelp}</p><ul className="backup mono">{confirm.data.codes.map((c) => <li key={c}>{c}</li>)}</ul><Button onClick={finish}>{t.done}</Button></div>
      </Section>
    )
  }
  return (
    <Section title={t.secondFactor}>
      {factor ? (
        <form className="form pad" onSubmit={submit(() => confirm.mutate({ secret: factor.secret, code, password }))}>
          <p>{t.scan}</p>
          <img className="qr" alt={t.showQR} width={200} height={200} src={`data:image/svg+xml,${encodeURIComponent(renderSVG(factor.uri, { border: 4 }))}`} />
          <p className="small">{t.orType} <span className="mono">{factor.secret}</span></p>
          <TextInput label={t.code} value={code} onChange={(e) => setCode(e.currentTarget.value)} autoComplete="one-time-code" inputMode="numeric" required />
          {confirm.error && <Failed error={confirm.error} />}
          <Button type="submit" loading={confirm.isPending}>{t.confirm}</Button>
        </form>
      ) : (
        <form className="form pad" onSubmit={submit(() => begin.mutate({ password, remove: member.second_factor }))}>
          <p>{member.second_factor ? t.secondFactorOn : t.secondFactorOff}</p>
          <PasswordInput label={t.currentPassword} value={password} onChange={(e) => setPassword(e.currentTarget.value)} autoComplete="current-password" required />
          {begin.error && <Failed error={begin.error} />}
          <Button type="submit" variant="default" loading={begin.isPending}>{member.second_factor ? t.turnOff : t.setUp}</Button>
        </form>
      )}
    </Section>
  )
}

function Sessions() {
  const { t } = useText()
  const f = useFormat()
  const list = useQuery(session.all)
  return (
    <Section title={t.sessions}>
      {list.error && <Failed error={list.error} again={() => void list.refetch()} />}
      <ul className="life">
        {list.data?.data.map((s) => (
          <li key={s.id}>
            <span>{f.time(s.created_at)}<span className="sub">{s.current ? t.thisOne : s.agent}</span></span>
            {!s.current && <ActionButton label={t.endSession} change={session.revoke(s.id)} />}
          </li>
        ))}
      </ul>
    </Section>
  )
}
