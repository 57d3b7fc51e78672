import { Button, TextInput } from '@mantine/core'
import { useMutation, useQuery } from '@tanstack/react-query'
import { useState, type FormEvent } from 'react'
import * as automations from '../../api/automations'
import * as customers from '../../api/customers'
import type { components } from '../../api/schema'
import { Select } from '../../dropdowns'
import { useFormat } from '../../format'
import { readInteger } from '../../formats'
import { Failed, Note, PageHead } from '../../parts'
import { useServerMessage } from '../../server-message'
import { usePermission } from '../../session'
import { SettingsSection, Toggle } from '../../settings-section'
import { useText } from '../../text'
import { CampaignPicker } from './campaign-picker'
import { Choice } from './fields'
import './offers.css'

type All = components['schemas']['Automations']
type Update = components['schemas']['AutomationsUpdate']

/** Each automation's fields and default number of days. */
const kinds = [
  { name: 'birthday', gives: true },
  { name: 'after_order', gives: true, days: 'after', usual: 14 },
  { name: 'absence', gives: true, days: 'without', usual: 180 },
  { name: 'balance_ends', days: 'before', usual: 30 },
  { name: 'points_end', days: 'before', usual: 30 },
  { name: 'code_ends', days: 'before', usual: 7 },
  { name: 'budget' },
] as const
type Kind = (typeof kinds)[number]
type One = { on: boolean; campaign: string; days: string; channel: 'mail' | 'event' }

const oneOf = (all: All, kind: Kind): One => {
  const now = all[kind.name]
  return { on: now !== null, campaign: now?.campaign ?? '', days: String(now?.days ?? ('usual' in kind ? kind.usual : 0)), channel: now?.channel ?? 'mail' }
}
const formOf = (all: All) => ({
  consent: all.consent ?? '', anHour: String(all.messages_an_hour), hour: String(all.hour), language: all.language,
  kinds: Object.fromEntries(kinds.map((kind) => [kind.name, oneOf(all, kind)])) as Record<Kind['name'], One>,
})
type Form = ReturnType<typeof formOf>
const isNumber = (text: string) => readInteger(text) !== undefined

/** Returns only changed fields, to preserve concurrent edits. */
function changesOf(was: Form, now: Form): Update {
  const changes: Update = {
    ...(was.consent !== now.consent && { consent: now.consent }),
    ...(was.anHour !== now.anHour && { messages_an_hour: readInteger(now.anHour) ?? 0 }),
    ...(was.hour !== now.hour && { hour: Number(now.hour) }),
    ...(was.language !== now.language && { language: now.language.trim() }),
  }
  for (const { name } of kinds) {
    const { on, campaign, days, channel } = now.kinds[name]
    if (JSON.stringify(was.kinds[name]) !== JSON.stringify(now.kinds[name])) changes[name] = on ? { ...(campaign && { campaign }), days: readInteger(days) ?? 0, channel } : null
  }
  return changes
}

export function Automations() {
  const { t } = useText()
  const all = useQuery(automations.all)
  return (
    <>
      <PageHead title={t.automations} lead={t.auto.lead} />
      {all.error && <Failed error={all.error} again={() => void all.refetch()} />}
      {all.data && <Edit all={all.data} />}
    </>
  )
}

function Edit({ all }: { all: All }) {
  const { t } = useText()
  const serverMessage = useServerMessage()
  const f = useFormat()
  const may = usePermission()
  const consents = useQuery({ ...customers.consents, enabled: may('customers', 'read') })
  const [was, setWas] = useState(() => formOf(all))
  const [form, setForm] = useState(was)
  const save = useMutation({
    ...automations.save,
    onSuccess: (now) => {
      setWas(formOf(now))
      setForm(formOf(now))
    },
  })
  const fixed = !may('offers', 'change')
  const changes = changesOf(was, form)
  const set = (next: Partial<Form>) => {
    setForm({ ...form, ...next })
    save.reset()
  }
  const submit = (e: FormEvent) => {
    e.preventDefault()
    if ([form.anHour, ...Object.values(form.kinds).flatMap((automation) => (automation.on ? [automation.days] : []))].every(isNumber)) save.mutate(changes)
  }
  const number = (label: string, value: string, change: (text: string) => void) =>
    <TextInput label={label} value={value} error={!isNumber(value) && t.auto.badNumber} inputMode="numeric" onChange={(e) => change(e.currentTarget.value)} />
  const known = consents.data?.consents.data.map((consent) => consent.id)
  const hours = Array.from({ length: 24 }, (_, hour) => ({ value: String(hour), label: f.timeOfDay(`${String(hour).padStart(2, '0')}:00`) }))
  const automation = (kind: Kind) => {
    const [automation, now] = [form.kinds[kind.name], all[kind.name]]
    const change = (next: Partial<One>) => set({ kinds: { ...form.kinds, [kind.name]: { ...automation, ...next } } })
    return (
      <Toggle key={kind.name} label={t.auto.kinds[kind.name]} checked={automation.on} onChange={(on) => change({ on })}>
        {now?.error && <Note tone="warn">{t.auto.failed(f.time(now.error_at), serverMessage(now.error))}</Note>}
        {'gives' in kind && <CampaignPicker label={t.auto.campaign} value={automation.campaign} onPick={(campaign) => change({ campaign })} required />}
        {'days' in kind && number(t.auto.days[kind.days], automation.days, (days) => change({ days }))}
        <Choice label={t.auto.channel} value={automation.channel} onChange={(channel) => change({ channel })}
          options={[{ value: 'mail', label: t.auto.channels.mail }, { value: 'event', label: t.auto.channels.event }]} />
      </Toggle>
    )
  }
  return (
    <form noValidate onSubmit={submit}>
      {known?.length === 0 && <Note tone="warn">{t.auto.noConsents}</Note>}
      <SettingsSection id="codes" title={t.auto.sections.codes} disabled={fixed}>
        {kinds.filter((kind) => 'gives' in kind).map(automation)}
      </SettingsSection>
      <SettingsSection id="reminders" title={t.auto.sections.reminders} disabled={fixed}>
        {kinds.filter((kind) => !('gives' in kind)).map(automation)}
      </SettingsSection>
      <SettingsSection id="delivery" title={t.auto.sections.delivery} disabled={fixed}>
        {known
          ? <Select label={t.auto.consent} description={t.auto.consentHelp} allowDeselect={false} disabled={fixed} data={known} value={form.consent || null} onChange={(consent) => consent && set({ consent })} />
          : <TextInput label={t.auto.consent} description={t.auto.consentHelp} value={form.consent} onChange={(e) => set({ consent: e.currentTarget.value })} />}
        <Select label={t.auto.hour} allowDeselect={false} disabled={fixed} data={hours} value={form.hour} onChange={(hour) => hour && set({ hour })} />
        {number(t.auto.anHour, form.anHour, (anHour) => set({ anHour }))}
        <TextInput label={t.auto.language} value={form.language} maxLength={35} onChange={(e) => set({ language: e.currentTarget.value })} />
      </SettingsSection>
      {save.error && <Failed error={save.error} />}
      {save.isSuccess && <Note tone="ok">{t.auto.saved}</Note>}
      {!fixed && <footer className="finish"><Button type="submit" loading={save.isPending} disabled={Object.keys(changes).length === 0}>{t.save}</Button></footer>}
    </form>
  )
}
