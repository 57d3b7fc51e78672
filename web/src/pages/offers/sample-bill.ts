import type { components } from '../../api/schema'

type Cart = components['schemas']['PreflightCart']
type Deduction = components['schemas']['PreflightDiscount']

/** One checkout of a sample cart. Its figures add up: amount, less own and others, is total. */
export type SampleBill = {
  amount: number
  own: number
  others: Deduction[]
  total: number
  /** The best other offer, if the checkout does not apply it. */
  unused: string | undefined
}

/** Returns the checkout of a customer who also uses the best other offer, unless that would be declined. */
export function billOf(cart: Cart, campaignId: string): SampleBill {
  const [best] = cart.meets
  const checkout = best?.breakdown ? best : cart

  // A declined checkout has no breakdown.
  const { amount, discounts } = checkout.breakdown ?? {
    amount: cart.amount,
    discounts: [{ campaign_id: campaignId, name: '', amount: cart.discount_amount }],
  }

  const own = discounts.find((discount) => discount.campaign_id === campaignId)?.amount ?? 0
  const others = discounts.filter((discount) => discount.campaign_id !== campaignId)
  const isBestApplied = others.some((other) => other.campaign_id === best?.campaign_id)

  return {
    amount,
    own,
    others,
    total: checkout.total_amount ?? amount - own,
    unused: isBestApplied ? undefined : best?.name,
  }
}
