import * as promotions from '../../api/promotions'
import { ActionButton } from '../../confirm'
import { useText } from '../../text'
import { useOutdates } from '../approvals/outdates'

/** Enables or disables a tier. */
export function TierSwitch({ tier }: { tier: promotions.Tier }) {
  const { t } = useText()
  const outdates = useOutdates()(tier.campaign_id)
  const question = tier.active ? t.p.switchOffSure(tier.name) : t.tiers.confirmEnable(tier.name)

  return (
    <ActionButton
      label={tier.active ? t.switchOff : t.switchOn}
      about={tier.name}
      question={`${question} ${outdates}`.trim()}
      change={promotions.setEnabled(tier.id, !tier.active)}
    />
  )
}
