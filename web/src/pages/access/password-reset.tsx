import { Button, TextInput } from '@mantine/core'
import { useMutation } from '@tanstack/react-query'
import { useState, type FormEvent } from 'react'
import { requestPasswordReset } from '../../api/session'
import { Failed, Note } from '../../parts'
import { useText } from '../../text'

export function PasswordReset({ known, back }: { known: string; back: () => void }) {
  const { t } = useText()
  const [email, setEmail] = useState(known)
  const send = useMutation(requestPasswordReset)
  const submit = (e: FormEvent) => {
    e.preventDefault()
    send.mutate(email)
  }
  return (
    <form onSubmit={submit}>
      <TextInput type="email" label={t.email} value={email} onChange={(e) => setEmail(e.currentTarget.value)} autoComplete="username" required autoFocus />
      {send.error && <Failed error={send.error} />}
      {send.isSuccess && <Note tone="ok">{t.linkSent}</Note>}
      <Button type="submit" fullWidth loading={send.isPending}>{t.sendLink}</Button>
      <Button variant="subtle" onClick={back}>{t.backToSignIn}</Button>
    </form>
  )
}
