import { IconBolt, IconDiscount, IconGift, IconGiftCard, IconPackages, IconRepeat, IconShoppingBagPlus, IconStar, IconTag, IconTruck, IconUsers } from '@tabler/icons-react'
import { usePermission } from '../../session'
import { useText } from '../../text'
import { withOffer } from '../../offer-form/form'
import { offerTypes } from '../../offer-form/offer-types'
import type { StepProps } from './problems'
import './wizard.css'

const icons = {
  order: IconDiscount, products: IconTag, shipping: IconTruck, buyGet: IconGift, gift: IconShoppingBagPlus, flash: IconBolt,
  bundle: IconPackages, subscription: IconRepeat, cards: IconGiftCard, loyalty: IconStar, referral: IconUsers,
}

export function OfferPicker({ form, set }: StepProps) {
  const { t } = useText()
  const mayGrantValue = usePermission()('balances', 'change')
  return (
    <fieldset className="choice offer-types" role="radiogroup">
      <legend>{t.wizard.offerType}</legend>
      {offerTypes.map((offer) => {
        const Icon = icons[offer]
        const denied = !mayGrantValue && ((offer === 'cards' && t.o.noCards) || (offer === 'loyalty' && t.wizard.noLoyalty))
        return (
          <label key={offer}>
            <Icon size={20} stroke={1.6} aria-hidden="true" />
            <span><b id={`offer-${offer}`}>{t.wizard.types[offer]}</b><span id={`offer-${offer}-help`} className="sub">{denied || t.wizard.examples[offer]}</span></span>
            <input type="radio" name="offer" aria-labelledby={`offer-${offer}`} aria-describedby={`offer-${offer}-help`}
              checked={form.offer === offer} disabled={Boolean(denied)} onChange={() => set(withOffer(form, offer))} />
          </label>
        )
      })}
    </fieldset>
  )
}
