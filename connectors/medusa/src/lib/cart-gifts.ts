// A gift is a line at its usual price, with an adjustment for all of it. So stock, tax and budgets count it.

import { addToCartWorkflow } from '@medusajs/medusa/core-flows'
import type { MedusaContainer } from '@medusajs/framework/types'
import type { Gift } from '../connector'
import { giftKey } from './basket'
import { find, scripOf } from './plugin'
import type { Step } from './steps'

// Adding a line computes the cart anew, which would add the other gifts a second time.
const adding = new Set<string>()

/** Returns those that could not be added, such as one that is out of stock. */
export async function addGifts({ container, nested }: Step<unknown>, cartId: string, gifts: Gift[]): Promise<Gift[]> {
  if (adding.has(cartId)) return []
  adding.add(cartId)
  const failed: Gift[] = []
  for (const gift of gifts) {
    try {
      const item = { variant_id: await variantOf(container, gift.id), quantity: gift.quantity, is_discountable: false, metadata: { [giftKey]: gift.code } }
      await addToCartWorkflow(container).run({ input: { cart_id: cartId, items: [item] }, context: nested })
    } catch (error) {
      scripOf(container).client.log('warn', `Scrip: the gift ${gift.id} could not be added to cart ${cartId}: ${(error as Error).message}`)
      failed.push(gift)
    }
  }
  adding.delete(cartId)
  return failed
}

async function variantOf(container: MedusaContainer, name: string): Promise<string> {
  const first = { take: 1, order: { variant_rank: 'ASC' } }
  for (const filters of [{ sku: name }, { id: name }, { product_id: name }, { product: { handle: name } }]) {
    const [variant] = await find<{ id: string }>(container, 'variant', ['id'], filters, first)
    if (variant) return variant.id
  }
  throw new Error('no variant or product has this SKU, id or handle')
}
