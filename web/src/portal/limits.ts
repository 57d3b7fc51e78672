import type { components } from '../api/schema'
import type { en } from '../text/portal'

type Limit = components['schemas']['TermsLimit']

/** Describes a limit that is not reached yet. The server omits the number for most shared limits. */
export function limitLabel(t: typeof en, money: (minor: number) => string, { scope, measure, period = 'ever', most, left }: Limit): string {
  const [per, shared] = [t.per[period], t.sharedLimit[period]]
  if (!per || !shared) return t.cart.otherCondition
  const withRest = (limit: string) => (left ? t.leftOfLimit(limit, measure === 'redemptions' ? String(left) : money(left)) : limit)
  if (most === undefined) return withRest(shared)
  const limit = measure === 'redemptions' ? t.usesAtMost(most, per) : { gift_amount: t.paysAtMost, discount_amount: t.offAtMost, order_amount: t.purchasesAtMost }[measure](money(most), per)
  return withRest(scope === 'per_campaign' ? t.withAllCards(limit) : scope === 'per_customer_per_campaign' ? t.withYourOthers(limit) : limit)
}
