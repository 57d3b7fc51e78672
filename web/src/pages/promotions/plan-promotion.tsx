import { Link } from '@tanstack/react-router'
import type { Plan } from '../../api/promotion-plans'
import { isPriceId, shortName } from '../../campaign-name'
import { useText } from '../../text'
import type { Promotion } from './plan-rows'

/** Adds the ID that the shop gave to a promotion, since names may repeat. */
function labelOf({ id, name, campaign_id }: Promotion): string {
  const hasOwnId = id !== campaign_id && id !== name && !isPriceId(id)

  return hasOwnId ? `${name} (${id})` : shortName(name)
}

/** Returns the names of the variants that price list rows reduce, by ID. Their own names are the product's. */
export function variantNames({ prices = [] }: Plan): Map<string, string> {
  return new Map(
    prices.flatMap(({ id, name, product }) =>
      isPriceId(id) && product?.name.startsWith(name) ? [[id, product.name]] : [],
    ),
  )
}

/** Returns a function that labels a plan's promotions. It tells a list's prices from those of earlier lists. */
export function usePromotionLabel(plan: Plan) {
  const text = useText().t.promotionPlan

  const variants = variantNames(plan)
  const listed = new Set(plan.changes.filter((change) => change.line).map((change) => change.id))
  const priceNames = new Set(plan.changes.filter(({ id }) => isPriceId(id)).map(({ name }) => name))

  return (promotion: Promotion): string => {
    const label = variants.get(promotion.id) ?? labelOf(promotion)
    // A row whose ID a newer one has taken is named by its campaign.
    const isPrice =
      isPriceId(promotion.id) || (promotion.id === promotion.campaign_id && priceNames.has(promotion.name))
    const isEarlier = plan.origin === 'file' && isPrice && !listed.has(promotion.id)

    return isEarlier ? text.earlierPrice(label) : label
  }
}

/** The link opens a new tab, which preserves the chosen file. */
export function Name({ promotion, label }: { promotion: Promotion; label: string }) {
  if (!promotion.campaign_id) return <span className="strong">{label}</span>

  return (
    <Link to="/campaigns/$id" params={{ id: promotion.campaign_id }} target="_blank" className="row">
      {label}
    </Link>
  )
}
