import { Button, Checkbox, Modal, TextInput } from '@mantine/core'
import { useMutation, useQuery } from '@tanstack/react-query'
import { useState, type FormEvent } from 'react'
import { chooseProject, type Project } from '../../api/client'
import * as projects from '../../api/projects'
import { Select } from '../../dropdowns'
import { useFormat } from '../../format'
import { zones } from '../../formats'
import { Failed, PageHead, Loading } from '../../parts'
import { usePermission, useProject } from '../../session'
import { useText } from '../../text'
import { DefaultsField } from '../admin/defaults'
import { SecretBox } from './secret'

type Pair = { app_id: string; app_token: string }

export function Projects() {
  const { t } = useText()
  const f = useFormat()
  const may = usePermission()('access', 'change')
  const here = useProject()
  const [making, setMaking] = useState(false)
  const [key, setKey] = useState<Pair>()
  const list = useQuery(projects.all)
  return (
    <>
      <PageHead title={t.projects} lead={t.projectsLead}>{may && <Button onClick={() => setMaking(true)}>{t.newProject}</Button>}</PageHead>
      {list.error && <Failed error={list.error} again={() => void list.refetch()} />}
      <table className="stack">
        <thead><tr><th>{t.name}</th><th>{t.projectZone}</th><th>{t.keyMade}</th><th><span className="hidden">{t.projects}</span></th></tr></thead>
        <tbody>
          {!list.data && !list.error && <Loading columns={4} rows={2} />}
          {list.data?.data.map((p, i) => (
            <tr key={p.id}>
              <td className="a1">{p.name}<span className="sub">{p.currency}</span></td>
              <td className="a2">{p.timezone}</td>
              <td className="a3">{f.time(p.created_at)}</td>
              <td className="a5">{p.id === here?.id ? <span className="dim">{t.projectHere}</span> : <div className="acts end"><Button variant="default" onClick={() => chooseProject(i === 0 ? '' : p.id)}>{t.projectWork}</Button></div>}</td>
            </tr>
          ))}
        </tbody>
      </table>
      <NewProject open={making} close={() => setMaking(false)} made={(pair) => { setMaking(false); setKey(pair) }} />
      <SecretBox id={key?.app_id} secret={key?.app_token} close={() => setKey(undefined)} />
    </>
  )
}

function NewProject({ open, close, made }: { open: boolean; close: () => void; made: (key: Pair | undefined) => void }) {
  const { t } = useText()
  const here = useProject()
  const [name, setName] = useState('')
  const [currency, setCurrency] = useState<string>()
  const [zone, setZone] = useState(() => Intl.DateTimeFormat().resolvedOptions().timeZone || 'UTC')
  const [sensitive, setSensitive] = useState(false)
  const [chosen, setDefaults] = useState<Project['defaults']>()
  const defaults = chosen ?? here?.defaults ?? '2027-01'
  const create = useMutation({
    ...projects.create,
    onSuccess: (p) => {
      setName('')
      made(p.server_side_key)
    },
  })
  const submit = (e: FormEvent) => {
    e.preventDefault()
    create.mutate({ name, currency: (currency ?? here?.currency ?? '').trim().toUpperCase(), timezone: zone, case_sensitive_codes: sensitive, defaults })
  }
  return (
    <Modal opened={open} onClose={close} title={t.newProject} centered closeButtonProps={{ 'aria-label': t.close }}>
      <form className="form" onSubmit={submit}>
        <TextInput label={t.projectName} value={name} onChange={(e) => setName(e.currentTarget.value)} autoComplete="off" required data-autofocus />
        <TextInput label={t.projectCurrency} value={currency ?? here?.currency ?? ''} onChange={(e) => setCurrency(e.currentTarget.value)} minLength={3} maxLength={3} required autoComplete="off" />
        <Select label={t.projectZone} description={t.u.zoneHelp} searchable allowDeselect={false} data={zones(zone)} value={zone} onChange={(next) => next && setZone(next)} nothingFoundMessage={t.nothingFound} />
        <Checkbox label={t.projectCase} checked={sensitive} onChange={(e) => setSensitive(e.currentTarget.checked)} />
        <p className="dim small">{t.projectFixed}</p>
        <DefaultsField value={defaults} onChange={setDefaults} />
        {create.error && <Failed error={create.error} />}
        <Button type="submit" loading={create.isPending}>{t.newProject}</Button>
      </form>
    </Modal>
  )
}
