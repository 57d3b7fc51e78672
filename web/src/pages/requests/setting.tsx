import { Button, Checkbox } from '@mantine/core'
import { useMutation, useQuery } from '@tanstack/react-query'
import { useState, type FormEvent } from 'react'
import type { Project } from '../../api/client'
import * as projects from '../../api/projects'
import * as requests from '../../api/requests'
import * as team from '../../api/team'
import { useFormat } from '../../format'
import { readWhole } from '../../formats'
import { Failed, Note, Section } from '../../parts'
import { useMay } from '../../session'
import { useText } from '../../text'
import './requests.css'
import { usePeople } from './shown'
import { UnitInput } from '../../unit-input'

const bounds = ['budget_above', 'card_above', 'codes_above'] as const
type Bound = (typeof bounds)[number]

/** What a second person releases. It is saved by itself: to ask for less needs a release, and no other setting shall wait with it. */
export function Releases({ project }: { project: Project }) {
  const { t } = useText()
  const f = useFormat()
  const fixed = !useMay()('project', 'change')
  const was = project.releases
  const typedOf = (name: Bound) => (was[name] === null ? null : name === 'codes_above' ? String(was[name]) : f.field(was[name]))
  const [campaigns, setCampaigns] = useState(was.campaigns)
  const [typed, setTyped] = useState<Record<Bound, string | null>>({ budget_above: typedOf('budget_above'), card_above: typedOf('card_above'), codes_above: typedOf('codes_above') })
  const [checked, setChecked] = useState(false)
  const save = useMutation(projects.save)
  const alone = useQuery({ ...requests.all, enabled: !fixed }).data?.deciders.length === 0 && !fixed
  const any = was.campaigns || bounds.some((name) => was[name] !== null)
  const read = (name: Bound) => {
    const text = typed[name]?.trim()
    if (text === undefined) return null
    return name === 'codes_above' ? readWhole(text) : f.amount(text)
  }
  const changed = bounds.filter((name) => read(name) !== was[name])
  const set = (name: Bound, text: string | null) => {
    setTyped({ ...typed, [name]: text })
    setChecked(false)
    save.reset()
  }
  const submit = (e: FormEvent) => {
    e.preventDefault()
    setChecked(true)
    if (bounds.every((name) => read(name) !== undefined)) save.mutate({ releases: { ...(campaigns !== was.campaigns && { campaigns }), ...Object.fromEntries(changed.map((name) => [name, read(name)])) } })
  }
  return (
    <Section title={t.rq.settings}>
      <form noValidate onSubmit={submit} className="pad">
        <fieldset className="bare releases" disabled={fixed || (alone && !any)} aria-label={t.rq.settings}>
          {alone ? <Alone releases={any} /> : <p className="dim">{t.rq.settingsHelp}</p>}
          <Checkbox label={t.rq.campaigns} description={t.rq.campaignsHelp} checked={campaigns} onChange={(e) => { setCampaigns(e.currentTarget.checked); save.reset() }} />
          {bounds.map((name) => (
            <div key={name}>
              <Checkbox label={t.rq.bounds[name]} checked={typed[name] !== null} onChange={(e) => set(name, e.currentTarget.checked ? '' : null)} />
              {typed[name] !== null && (
                <UnitInput className="bound" label={t.rq.above[name]} value={typed[name]} inputMode="decimal" autoComplete="off" onChange={(e) => set(name, e.currentTarget.value)}
                  error={checked && read(name) === undefined && (name === 'codes_above' ? t.rq.badCount : f.notMoney(typed[name], t.o.badMoney, t.otherMoney))}
                  unit={name === 'codes_above' ? undefined : f.currency} />
              )}
            </div>
          ))}
          {save.error && <Failed error={save.error} />}
          {save.isSuccess && <Note tone="ok">{t.u.saved}</Note>}
          {!fixed && <Button type="submit" variant="default" loading={save.isPending} disabled={changed.length === 0 && campaigns === was.campaigns}>{t.rq.saveReleases}</Button>}
        </fieldset>
      </form>
    </Section>
  )
}

/** What has to happen before somebody else can release. */
function Alone({ releases }: { releases: boolean }) {
  const { t } = useText()
  const people = usePeople()
  const members = useQuery(team.all)
  const invited = (members.data?.data ?? []).filter((m) => m.state === 'invited' && (m.role === 'owner' || m.role === 'admin'))
  if (members.error) return <Failed error={members.error} again={() => void members.refetch()} />
  return <p className="dim">{invited.length > 0 ? t.rq.acceptFirst(people.oneOf(invited.map((m) => ({ type: 'staff', name: m.name || m.email })))) : releases ? t.rq.alone : t.rq.needsTwo}</p>
}
