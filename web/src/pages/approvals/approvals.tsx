import { Button, Modal, TextInput } from '@mantine/core'
import { useDisclosure } from '@mantine/hooks'
import { useMutation, useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { useEffect, useRef, useState, type ReactNode } from 'react'
import { RequestError } from '../../api/client'
import * as codes from '../../api/codes'
import * as approvals from '../../api/approvals'
import type { Approval } from '../../api/approvals'
import { ActionButton } from '../../confirm'
import { useFormat } from '../../format'
import { EmptyState, Failed, Note, PageHead, Section } from '../../parts'
import { useServerMessage } from '../../server-message'
import { usePermission } from '../../session'
import { useText } from '../../text'
import { useDeadlines } from '../live/alerts'
import { LatestBacktest } from '../backtests/backtest'
import { CollectionProducts } from './collection-products'
import { Facts } from './facts'
import { ApprovalStacking } from './stacking'
import { useExportCodes } from './export-count'
import { isReady, DownloadExport } from './exports'
import { useFulfilled } from './fulfilled'
import './approvals.css'
import { changeOf, resumes, areLinked, isResubmitted, isRequester, nameOf, outdatedBy, raiseOf, starts, Subject, usePeople, useSubjects } from './describe'

/** The result of the last decision, shown because its request leaves the list. */
type Outcome = { text: string; error?: unknown }

/** Pending approvals with their changes and consequences. */
export function Approvals() {
  const { t } = useText()
  const list = useQuery({ ...approvals.all, staleTime: 0 })
  const [outcome, setOutcome] = useState<Outcome>()
  const told = useRef<HTMLDivElement>(null)
  useEffect(() => told.current?.focus(), [outcome])
  const all = list.data?.data ?? []
  const people = usePeople()
  const others = list.data?.deciders ?? []
  const waiting = all.filter((r) => r.status === 'waiting')
  const deadlineOf = useDeadlines(waiting.filter((r) => r.may_decide))
  // Earliest deadline first. A campaign's edits precede its resumption.
  const rank = (r: Approval) => deadlineOf(r)?.at ?? Number.MAX_SAFE_INTEGER - Number(!(resumes(r) && conflictsOf(r, all).length > 0))
  const forMe = waiting.filter((r) => r.may_decide).reverse().sort((a, b) => rank(a) - rank(b))
  // Other approvers are listed once, unless one of them is a requester.
  const alsoAll = forMe.length > 0 && others.length > 0 && !forMe.some((r) => others.some((d) => isRequester(d, r)))
  const tell = (came: Outcome) => {
    setOutcome(came)
    if (came.error) void list.refetch() // the failure may have closed the request
  }
  const groups = [[others.length > 0 ? t.rq.yours(people.oneOf(others)) : t.rq.yoursAlone, waiting.filter((r) => r.mine)], [t.rq.ofOthers, waiting.filter((r) => !r.mine && !r.may_decide)], [t.rq.earlier, all.filter((r) => r.status !== 'waiting' && !(r.status === 'stale' && isResubmitted(r, all)))]] as const
  return (
    <>
      <PageHead title={forMe.length > 0 ? t.rq.title(forMe.length) : t.requests} lead={alsoAll ? t.rq.others(people.oneOf(others)) : t.rq.lead} />
      {list.error && <Failed error={list.error} again={() => void list.refetch()} />}
      {outcome && <div ref={told} tabIndex={-1}><DecisionResult {...outcome} /></div>}
      {list.data && all.length === 0 && <EmptyState title={t.rq.none}><p>{t.rq.noneWhy}</p></EmptyState>}
      {forMe.length > 0 && <ul className="requests">{forMe.map((r, i) => <PendingApproval key={r.id} request={r} also={alsoAll ? [] : others.filter((d) => !isRequester(d, r))} rivals={conflictsOf(r, all)} deadline={deadlineOf(r)?.words} first={i === 0} tell={tell} />)}</ul>}
      {groups.map(([title, some]) => some.length > 0 && <Section key={title} title={title}><ul className="asked">{some.map((r) => <Row key={r.id} request={r} />)}</ul></Section>)}
    </>
  )
}

const hasFile = (r: Approval) => r.kind === 'file' && r.status === 'done'

/** Returns the requests that approving r would make stale. */
const conflictsOf = (r: Approval, all: Approval[]) => (r.kind === 'file' || changeOf(r, 'job') ? [] : outdatedBy(r.about.type === 'project' ? undefined : r.about.id, all).filter((other) => other !== r))

function DecisionResult({ text, error }: Outcome) {
  const said = useServerMessage()
  if (!error) return <Note tone="ok">{text}</Note>
  return error instanceof RequestError && error.answer?.key === 'outdated_copy' ? <Note tone="bad"><b>{text}</b> {said(error.answer.details)}.</Note> : <Failed error={error} />
}

function PendingApproval({ request: r, also, rivals, deadline, first, tell }: { request: Approval; also: approvals.ApprovalList['deciders']; rivals: Approval[]; deadline: string | undefined; first: boolean; tell: (o: Outcome) => void }) {
  const { t } = useText()
  const f = useFormat()
  const people = usePeople()
  const subjects = useSubjects()
  const what = subjects(r)
  const release = useMutation({ ...approvals.approve(r.id), onSuccess: (done) => tell({ text: t.rq.released(hasFile(done) ? `${what} (${t.rq.nCodes(done.codes_count ?? 0)})` : what) }), onError: (error) => tell({ text: t.rq.notDone(what), error }) })
  const empty = useExportCodes(r).count === 0
  const balance = useOtherBalance(r)
  const more = raiseOf(r)
  const [following, outdated] = [rivals.filter((other) => areLinked(r, other)), rivals.filter((other) => !areLinked(r, other))]
  const label = r.kind === 'file' ? t.rq.give(nameOf(r.asked_by)) : more ? t.rq.releaseMore(f.money(more, r.currency)) : t.rq.release
  return (
    <li>
      <header><h2 id={r.id}><Subject request={r} /></h2><span className={deadline ? 'state warn' : 'state'}>{deadline ?? t.rq.since(f.near(r.created_at))}</span></header>
      <p className="dim">{people.asked(r)}</p>
      <Facts request={r} />
      <CollectionProducts request={r} />
      {starts(r) && r.about.id && <LatestBacktest campaignId={r.about.id} codes={r.codes_count} />}
      <ApprovalStacking request={r} />
      {balance !== undefined && <Note tone="warn">{t.rq.otherBalance(f.money(balance, r.currency))}</Note>}
      {outdated.length > 0 && <p className="outdates">{t.rq.outdates(subjects(...outdated))}</p>}
      {following.length > 0 && <p className="dim">{t.rq.follows(subjects(...following))}</p>}
      {also.length > 0 && <p className="dim">{t.rq.others(people.oneOf(also))}</p>}
      <footer>
        <Button variant={first ? 'filled' : 'default'} aria-describedby={r.id} loading={release.isPending} disabled={empty || balance !== undefined} onClick={() => release.mutate()}>{label}</Button>
        <Reject request={r} then={() => tell({ text: t.rq.refused(what) })} />
      </footer>
    </li>
  )
}

/** Returns the card's balance if it differs from the request's. The server approves only what was displayed. */
function useOtherBalance(r: Approval) {
  const shown = r.status === 'waiting' && r.about.type === 'voucher' && r.about.id ? changeOf(r, 'balance')?.before : undefined
  const now = useQuery({ ...codes.one(r.about.id ?? ''), enabled: shown !== undefined }).data?.gift?.balance
  return shown === undefined || now === shown ? undefined : now
}

function Reject({ request: r, then }: { request: Approval; then?: () => void }) {
  const { t } = useText()
  const [open, box] = useDisclosure(false)
  const [reason, setReason] = useState('')
  const decline = useMutation({ ...approvals.reject(r.id), onSuccess: () => then?.() })
  return (
    <>
      <Button variant="default" aria-describedby={r.id} onClick={box.open}>{t.rq.refuse}</Button>
      <Modal opened={open} onClose={box.close} title={t.rq.refuseTitle} centered closeButtonProps={{ 'aria-label': t.close }}>
        <form className="form" onSubmit={(e) => { e.preventDefault(); decline.mutate(reason) }}>
          <TextInput label={t.rq.refuseWhy} value={reason} maxLength={500} data-autofocus autoComplete="off" onChange={(e) => setReason(e.currentTarget.value)} />
          {decline.error && <Failed error={decline.error} />}
          <div className="acts end">
            <Button variant="default" onClick={box.close}>{t.cancel}</Button>
            <Button type="submit" loading={decline.isPending}>{t.rq.refuseTitle}</Button>
          </div>
        </form>
      </Modal>
    </>
  )
}

/** The state of a request and its actions, on the page of its subject. */
export function Decision({ request }: { request: Approval }) {
  const { t } = useText()
  const subject = useSubjects()(request)
  const list = useQuery(approvals.all)
  const approve = useMutation({ ...approvals.approve(request.id), onError: () => list.refetch() })

  return (
    <div aria-live="polite">
      {approve.error && <DecisionResult text={t.rq.notDone(subject)} error={approve.error} />}
      <ul className="asked">
        <Row request={request} isInline>
          {request.status === 'waiting' && request.may_decide && (
            <>
              <Button loading={approve.isPending} onClick={() => approve.mutate()}>{t.rq.release}</Button>
              <Reject request={request} />
            </>
          )}
        </Row>
      </ul>
    </div>
  )
}

const tones: Partial<Record<Approval['status'], string>> = { done: 'running', released: 'running', failed: 'bad', stale: 'warn' }

/** isInline omits the subject, for the page that shows it. */
function Row({ request: r, isInline, children }: { request: Approval; isInline?: boolean; children?: ReactNode }) {
  const { t } = useText()
  const f = useFormat()
  const said = useServerMessage()
  const people = usePeople()
  const may = usePermission()
  const waits = r.status === 'waiting'
  const met = useFulfilled(r)
  const balance = useOtherBalance(r)
  const appliedPlan = r.about.type === 'promotion_plan' ? r.result_id : undefined
  const why = balance !== undefined ? [t.rq.otherBalance(f.money(balance, r.currency))]
    : waits ? [r.mine && may('project', 'change') && t.rq.notYou, t.rq.until(f.near(r.expires_at))]
    : met ? [met]
    : hasFile(r) ? [`${t.rq.inFile}: ${t.rq.nCodes(r.codes_count ?? 0)}.`]
    : r.status === 'stale' ? [t.rq.staleWhy]
    : r.status === 'released' && r.send_again ? [t.rq.sendAgain(f.near(r.expires_at))]
    : r.status === 'declined' && r.answer ? [t.rq.says(nameOf(r.decided_by), r.answer)] : [said(r.answer)]
  return (
    <li>
      <div id={r.id}>
        {isInline ? waits && <b>{t.promotionPlan.awaitsApproval}</b> : <b><Subject request={r} /></b>}
        <p>{people.asked(r)}</p>
        {why.filter(Boolean).join(' ')}
        {waits && r.mine && r.kind === 'budget' && <Facts request={r} />}
        {r.decided_by && <span className="sub">{t.rq.by(nameOf(r.decided_by), f.near(r.decided_at))}</span>}
      </div>
      <div className="acts">
        {!waits && <span className={`state ${tones[met ? 'done' : r.status] ?? ''}`}>{met ? t.rq.met : t.rq.states[r.status]}</span>}
        {waits && r.mine && <ActionButton label={t.rq.takeBack} change={approvals.withdraw(r.id)} />}
        {!isInline && appliedPlan && <Link to="/promotions/plans/$id" params={{ id: appliedPlan }}>{t.promotionPlan.toJob}</Link>}
        {children}
        {isReady(r) && <DownloadExport request={r} />}
        {r.about.type === 'voucher' && !r.about.id && r.result_id && may('code') && <Link to="/codes/$id" params={{ id: r.result_id }}>{t.rq.open}</Link>}
      </div>
    </li>
  )
}
