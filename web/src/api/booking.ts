/** How a write that moves an order's money is booked: once per key, and to a store unless that is empty. */
export type Booking = { key: string; store: string }

export function headersOf({ key, store }: Partial<Booking>): Record<string, string> {
  return { ...(key && { 'Idempotency-Key': key }), ...(store && { 'X-Scrip-Branch': store }) }
}

/** The resources that such a write can alter. */
export const affected = [
  'orders',
  'redemptions',
  'campaigns',
  'codes',
  'customers',
  'gift-cards',
  'promotions',
  'branches',
] as const
