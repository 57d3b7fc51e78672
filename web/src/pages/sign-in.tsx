import { Button, TextInput } from '@mantine/core'
import { useMutation } from '@tanstack/react-query'
import { useState, type FormEvent } from 'react'
import { RequestError } from '../api/client'
import * as session from '../api/session'
import { AuthLayout } from '../auth-layout'
import { focusAfterSignIn } from '../focus'
import { Failed, Note } from '../parts'
import { PasswordInput } from '../password-input'
import { useText } from '../text'
import { PasswordReset } from './access/password-reset'
import { SSOButton } from './access/sso'

export function SignIn({ sessionExpired }: { sessionExpired: boolean }) {
  const { t } = useText()
  const [email, setEmail] = useState('')
  const [password, setPassword] = useState('')
  const [code, setCode] = useState('')
  const [forgotten, setForgotten] = useState(false)
  const enter = useMutation({ ...session.signIn, onMutate: focusAfterSignIn })
  const wantsCode = code !== '' || (enter.error instanceof RequestError && enter.error.answer?.field === 'code')
  const submit = (e: FormEvent) => {
    e.preventDefault()
    enter.mutate({ email, password, code })
  }
  return (
    <AuthLayout title={t.signIn}>
      {sessionExpired && !enter.error && <Note tone="warn">{t.signedOut}</Note>}
      {forgotten ? <PasswordReset known={email} back={() => setForgotten(false)} /> : (
      <form onSubmit={submit}>
        <TextInput type="email" label={t.email} value={email} onChange={(e) => setEmail(e.currentTarget.value)} autoComplete="username" required autoFocus />
        <PasswordInput label={t.password} value={password} onChange={(e) => setPassword(e.currentTarget.value)} autoComplete="current-password" required />
        {wantsCode && <TextInput label={t.appCode} description={t.appCodeHelp} value={code} onChange={(e) => setCode(e.currentTarget.value)} autoComplete="one-time-code" inputMode="text" required autoFocus />}
        {enter.error && !(wantsCode && code === '') && <Failed error={enter.error} />}
        <Button type="submit" fullWidth loading={enter.isPending}>{t.signIn}</Button>
        <SSOButton />
        <Button variant="subtle" onClick={() => setForgotten(true)}>{t.forgotPassword}</Button>
      </form>
      )}
    </AuthLayout>
  )
}
