import { Button, CopyButton, Loader, SegmentedControl } from '@mantine/core'
import { useMediaQuery } from '@mantine/hooks'
import { useMutation, useQuery } from '@tanstack/react-query'
import { getRouteApi, Link, useNavigate } from '@tanstack/react-router'
import { useEffect, useRef, useState } from 'react'
import { readOnly } from '../../api/mutation'
import * as imports from '../../api/imports'
import type { components } from '../../api/schema'
import { LeaveGuard } from '../../leave-guard'
import { ActionButton } from '../../confirm'
import { useFormat } from '../../format'
import { Failed, Note, PageHead } from '../../parts'
import { useImportable, usePermission } from '../../session'
import { useText } from '../../text'
import { CampaignPicker } from '../offers/campaign-picker'
import { SavedAnswers, useReportAmount } from './answers'
import { Conflicts } from './conflicts'
import { DropZone } from './drop-zone'
import { Mapping } from './mapping'
import { Problems } from './problems'
import type { Correcting } from './props'
import { commandOf, differingOf, isUnread, openCount } from './questions'
import { Figures, DryRunResult } from './dry-run'
import './jobs.css'

const route = getRouteApi('/in/jobs/import')

const none: imports.Hints = { map: [], drop: [], skip: [], fix: [] }

const drawn = () => Array.from(crypto.getRandomValues(new Uint8Array(16)), (b) => b.toString(16).padStart(2, '0')).join('')

const firstOpen = () => document.querySelector<HTMLElement>('[data-open="true"] :is(button:enabled, input, select)')

/** The import flow: upload, preview and confirm. */
export function ImportPage() {
  const { t } = useText()
  const f = useFormat()
  const written = useReportAmount()
  const phone = useMediaQuery('(max-width: 640px)')
  const main = useRef<HTMLButtonElement>(null)
  const { campaign, of } = route.useSearch()
  const navigate = useNavigate({ from: '/jobs/import' })
  const [dropped, setDropped] = useState<Pick<imports.Import, 'file' | 'id'>>()
  const [hints, setHints] = useState(none)
  const [correcting, correct] = useState<Correcting>()
  const may = usePermission()
  const importable = useImportable()
  const [list, setList] = useState(importable.find((listType) => listType === of) ?? importable[0] ?? 'codes')
  const whole = dropped && { ...dropped, list, campaign, hints }
  const [shown, setShown] = useState<components['schemas']['ImportReport']>()
  const tried = useQuery(imports.dryRun(whole, f.zone))
  const begin = useMutation({ ...imports.start, onSuccess: (id) => navigate({ to: '/jobs/$id', params: { id }, ignoreBlocker: true }) })
  const choose = (file: File | undefined) => {
    if (!file) return
    setDropped({ file, id: drawn() })
    setShown(undefined)
    setHints(none)
    correct(undefined)
    begin.reset()
  }
  // Keep the file's previous report while a new dry run loads.
  const report = dropped && (tried.isPlaceholderData ? shown : tried.data)
  const count = report ? report.rows_count - report.rejected_count : 0
  const open = report ? openCount(report, hints) : 0
  const ready = report && !tried.isFetching && report.refused.length === 0 && open === 0 && count > 0
  const differing = report && !isUnread(report) ? differingOf(report) : undefined
  const ambiguousCodes = open === 0 ? (report?.review ?? []).flatMap((row) => (row.as && row.doubt && row.code) || []) : []
  const owed = ready ? report.money.flatMap((m) => (m.sum ? [written(m.sum)] : [])).join(', ') : ''
  // Answering removes the focused question, so focus moves to the primary button.
  useEffect(() => {
    if (shown && !tried.isFetching && document.activeElement === document.body) (firstOpen() ?? main.current)?.focus({ preventScroll: true })
  }, [shown, tried.isFetching])
  const updateHints = (more: Partial<imports.Hints>) => {
    setShown(report)
    setDropped(dropped && { ...dropped, id: drawn() })
    setHints({ ...hints, ...more })
    begin.reset()
  }
  // Accepting a loss depends on the current report. Mapping changes and corrections do not.
  const reviewProps = report && { report, hints, correct, say: tried.isFetching ? () => undefined : updateHints }
  const size = `${f.count(Math.ceil((dropped?.file.size ?? 0) / 1000))} kB`
  return (
    <>
      <PageHead crumb={<Link to="/jobs" search={{ cursor: '' }}>{t.jobs}</Link>} title={dropped ? t.j.checkTitle : t.j.moveIn}
        lead={dropped ? `${dropped.file.name}, ${report ? t.j.rows(report.rows_count) : size}. ${t.j.nothingYet}${owed ? ` ${t.j.l.willOwe(owed)}` : ''}` : list === 'codes' ? t.j.moveInLead : t.j.l.leads[list]}>
        {dropped && <ActionButton aside={phone} label={t.j.otherFile} question={hints === none ? undefined : t.j.later.otherLoses} change={readOnly(async () => setDropped(undefined))} />}
        {whole && report && <CopyButton value={commandOf(whole)}>{({ copied, copy }) => <Button variant="default" visibleFrom="sm" onClick={copy}>{copied ? t.j.l.copied : t.j.l.command}</Button>}</CopyButton>}
        {open > 0 && <Button className="begin" onClick={() => firstOpen()?.focus()}>{t.j.mapping.review(open)}</Button>}
        {whole && ready && <Button ref={main} className="begin" loading={begin.isPending} onClick={() => begin.mutate(whole)}>{list === 'codes' ? t.j.create(count) : t.j.l.bring(count)}</Button>}
      </PageHead>
      {begin.error && <Failed error={begin.error} />}
      {ambiguousCodes.length > 0 && <Note tone="warn">{t.j.later.lookAt(ambiguousCodes.length, ambiguousCodes.slice(0, 5).join(', '))}</Note>}
      {differing && <Conflicts rows={differing} />}
      {!dropped && importable.length > 1 && <SegmentedControl className="kinds" aria-label={t.j.l.what} value={list} onChange={setList} data={importable.map((value) => ({ value, label: t.j.l.lists[value] }))} />}
      {!dropped && <DropZone onFile={choose} help={list === 'codes' ? t.j.dropHelp : t.j.l.dropHelp} />}
      <p className="hidden" role="status">{report && !tried.isFetching && (ready ? (differing ? t.j.later.differ(differing.rows_count) : t.j.l.ready(count)) : open > 0 && t.j.mapping.review(open))}</p>
      {reviewProps && <div className="tried" aria-busy={tried.isFetching}><Problems {...reviewProps} /><Mapping {...reviewProps} say={updateHints} busy={tried.isFetching} /><Figures list={list} report={reviewProps.report} open={open > 0} /></div>}
      {report && open === 0 && <InUTC report={report} />}
      {report && <StackingNotice report={report} />}
      {tried.error && <Failed error={tried.error} again={() => void tried.refetch()} />}
      {dropped && !report && tried.isFetching && <p className="reading" role="status"><Loader size="sm" /> {t.j.reading(dropped.file.name)}</p>}
      {reviewProps && <div className="tried" aria-busy={tried.isFetching}><DryRunResult list={list} {...reviewProps} say={updateHints} correcting={correcting} /></div>}
      {list === 'codes' && <div className="into"><CampaignPicker label={t.j.into} placeholder={t.j.intoNone} value={campaign} onPick={(id) => void navigate({ search: { campaign: id } })} /></div>}
      {dropped && hints.map.length > 0 && <p className="dim afterwards">{t.j.mapping.saved}</p>}
      {!dropped && may('codes', 'change') && <SavedAnswers />}
      {dropped && hints !== none && <LeaveGuard wholePage title={t.j.later.leaveTitle} leave={t.j.later.leave}>{t.j.later.leaveLoses}</LeaveGuard>}
    </>
  )
}

/** Warns that per-code stacking rules are not imported. The link opens a new tab to preserve the selected file. */
function StackingNotice({ report }: { report: components['schemas']['ImportReport'] }) {
  const { t } = useText()
  const column = report.columns.find((c) => c.field?.includes('combinations are set by'))
  if (!column || report.codes_count === 0) return null
  return <Note tone="warn" action={<Button variant="default" renderRoot={(props) => <Link to="/combinations" target="_blank" {...props} />}>{t.j.later.toStacking}</Button>}>{t.j.later.addUp(column.name)}</Note>
}

/** Warns that the project still uses UTC. The link opens a new tab to preserve the selected file. */
function InUTC({ report }: { report: components['schemas']['ImportReport'] }) {
  const { t } = useText()
  const may = usePermission()
  const codes = [...report.first, ...(report.review ?? []).flatMap((row) => row.as ?? [])]
  const days = report.columns.some((c) => /^(start|expiration)_date$/.test(c.field ?? '')) || codes.some((v) => v.start_date ?? v.expiration_date)
  if (useFormat().zone !== 'UTC' || !days) return null
  return <Note action={may('project', 'change') && <Button variant="default" renderRoot={(props) => <Link to="/settings" target="_blank" {...props} />}>{t.j.setZone}</Button>}>{t.j.inUTC}</Note>
}
