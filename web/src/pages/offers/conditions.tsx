import { Button } from '@mantine/core'
import { useMutation } from '@tanstack/react-query'
import { useState } from 'react'
import { useChoices } from '../../api/choices'
import type { Campaign } from '../../api/client'
import { useLookup } from '../../api/lookup'
import { Picker } from '../../picker'
import { minimumPrefixes, usePlainRule } from './plain-rules'
import { useConditions } from './terms'
import { quiet } from '../../api/mutation'
import * as rules from '../../api/rules'
import { useFormat } from '../../format'
import { Failed } from '../../parts'
import { useText } from '../../text'
import { UnitInput } from '../../unit-input'
import { CurrencyAmounts } from './currency-amounts'
import { minimumOrderOf, type Form } from '../../offer-form/form'
import type { StepProps } from './problems'
import { RequiredCode } from './required-code'

/** Creates minimum-order and first-order rules, reusing equivalent ones. On failure, error is set. */
export function useCommonRules() {
  const { t } = useText()
  const f = useFormat()
  const plain = usePlainRule()
  const make = useMutation(quiet(rules.findOrCreate))
  const withRule = async (form: Form, name: string, field: string, conditions: Record<string, unknown[]>, amounts?: object[]) => {
    const says = (r: { rules: object }) => JSON.stringify(Object.values(r.rules).filter((one) => typeof one === 'object').map((one) => [one.name, one.conditions, one.amounts]))
    const wanted = { name, rules: { 1: { name: field, conditions, amounts } } }
    const isEquivalent = (r: rules.Rule) => [r.name, plain(r).shown].includes(name) && says(r) === says(wanted)
    const namePrefixes = field === 'order.amount' ? [name, ...minimumPrefixes] : [name]
    const rule = await make.mutateAsync({ body: wanted, namePrefixes, isEquivalent }).catch(() => undefined)
    return rule && [...new Set([...form.rules, rule.id])]
  }
  return {
    error: make.error,
    pending: make.isPending,
    firstOrder: (form: Form) => withRule(form, t.o.firstOrder, 'customer.first_order', { $is: [true] }),
    withCode: (form: Form, campaign: Campaign) => withRule(form, t.wizard.codeRule(campaign.name), 'order.applied_campaigns', { $in: [campaign.id] }),
    /** Converts an entered minimum into a rule. Call it before saving the form. */
    settled: async (form: Form): Promise<Form | undefined> => {
      const least = f.amount(minimumOrderOf(form))
      if (!least || form.minimums.some((row) => !f.amount(row.amount, row.currency))) return form
      if (form.minimums.length > 0) {
        const others = form.minimums.map(({ currency, amount }) => ({ currency, minimum: f.amount(amount, currency) }))
        const name = t.o.ruleFrom([f.money(least), ...others.map((one) => f.money(one.minimum, one.currency))].join(' / '))
        const amounts = others.map(({ currency, minimum }) => ({ currency, conditions: { $more_than_or_equal: [minimum] } }))
        const ids = await withRule(form, name, 'order.amount', { $more_than_or_equal: [least] }, amounts)
        return ids && { ...form, rules: ids, least: '', minimums: [] }
      }
      const ids = await withRule(form, t.o.ruleFrom(f.money(least)), 'order.amount', { $more_than_or_equal: [least] })
      return ids && { ...form, rules: ids, least: '' }
    },
  }
}

export function MinimumOrder({ value, error, description, onChange }: { value: string; error: string | undefined; description?: string; onChange: (least: string) => void }) {
  const { t } = useText()
  const f = useFormat()
  return <UnitInput label={t.o.fromAmount} description={description} value={value} error={error} inputMode="decimal" autoComplete="off" unit={f.currency} onChange={(e) => onChange(e.currentTarget.value)} />
}

/** Selects validation rules. The minimum field shows an existing rule's amount; editing it replaces that rule. */
export function Conditions({ form, wrong, set }: StepProps) {
  const { t } = useText()
  const choices = useChoices(rules.choices)
  const lookUp = useLookup(rules.byId)
  const f = useFormat()
  const common = useCommonRules()
  const plain = usePlainRule()
  const plainOf = (id: string) => {
    const rule = lookUp(id).data

    return rule ? plain(rule) : undefined
  }
  const leastOfRule = (id: string) => plainOf(id)?.least ?? 0
  const others = form.rules.filter((id) => !leastOfRule(id))
  const ruled = Math.max(0, ...form.rules.map(leastOfRule))
  const least = form.least || (ruled ? f.field(ruled) : '')
  const elsewhere = useConditions().least(others)
  const choose = (ids: string[]) => {
    const added = ids.find((id) => leastOfRule(id) && !form.rules.includes(id))
    set(added ? { rules: [...others, added], least: '' } : { rules: ids })
  }
  const [pressed, setPressed] = useState<string>() // the rule that the button has added
  const takeFirst = (ids: string[] | undefined) => {
    if (!ids) return
    setPressed(ids.find((id) => !form.rules.includes(id)) ?? pressed)
    set({ rules: ids })
  }
  const canRequireCode = form.offer === 'shipping' && form.kind === 'promotion' && form.automatic
  const requireCode = (campaign: Campaign) => void common.withCode(form, campaign).then((ids) => ids && set({ rules: ids }))
  const options = choices.items.map((rule) => ({ value: rule.id, label: plain(rule).shown }))
  const labelOf = (id: string) => plainOf(id)?.shown ?? (lookUp(id).isPending ? '…' : t.going.furtherRules(1))
  const error = common.error ?? form.rules.map((id) => lookUp(id).error).find(Boolean)
  return (
    <>
      <Picker multiple label={t.o.conditions} choices={choices} options={options} labelOf={labelOf} value={form.rules} error={wrong.rules} onChange={choose} />
      {canRequireCode && <RequiredCode onPick={requireCode} />}
      <MinimumOrder value={least} error={wrong.least} description={elsewhere > (f.amount(least) ?? Infinity) ? t.plan.leastElsewhere(f.money(elsewhere)) : ''} onChange={(typed) => set({ least: typed, rules: others })} />
      <CurrencyAmounts label={t.wizard.addMinimum} help={t.wizard.minimumsHelp(f.currency)} rows={form.minimums} error={wrong.minimums} onChange={(minimums) => set({ minimums, least, rules: others })} />
      <Button variant="default" onClick={() => void common.firstOrder(form).then(takeFirst)}>{t.o.firstOrder}</Button>
      <span className="hidden" aria-live="polite">{pressed && form.rules.includes(pressed) && t.chosen(t.o.firstOrder)}</span>
      {error && <Failed error={error} />}
    </>
  )
}
