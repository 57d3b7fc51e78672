import { Checkbox } from '@mantine/core'
import { Link } from '@tanstack/react-router'
import type { ReactNode } from 'react'
import type { Progress } from '../../api/overview'
import type { Results, Tier } from '../../api/promotions'
import { useBenefitLabel } from '../../benefit'
import { shortName } from '../../campaign-name'
import { useFormat } from '../../format'
import { stateOf, StatusBadge } from '../../parts'
import { MoveButtons } from '../../reorder'
import { usePermission } from '../../session'
import { useText } from '../../text'
import { useProgressSummary } from '../live/progress'
import { useDates, useOffer } from '../offers/terms'
import { MeasureCells } from './results'
import { tiersOf } from './tier-form'
import { TierSwitch } from './tier-switch'

type State = Progress['state']

type Props = {
  progress: Progress
  results: Results | undefined
  isSelected: boolean
  onToggle: () => void
  isMoving: boolean
  onMove: (tiers: Tier[], at: number, by: -1 | 1) => void
}

/** A tier's own state matters only while its promotion is running or scheduled. */
function tierState(tier: Tier, ofPromotion: State): State | ReturnType<typeof stateOf> {
  const isActive = ofPromotion === 'running' || ofPromotion === 'scheduled'

  return isActive && stateOf(tier) !== 'running' ? stateOf(tier) : ofPromotion
}

/** A promotion's row, followed by one for each tier of a ladder. */
export function PromotionRows({ progress, results, isSelected, onToggle, isMoving, onMove }: Props) {
  const { t } = useText()
  const canEdit = usePermission()('offers', 'change')
  const offer = useOffer()
  const dates = useDates()
  const summarize = useProgressSummary()

  const { campaign, state } = progress
  const name = shortName(campaign.name)
  const tiers = tiersOf(campaign)
  const only = tiers.length === 1 ? tiers[0] : undefined
  const reference = campaign.source_id && !campaign.name.includes(campaign.source_id) && campaign.source_id
  const alert = progress.missing_targets ? t.going.targetMissing : progress.attention && summarize(progress)
  const isSelectable = state !== 'ended' && state !== 'draft'

  return (
    <>
      <tr>
        <td className="a1">
          <div className="selectable">
            {canEdit && (
              <Checkbox
                aria-label={t.p.select(name)}
                checked={isSelected}
                disabled={!isSelectable}
                onChange={onToggle}
              />
            )}
            <div>
              <Link to="/campaigns/$id" params={{ id: campaign.id }} className="row">
                {name}
              </Link>
              <span className="sub">{[only && offer(campaign), reference].filter(Boolean).join(' · ')}</span>
              {alert && <span className="sub urgent">{alert}</span>}
            </div>
          </div>
        </td>
        <td className="a2">
          <StatusBadge state={progress.attention === 'used_up' ? 'usedUp' : only ? tierState(only, state) : state} />
          <span className="sub hide-s">{dates(campaign.start_date, campaign.expiration_date)}</span>
        </td>
        <MeasureCells results={results} />
        <td className="wide">
          {canEdit && only && state !== 'ended' && (
            <div className="acts end">
              <TierSwitch tier={{ ...only, name }} />
            </div>
          )}
        </td>
      </tr>
      {!only &&
        tiers.map((tier, i) => (
          <TierRow key={tier.id} tier={tier} state={state}>
            {canEdit && (
              <div className="acts end">
                <MoveButtons
                  name={tier.name}
                  first={i === 0}
                  last={i === tiers.length - 1}
                  busy={isMoving}
                  move={(by) => onMove(tiers, i, by)}
                />
                <TierSwitch tier={tier} />
              </div>
            )}
          </TierRow>
        ))}
    </>
  )
}

function TierRow({ tier, state, children }: { tier: Tier; state: State; children: ReactNode }) {
  const { t } = useText()
  const f = useFormat()
  const benefit = useBenefitLabel()

  return (
    <tr className="tier">
      <td className="a1">
        {tier.name}
        <span className="sub">{benefit(tier.action)}</span>
      </td>
      <td className="a2">
        <StatusBadge state={tierState(tier, state)} />
      </td>
      <td className="num" data-l={t.p.used}>
        {f.count(tier.summary?.redemptions?.total_redeemed)}
      </td>
      <td className="num" colSpan={3} data-l={t.p.given}>
        {f.money(tier.summary?.orders?.total_discount_amount)}
      </td>
      <td className="wide">{children}</td>
    </tr>
  )
}
