import { Link } from '@tanstack/react-router'
import type { Plan } from '../../api/promotion-plans'

type Promotion = Plan['never_wins'][number]

/** The name that an import gives to a promotion's campaign. */
export const labelOf = ({ id, name, campaign_id }: Promotion): string =>
  id === campaign_id || id === name ? name : `${name} (${id})`

/** The link opens a new tab, which preserves the chosen file. */
export function Name({ promotion }: { promotion: Promotion }) {
  if (!promotion.campaign_id) return labelOf(promotion)

  return (
    <Link to="/campaigns/$id" params={{ id: promotion.campaign_id }} target="_blank" className="row">
      {labelOf(promotion)}
    </Link>
  )
}
