import { Button, CopyButton, Modal, TextInput } from '@mantine/core'
import { useMutation, useQuery } from '@tanstack/react-query'
import { Link, useSearch } from '@tanstack/react-router'
import { useState, type FormEvent } from 'react'
import type { components } from '../../api/schema'
import * as webhooks from '../../api/webhooks'
import { ActionButton } from '../../confirm'
import { Select } from '../../dropdowns'
import { useFormat } from '../../format'
import { EmptyState, Failed, Note, PageHead, Section, Loading } from '../../parts'
import { useServerMessage } from '../../server-message'
import { usePermission, useProject } from '../../session'
import { useText } from '../../text'
import { TestEvent } from './test-event'
import { allEvents, EditWebhook, NewWebhook } from './webhook-form'

type Hook = components['schemas']['Webhook']

/** Webhooks, their status and recent deliveries. */
export function Webhooks() {
  const { t } = useText()
  const project = useProject()?.id
  const { hook: shown } = useSearch({ from: '/in/webhooks' })
  const change = usePermission()('access', 'change')
  const [secret, setSecret] = useState<string>()
  const list = useQuery({ ...webhooks.of(project ?? ''), enabled: project !== undefined })
  const selected = list.data?.data.find((h) => h.id === shown)
  return (
    <>
      <PageHead title={t.webhooks} lead={t.w.lead}>{change && project && <NewWebhook project={project} onCreated={(h) => setSecret(h.secret)} />}</PageHead>
      {list.error && <Failed error={list.error} again={() => void list.refetch()} />}
      {list.data?.data.length === 0 ? <EmptyState title={t.w.none}><p>{t.w.noneHelp}</p></EmptyState> : !list.error && (
        <table className="stack">
          <thead><tr><th>{t.w.address}</th><th>{t.w.events}</th><th>{t.state}</th><th><span className="hidden">{t.webhooks}</span></th></tr></thead>
          <tbody aria-busy={!list.data}>
            {!list.data && <Loading columns={4} rows={3} />}
            {project && list.data?.data.map((h) => <Row key={h.id} hook={h} project={project} change={change} told={setSecret} />)}
          </tbody>
        </table>
      )}
      {selected && project && <Deliveries hook={selected} project={project} change={change} />}
      <Secret value={secret} close={() => setSecret(undefined)} />
    </>
  )
}

type Actions = { hook: Hook; project: string; change: boolean }

function Row({ hook: h, project, change, told }: Actions & { told: (secret: string | undefined) => void }) {
  const { t } = useText()
  const f = useFormat()
  const serverMessage = useServerMessage()
  const disableQuestion = h.waiting ? `${t.w.drops(h.waiting)} ${t.w.switchOffSure}` : t.w.switchOffSure

  return (
    <tr>
      <td className="wide"><Link to="/webhooks" search={{ hook: h.id }} className="row">{h.target_url}</Link></td>
      <td className="wide">{h.events.includes(allEvents) ? t.w.every : h.events.length === 1 ? (t.w.types[h.events[0] ?? ''] ?? h.events[0]) : t.w.count(h.events.length)}</td>
      <td className="wide">
        <span className={h.failing_since ? 'state bad' : h.active ? 'state running' : 'state paused'}>{h.failing_since ? `${t.w.waits(h.waiting ?? 1)} ${t.w.since(f.time(h.failing_since))}` : h.active ? t.w.on : t.w.off}</span>
        {h.error && <span className="sub">{serverMessage(h.error)}{h.next_at && `. ${t.w.next(f.time(h.next_at))}`}</span>}
        {h.old_secret_until && <span className="sub">{t.w.oldSecretUntil(f.time(h.old_secret_until))}</span>}
      </td>
      <td className="wide">
        {change && (
          <div className="acts end">
            <TestEvent receiver={h.id} events={h.events} />
            <EditWebhook hook={h} project={project} />
            <NewSecret hook={h} project={project} told={told} />
            {h.active ? <ActionButton label={t.w.switchOff} question={disableQuestion} change={webhooks.setEnabled(project, h.id, false)} /> : <ActionButton label={t.w.switchOn} change={webhooks.setEnabled(project, h.id, true)} />}
            <ActionButton danger label={t.remove} question={t.w.removeSure(h.target_url)} change={webhooks.remove(project, h.id)} />
          </div>
        )}
      </td>
    </tr>
  )
}

/** Rotates the secret with a selectable overlap period. */
function NewSecret({ hook, project, told }: { hook: Hook; project: string; told: (secret: string | undefined) => void }) {
  const { t } = useText()
  const [open, setOpen] = useState(false)
  const [hours, setHours] = useState('24')
  const draw = useMutation({ ...webhooks.newSecret(project, hook.id), onSuccess: (now) => { setOpen(false); told(now.secret) } })
  const submit = (e: FormEvent) => {
    e.preventDefault()
    draw.mutate(Number(hours))
  }
  return (
    <>
      <Button variant="default" onClick={() => { draw.reset(); setOpen(true) }}>{t.w.newSecret}</Button>
      <Modal opened={open} onClose={() => setOpen(false)} title={t.w.newSecret} centered closeButtonProps={{ 'aria-label': t.close }}>
        <form className="form" onSubmit={submit}>
          <Select label={t.w.oldSecret} description={t.w.oldSecretHelp} data={Object.entries(t.w.oldSecretFor).map(([value, label]) => ({ value, label }))} value={hours} onChange={(next) => next && setHours(next)} allowDeselect={false} data-autofocus />
          {draw.error && <Failed error={draw.error} />}
          <Button type="submit" loading={draw.isPending}>{t.w.newSecret}</Button>
        </form>
      </Modal>
    </>
  )
}

function Deliveries({ hook, project, change }: Actions) {
  const { t } = useText()
  const f = useFormat()
  const serverMessage = useServerMessage()
  const list = useQuery(webhooks.deliveries(project, hook.id))
  return (
    <Section title={t.w.sent} aside={<>{hook.target_url}. {t.w.sentLast}</>}>
      {list.error && <Failed error={list.error} again={() => void list.refetch()} />}
      {list.data?.data.length === 0 && <p className="dim pad">{t.w.sentNone}</p>}
      <table className="stack">
        <thead><tr><th>{t.when}</th><th>{t.w.events}</th><th>{t.w.answer}</th><th><span className="hidden">{t.w.again}</span></th></tr></thead>
        <tbody>
          {list.data?.data.map((d) => (
            <tr key={`${d.id} ${d.sent_at}`}>
              <td className="nowrap a2">{f.time(d.sent_at)}</td>
              <td className="a1">{t.w.types[d.type] ?? d.type}<span className="sub mono">{d.id}</span></td>
              <td className="a5"><span className={d.error ? 'state bad' : 'state running'}>{d.status || t.w.noAnswer}</span><span className="sub">{d.error ? serverMessage(d.error) : t.w.took(f.count(d.duration_ms))}</span></td>
              <td className="wide">{change && <div className="acts end"><ActionButton label={t.w.again} change={webhooks.redeliver(project, hook.id, d.id)} /></div>}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </Section>
  )
}

/** Shows a one-time secret. Only its own button closes the dialog. */
function Secret({ value, close }: { value: string | undefined; close: () => void }) {
  const { t } = useText()
  return (
    <Modal opened={!!value} onClose={close} title={t.w.secret} centered closeOnClickOutside={false} closeOnEscape={false} closeButtonProps={{ 'aria-label': t.close }}>
      <div className="form">
        <Note tone="warn">{t.w.secretHelp}</Note>
        <TextInput label={t.w.secret} value={value ?? ''} readOnly onFocus={(e) => e.currentTarget.select()} classNames={{ input: 'mono' }} />
        <CopyButton value={value ?? ''}>{({ copied, copy }) => <Button variant="default" onClick={copy}>{copied ? t.copied : t.copy}</Button>}</CopyButton>
      </div>
    </Modal>
  )
}
