import { Button, Checkbox, TextInput } from '@mantine/core'
import { IconCheck, IconFileText } from '@tabler/icons-react'
import { useMutation, useQuery } from '@tanstack/react-query'
import { useNavigate } from '@tanstack/react-router'
import { useRef, useState } from 'react'
import * as campaigns from '../../api/campaigns'
import * as exports from '../../api/exports'
import * as approvals from '../../api/approvals'
import type { Approval } from '../../api/approvals'
import { ActionButton } from '../../confirm'
import { useFormat } from '../../format'
import { Failed, Section } from '../../parts'
import { saveFile } from '../../save'
import { usePermission } from '../../session'
import { useText } from '../../text'
import { hasSharedCode } from '../offers/terms'
import { countNow } from './export-count'
import { contentOf, useMultiUseWarning } from './multi-use'
import './approvals.css'
import { changeOf, nameOf, usePeople, useRecipient } from './describe'

/** Reports whether the user's approved export can still be downloaded. */
export const isReady = (r: Approval) => r.mine && r.kind === 'file' && r.status === 'done' && Date.parse(r.expires_at ?? '') > Date.now()

const loadedName = 'scrip-loaded'
/** The number of remembered downloads. Exports expire after a day. */
const loadedMax = 50
const loaded = () => localStorage.getItem(loadedName)?.split(' ') ?? []

/** Reports whether this browser has downloaded the export. */
export const isLoaded = (r: Approval) => loaded().includes(r.id)

export function DownloadExport({ request: r }: { request: Approval }) {
  const { t } = useText()
  const save = (file: Blob) => {
    saveFile(`${[r.about.name, r.reason?.slice(0, 100)].filter(Boolean).join(' - ')}.csv`, file)
    localStorage.setItem(loadedName, [r.id, ...loaded()].slice(0, loadedMax).join(' '))
  }
  return <ActionButton label={t.rq.load} change={approvals.file(r.id)} then={save} />
}

/** Lists a campaign's exports. Users who see masked codes can request one. */
export default function Files({ campaign }: { campaign: string }) {
  const may = usePermission()
  const c = useQuery(campaigns.one(campaign))
  const reservations = useQuery(exports.reservations(campaign))
  const list = useQuery(approvals.all).data
  const mine = (list?.data ?? []).filter((r) => r.mine && r.kind === 'file' && r.about.id === campaign)
  if (reservations.error) return <Failed error={reservations.error} again={() => void reservations.refetch()} />
  if (c.error) return <Failed error={c.error} again={() => void c.refetch()} />
  if (!c.data || !reservations.data || !list) return null
  const shared = hasSharedCode(c.data)
  const waiting = mine.find((r) => r.status === 'waiting')
  const needsApproval = may('offers', 'change') && !may('exports', 'change') && list.deciders.length > 0 && (!shared || waiting !== undefined)
  return (
    <>
      {needsApproval && <RequestExport campaign={campaign} kept={reservations.data} deciders={list.deciders} waiting={waiting} />}
      <FileList campaign={campaign} kept={reservations.data} ready={mine.filter(isReady)} />
    </>
  )
}

function RequestExport({ campaign, kept, deciders, waiting }: { campaign: string; kept: exports.Reservations; deciders: approvals.ApprovalList['deciders']; waiting: Approval | undefined }) {
  const { t } = useText()
  const f = useFormat()
  const people = usePeople()
  const [reason, setReason] = useState('')
  const [keep, setKeep] = useState(true)
  const [many, setMany] = useState(false)
  const box = useRef<HTMLDivElement>(null)
  const stay = () => box.current?.focus() // the focused button is removed
  const request = useMutation({ ...approvals.requestExport, onSuccess: stay })
  if (!waiting && kept.free_count === 0) return kept.taken_count > 0 && kept.files.length === 0 && <p className="dim pad">{t.rq.noneFree}</p>
  return (
    <div ref={box} tabIndex={-1}>
      {waiting ? (
        <div className="handover" role="status">
          <h2><IconCheck size={18} stroke={2} aria-hidden="true" />{t.rq.wereAsked(people.all(deciders), f.near(waiting.created_at))}</h2>
          <p>{[t.rq.freeCodes(countNow(waiting, kept)), waiting.reason].filter(Boolean).join(': ')}</p>
          <p className="dim">{t.rq.wereAskedWhy}</p>
          <ActionButton label={t.rq.takeBack} change={approvals.withdraw(waiting.id)} then={stay} />
        </div>
      ) : (
        <form className="handover" onSubmit={(e) => { e.preventDefault(); request.mutate({ campaign_id: campaign, reason, keep_codes: keep, with_many_uses: many }) }}>
          <h2><IconFileText size={18} stroke={1.6} aria-hidden="true" />{t.rq.askFile}</h2>
          <p className="dim">{t.rq.askFileLead(people.oneOf(deciders))}</p>
          <TextInput label={t.rq.purpose} value={reason} maxLength={100} autoComplete="off" onChange={(e) => setReason(e.currentTarget.value)} />
          <Checkbox checked={keep} onChange={(e) => setKeep(e.currentTarget.checked)} label={t.rq.keep(contentOf(kept, many).count)} description={<ReserveHelp kept={kept} />} />
          {kept.free_of_many_uses_count > 0 && <WithManyUses kept={kept} ticked={many} onTick={setMany} />}
          {request.error && <Failed error={request.error} />}
          <Button type="submit" loading={request.isPending}>{t.rq.askFileButton}</Button>
        </form>
      )}
    </div>
  )
}

export function ReserveHelp({ kept }: { kept: exports.Reservations }) {
  const { t } = useText()
  const out = [kept.taken_count > 0 && t.rq.takenOut(kept.taken_count), kept.kept_count > 0 && t.rq.keptOut(kept.kept_count)].filter(Boolean).join(', ')
  return <>{t.rq.keepHelp} {out && t.rq.leftOut(out)}</>
}

/** In a single-use campaign, exporting multi-use codes is opt-in. */
export function WithManyUses({ kept, ticked, onTick }: { kept: exports.Reservations; ticked: boolean; onTick: (ticked: boolean) => void }) {
  const { t } = useText()
  const warning = useMultiUseWarning()(kept)
  if (!kept.single_use) return warning && <p className="sub">{warning}</p>
  return <Checkbox checked={ticked} onChange={(e) => onTick(e.currentTarget.checked)} label={t.rq.withManyUses} description={warning} />
}

/** An export's original code count, and how many are no longer available. */
function Count({ file, asked }: { file: exports.Reservations['files'][number] | undefined; asked?: number | undefined }) {
  const { t } = useText()
  const f = useFormat()
  const all = file?.first_codes_count ?? asked ?? file?.codes_count ?? 0
  const gone = file ? all - file.codes_count : 0
  return <td className="num a2">{all !== undefined && t.rq.nCodes(all)}{gone > 0 && <span className="sub">{t.rq.takenOfFile(f.count(gone))}</span>}</td>
}

function FileList({ campaign, kept, ready }: { campaign: string; kept: exports.Reservations; ready: Approval[] }) {
  const { t } = useText()
  const f = useFormat()
  const may = usePermission()
  const navigate = useNavigate()
  const recipient = useRecipient()
  // The user's own exports are listed once, with their download button.
  const files = kept.files.filter((file) => !ready.some((r) => r.kept_id === file.id))
  if (files.length + ready.length === 0) return null
  return (
    <div className="files">
      <Section title={t.rq.files} aside={kept.files.length > 0 && t.rq.filesAside}>
        <table className="stack">
          <thead><tr><th>{t.rq.for}</th><th className="num">{t.rq.codes}</th><th>{t.rq.made}</th><td /></tr></thead>
          <tbody>
            {ready.map((r) => (
              <tr key={r.id}>
                <td className="a1">{r.reason || t.rq.unnamed}{!changeOf(r, 'keep_codes')?.after && <span className="sub">{t.rq.notKept}</span>}</td>
                <Count file={kept.files.find((file) => file.id === r.kept_id)} asked={r.codes_count} />
                <td className="wide">{t.rq.by(nameOf(r.decided_by), f.near(r.decided_at))}<span className="sub">{t.rq.readyUntil(f.near(r.expires_at))}</span></td>
                <td className="wide"><div className="acts"><DownloadExport request={r} /></div></td>
              </tr>
            ))}
            {files.map((file) => (
              <tr key={file.id}>
                <td className="a1">{file.purpose || t.rq.unnamed}<span className="sub">{recipient(file.id)}</span></td>
                <Count file={file} />
                <td className="wide">{file.by?.name ? t.rq.by(file.by.name, f.near(file.created_at)) : f.near(file.created_at)}</td>
                <td className="wide">
                  {may('exports', 'change') && (
                    <div className="acts">
                      <ActionButton label={t.rq.again} change={exports.create({ exported_object: 'voucher', kept_id: file.id, parameters: { campaign_id: campaign } })} then={() => navigate({ to: '/jobs', search: { cursor: '' } })} />
                      <ActionButton danger label={t.rq.letGo} question={t.rq.letGoSure(f.count(file.codes_count))} change={exports.releaseCodes(campaign, file.id)} />
                    </div>
                  )}
                </td>
              </tr>
            ))}
          </tbody>
        </table>
      </Section>
    </div>
  )
}
