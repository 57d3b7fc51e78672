import { Button, TextInput } from '@mantine/core'
import { useMutation, useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { useState } from 'react'
import { isVersionConflict } from '../../api/client'
import * as approvals from '../../api/approvals'
import type { ApprovalPromptProps } from '../../approval-prompt'
import { ActionButton } from '../../confirm'
import { Failed, Note } from '../../parts'
import { useErrorDetails } from '../../server-message'
import { useText } from '../../text'
import { useAsSent } from './as-sent'
import './approvals.css'
import { isResubmittable, outdatedBy, partOf, useSubjects } from './describe'
import { PendingCredit } from './pending-credit'

/** Draft reasons by request URL, preserved while the form is corrected and resubmitted. */
const unsent = new Map<string, string>()

/** Prompts for an approval request. It renders inside another form, so it is not a form itself. */
export default function RequestApproval({ refused, kept, readAnew }: ApprovalPromptProps) {
  const { t } = useText()
  const errorDetails = useErrorDetails()
  const url = refused.request?.url ?? ''
  const [reason, setReason] = useState(unsent.get(url) ?? '')
  const { box, changed, check } = useAsSent()
  const type = (text: string) => {
    unsent.set(url, text)
    setReason(text)
  }
  const request = useMutation({
    ...approvals.requestApproval(refused),
    onSuccess: () => unsent.delete(url),
    onError: (e) => isVersionConflict(e) && readAnew?.(),
  })
  const list = useQuery({ ...approvals.all, staleTime: 0 }).data
  const subjects = useSubjects()
  const competitors = outdatedBy(/\/v1\/campaigns\/([^/?]+)/.exec(url)?.[1], list?.data ?? [])
    .filter((r) => !r.mine || !isResubmittable(r) || partOf(r) === (url.endsWith('/enable') ? 'start' : 'terms'))
  if (list?.deciders.length === 0) return <Note tone="bad"><b>{t.rq.askTitle}</b> {t.rq.alone} {kept ?? t.nothingChanged}</Note>
  if (request.data) return request.data.waits === undefined ? <Note tone="ok">{t.worked}</Note> : <Requested request={list?.data.find((r) => r.id === request.data.waits)} />
  const card = /\/v1\/vouchers\/([^/?]+)/.exec(url)?.[1]
  const send = () => check() && request.mutate(reason)
  return (
    <div ref={box} className="asking">
      {card && <PendingCredit card={card} />}
      <Note tone="warn">
        <b>{t.rq.askTitle}</b> {errorDetails(refused.answer)}. {kept ?? t.nothingChanged}
        {competitors.length > 0 && <p>{t.rq.alreadyWaits(subjects(...competitors))}</p>}
        <div className="ask-release">
          <TextInput label={t.rq.askWhy} value={reason} maxLength={500} autoComplete="off" ref={focus} onChange={(e) => type(e.currentTarget.value)}
            onKeyDown={(e) => {
              if (e.key !== 'Enter') return
              e.preventDefault()
              send()
            }} />
          <Button loading={request.isPending} disabled={changed} onClick={send}>{t.rq.ask}</Button>
        </div>
        <p aria-live="polite">{changed && <b>{t.rq.formChanged}</b>}</p>
      </Note>
      {request.error && <Failed error={request.error} />}
    </div>
  )
}

function Requested({ request: r }: { request: approvals.Approval | undefined }) {
  const { t } = useText()
  const subjects = useSubjects()
  if (r && r.status !== 'waiting') return <Note>{t.rq.cameTo(t.rq.states[r.status], subjects(r))}</Note>
  return (
    <div className="asking">
      <Note tone="ok"><b>{t.rq.askedNow}</b> {r && t.rq.goesOnWaiting(subjects(r))}</Note>
      <div className="acts"><Link to="/requests" ref={focus}>{t.rq.seeRequests}</Link>{r && <ActionButton label={t.rq.takeBack} change={approvals.withdraw(r.id)} />}</div>
    </div>
  )
}

const focus = (at: HTMLElement | null) => at?.focus()
