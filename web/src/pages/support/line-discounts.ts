import type { components } from '../../api/schema'

type Line = components['schemas']['OrderItemCalculated']
type Redemption = components['schemas']['Redemption']

/** One offer's discount on a line. It has no redemption if only the line's total is known. */
export type LineDiscount = { amount: number; redemption?: Redemption }

/** Includes the line's share of order discounts. Gift cards and points are payments. */
const discountOn = (line: Line) => (line.total_applied_discount_amount ?? 0) - (line.applied_payment_amount ?? 0)

const identityOf = (line: Line) => line.sku?.id ?? line.product?.id ?? line.sku_id ?? line.product_id ?? line.source_id

function discountBy(redemption: Redemption, line: Line): number {
  if (redemption.status !== 'SUCCEEDED' || line.line === undefined) return 0

  // Another request on the same order may have listed other items.
  const sold = redemption.order?.items?.[line.line]

  return sold && identityOf(sold) === identityOf(line) ? discountOn(sold) : 0
}

/** Returns a line's discounts as sold. They come from the redemptions, since an order shows only what a return has left. */
export function discountsOf(line: Line, redemptions: Redemption[]): LineDiscount[] {
  const named = redemptions.map((redemption) => ({ redemption, amount: discountBy(redemption, line) }))
  const unnamed = { amount: discountOn(line) - totalOf(named) }

  return [...named, unnamed].filter(({ amount }) => amount > 0)
}

export const totalOf = (discounts: LineDiscount[]) => discounts.reduce((sum, { amount }) => sum + amount, 0)
