import { Button } from '@mantine/core'
import { useMutation } from '@tanstack/react-query'
import { Link, useNavigate } from '@tanstack/react-router'
import { useEffect } from 'react'
import { toProvider, useSSOCallback } from '../../api/session'
import { Failed, Note } from '../../parts'
import { useText } from '../../text'
import { AuthLayout } from '../../auth-layout'

// Read before the router normalizes the URL, which would parse a numeric code as a number.
const callbackParams = new URLSearchParams(location.search)

/** The identity provider's redirect target. Its code is single-use. */
export function SSOCallback() {
  const { t } = useText()
  const navigate = useNavigate()
  const code = callbackParams.get('code') ?? ''
  const enter = useSSOCallback(code, callbackParams.get('state') ?? '')
  const { session } = enter
  useEffect(() => {
    if (session) void navigate({ to: '/', replace: true })
  }, [session, navigate])
  if (code !== '' && !enter.error) return null
  return (
    <AuthLayout title={t.providerRefused}>
      {enter.error ? <Failed error={enter.error} /> : <Note tone="warn">{callbackParams.get('error_description') ?? callbackParams.get('error') ?? ''}</Note>}
      <p><Link to="/">{t.toSignIn}</Link></p>
    </AuthLayout>
  )
}

/** Shown only if single sign-on is configured. */
export function SSOButton() {
  const { t } = useText()
  const name = document.querySelector<HTMLMetaElement>('meta[name=sign-in-provider]')?.content
  const begin = useMutation({
    ...toProvider,
    onSuccess: ({ url }) => location.assign(url),
  })
  if (!name) return null
  return (
    <>
      {begin.error && <Failed error={begin.error} />}
      <Button variant="default" fullWidth loading={begin.isPending} onClick={() => begin.mutate()}>{t.signInWith(name)}</Button>
    </>
  )
}
