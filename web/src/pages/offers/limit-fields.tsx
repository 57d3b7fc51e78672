import { TextInput } from '@mantine/core'
import { use, useState } from 'react'
import { useFormat } from '../../format'
import { useIsIdle } from '../../typing'
import { useText } from '../../text'
import { useFormWarnings } from './warnings'
import { maxDiscountOf, readBudget } from '../../offer-form/form'
import { useLimitLabels } from './limit-labels'
import { Spent } from './spent'
import type { StepProps } from './problems'

/** The total usage limit. Hidden for a shared code unless the campaign already has one. */
export function TotalUses({ form, wrong, set }: StepProps) {
  const { t } = useText()
  const [had] = useState(form.inAll !== '')
  if (form.kind === 'promotion' || (form.kind === 'shared' && !had)) return null
  return <TextInput label={t.o.inAll} description={t.o.inAllHelp} value={form.inAll} error={wrong.inAll} inputMode="numeric" autoComplete="off" onChange={(e) => set({ inAll: e.currentTarget.value })} />
}

/** Estimates the uses that a budget covers, if the discount is bounded. */
export function BudgetCoverage({ form }: Pick<StepProps, 'form'>) {
  const { t } = useText()
  const f = useFormat()
  const [budget, most] = [readBudget(form, f.amount), maxDiscountOf(form, f.amount)]
  const spent = use(Spent)
  const warning = useFormWarnings(form).budget
  const covers = spent > 0 ? t.plan.leftCovers : t.o.covers
  const message = !budget ? '' : budget <= spent ? t.plan.nothingLeft : warning || (most ? covers(Math.floor((budget - spent) / most), f.money(most)) : '')
  const whole = useIsIdle(`${form.budget} ${most}`)
  // Space is reserved, because the text may appear during a click.
  return <p className={warning ? 'sub doubt' : 'sub'} aria-live="polite" data-room={whole ? undefined : message}>{whole && message}</p>
}

/** Lists limits that the form preserves but cannot edit. */
export function OtherLimits({ form }: Pick<StepProps, 'form'>) {
  const { t } = useText()
  const person = form.rest.voucher?.redemption?.per_customer
  const limits = [...(form.rest.limits ?? []), ...(person ? [{ scope: 'per_customer_per_code' as const, redemptions: person }] : [])]
  const words = useLimitLabels(limits.some((l) => l.scope === 'per_branch'))
  return limits.length > 0 && <p className="dim">{t.o.otherLimits(words(limits, !form.rest.branch_ids?.length))}</p>
}
