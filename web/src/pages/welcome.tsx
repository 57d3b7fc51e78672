import { Button, TextInput } from '@mantine/core'
import { useMutation, useQuery } from '@tanstack/react-query'
import { useNavigate } from '@tanstack/react-router'
import { useState, type FormEvent } from 'react'
import { RequestError } from '../api/client'
import * as session from '../api/session'
import { Failed, Note } from '../parts'
import { PasswordInput } from '../password-input'
import { useText } from '../text'
import { AuthLayout } from '../auth-layout'

/** Sets a password from a link. The token is in the URL fragment, which browsers do not send. */
export function Welcome() {
  const { t } = useText()
  const navigate = useNavigate()
  const token = location.hash.slice(1)
  const [form, setForm] = useState({ email: '', name: '', password: '', code: '' })
  const set = (field: keyof typeof form) => (e: { currentTarget: { value: string } }) => setForm({ ...form, [field]: e.currentTarget.value })
  const link = useQuery(session.link(token))
  const enter = useMutation({ ...session.signInByLink, onSuccess: () => navigate({ to: '/start', replace: true }) })
  const submit = (e: FormEvent) => {
    e.preventDefault()
    enter.mutate({ token, ...form })
  }
  if (link.error) {
    const gone = link.error instanceof RequestError && link.error.status === 401
    return <AuthLayout title={t.linkGone}>{gone ? <Note tone="warn">{t.linkGoneWhy}</Note> : <Failed error={link.error} again={() => void link.refetch()} />}</AuthLayout>
  }
  if (!link.data) return null
  const { member } = link.data
  const first = member.email === ''
  return (
    <AuthLayout title={first ? t.welcomeFirst : t.welcome(member.name || member.email)}>
      <p>{first ? t.welcomeFirstLead : t.welcomeLead}</p>
      <form onSubmit={submit}>
        {first && <TextInput type="email" label={t.email} value={form.email} onChange={set('email')} autoComplete="username" required autoFocus />}
        {!first && <input type="hidden" name="username" value={member.email} autoComplete="username" />}
        {!member.name && <TextInput label={t.yourName} value={form.name} onChange={set('name')} autoComplete="name" autoFocus={!first} />}
        <PasswordInput label={t.newPassword} description={t.passwordHelp} value={form.password} onChange={set('password')} autoComplete="new-password" required autoFocus={!first && Boolean(member.name)} />
        {member.second_factor && <TextInput label={t.appCode} description={t.appCodeHelp} value={form.code} onChange={set('code')} autoComplete="one-time-code" required />}
        {enter.error && <Failed error={enter.error} />}
        <Button type="submit" fullWidth loading={enter.isPending}>{t.enter}</Button>
      </form>
    </AuthLayout>
  )
}
