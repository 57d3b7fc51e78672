import { Checkbox } from '@mantine/core'
import { useFormat } from '../../format'
import { useText } from '../../text'
import { DateTimeField } from '../offers/fields'
import type { StepProps } from '../offers/problems'
import { NumberField } from '../offers/value-step'
import { limitFields } from './form'

/** The limits of a new or running program. */
export function ProgramLimits(step: StepProps) {
  const { form, wrong, set } = step
  const { t } = useText()
  const f = useFormat()

  return (
    <>
      {form.offer === 'referral' && (
        <Checkbox
          label={t.programs.newCustomersOnly}
          description={t.programs.newCustomersHelp}
          checked={form.newCustomersOnly}
          onChange={(e) => set({ newCustomersOnly: e.currentTarget.checked })}
        />
      )}

      <p className="dim">{t.programs.optional}</p>
      {limitFields(form, t).map(({ isMoney, ...field }) => (
        <NumberField key={field.field} {...step} {...field} {...(isMoney && { unit: f.currency })} />
      ))}

      <Checkbox
        label={t.o.endsAt}
        description={form.offer === 'loyalty' && t.wizard.endsBalances}
        checked={form.ends === 'at'}
        onChange={(e) => set({ ends: e.currentTarget.checked ? 'at' : 'never' })}
      />
      {form.ends === 'at' && (
        <DateTimeField
          day={t.o.lastDay}
          clock={t.o.lastClock}
          value={form.end}
          error={wrong.end}
          onChange={(end) => set({ end })}
        />
      )}
    </>
  )
}
