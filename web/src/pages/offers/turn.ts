import * as campaigns from '../../api/campaigns'
import { saying } from '../../api/change'
import type { Campaign } from '../../api/client'
import { stateOf } from '../../parts'
import { useText } from '../../text'

/** Starts or pauses a campaign, and says so. It goes by the answer: meanwhile its button may have become the opposite. */
export function useTurn() {
  const { t } = useText()
  return (c: Campaign, on: boolean) => saying(campaigns.turn(c.id, on), (now) => (!now.active ? t.plan.paused : stateOf(now) === 'scheduled' ? t.plan.scheduled : t.plan.started)(now.name))
}
