import { Autocomplete, Button, Checkbox, Modal, TextInput } from '@mantine/core'
import { useMutation, useQuery } from '@tanstack/react-query'
import { useState, type FormEvent } from 'react'
import type { components } from '../../api/schema'
import * as sinks from '../../api/sinks'
import { ActionButton } from '../../confirm'
import { DayInput } from '../../day-input'
import { startOfDay } from '../../days'
import { MultiSelect } from '../../dropdowns'
import { useFormat } from '../../format'
import { EmptyState, Failed, PageHead, Section, Loading } from '../../parts'
import { PasswordInput } from '../../password-input'
import { useServerMessage } from '../../server-message'
import { usePermission, useProject } from '../../session'
import { useText } from '../../text'
import { kinds } from '../../text/sinks'
import { Sources } from './sources'
import { TestEvent } from './test-event'

type Sink = components['schemas']['Sink']
const all = '*'

/** Event sinks and their delivery status. */
export function Sinks() {
  const { t } = useText()
  const project = useProject()?.id
  const change = usePermission()('access', 'change')
  const [adds, setAdds] = useState(false)
  const list = useQuery({ ...sinks.of(project ?? ''), enabled: project !== undefined })
  const refused = list.data?.data.filter((s) => s.refused?.length) ?? []
  return (
    <>
      <PageHead title={t.sinks} lead={t.q.lead}>{change && <Button onClick={() => setAdds(true)}>{t.q.add}</Button>}</PageHead>
      {list.error && <Failed error={list.error} again={() => void list.refetch()} />}
      {list.data?.data.length === 0 ? <EmptyState title={t.q.none}><p>{t.q.noneHelp}</p></EmptyState> : !list.error && (
        <table className="stack">
          <thead><tr><th>{t.q.name}</th><th>{t.w.events}</th><th className="num">{t.q.arrived}</th><th>{t.state}</th><th><span className="hidden">{t.sinks}</span></th></tr></thead>
          <tbody aria-busy={!list.data}>
            {!list.data && <Loading columns={5} rows={3} />}
            {project && list.data?.data.map((s) => <Row key={s.id} sink={s} project={project} change={change} />)}
          </tbody>
        </table>
      )}
      {refused.map((s) => <Rejected key={s.id} sink={s} />)}
      {project && <Sources project={project} change={change} />}
      {project && <NewSink open={adds} project={project} close={() => setAdds(false)} />}
    </>
  )
}

function Row({ sink: s, project, change }: { sink: Sink; project: string; change: boolean }) {
  const { t } = useText()
  const f = useFormat()
  const serverMessage = useServerMessage()
  const name = s.name || s.address
  return (
    <tr>
      <td className="wide">{name}<span className="sub">{s.address}</span></td>
      <td className="wide">{s.events.includes(all) ? t.w.every : s.events.length === 1 ? (t.w.types[s.events[0] ?? ''] ?? s.events[0]) : t.w.count(s.events.length)}</td>
      <td className="num a2">{f.count(s.sent)}{s.sent_until && <span className="sub">{t.q.upTo(f.time(s.sent_until))}</span>}</td>
      <td className="wide">
        <span className={s.failing_since ? 'state bad' : s.active ? 'state running' : 'state paused'}>{s.failing_since ? t.q.waits(f.time(s.failing_since)) : s.active ? t.q.on : t.q.off}</span>
        {s.error && <span className="sub">{serverMessage(s.error)}{s.next_at && `. ${t.w.next(f.time(s.next_at))}`}</span>}
      </td>
      <td className="wide">
        {change && (
          <div className="acts end">
            {!s.address.startsWith('postgres://') && <TestEvent receiver={s.id} events={s.events} />}
            <Replay sink={s} name={name} project={project} />
            {s.active ? <ActionButton label={t.q.switchOff} question={t.q.switchOffSure} change={sinks.setEnabled(project, s.id, false)} /> : <ActionButton label={t.q.switchOn} change={sinks.setEnabled(project, s.id, true)} />}
            <ActionButton danger label={t.remove} question={t.q.removeSure(name)} change={sinks.remove(project, s.id)} />
          </div>
        )}
      </td>
    </tr>
  )
}

/** Replays events from a date. */
function Replay({ sink, name, project }: { sink: Sink; name: string; project: string }) {
  const { t } = useText()
  const { zone } = useFormat()
  const [open, setOpen] = useState(false)
  const [day, setDay] = useState('')
  const replay = useMutation({ ...sinks.replay(project, sink.id), onSuccess: () => setOpen(false) })
  const submit = (e: FormEvent) => {
    e.preventDefault()
    const from = startOfDay(day, zone)
    if (from) replay.mutate(from)
  }
  return (
    <>
      <Button variant="default" onClick={() => { replay.reset(); setOpen(true) }}>{t.q.replay}</Button>
      <Modal opened={open} onClose={() => setOpen(false)} title={t.q.replay} centered closeButtonProps={{ 'aria-label': t.close }}>
        <form className="form" onSubmit={submit}>
          <p>{t.q.replaySure(name)}</p>
          <DayInput label={t.q.since} description={t.timesIn(zone)} value={day} onDay={setDay} required data-autofocus />
          {replay.error && <Failed error={replay.error} />}
          <Button type="submit" loading={replay.isPending}>{t.q.replay}</Button>
        </form>
      </Modal>
    </>
  )
}

function Rejected({ sink }: { sink: Sink }) {
  const { t } = useText()
  const f = useFormat()
  const serverMessage = useServerMessage()
  return (
    <Section title={t.q.refused} aside={<>{sink.name || sink.address}. {t.q.refusedHelp}</>}>
      <table className="stack">
        <thead><tr><th>{t.when}</th><th>{t.w.events}</th><th>{t.w.answer}</th></tr></thead>
        <tbody>
          {sink.refused?.map((r) => (
            <tr key={r.id}>
              <td className="nowrap a2">{f.time(r.refused_at)}</td>
              <td className="a1">{t.w.types[r.type] ?? r.type}<span className="sub mono">{r.id}</span></td>
              <td className="wide">{serverMessage(r.reason)}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </Section>
  )
}

const blank = { name: '', address: '', subject: 'scrip', user: '', secret: '' }

function NewSink({ open, close, project }: { open: boolean; close: () => void; project: string }) {
  const { t } = useText()
  const [form, setForm] = useState(blank)
  const [events, setEvents] = useState([all])
  const [pipeline, setPipeline] = useState(false)
  const create = useMutation({
    ...sinks.create(project),
    onSuccess: () => {
      setForm(blank)
      setEvents([all])
      setPipeline(false)
      close()
    },
  })
  const kind = kinds.find((k) => k.schemes.some((scheme) => form.address.startsWith(scheme)))
  const submit = (e: FormEvent) => {
    e.preventDefault()
    if (events.length > 0) create.mutate({ ...form, events, pipeline })
  }
  const field = (name: keyof typeof blank) => ({ value: form[name], onChange: (e: { currentTarget: { value: string } }) => { const { value } = e.currentTarget; setForm((now) => ({ ...now, [name]: value })) } })
  // "All events" and specific types are mutually exclusive; the latest selection wins.
  const choose = (next: string[]) => setEvents(next.at(-1) === all ? [all] : next.filter((type) => type !== all))
  const data = [{ value: all, label: t.w.every }, ...Object.entries(t.w.types).map(([value, label]) => ({ value, label }))]
  return (
    <Modal opened={open} onClose={close} title={t.q.add} centered closeButtonProps={{ 'aria-label': t.close }}>
      <form className="form" onSubmit={submit}>
        <TextInput label={t.q.name} description={t.q.nameHelp} {...field('name')} required data-autofocus />
        <Autocomplete label={t.q.address} description={t.q.addressHelp} data={kinds.map((k) => ({ group: k.name, items: [...k.schemes] }))} value={form.address} onChange={(address) => setForm((now) => ({ ...now, address }))} autoComplete="off" required />
        {kind && <TextInput label={t.q.needs[kind.needs].subject} description={t.q.needs[kind.needs].help(form.subject)} {...field('subject')} autoComplete="off" required />}
        <TextInput label={t.q.user} {...field('user')} autoComplete="off" />
        <PasswordInput label={t.q.secret} {...field('secret')} autoComplete="new-password" />
        <MultiSelect label={t.w.events} data={data} value={events} onChange={choose} error={events.length === 0 && t.w.eventsMissing} searchable required nothingFoundMessage={t.nothingFound} />
        {kind && kind.needs !== 'schema' && <Checkbox label={t.q.pipeline} description={t.q.pipelineHelp} checked={pipeline} onChange={(e) => setPipeline(e.currentTarget.checked)} />}
        {create.error && <Failed error={create.error} />}
        <Button type="submit" loading={create.isPending}>{t.q.add}</Button>
      </form>
    </Modal>
  )
}
