import { Button, Progress } from '@mantine/core'
import { useMutation, useQuery } from '@tanstack/react-query'
import { Link, Navigate, useNavigate, useParams, useSearch } from '@tanstack/react-router'
import * as campaigns from '../../api/campaigns'
import * as jobs from '../../api/jobs'
import type { components } from '../../api/schema'
import { ActionButton } from '../../confirm'
import { useFormat } from '../../format'
import { Failed, Note, PageHead, Section } from '../../parts'
import { saveFile } from '../../save'
import { useServerMessage } from '../../server-message'
import { usePermission } from '../../session'
import { useText } from '../../text'
import { unhandled } from '../../unhandled'
import { Unanswered, useReason } from './answers'
import { Conflicts } from './conflicts'
import { ImportLink } from './import-link'
import { DroppedConditions } from './losses'
import { byLines, isSkipped, lineOf } from './questions'
import './jobs.css'

type Job = components['schemas']['AsyncAction']

/** Codes up to this length do not wrap. */
const unbrokenMax = 24

/** Reports whether none of an import's retained rejections needs correcting. */
const onlySkips = (j: Job) => j.type.includes('IMPORT') && j.result !== undefined && j.result.failed.length > 0 && j.result.failed.every(isSkipped)

export function JobState({ job: j }: { job: Job }) {
  const { t } = useText()
  if (j.undone_at) return <span className="state">{t.j.undone}</span>
  if (j.cancelled_at && j.status !== 'DONE') return <span className="state warn">{jobs.isFinished(j) ? t.j.cancelled : t.j.cancelling}</span>
  switch (j.status) {
    case 'ENQUEUED':
      return <span className="state">{t.j.waits}</span>
    case 'IN_PROGRESS':
      return <span className="state running">{t.j.runs}</span>
    case 'FAILED':
      return <span className="state bad">{t.j.failed}</span>
    case 'DONE':
      if (onlySkips(j) && j.result?.failed_truncated) return <span className="state">{t.j.doneBut(j.result.failed_count)}</span>
      return j.result?.failed_count && !onlySkips(j) ? <span className="state warn">{t.j.partly}</span> : <span className="state running">{t.j.done}</span>
    default:
      return unhandled(j.status, null)
  }
}

/** Links to the job's campaign if it still exists. */
function ToCodes({ campaign }: { campaign: string }) {
  const { t } = useText()
  const id = useQuery(campaigns.named(campaign)).data?.id
  return id && <p className="pad"><Link to="/campaigns/$id" params={{ id }} search={{ tab: 'codes', range: '30d', as: 'chart', cursor: '' }}>{t.j.toCodes(campaign)}</Link></p>
}

/** A job's progress, result, rejected rows and undo action. */
export function JobPage() {
  const { t } = useText()
  const f = useFormat()
  const may = usePermission()
  const serverMessage = useServerMessage()
  const reason = useReason()
  const navigate = useNavigate()
  const { id } = useParams({ from: '/in/jobs/$id' })
  const { undoes } = useSearch({ from: '/in/jobs/$id' })
  const job = useQuery(jobs.one(id))
  const rejects = useMutation({
    ...jobs.rejects(id),
    onSuccess: async (file) => saveFile(`${id}.rejects.csv`, new Blob(['\ufeff', byLines(await (file as unknown as Blob).text())], { type: 'text/csv' })),
  })
  const pins = useMutation({ ...jobs.pins(id), onSuccess: (file) => saveFile(`${id}.pins.csv`, file as unknown as Blob) })
  const deleted = useMutation({ ...jobs.deleted(id), onSuccess: (file) => saveFile(`${id}.deleted.csv`, file as unknown as Blob) })
  const j = job.data
  if (job.error) return <Failed error={job.error} again={() => void job.refetch()} />
  if (!j) return null
  if (j.promotion_plan) return <Navigate to="/promotions/plans/$id" params={{ id }} search={{ undoes }} replace />
  const r = j.result
  const imported = j.type.includes('IMPORT')
  // Users locate rows by line number, which differs from the row index.
  const lines = r?.failed.some((failure) => lineOf(failure.details).line)
  const left = r?.failed.toSorted((a, b) => Number(a.reason === 'duplicate_found') - Number(b.reason === 'duplicate_found') || (a.row ?? 0) - (b.row ?? 0)).map((failure) => {
    const { line, rest } = lineOf(failure.details)
    const message = imported && failure.reason === 'duplicate_found' && j.type.includes('VOUCHERS') ? t.j.l.thereOrTwice : reason(rest)
    return { code: failure.code, at: lines ? line : failure.row, why: message || (t.refusals[failure.reason] ?? t.errors[failure.reason] ?? (failure.reason === 'left_out' ? t.j.leftOut : failure.reason)) }
  })
  return (
    <>
      <PageHead crumb={<Link to="/jobs" search={{ cursor: '' }}>{t.jobs}</Link>} title={t.j.types[j.type] ?? j.type} state={<JobState job={j} />} lead={[j.file?.name, f.time(j.created_at)].filter(Boolean).join(', ')}>
        {!jobs.isFinished(j) && !j.cancelled_at && may('offers', 'change') && <ActionButton key={id} label={t.j.cancel} question={t.j.cancelSure} change={jobs.cancel(id)} />}
        {j.can_undo && may('codes', 'change') && <ActionButton key={id} label={t.j.undo} question={j.type === 'VOUCHERS.BULK_UPDATE' ? t.j.undoChange : `${t.j.undoSure(r?.done_count ?? 0)} ${t.j.undoStays}`} danger={j.type !== 'VOUCHERS.BULK_UPDATE'} change={jobs.undo(id)} then={(created) => navigate({ to: '/jobs/$id', params: { id: created.async_action_id }, search: { undoes: id } })} />}
        {j.lists_deleted && may('exports') && <Button variant="default" loading={deleted.isPending} onClick={() => deleted.mutate()}>{t.j.many.downloadDeleted}</Button>}
      </PageHead>
      {deleted.error && <Failed error={deleted.error} />}
      {j.campaign && may('offers') && may('codes') && <ToCodes campaign={j.campaign} />}
      {j.file?.differing && <Conflicts rows={j.file.differing} over />}
      {j.undone_at && imported && <Note>{t.j.later.stayed}</Note>}
      {undoes && <p className="pad"><Link to="/jobs/$id" params={{ id: undoes }}>{t.j.undoes}</Link></p>}
      {!jobs.isFinished(j) && (
        <>
          <Progress.Root size="lg" className="job-bar"><Progress.Section value={j.progress} aria-label={t.j.progress} /></Progress.Root>
          <Note>{j.cancelled_at ? t.j.endsSoon : j.waits_for ? t.j.waitsFor(serverMessage(j.waits_for)) : t.j.mayLeave}</Note>
        </>
      )}
      {r?.message && (j.cancelled_at ? <Note>{t.j.cancelledNote}</Note> : <Note tone={j.status === 'FAILED' ? 'bad' : 'plain'}>{serverMessage(r.message)}</Note>)}
      <dl className="figs">
        <div><dt>{t.j.doneCount}</dt><dd>{f.count(r?.done_count)}{r?.requested_count != null && <small>/ {f.count(r.requested_count)}</small>}</dd></div>
        <div><dt>{t.j.leftOut}</dt><dd>{f.count(r?.failed_count)}</dd></div>
      </dl>
      {j.status === 'DONE' && r?.failed_count === 0 && !j.file?.losses && <p className="dim">{t.j.allDone}</p>}
      {j.status === 'DONE' && onlySkips(j) && !r?.failed_truncated && !j.file?.differing && <p className="dim">{t.j.later.skipped}</p>}
      {j.status === 'DONE' && !j.undone_at && j.file?.losses && <DroppedConditions losses={j.file.losses} />}
      {j.questions && <Unanswered questions={j.questions} />}
      {j.pins_until && may('exports') && (
        <>
          <Note>{t.pin.listUntil(f.time(j.pins_until))}</Note>
          <Button loading={pins.isPending} onClick={() => pins.mutate()}>{t.pin.list}</Button>
          {pins.error && <Failed error={pins.error} />}
        </>
      )}
      {r && r.failed.length > 0 && (
        <Section title={t.j.notDone} aside={r.failed_truncated && t.j.notDoneFirst}>
          <table className="stack">
            <thead><tr><th className="num">{lines ? t.j.l.lineOfFile : t.j.row}</th><th>{t.code}</th><th>{t.j.why}</th></tr></thead>
            <tbody>{left?.map((failure, i) => <tr key={i}><td className="num a2">{failure.at ? f.count(failure.at) : ''}</td><td className={(failure.code?.length ?? 0) <= unbrokenMax ? 'mono a1 nowrap' : 'mono a1'}>{failure.code}</td><td className="a5">{failure.why}</td></tr>)}</tbody>
          </table>
          {imported && !j.undone_at && !onlySkips(j) && j.type.includes('VOUCHERS') && <Note action={<ImportLink of="codes" />}>{t.j.later.bringRest}</Note>}
          {may('exports') && <footer className="more"><Button variant="default" loading={rejects.isPending} onClick={() => rejects.mutate()}>{t.j.rejects}</Button></footer>}
          {rejects.error && <Failed error={rejects.error} />}
        </Section>
      )}
    </>
  )
}
