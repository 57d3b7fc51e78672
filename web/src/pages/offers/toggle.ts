import * as campaigns from '../../api/campaigns'
import { withAnnouncement } from '../../api/mutation'
import type { Campaign } from '../../api/client'
import { stateOf } from '../../parts'
import { useText } from '../../text'

/** Starts or pauses a campaign. The announcement uses the response, since the button may have flipped. */
export function useToggleCampaign() {
  const { t } = useText()
  return (c: Campaign, on: boolean) => withAnnouncement(campaigns.setEnabled(c.id, on), (now) => (!now.active ? t.plan.paused : stateOf(now) === 'scheduled' ? t.plan.scheduled : t.plan.started)(now.name))
}
