import type { Campaign } from '../../api/client'
import { useText } from '../../text'

/** A campaign's display name in the viewer's language, or else its name. */
export function useCampaignTitle() {
  const { language } = useText()
  return (c: Pick<Campaign, 'name' | 'display_name' | 'display_names'>) => c.display_names?.[language] || c.display_name || c.name
}
