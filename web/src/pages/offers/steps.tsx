import { Checkbox, SegmentedControl, TextInput } from '@mantine/core'
import { useState } from 'react'
import { useFormat } from '../../format'
import { useText } from '../../text'
import { languages } from '../../text/i18n'
import { UnitInput } from '../../unit-input'
import { Conditions } from './conditions'
import { useFormWarnings } from './warnings'
import { Choice, FieldWarning, DateTimeField } from './fields'
import { kinds, readPrefix, withKind } from '../../offer-form/form'
import { isProgram } from '../../offer-form/offer-types'
import { BudgetCoverage, OtherLimits, TotalUses } from './limit-fields'
import { hasBlank, type StepProps } from './problems'
import { PromotionOptions } from './promotion-options'
import { SharedCodeInput } from './shared-code'
import { SignUpDeadline } from './sign-up-deadline'

export function KindStep({ form, wrong, set }: StepProps) {
  const { t } = useText()
  const channels = <PromotionOptions form={form} wrong={wrong} set={set} />
  return (
    <>
      <TextInput label={t.o.campaignName} description={t.o.campaignNameHelp} value={form.name} error={wrong.name} maxLength={200} onChange={(e) => set({ name: e.currentTarget.value })} />
      <NameForCustomers form={form} wrong={wrong} set={set} />
      {form.offer !== 'cards' && !isProgram(form.offer) && (
        <Choice label={t.o.kind} value={form.kind} onChange={(kind) => set({ ...withKind(form, kind), automatic: true })}
          options={kinds.filter((kind) => kind !== 'cards').map((value) => ({ value, label: t.o.kindNames[value], help: t.o.kindHelp[value], more: value === 'promotion' && channels }))} />
      )}
    </>
  )
}

/** The display name, with translations for installed and already used languages. */
export function NameForCustomers({ form, set }: StepProps) {
  const { t, locale } = useText()
  const [some] = useState(Object.keys(form.shownIn).length > 0)
  const language = new Intl.DisplayNames(locale, { type: 'language' })
  const tags = [...new Set([...languages().map((l) => l.tag), ...Object.keys(form.shownIn)])]
  return (
    <div>
      <TextInput label={t.plan.forCustomers} description={t.plan.forCustomersHelp} value={form.shownAs} maxLength={100} autoComplete="off" onChange={(e) => set({ shownAs: e.currentTarget.value })} />
      <details className="languages" open={some}>
        <summary>{t.plan.inLanguages}</summary>
        {tags.map((tag) => <TextInput key={tag} label={language.of(tag)} value={form.shownIn[tag] ?? ''} placeholder={form.shownAs} maxLength={100} autoComplete="off"
          onChange={(e) => set({ shownIn: { ...form.shownIn, [tag]: e.currentTarget.value } })} />)}
      </details>
    </div>
  )
}

export function EligibilityStep({ form, wrong, set, begun = false }: StepProps & { begun?: boolean }) {
  const { t } = useText()
  const warnings = useFormWarnings(form)
  return (
    <>
      <Choice label={t.o.whoGets} value={form.who} error={wrong.who} onChange={(who) => set({ who })} options={[{ value: 'all', label: t.o.whoAll }, { value: 'some', label: t.o.whoSome, more: <Conditions form={form} wrong={wrong} set={set} /> }]} />
      <Choice label={t.o.begins} value={form.begins} error={wrong.begins} onChange={(begins) => set({ begins })}
        options={[{ value: 'now', label: begun ? t.o.beginsAtOnce : t.o.beginsNow }, { value: 'at', label: t.o.beginsAt, more: <><DateTimeField day={t.o.firstDay} clock={t.o.firstClock} value={form.start} error={wrong.start} onChange={(start) => set({ start })} />{!begun && <FieldWarning>{warnings.start}</FieldWarning>}</> }]} />
      <SignUpDeadline form={form} wrong={wrong} set={set} />
      <Choice label={t.o.endsWhen} value={form.ends} error={wrong.ends} onChange={(ends) => set({ ends })}
        options={[{ value: 'at', label: t.o.endsAt, more: <DateTimeField day={t.o.lastDay} clock={t.o.lastClock} value={form.end} error={wrong.end} onChange={(end) => set({ end })} /> }, { value: 'never', label: t.o.endsNever }]} />
    </>
  )
}

export function LimitsStep({ form, wrong, set }: StepProps) {
  const { t } = useText()
  const f = useFormat()
  const [once] = useState(form.kind === 'each' || form.uses === 'once') // a limit of 1 reloads as "once"
  if (form.kind === 'cards') return <p className="dim">{t.o.cardsNoLimits}</p>
  const count = (field: 'usesMany' | 'personSome', label: string) => (
    <UnitInput aria-label={label} value={form[field]} error={wrong[field]} inputMode="numeric" unit={t.o.times} onChange={(e) => set({ [field]: e.currentTarget.value })} />
  )
  return (
    <>
      <Choice label={form.kind === 'each' ? t.o.usesEach : t.o.usesAll} value={form.uses} error={wrong.uses} onChange={(uses) => set({ uses })} options={[
        ...(once ? [{ value: 'once' as const, label: t.o.once }] : []),
        { value: 'many', label: t.o.many, more: count('usesMany', t.o.many) },
        { value: 'ever', label: t.o.ever },
      ]} />
      <TotalUses form={form} wrong={wrong} set={set} />
      <Choice label={t.o.person} value={form.person} error={wrong.person} onChange={(person) => set({ person })}
        options={[{ value: 'some', label: t.o.personSome, help: t.o.personHelp, more: count('personSome', t.o.personSome) }, { value: 'ever', label: t.o.personEver }]} />
      <Choice label={t.o.budget} value={form.budgeted} error={wrong.budgeted} onChange={(budgeted) => set({ budgeted })} options={[
        { value: 'yes', label: t.o.budgetYes, more: <><UnitInput aria-label={t.o.budgetYes} value={form.budget} error={wrong.budget} inputMode="decimal" unit={f.currency} onChange={(e) => set({ budget: e.currentTarget.value })} /><BudgetCoverage form={form} /></> },
        { value: 'no', label: t.o.budgetNo },
      ]} />
      <OtherLimits form={form} />
      <Checkbox label={t.o.exclusive} description={t.o.exclusiveHelp} checked={form.exclusive} onChange={(e) => set({ exclusive: e.currentTarget.checked })} />
    </>
  )
}

export function CodesStep({ form, wrong, set }: StepProps) {
  const { t } = useText()
  const warning = <FieldWarning>{useFormWarnings(form).letters}</FieldWarning>
  if (form.kind === 'promotion') return <p className="dim">{t.o.noCodesNeeded}</p>
  if (form.kind === 'shared') return <div><SharedCodeInput label={t.o.codeText} description={t.o.codeTextHelp} value={form.text} error={wrong.text} onChange={(e) => set({ text: e.currentTarget.value })} />{warning}</div>
  const prefix = readPrefix(form.prefix)
  return (
    <>
      <TextInput label={t.o.codeCount} description={t.o.codeCountHelp} value={form.count} error={wrong.count} inputMode="numeric" onChange={(e) => set({ count: e.currentTarget.value })} />
      <div>
        <TextInput label={t.o.prefix} description={t.o.prefixHelp(prefix ? `${prefix}7KQ2MPTF4W` : '7KQ2MPTF4WXA')} value={form.prefix} error={hasBlank(prefix) && t.o.prefixHasBlank} maxLength={20} autoComplete="off" spellCheck={false} onChange={(e) => set({ prefix: e.currentTarget.value.replace(/#/g, '') })} />
        {warning}
      </div>
    </>
  )
}

/** A segmented control. */
export function Switch<V extends string>({ label, value, data, onChange }: { label: string; value: V; data: { value: V; label: string }[]; onChange: (v: V) => void }) {
  return <SegmentedControl size="xs" aria-label={label} value={value} data={data} onChange={(v) => onChange(v as V)} />
}
