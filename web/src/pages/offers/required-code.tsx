import * as campaigns from '../../api/campaigns'
import { useChoices } from '../../api/choices'
import type { Campaign } from '../../api/client'
import { Picker } from '../../picker'
import { useText } from '../../text'
import { campaignOption, useCampaignName } from './campaign-picker'

/** Selects the campaign whose codes unlock a shipping promotion. The caller shows the resulting rule. */
export function RequiredCode({ onPick }: { onPick: (campaign: Campaign) => void }) {
  const { wizard: text } = useText().t
  const choices = useChoices(campaigns.choices('DISCOUNT_COUPONS'))
  const nameOf = useCampaignName()

  const pick = (id: string | null) => {
    const campaign = choices.items.find((item) => item.id === id)
    if (campaign) onPick(campaign)
  }

  return (
    <Picker
      label={text.requiredCode}
      description={text.requiredCodeHelp}
      choices={choices}
      options={choices.items.map(campaignOption)}
      labelOf={nameOf}
      value={null}
      onChange={pick}
    />
  )
}
