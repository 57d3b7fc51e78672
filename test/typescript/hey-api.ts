// The checkout of docs/guides/checkout.md, with @hey-api/openapi-ts.
import { redeem, returnFromOrder, validate, type RedeemRequest } from './node_modules/.generated/hey-api'

const cart: RedeemRequest = {
  options: { automatic_promotions: true },
  redeemables: [{ object: 'voucher', id: 'TEN' }],
  customer: { source_id: 'customer-42' },
  order: { source_id: 'web-1001', items: [{ product_id: 'jacket', quantity: 1, price: 6000 }] },
  session: { key: 'web-1001', paying: true },
}

const { data: quote } = await validate({ body: cart })

const { data: sale } = await redeem({
  headers: { 'Idempotency-Key': 'web-1001-payment-1' },
  body: { ...cart, order: { ...cart.order, status: 'PAID' }, sold: true, quote: quote?.order },
})

const { data: refund } = await returnFromOrder({
  path: { orderId: 'web-1001' },
  body: { items: [{ product_id: 'jacket' }] },
})

export const flags: (boolean | undefined)[] = [quote?.valid, sale?.paid]
export const message: string | undefined = quote?.redeemables[0].result.details?.shopper_message
export const amounts: (number | undefined)[] = [
  quote?.order?.offers?.[0].amount,
  quote?.order?.items?.[0].adjustments?.[0].amount,
  sale?.order?.total_amount,
  sale?.beyond_limit?.[0].amount,
  refund?.amount,
]
