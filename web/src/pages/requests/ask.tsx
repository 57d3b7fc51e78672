import { Button, TextInput } from '@mantine/core'
import { useMutation, useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { useState, type ReactNode } from 'react'
import { isOlderCopy, type Refused } from '../../api/client'
import * as requests from '../../api/requests'
import { Failed, Note } from '../../parts'
import { useSaid } from '../../said'
import { useText } from '../../text'
import './requests.css'
import { changeOf, outdatedBy, starts, useSubjects } from './shown'

/** By the address of a change, the reason that was typed for it: its form may be corrected, and sent once more. */
const unsent = new Map<string, string>()

/** What every form shows for a change that needs a second person. It stands inside the form, so it is none itself. */
export default function AskForRelease({ refused, kept, readAnew }: { refused: Refused; kept?: ReactNode; readAnew?: (() => Promise<void>) | undefined }) {
  const { t } = useText()
  const said = useSaid()
  const url = refused.request?.url ?? ''
  const [reason, setReason] = useState(unsent.get(url) ?? '')
  const type = (text: string) => {
    unsent.set(url, text)
    setReason(text)
  }
  const ask = useMutation({
    ...requests.askFor(refused),
    onSuccess: () => unsent.delete(url),
    onError: (e) => isOlderCopy(e) && readAnew?.(),
  })
  const list = useQuery({ ...requests.all, staleTime: 0 }).data
  const subjects = useSubjects()
  const rivals = outdatedBy(/\/v1\/campaigns\/([^/?]+)/.exec(url)?.[1], list?.data ?? [])
    .filter((r) => !r.mine || changeOf(r, 'job') || starts(r) === url.endsWith('/enable')) // her own change and start go together
  if (list?.deciders.length === 0) return <Note tone="bad"><b>{t.rq.askTitle}</b> {t.rq.alone} {kept ?? t.nothingChanged}</Note>
  if (ask.data === 'done') return <Note tone="ok">{t.u.saved}</Note>
  if (ask.data) return <Note tone="ok"><b>{t.rq.askedNow}</b> <Link to="/requests" ref={focus}>{t.rq.seeRequests}</Link></Note>
  return (
    <>
      <Note tone="warn">
        <b>{t.rq.askTitle}</b> {said(refused.answer?.details)}. {kept ?? t.nothingChanged}
        {rivals.length > 0 && <p>{t.rq.alreadyWaits(subjects(...rivals))}</p>}
        <div className="ask-release">
          <TextInput label={t.rq.askWhy} value={reason} maxLength={500} autoComplete="off" ref={focus} onChange={(e) => type(e.currentTarget.value)}
            onKeyDown={(e) => {
              if (e.key !== 'Enter') return
              e.preventDefault()
              ask.mutate(reason)
            }} />
          <Button loading={ask.isPending} onClick={() => ask.mutate(reason)}>{t.rq.ask}</Button>
        </div>
      </Note>
      {ask.error && <Failed error={ask.error} />}
    </>
  )
}

const focus = (at: HTMLElement | null) => at?.focus()
