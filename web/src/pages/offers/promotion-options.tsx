import { Checkbox, Stack } from '@mantine/core'
import { useText } from '../../text'
import { canBeSale } from '../../offer-form/form'
import type { StepProps } from './problems'

/** Where a promotion applies, and whether it is a sale. */
export function PromotionOptions({ form, set }: StepProps) {
  const { wizard: text } = useText().t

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
      {option('automatic')}
      {canBeSale(form) && option('sale')}
      {option('inStore')}
    </Stack>
  )
}
