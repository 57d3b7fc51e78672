import { Checkbox } from '@mantine/core'
import { useText } from '../../text'
import { Choice } from './fields'
import { canExcludeSaleItems } from '../../offer-form/form'
import { canCountSeparately } from '../../offer-form/offer-types'
import type { StepProps } from './problems'

const countings = ['together', 'PRODUCT', 'SKU'] as const

/** The options that several offer types share. */
export function DiscountOptions({ form, set }: StepProps) {
  const { wizard: text } = useText().t

  return (
    <>
      {canCountSeparately(form) && (
        <Choice
          label={text.counting}
          value={form.counting}
          onChange={(counting) => set({ counting })}
          options={countings.map((value) => ({ value, label: text.countings[value] }))}
        />
      )}
      {canExcludeSaleItems(form) && (
        <Checkbox
          label={text.excludeSaleItems}
          description={text.excludeSaleItemsHelp}
          checked={form.excludeSaleItems}
          onChange={(e) => set({ excludeSaleItems: e.currentTarget.checked })}
        />
      )}
    </>
  )
}
