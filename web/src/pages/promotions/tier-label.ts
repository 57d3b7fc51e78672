import type { Tier } from '../../api/promotions'
import { useConditions, useDates, useDiscountLabel } from '../offers/terms'

type Terms = Pick<Tier, 'action' | 'start_date' | 'expiration_date'>

/** Describes a tier's discount, rules and dates. */
export function useTierLabel() {
  const discount = useDiscountLabel()
  const conditions = useConditions()
  const dates = useDates()

  return (tier: Terms, rules: string[]): string =>
    [discount(tier.action.discount), conditions.of(rules), dates(tier.start_date, tier.expiration_date)]
      .filter(Boolean)
      .join(', ')
}
