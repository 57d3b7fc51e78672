import { Button, Loader } from '@mantine/core'
import { IconFileImport } from '@tabler/icons-react'
import { useMutation, useQuery } from '@tanstack/react-query'
import { getRouteApi, Link, useNavigate } from '@tanstack/react-router'
import { useEffect, useState } from 'react'
import * as imports from '../../api/imports'
import { useFormat } from '../../format'
import { Failed, PageHead } from '../../parts'
import { useText } from '../../text'
import { CampaignPick } from '../service/parts'
import { Remembered } from './asked'
import { Understood } from './understood'
import './jobs.css'

const route = getRouteApi('/in/jobs/import')

/** Nothing was said of the file yet. */
const none: imports.Hints = { drop: [], skip: [] }

const drawn = () => Array.from(crypto.getRandomValues(new Uint8Array(16)), (b) => b.toString(16).padStart(2, '0')).join('')

/** Codes of another system move in: drop the file, see what it would become, import it. */
export function MoveIn() {
  const { t } = useText()
  const f = useFormat()
  const { campaign } = route.useSearch()
  const navigate = useNavigate({ from: '/jobs/import' })
  const [dropped, setDropped] = useState<Pick<imports.Import, 'file' | 'id'>>()
  const [hints, setHints] = useState(none)
  const whole = dropped && { ...dropped, campaign, hints }
  const tried = useQuery(imports.trial(whole))
  const begin = useMutation({ ...imports.begin, onSuccess: (id) => navigate({ to: '/jobs/$id', params: { id } }) })
  const choose = (file: File | undefined) => {
    if (!file) return
    setDropped({ file, id: drawn() })
    setHints(none)
    begin.reset()
  }
  const report = tried.data
  const ready = report && report.refused.length === 0 && !report.questions && report.codes_count > 0
  const size = `${f.count(Math.ceil((dropped?.file.size ?? 0) / 1000))} kB`
  return (
    <>
      <PageHead crumb={<Link to="/jobs" search={{ cursor: '' }}>{t.jobs}</Link>} title={dropped ? t.j.checkTitle : t.j.moveIn}
        lead={dropped ? `${dropped.file.name}, ${report ? t.j.rows(report.rows_count) : size}. ${t.j.nothingYet}` : t.j.moveInLead}>
        {dropped && <Button variant="default" onClick={() => setDropped(undefined)}>{t.j.otherFile}</Button>}
        {whole && ready && <Button loading={begin.isPending} onClick={() => begin.mutate(whole)}>{t.j.create(report.codes_count)}</Button>}
      </PageHead>
      {begin.error && <Failed error={begin.error} />}
      {!dropped && <Drop onFile={choose} />}
      <div className="into"><CampaignPick label={t.j.into} value={campaign} onPick={(id) => { setHints({ ...hints, answers: [] }); void navigate({ search: { campaign: id } }) }} /><p className="sub">{t.j.intoHelp}</p></div>
      {!dropped && <Remembered />}
      {tried.error && <Failed error={tried.error} again={() => void tried.refetch()} />}
      {dropped && tried.isFetching && <p className="reading" role="status"><Loader size="sm" /> {t.j.reading(dropped.file.name)}</p>}
      {dropped && report && !tried.isFetching && <Understood report={report} hints={hints} say={(more) => { setDropped({ ...dropped, id: drawn() }); setHints({ ...hints, ...more }); begin.reset() }} />}
    </>
  )
}

/**
 * The place for a file. It is a field for files, so that a keyboard opens it, too. A file that misses it is taken as
 * well: a browser would show it in place of the page.
 */
function Drop({ onFile }: { onFile: (file: File | undefined) => void }) {
  const { t } = useText()
  const [over, setOver] = useState(false)
  useEffect(() => {
    const hover = (e: DragEvent) => e.preventDefault()
    const drop = (e: DragEvent) => {
      e.preventDefault()
      setOver(false)
      onFile(e.dataTransfer?.files[0])
    }
    window.addEventListener('dragover', hover)
    window.addEventListener('drop', drop)
    return () => {
      window.removeEventListener('dragover', hover)
      window.removeEventListener('drop', drop)
    }
  }, [onFile])
  return (
    <label className={over ? 'drop over' : 'drop'} onDragEnter={() => setOver(true)} onDragLeave={() => setOver(false)}>
      <IconFileImport size={32} stroke={1.4} aria-hidden="true" />
      <b>{t.j.dropHere}</b>
      <span>{t.j.dropHelp}</span>
      <input type="file" className="hidden" aria-label={t.j.dropHere} accept=".csv,.tsv,.txt,.xlsx,.json,text/csv,application/json" onChange={(e) => onFile(e.currentTarget.files?.[0])} />
    </label>
  )
}
