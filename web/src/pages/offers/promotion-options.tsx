import { Checkbox, Stack } from '@mantine/core'
import { useProject } from '../../session'
import { useText } from '../../text'
import { canBeSale } from '../../offer-form/form'
import type { StepProps } from './problems'

/** Where a promotion applies, and whether it is a sale. */
export function PromotionOptions({ form, set }: StepProps) {
  const { wizard: text } = useText().t
  const canBeAutomatic = (useProject()?.evaluation ?? 1) >= 3

  const option = (field: 'automatic' | 'sale' | 'inStore') => (
    <Checkbox
      label={text[field]}
      description={text[`${field}Help`]}
      checked={form[field]}
      onChange={(e) => set({ [field]: e.currentTarget.checked })}
    />
  )

  return (
    <Stack gap="sm">
      {(canBeAutomatic || form.automatic) && option('automatic')}
      {canBeSale(form) && option('sale')}
      {option('inStore')}
    </Stack>
  )
}
