import { Button, Progress } from '@mantine/core'
import { useMutation, useQuery } from '@tanstack/react-query'
import { getRouteApi, Link, useNavigate } from '@tanstack/react-router'
import { useState } from 'react'
import { root } from '../../api/client'
import * as exports from '../../api/exports'
import { isFinished, kindOf, page } from '../../api/jobs'
import type { components } from '../../api/schema'
import { ActionButton } from '../../confirm'
import { Select } from '../../dropdowns'
import { useFormat } from '../../format'
import { List } from '../../list'
import { EmptyState, Failed, PageHead, Section } from '../../parts'
import { useImportable, usePermission } from '../../session'
import { useText } from '../../text'
import { useRecipient } from '../approvals/describe'
import { JobState } from './job'
import './jobs.css'

type File = components['schemas']['Export']
type ExportType = NonNullable<components['schemas']['ExportCreate']['exported_object']>

const route = getRouteApi('/in/jobs')

/** Links to a job by its type, or by its plan's name. */
function JobName({ job }: { job: components['schemas']['AsyncAction'] }) {
  const { t } = useText()
  const { file } = job

  const type = t.j.types[kindOf(job)] ?? job.type
  const fileName = file?.name ?? (file?.code && t.j.beginsWith(file.code))
  const [title, subtitle] = job.promotion_plan ? [file?.name || type, t.promotionPlan.subject] : [type, fileName]

  return (
    <>
      <Link to="/jobs/$id" params={{ id: job.id }} className="row">{title}</Link>
      {file && <span className="sub">{subtitle}</span>}
    </>
  )
}

/** Background jobs and exports. */
export function Jobs() {
  const { t } = useText()
  const f = useFormat()
  const may = usePermission()
  const mayImport = useImportable().length > 0
  const { cursor } = route.useSearch()
  const navigate = useNavigate({ from: '/jobs' })
  const list = useQuery(page(cursor))
  const jobs = list.data?.async_actions
  return (
    <>
      <PageHead title={t.jobs} lead={t.j.lead}>
        {mayImport && <Button renderRoot={(props) => <Link to="/jobs/import" search={{ campaign: '' }} {...props} />}>{t.j.moveIn}</Button>}
      </PageHead>
      <List query={list} items={jobs} paging={{ cursor, go: (next: string) => void navigate({ search: { cursor: next } }) }}
        empty={<EmptyState title={t.j.none}><p>{t.j.noneHelp}</p></EmptyState>}
        head={<tr><th>{t.j.job}</th><th>{t.state}</th><th>{t.when}</th><th className="num">{t.j.doneCount}</th></tr>}>
        <tbody>
          {jobs?.map((j) => (
            <tr key={j.id}>
              <td className="a1"><JobName job={j} />{!isFinished(j) && <Progress value={j.progress} size="sm" mt={6} maw={240} aria-label={t.j.progress} />}</td>
              <td className="a2"><JobState job={j} /></td>
              <td className="nowrap a3">{f.time(j.created_at)}</td>
              <td className="num a4">{f.count(j.result?.done_count)}{j.result?.requested_count != null && <span className="dim"> / {f.count(j.result.requested_count)}</span>}</td>
            </tr>
          ))}
        </tbody>
      </List>
      {may('exports') && <Files />}
    </>
  )
}

/** Builds the download URL relative to this page, since the server may not know its proxy's host name. */
const addressOf = (file: File) => `${root}v1/exports/${file.id}${new URL(file.result?.url ?? '', root).search}&for=spreadsheet`

/** Describes an export's content, purpose, recipient and reservation. */
function ExportScope({ file: e }: { file: File }) {
  const { t } = useText()
  const recipient = useRecipient()
  const reservationLabel = e.kept ? t.rq.areKept : e.kept_id ? t.rq.keptNoMore : e.exported_object === 'voucher' && t.rq.notKept
  const more = [recipient(e.kept_id ?? e.id), reservationLabel].filter(Boolean).join(' · ')
  return <>{[t.j.objects[e.exported_object] ?? e.exported_object, e.campaign, e.purpose].filter(Boolean).join(' · ')}{more && <span className="sub">{more}</span>}</>
}

function Files() {
  const { t, locale } = useText()
  const f = useFormat()
  const may = usePermission()
  const [object, setObject] = useState<string>('voucher')
  const [cursor, setCursor] = useState('')
  const list = useQuery(exports.page(cursor))
  const make = useMutation(exports.create({ exported_object: object as ExportType }))
  const size = new Intl.NumberFormat(locale, { style: 'unit', unit: 'kilobyte', maximumFractionDigits: 0 })
  return (
    <Section title={t.j.files} aside={t.j.filesAside}>
      {may('exports', 'change') && (
        <form className="make-file" onSubmit={(e) => { e.preventDefault(); make.mutate() }}>
          <Select label={t.j.fileOf} data={Object.entries(t.j.objects).map(([value, label]) => ({ value, label }))} value={object} onChange={(next) => setObject(next ?? 'voucher')} allowDeselect={false} />
          <Button type="submit" variant="default" loading={make.isPending}>{t.j.makeFile}</Button>
        </form>
      )}
      {make.error && <Failed error={make.error} />}
      <List query={list} items={list.data?.exports} empty={<p className="dim pad">{t.j.noFiles}</p>} paging={{ cursor, go: setCursor }}>
        <ul className="life">
          {list.data?.exports.map((e) => (
            <li key={e.id}>
              <div className="grow"><ExportScope file={e} /><span className="sub">{f.time(e.created_at)} · {e.status === 'DONE' ? `${t.j.rows(e.rows)}, ${size.format(Math.ceil((e.result?.bytes ?? 0) / 1000))}` : e.status === 'ERROR' ? `${t.j.failed}: ${e.reason ?? ''}` : t.j.runs}</span></div>
              <div className="acts">
                {e.result && <Button component="a" variant="default" href={addressOf(e)} download>{t.j.download}</Button>}
                {may('exports', 'change') && <ActionButton key={e.status} label={e.result || e.status === 'ERROR' ? t.remove : t.j.cancel} question={e.result ? `${t.j.removeFileSure} ${e.kept_id ? t.j.staysKept : ''}` : undefined} change={exports.remove(e.id)} />}
              </div>
            </li>
          ))}
        </ul>
      </List>
    </Section>
  )
}
