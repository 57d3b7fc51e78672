import { Button, MultiSelect, TextInput } from '@mantine/core'
import { useMutation, useQuery } from '@tanstack/react-query'
import * as rules from '../../api/rules'
import { useFormat } from '../../format'
import { Failed } from '../../parts'
import { useText } from '../../text'
import { leastOf, type Form } from './form'
import type { StepProps } from './steps'

/** Makes the two rules that are wanted most. One that says the same already is taken again. Without an answer, error says why. */
export function useCommonRules() {
  const { t } = useText()
  const f = useFormat()
  const known = useQuery(rules.all)
  const make = useMutation(rules.make)
  const withRule = async (form: Form, name: string, field: string, conditions: Record<string, unknown[]>) => {
    const says = (r: { rules: object }) => JSON.stringify(Object.values(r.rules).filter((one) => typeof one === 'object').map((one) => [one.name, one.conditions]))
    const wanted = { name, rules: { 1: { name: field, conditions } } }
    const rule = known.data?.data.find((r) => r.name === name && says(r) === says(wanted)) ?? (await make.mutateAsync(wanted).catch(() => undefined))
    return rule && [...new Set([...form.rules, rule.id])]
  }
  return {
    error: make.error,
    pending: make.isPending,
    firstOrder: (form: Form) => withRule(form, t.o.firstOrder, 'customer.first_order', { $is: [true] }),
    /** The form in which a least order that was typed has become a rule. Whatever saves a form asks for this first. */
    settled: async (form: Form): Promise<Form | undefined> => {
      const least = f.amount(leastOf(form))
      if (!least) return form
      const ids = await withRule(form, t.o.ruleFrom(f.money(least)), 'order.amount', { $more_than_or_equal: [least] })
      return ids && { ...form, rules: ids, least: '' }
    },
  }
}

export function LeastOrder({ form, wrong, label, onChange }: Omit<StepProps, 'set'> & { label: string; onChange: (least: string) => void }) {
  const f = useFormat()
  return <TextInput label={label} value={form.least} error={wrong.least} inputMode="decimal" autoComplete="off" rightSection={<span className="unit">{f.currency}</span>} rightSectionWidth={48} onChange={(e) => onChange(e.currentTarget.value)} />
}

/** The project's validation rules, a least order, and first orders. */
export function Conditions({ form, wrong, set }: StepProps) {
  const { t } = useText()
  const known = useQuery(rules.all)
  const common = useCommonRules()
  const names = new Map([...form.rules.map((id) => [id, known.isPending ? '…' : t.going.furtherRules(1)] as const), ...(known.data?.data ?? []).map((r) => [r.id, r.name ?? r.id] as const)])
  const error = common.error ?? known.error
  return (
    <>
      <MultiSelect label={t.o.conditions} value={form.rules} error={wrong.rules} onChange={(ids) => set({ rules: ids })} data={[...names].map(([value, label]) => ({ value, label }))} searchable nothingFoundMessage={t.nothingFound} />
      <LeastOrder form={form} wrong={wrong} label={t.o.fromAmount} onChange={(least) => set({ least })} />
      <Button variant="default" onClick={() => void common.firstOrder(form).then((ids) => ids && set({ rules: ids }))}>{t.o.firstOrder}</Button>
      {error && <Failed error={error} />}
    </>
  )
}
