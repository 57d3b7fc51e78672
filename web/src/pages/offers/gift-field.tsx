import { useChoices } from '../../api/choices'
import * as targets from '../../api/targets'
import { variantName } from '../../cart/lines'
import { Picker, type Option } from '../../picker'
import { useText } from '../../text'
import { targetOption, useTargetName } from '../products/targets'
import { NoProducts } from './product-field'

type Props = { value: string; error: string | undefined; onChange: (id: string) => void }

/** A product is followed by its variants. Collections and gift cards cannot be added to a cart. */
function optionsOf(target: targets.Target): Option[] {
  if (target.object !== 'product' || target.gift_card) return []

  const skus = target.skus?.data ?? []

  return [
    targetOption(target),
    ...skus.map((sku) => ({ value: sku.id, label: variantName(target, sku), hint: sku.source_id })),
  ]
}

/** Selects the product or variant that an offer adds to the cart. */
export function GiftField({ value, error, onChange }: Props) {
  const { wizard: text } = useText().t
  const choices = useChoices(targets.choices)
  const nameOf = useTargetName()

  const isCatalogEmpty = choices.isCurrent && !choices.search && choices.items.length === 0
  if (isCatalogEmpty) return <NoProducts error={error} />

  return (
    <Picker
      label={text.gift}
      description={text.giftHelp}
      choices={choices}
      options={choices.items.flatMap(optionsOf)}
      labelOf={nameOf}
      value={value || null}
      error={error}
      onChange={(id) => onChange(id ?? '')}
    />
  )
}
