import * as campaigns from '../../api/campaigns'
import { useChoices } from '../../api/choices'
import type { Campaign } from '../../api/client'
import { useLookup } from '../../api/lookup'
import { nameHint, shortName } from '../../campaign-name'
import { Picker, type Option } from '../../picker'
import { useText } from '../../text'

export const campaignOption = (campaign: Campaign): Option => ({
  value: campaign.id,
  label: shortName(campaign.name),
  hint: nameHint(campaign.name),
})

/** Looks up campaign names. A deleted campaign appears as its ID. */
export function useCampaignName() {
  const lookUp = useLookup(campaigns.one)

  return (id: string): string => {
    const { data, isPending } = lookUp(id)

    return shortName(data?.name ?? (isPending ? '…' : id))
  }
}

type Props = {
  value: string
  onPick: (id: string) => void
  label: string
  placeholder?: string
  type?: campaigns.Type
  required?: boolean
}

/** Selects one campaign of any age. An empty value means none. */
export function CampaignPicker({ value, onPick, type, required = false, ...field }: Props) {
  const { t } = useText()
  const choices = useChoices(campaigns.choices(type))
  const nameOf = useCampaignName()

  return (
    <Picker
      {...field}
      choices={choices}
      options={choices.items.map(campaignOption)}
      labelOf={nameOf}
      value={value || null}
      onChange={(id: string | null) => onPick(id ?? '')}
      required={required}
      clearable={!required}
      clearButtonProps={{ 'aria-label': t.desk.clear }}
      nothingFoundMessage={t.desk.noSuchCampaign}
    />
  )
}
