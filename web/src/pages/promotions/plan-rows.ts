import type { Plan } from '../../api/promotion-plans'

export type Promotion = Plan['never_wins'][number]
export type Change = Plan['changes'][number]
export type Price = NonNullable<Plan['prices']>[number]

/** Everything that a plan reports about one promotion. */
export type PlanRow = {
  promotion: Promotion
  /** Absent if the plan leaves the promotion as it is. */
  change: Change | undefined
  /** Absent if the promotion will not run. */
  price: Price | undefined
  /** The reason that checkout never selects it. */
  loss: 'outbid' | 'noEffect' | undefined
}

const byId = <T extends Promotion>(all: T[] = []) => new Map(all.map((promotion) => [promotion.id, promotion]))

/** Joins the lists of a plan. The largest reduction is first, and promotions without a price are last. */
export function rowsOf(plan: Plan): PlanRow[] {
  const [changes, prices] = [byId(plan.changes), byId(plan.prices)]
  const [neverWins, noEffect] = [byId(plan.never_wins), byId(plan.no_effect)]

  const lossOf = (id: string) => {
    if (noEffect.has(id)) return 'noEffect'

    return neverWins.has(id) ? 'outbid' : undefined
  }

  // A map keeps the position of a key's first entry and the value of its last.
  const promotions = new Map<string, Promotion>([...prices, ...neverWins, ...changes])

  return [...promotions].map(([id, promotion]) => ({
    promotion,
    change: changes.get(id),
    price: prices.get(id),
    loss: lossOf(id),
  }))
}
