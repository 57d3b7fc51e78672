// With automatic promotions, a response has the order only once. This derives each offer's share of each item from it.

import { portion, split, sum, whole } from './money'
import type { Minor } from './shapes'
import type { Item, Offer } from './wire'

/** One offer's effect. Both lists have an entry for each item of the response. */
export interface Allocation {
  offer: Offer
  /** The discount on the units that the shop sent. */
  shares: Minor[]
  /** The free units that the offer added. */
  added: number[]
}

/** Returns the discounts in order of application. Throws if their amounts do not fit the `sent` items. */
export function allocate(
  { offers = [], items = [] }: { offers?: Offer[]; items?: Item[] },
  sent: readonly Item[],
  grantsUnits: (offer: Offer) => boolean,
): Allocation[] {
  if (items.length < sent.length) throw new Error('the response lacks items of the cart')

  const allocations = offers
    .filter(({ level }) => level !== 'PAYMENT')
    .map((offer) => ({ offer, shares: items.map(() => 0), added: items.map(() => 0) }))
  const byId = new Map(allocations.map((allocation) => [allocation.offer.id, allocation]))

  items.forEach((item, at) => {
    // Free units join a line of the same product, if there is one. The shop keeps them in a line of their own.
    let addedUnits = (item.quantity ?? 0) - (sent[at]?.quantity ?? 0)
    let addedValue = (item.amount ?? 0) - (sent[at]?.amount ?? 0)

    // A tier that was edited or deleted since the sale no longer shows its gift. It is the offer that waives whole units.
    const hasKnownGiver = allocations.some(
      ({ offer }) => addedUnits > 0 && grantsUnits(offer) && item.adjustments?.some((one) => one.offer === offer.id),
    )

    for (const { offer, quantity, amount } of item.adjustments ?? []) {
      const allocation = byId.get(offer)
      if (!allocation) throw new Error(`line ${at} of the response has an unknown offer`)

      const waivesUnits = at >= sent.length || amount * addedUnits >= addedValue * quantity
      const isGiver = hasKnownGiver ? grantsUnits(allocation.offer) : waivesUnits

      const units = isGiver ? Math.min(quantity, addedUnits) : 0
      const value = units > 0 ? Math.min(portion(addedValue, units, addedUnits), amount) : 0

      allocation.added[at] = units
      allocation.shares[at] = whole(amount, 'a share') - value
      addedUnits -= units
      addedValue -= value
    }
  })

  allocateOrderOffers(allocations, items)

  sent.forEach(({ amount = 0 }, at) => {
    const shares = allocations.map((allocation) => allocation.shares[at] ?? 0)
    const fits = shares.every((share) => share >= 0) && sum(shares) <= Math.max(amount, 0)
    if (!fits) throw new Error(`line ${at} of the response does not match the cart`)
  })

  return allocations
}

/**
 * Order discounts are reported as one sum per item. Each takes its amount from what the earlier ones left of those
 * sums, so items and offers both add up: of the sums [600, 300], 300 takes [200, 100] and 600 takes [400, 200].
 */
function allocateOrderOffers(allocations: Allocation[], items: readonly Item[]): void {
  const orderWide = allocations.filter(({ offer }) => offer.level === 'ORDER')

  let rest = items.map((item) => {
    const adjusted = sum((item.adjustments ?? []).map(({ amount }) => amount))

    return (item.total_applied_discount_amount ?? 0) - (item.applied_payment_amount ?? 0) - adjusted
  })

  if (sum(rest) !== sum(orderWide.map(({ offer }) => offer.amount))) {
    throw new Error("the response's order discounts do not add up")
  }

  for (const allocation of orderWide) {
    allocation.shares = split(allocation.offer.amount, rest)
    rest = rest.map((amount, at) => amount - (allocation.shares[at] ?? 0))
  }
}
