import { Button, Checkbox, TextInput } from '@mantine/core'
import { useMutation } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { useState, type FormEvent } from 'react'
import type { Project } from '../../api/client'
import { sessionsPerCustomerMax } from '../../api/constants'
import * as projects from '../../api/projects'
import type { components } from '../../api/schema'
import { LeaveGuard } from '../../leave-guard'
import { Select, TagsInput } from '../../dropdowns'
import { useFormat } from '../../format'
import { zones, type Formats } from '../../formats'
import { Failed, Note, PageHead } from '../../parts'
import { usePermission, useProject } from '../../session'
import { useSettingLabels } from '../../setting-labels'
import { SettingsSection, Toggle } from '../../settings-section'
import { useText } from '../../text'
import { UnitInput } from '../../unit-input'
import { Choice, useFocusInvalid } from '../offers/fields'
import { readCount, type Amount } from '../../offer-form/form'
import '../offers/offers.css'
import { approvalChanges, ApprovalSettings, approvalsFormOf } from '../approvals/settings'
import { DefaultsChange, DefaultsField } from './defaults'
import './admin.css'

type Update = components['schemas']['ProjectUpdate']
type Allowed = Project['public_keys']['allow'][number]

const daySeconds = 86_400
const reservationMinutesDefault = 15
const reservationMinutesMax = 1440
const allowed: Allowed[] = ['redeem', 'reserve', 'publish', 'track', 'update_customer']

const formOf = (p: Project, f: Formats) => ({
  shop: p.display_name ?? '', defaults: p.defaults, zone: p.time_zone || 'UTC', email: p.email_identity, twice: p.idempotency_source,
  window: p.rollback_window_seconds !== null, days: p.rollback_window_seconds === null ? '' : String(p.rollback_window_seconds / daySeconds), sessions: String(p.sessions_per_customer),
  goodwill: Boolean(p.goodwill_a_day), aDay: p.goodwill_a_day ? f.field(p.goodwill_a_day) : '',
  sales: Boolean(p.card_sales_a_day), sold: p.card_sales_a_day ? f.field(p.card_sales_a_day) : '',
  origins: p.public_keys.origins, allow: p.public_keys.allow,
  shipping: p.not_goods.shipping, fees: p.not_goods.fees,
  minutes: String((p.session_ttl_max ?? 900) / 60),
  releases: approvalsFormOf(p.releases, f),
})
type Form = ReturnType<typeof formOf>

const hasAny = (fields: object) => Object.keys(fields).length > 0

/** Returns only changed fields, to preserve concurrent edits. */
function changesOf(was: Form, now: Form, amount: Amount): Update {
  const same = (name: keyof Form) => JSON.stringify(was[name]) === JSON.stringify(now[name])
  const keys = { ...(!same('origins') && { origins: now.origins }), ...(!same('allow') && { allow: now.allow }) }
  const lines = { ...(!same('shipping') && { shipping: now.shipping }), ...(!same('fees') && { fees: now.fees }) }
  return {
    ...(!same('shop') && { display_name: now.shop.trim() || null }),
    ...(!same('defaults') && { defaults: now.defaults }),
    ...(!same('zone') && { time_zone: now.zone }),
    ...(!same('email') && { email_identity: now.email }),
    ...(!same('twice') && { idempotency_source: now.twice }),
    ...((!same('window') || !same('days')) && { rollback_window_seconds: now.window ? (readCount(now.days) ?? 1) * daySeconds : null }),
    ...(!same('sessions') && { sessions_per_customer: readCount(now.sessions) ?? null }),
    ...((!same('goodwill') || !same('aDay')) && { goodwill_a_day: now.goodwill ? (amount(now.aDay) ?? null) : null }),
    ...((!same('sales') || !same('sold')) && { card_sales_a_day: now.sales ? (amount(now.sold) ?? null) : null }),
    ...(hasAny(keys) && { public_keys: keys }),
    ...(hasAny(lines) && { not_goods: lines }),
  }
}

/** Returns the change of the longest reservation. An unchanged one may not be a whole number of minutes. */
function reservationChange(was: Form, now: Form): { change: Update; isValid: boolean } {
  if (was.minutes === now.minutes) return { change: {}, isValid: true }

  const minutes = readCount(now.minutes) ?? 0

  return { change: { session_ttl_max: minutes * 60 }, isValid: minutes > 0 && minutes <= reservationMinutesMax }
}

export function Settings() {
  const { t } = useText()
  const project = useProject()
  return (
    <>
      <PageHead title={t.settings} lead={t.u.settingsLead} />
      {project && <Edit project={project} />}
    </>
  )
}

function Edit({ project }: { project: Project }) {
  const { t } = useText()
  const f = useFormat()
  const may = usePermission()
  const { options } = useSettingLabels()
  const [was, setWas] = useState(() => formOf(project, f))
  const [form, setForm] = useState(was)
  const [wrong, setWrong] = useState<{ days?: string; minutes?: string; sessions?: string; aDay?: string; sold?: string; releases?: boolean }>({})
  const body = useFocusInvalid(wrong)
  /** Preserves edits that belong to the other request. */
  const take = (part: Partial<Form>) => {
    setWas((old) => ({ ...old, ...part }))
    setForm((old) => ({ ...old, ...part }))
  }
  const save = useMutation({
    ...projects.save,
    onSuccess: (now) => {
      const { releases: _releases, ...others } = formOf(now, f)
      take(others)
    },
  })
  // Saved separately: relaxing approval rules needs approval, which must not delay other settings.
  const saveReleases = useMutation({ ...projects.save, onSuccess: (now) => take({ releases: formOf(now, f).releases }) })
  const fixed = !may('project', 'change')
  const reservation = reservationChange(was, form)
  const changes = { ...changesOf(was, form, f.amount), ...reservation.change }
  const releases = approvalChanges(was.releases, form.releases, f)
  const unsaved = hasAny(changes) || hasAny(releases)
  const set = (next: Partial<Form>) => {
    setForm({ ...form, ...next })
    setWrong({})
    save.reset()
    saveReleases.reset()
  }
  const submit = (e: FormEvent) => {
    e.preventDefault()
    const sessions = readCount(form.sessions)
    // An existing window may not be a whole number of days; it is validated only when edited.
    const found = { ...(changes.rollback_window_seconds && !readCount(form.days) && { days: t.u.badDays }), ...((!sessions || sessions > sessionsPerCustomerMax) && { sessions: t.u.badSessions }),
      ...(!reservation.isValid && { minutes: t.u.badReservationMinutes }),
      ...(Object.values<unknown>(releases).includes(undefined) && { releases: true }),
      ...(form.sales && !f.amount(form.sold) && { sold: f.notMoney(form.sold, t.o.badMoney, t.otherMoney) }),
      ...(form.goodwill && !f.amount(form.aDay) && { aDay: f.notMoney(form.aDay, t.o.badMoney, t.otherMoney) }) }
    setWrong(found)
    if (hasAny(found)) return
    const onSuccess = () => hasAny(releases) && saveReleases.mutate({ releases })
    if (hasAny(changes)) save.mutate(changes, { onSuccess })
    else onSuccess()
  }
  return (
    <form ref={body} noValidate onSubmit={submit}>
      <SettingsSection id="general" title={t.navigation.settings.general} disabled={fixed}>
        <TextInput label={t.u.shop} description={t.u.shopHelp} value={form.shop} maxLength={60} autoComplete="off" onChange={(e) => set({ shop: e.currentTarget.value })} />
        <Select label={t.u.zone} description={t.u.zoneHelp} searchable allowDeselect={false} disabled={fixed} data={zones(form.zone)} value={form.zone} onChange={(zone) => zone && set({ zone })} nothingFoundMessage={t.nothingFound} />
        {changes.time_zone !== undefined && <Note tone="warn">{t.u.zoneSure}</Note>}
      </SettingsSection>
      <SettingsSection id="discounts" title={t.navigation.settings.discounts} disabled={fixed}>
        <TagsInput label={t.u.shipping} description={t.u.shippingHelp} disabled={fixed} value={form.shipping} onChange={(shipping) => set({ shipping })} acceptValueOnBlur />
        <TagsInput label={t.u.fees} description={t.u.feesHelp} disabled={fixed} value={form.fees} onChange={(fees) => set({ fees })} acceptValueOnBlur />
      </SettingsSection>
      <SettingsSection id="checkout" title={t.navigation.settings.checkout} disabled={fixed}>
        <Choice label={t.u.email} description={t.u.emailHelp} value={form.email} onChange={(email) => set({ email })} options={options.email_identity} />
        <TextInput label={t.u.sessions} description={t.u.sessionsHelp} value={form.sessions} error={wrong.sessions} inputMode="numeric" onChange={(e) => set({ sessions: e.currentTarget.value })} />
        <TextInput
          label={t.u.reservationMinutes}
          description={t.u.reservationMinutesHelp}
          value={form.minutes}
          error={wrong.minutes}
          inputMode="numeric"
          onChange={(e) => set({ minutes: e.currentTarget.value })}
        />
        {(readCount(form.minutes) ?? 0) > reservationMinutesDefault && <Note tone="warn">{t.u.publicReservations}</Note>}
      </SettingsSection>
      <SettingsSection id="refunds" title={t.navigation.settings.refunds} disabled={fixed}>
        <Toggle label={t.u.window} description={t.u.windowHelp} checked={form.window} onChange={(window) => set({ window })}>
          <TextInput label={t.u.days} value={form.days} error={wrong.days} inputMode="numeric" onChange={(e) => set({ days: e.currentTarget.value })} />
        </Toggle>
      </SettingsSection>
      <SettingsSection id="credit" title={t.navigation.settings.credit} disabled={fixed}>
        <Toggle label={t.u.goodwill} checked={form.goodwill} onChange={(goodwill) => set({ goodwill })}>
          <UnitInput label={t.u.goodwillADay} description={t.u.goodwillHelp} value={form.aDay} error={wrong.aDay} inputMode="decimal" autoComplete="off" unit={f.currency} onChange={(e) => set({ aDay: e.currentTarget.value })} />
        </Toggle>
        <Toggle label={t.sold.mayDay} checked={form.sales} onChange={(sales) => set({ sales })}>
          <UnitInput label={t.sold.aDay} description={t.sold.aDayHelp} value={form.sold} error={wrong.sold} inputMode="decimal" autoComplete="off" unit={f.currency} onChange={(e) => set({ sold: e.currentTarget.value })} />
        </Toggle>
      </SettingsSection>
      <ApprovalSettings was={project.releases} form={form.releases} checked={Boolean(wrong.releases)} onChange={(typed) => set({ releases: typed })} />
      <SettingsSection id="integrations" title={t.navigation.settings.integrations} disabled={fixed}>
        <DefaultsField value={form.defaults} onChange={(defaults) => set({ defaults })} />
        {changes.defaults && <DefaultsChange to={changes.defaults} />}
        <Choice label={t.u.twice} description={t.u.twiceHelp} value={form.twice} onChange={(twice) => set({ twice })} options={options.idempotency_source} />
        <TagsInput label={t.u.origins} description={t.u.originsHelp} disabled={fixed} value={form.origins} onChange={(origins) => set({ origins })} acceptValueOnBlur />
        {form.origins.length > 0 && (
          <Checkbox.Group label={t.u.allow} value={form.allow} onChange={(allow) => set({ allow: allow as Allowed[] })}>
            {allowed.map((value) => <Checkbox key={value} value={value} label={t.u.allows[value]} mt={10} />)}
          </Checkbox.Group>
        )}
      </SettingsSection>
      <Fixed project={project} />
      {fixed ? <p className="dim pad">{t.u.readOnly}</p> : (
        <footer className="saving">
          {save.error && <Failed error={save.error} />}
          {saveReleases.error && <Failed error={saveReleases.error} kept={save.isSuccess ? t.u.savedButReleases : undefined} />}
          {(save.isSuccess || saveReleases.isSuccess) && !unsaved && <Note tone="ok">{t.u.saved}</Note>}
          <Button type="submit" loading={save.isPending || saveReleases.isPending} aria-disabled={!unsaved} data-disabled={!unsaved} /* stays focusable */>{t.save}</Button>
        </footer>
      )}
      {unsaved && !saveReleases.error && <LeaveGuard wholePage>{t.u.unsavedLost}</LeaveGuard>}
    </form>
  )
}

function Fixed({ project }: { project: Project }) {
  const { t } = useText()
  const mayChangeCurrency = usePermission()('project', 'change') && project.empty
  return (
    <SettingsSection id="permanent" title={t.u.fixed}>
      <dl className="sums">
        <div><dt>{t.name}</dt><dd>{project.name}</dd></div>
        <div><dt>{t.u.currency}</dt><dd>{project.currency} {mayChangeCurrency && <Link to="/setup">{t.change}</Link>}</dd></div>
        <div><dt>{t.u.letterCase}</dt><dd>{project.case_sensitive ? t.u.caseDiffer : t.u.caseSame}</dd></div>
      </dl>
    </SettingsSection>
  )
}
