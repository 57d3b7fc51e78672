import type { Campaign } from '../../api/client'
import { shortName } from '../../campaign-name'
import { useText } from '../../text'

/** A campaign's display name in the viewer's language, or else its name. Promotions always use their name, since display names repeat from plan to plan. */
export function useCampaignTitle() {
  const { language } = useText()
  return (c: Pick<Campaign, 'name' | 'display_name' | 'display_names' | 'campaign_type'>) =>
    c.campaign_type === 'PROMOTION' ? shortName(c.name) : c.display_names?.[language] || c.display_name || c.name
}
