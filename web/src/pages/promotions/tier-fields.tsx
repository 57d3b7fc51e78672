import { TextInput } from '@mantine/core'
import { useState } from 'react'
import type { components } from '../../api/schema'
import { useFormat } from '../../format'
import type { Formats } from '../../formats'
import { useText } from '../../text'
import type { Text } from '../../text/en'
import { UnitInput } from '../../unit-input'
import { minimumOrderOf } from '../../offer-form/form'
import { problemsOf, type Problems } from '../offers/problems'
import { ProductField } from '../offers/product-field'
import { EligibilityStep } from '../offers/steps'
import { DiscountFields } from '../offers/value-step'
import { editedDiscount, type TierForm } from './tier-form'

type Discount = components['schemas']['Discount']
type Props = { stored: Discount; form: TierForm; wrong: Problems; set: (changes: Partial<TierForm>) => void }

function discountProblems(stored: Discount, form: TierForm, t: Text, f: Formats): Problems {
  if (form.customValue === undefined) {
    const { units: _, ...problems } = problemsOf(2, form, t, f) // the unit limit belongs to the campaign

    return problems
  }

  if (stored.applicable_to?.length && form.targets.length === 0) return { targets: t.wizard.needsProducts }
  if (editedDiscount(stored, form, f)) return {}

  const messages = {
    PERCENT: t.wizard.badPercent,
    UNIT: t.wizard.badQuantity,
    AMOUNT: t.o.badMoney,
    FIXED: t.o.badMoney,
  }

  return { off: messages[stored.type] }
}

export function tierProblems(stored: Discount, form: TierForm, t: Text, f: Formats): Problems {
  const ruleCount = form.who === 'some' ? form.rules.length + Number(Boolean(minimumOrderOf(form))) : 0

  return {
    ...problemsOf(1, form, t, f),
    ...discountProblems(stored, form, t, f),
    ...problemsOf(3, form, t, f, true),
    ...(ruleCount > 1 && { rules: t.tiers.oneRule }),
  }
}

/** The name, discount, rule and dates of a tier. */
export function TierFields({ isLadder, ...props }: Props & { isLadder: boolean }) {
  const { form, wrong, set } = props
  const { t } = useText()
  const [hasOwnTerms] = useState(form.who === 'some' || form.begins === 'at' || form.ends === 'at')

  return (
    <div className="fields">
      <TextInput
        label={t.name}
        value={form.name}
        error={wrong.name}
        maxLength={255}
        data-autofocus
        onChange={(e) => set({ name: e.currentTarget.value })}
      />
      {form.customValue === undefined ? <DiscountFields {...props} /> : <CustomDiscount {...props} />}
      {(isLadder || hasOwnTerms) && (
        <>
          <p className="dim">{t.tiers.ownTerms}</p>
          <EligibilityStep {...props} begun />
        </>
      )}
    </div>
  )
}

function CustomDiscount({ stored, form, wrong, set }: Props) {
  const { t } = useText()
  const f = useFormat()

  const currency = stored.currency ?? f.currency
  const input = {
    PERCENT: { label: t.o.takesOff, unit: '%' },
    AMOUNT: { label: t.o.takesOff, unit: currency },
    FIXED: { label: t.wizard.fixedPrice, unit: currency },
    UNIT: { label: t.wizard.quantity, unit: undefined },
  }[stored.type]

  return (
    <>
      {!stored.units?.length && (
        <UnitInput
          {...input}
          inputMode="decimal"
          autoComplete="off"
          value={form.customValue}
          error={wrong.off}
          onChange={(e) => set({ customValue: e.currentTarget.value })}
        />
      )}
      {Boolean(stored.applicable_to?.length) && (
        <ProductField value={form.targets} error={wrong.targets} onChange={(targets) => set({ targets })} />
      )}
      <p className="dim">{t.tiers.custom}</p>
    </>
  )
}
