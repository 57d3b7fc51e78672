import { Button, TextInput } from '@mantine/core'
import { useMutation } from '@tanstack/react-query'
import { useState, type FormEvent } from 'react'
import type { Project } from '../../api/client'
import { redeemablesMax } from '../../api/constants'
import * as projects from '../../api/projects'
import { LeaveGuard } from '../../leave-guard'
import { TagsInput } from '../../dropdowns'
import { moved, MoveButtons } from '../../reorder'
import { Failed, Note, PageHead } from '../../parts'
import { usePermission, useProject } from '../../session'
import { SettingsSection } from '../../settings-section'
import { useText } from '../../text'
import { Choice } from '../offers/fields'
import { readCount } from '../../offer-form/form'
import '../offers/offers.css'

type Rules = Project['stacking_rules']
type Form = { conflict: NonNullable<Rules['conflict_rule']>; mode: Rules['redeemables_application_mode']; sort: Rules['redeemables_sorting_rule']; order: string[]; most: string; each: string; exclusive: string[]; joint: string[]; effect: Rules['redeemables_no_effect_rule']; units: Rules['redeemables_products_application_mode'] }

const formOf = (r: Rules): Form => ({
  mode: r.redeemables_application_mode, sort: r.redeemables_sorting_rule, order: r.category_hierarchy ?? [], most: String(r.applicable_redeemables_limit), each: String(r.applicable_redeemables_per_category_limit),
  exclusive: r.exclusive_categories, joint: r.joint_categories, effect: r.redeemables_no_effect_rule, conflict: r.conflict_rule ?? 'FIRST',
  units: r.redeemables_products_application_mode,
})

function readLimit(typed: string) {
  const limit = readCount(typed)
  return limit && limit <= redeemablesMax ? limit : undefined
}

/** The project's stacking rules. */
export function Stacking() {
  const { t } = useText()
  const project = useProject()
  return <><PageHead title={t.p.together} />{project && <Edit rules={project.stacking_rules} />}</>
}

function Edit({ rules }: { rules: Rules }) {
  const { t } = useText()
  const may = usePermission()
  const [form, setForm] = useState(() => formOf(rules))
  const [checked, setChecked] = useState(false)
  const [most, each] = [readLimit(form.most), readLimit(form.each)]
  const save = useMutation(projects.save)
  const set = (changes: Partial<Form>) => {
    setForm({ ...form, ...changes })
    save.reset()
  }
  const submit = (e: FormEvent) => {
    e.preventDefault()
    setChecked(true)
    if (!most || !each) return
    save.mutate({ stacking_rules: {
      redeemables_application_mode: form.mode, redeemables_sorting_rule: form.sort, category_hierarchy: form.order, applicable_redeemables_limit: most, applicable_redeemables_per_category_limit: each,
      exclusive_categories: form.exclusive, joint_categories: form.joint, redeemables_no_effect_rule: form.effect,
      ...(form.conflict !== formOf(rules).conflict && { conflict_rule: form.conflict }), // older clusters reject the field
      ...(form.units !== formOf(rules).units && { redeemables_products_application_mode: form.units }),
    } })
  }
  const summary = <Sentences form={form} most={most ?? rules.applicable_redeemables_limit} />
  if (!may('project', 'change')) return <>{summary}<p className="dim pad">{t.p.readOnly}</p></>
  return (
    <form noValidate onSubmit={submit}>
      <SettingsSection id="summary" title={t.p.understood}>{summary}</SettingsSection>
      <SettingsSection id="limits" title={t.p.sections.limits}>
        <TextInput label={t.p.most} description={t.p.mostHelp} value={form.most} inputMode="numeric" error={checked && !most && t.p.badCount} onChange={(e) => set({ most: e.currentTarget.value })} />
        <TextInput label={t.p.mostEach} description={t.p.mostHelp} value={form.each} inputMode="numeric" error={checked && !each && t.p.badCount} onChange={(e) => set({ each: e.currentTarget.value })} />
        <TagsInput label={t.p.exclusive} description={t.p.separate} value={form.exclusive} onChange={(exclusive) => set({ exclusive })} acceptValueOnBlur />
        {form.exclusive.length > 0 && <TagsInput label={t.p.joint} description={t.p.separate} value={form.joint} onChange={(joint) => set({ joint })} acceptValueOnBlur />}
      </SettingsSection>
      <SettingsSection id="conflicts" title={t.p.sections.conflicts}>
        <Choice label={t.p.conflict} value={form.conflict} onChange={(conflict) => set({ conflict })}
          options={[{ value: 'BEST_DEAL', label: t.p.conflictBest, help: t.p.conflictBestHelp }, { value: 'FIRST', label: t.p.conflictFirst }]} />
        <Choice label={t.p.units} value={form.units} onChange={(units) => set({ units })}
          options={[{ value: 'STACK', label: t.p.unitsStack, help: t.p.unitsStackHelp }, { value: 'ONCE', label: t.p.unitsOnce, help: t.p.unitsOnceHelp }]} />
        <Choice label={t.p.refused} value={form.mode} onChange={(mode) => set({ mode })} options={[{ value: 'ALL', label: t.p.refusedAll }, { value: 'PARTIAL', label: t.p.refusedSome }]} />
        <Choice label={t.p.effect} value={form.effect} onChange={(effect) => set({ effect })} options={[{ value: 'SKIP', label: t.p.effectSkip }, { value: 'REDEEM_ANYWAY', label: t.p.effectUse }]} />
      </SettingsSection>
      <SettingsSection id="sequence" title={t.p.sections.sequence}>
        <Choice label={t.p.order} value={form.sort} onChange={(sort) => set({ sort })}
          options={[
            { value: 'REQUESTED_ORDER', label: t.p.orderAsked, help: t.p.orderHelp },
            { value: 'ITEMS_FIRST', label: t.p.orderItems, help: t.p.orderItemsHelp },
            { value: 'CATEGORY_HIERARCHY', label: t.p.orderCategory, more: <Order names={form.order} onChange={(order) => set({ order })} /> },
          ]} />
      </SettingsSection>
      {save.error && <Failed error={save.error} />}
      {save.isSuccess && <Note tone="ok">{t.p.saved}</Note>}
      <footer className="finish"><Button type="submit" loading={save.isPending}>{t.save}</Button></footer>
      {save.isIdle && JSON.stringify(form) !== JSON.stringify(formOf(rules)) && <LeaveGuard wholePage />}
    </form>
  )
}

/** The categories in the order in which their codes apply. */
function Order({ names, onChange }: { names: string[]; onChange: (next: string[]) => void }) {
  const { t } = useText()
  const [typed, setTyped] = useState('')
  const add = () => {
    const name = typed.trim()
    if (name && !names.includes(name)) onChange([...names, name])
    setTyped('')
  }
  return (
    <>
      {names.length === 0 && <p className="dim">{t.p.noCategories}</p>}
      <ol className="life">
        {names.map((name, i) => (
          <li key={name}>
            <span className="grow">{i + 1}. {name}</span>
            <MoveButtons name={name} first={i === 0} last={i === names.length - 1} move={(by) => onChange(moved(names, i, by))} />
            <Button variant="subtle" size="compact-sm" aria-label={`${t.remove}: ${name}`} onClick={() => onChange(names.toSpliced(i, 1))}>{t.remove}</Button>
          </li>
        ))}
      </ol>
      <div className="beside">
        <TextInput label={t.p.category} value={typed} maxLength={255} onChange={(e) => setTyped(e.currentTarget.value)} onKeyDown={(e) => { if (e.key === 'Enter') { e.preventDefault(); add() } }} />
        <Button variant="default" onClick={add}>{t.p.addCategory}</Button>
      </div>
    </>
  )
}

function Sentences({ form, most }: { form: Form; most: number }) {
  const { t, locale } = useText()
  const list = new Intl.ListFormat(locale)
  const s = t.p.s
  const exclusive = list.format(form.exclusive)
  const sequence = { REQUESTED_ORDER: s.asked, ITEMS_FIRST: s.items, CATEGORY_HIERARCHY: form.order.length > 0 ? s.category(form.order.join(', ')) : s.asked }
  return (
    <ul className="plain">
      <li>{s.most(most)}</li>
      <li>{form.mode === 'ALL' ? s.all : s.some}</li>
      <li>{sequence[form.sort]}</li>
      {form.units === 'ONCE' && <li>{s.once}</li>}
      {form.conflict === 'BEST_DEAL' && <li>{s.best}</li>}
      {exclusive && <li>{form.joint.length > 0 ? s.exclusiveBut(exclusive, list.format(form.joint)) : s.exclusive(exclusive)}</li>}
    </ul>
  )
}
