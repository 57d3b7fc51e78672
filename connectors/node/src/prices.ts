// Sale prices for product pages.

import { whole } from './money'
import type { ListedItem, Listing, Price, Prices } from './shapes'
import { customerOf, itemOf, type Request } from './wire'

const itemsPerRequest = 200

/** Returns the body of a successful response. `subject` distinguishes the requests of one listing. */
type Send = (request: Request, subject: string) => Promise<object | undefined>

/** Returns nothing if any request fails, so that a page never shows only part of a sale. */
export async function salePrices(listing: Listing, send: Send): Promise<Prices | undefined> {
  const prices: Price[] = []

  for (let start = 0; start < listing.items.length; start += itemsPerRequest) {
    const items = listing.items.slice(start, start + itemsPerRequest)

    const body = await send(requestOf(listing, items), `prices:${start}`)
    if (!body) return undefined

    prices.push(...readPrices(items, body))
  }

  return { source: 'scrip', items: prices }
}

/** The fallback. It must not throw, even if the listing is malformed. */
export function listPrices(listing: Listing): Prices {
  const items = Array.isArray(listing?.items) ? listing.items : []

  return { source: 'list', items: items.map((item) => ({ price: item?.price, salePrice: item?.price })) }
}

function requestOf({ currency, customer, metadata }: Listing, listed: ListedItem[]): Request {
  const items = listed.map((item) => {
    const amount = whole(item.price, `the price of ${item.productId}`)

    return itemOf({ ...item, id: item.productId, quantity: 1, amount })
  })

  const order = { currency: currency.toUpperCase(), items, metadata }

  return { method: 'POST', path: '/v1/prices', body: { customer: customerOf(customer), order } }
}

function readPrices(items: ListedItem[], body: { data?: { sale_price: number }[] }): Price[] {
  return items.map(({ productId, price }, at) => {
    const salePrice = body.data?.[at]?.sale_price ?? NaN

    const isValid = Number.isInteger(salePrice) && salePrice >= 0 && salePrice <= price
    if (!isValid) throw new Error(`the response has no valid price for ${productId}`)

    return { price, salePrice }
  })
}
