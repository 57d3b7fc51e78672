// A gift is a full-price line with a 100% adjustment, so it counts toward stock, tax and budgets.

import { addToCartWorkflow } from '@medusajs/medusa/core-flows'
import type { MedusaContainer } from '@medusajs/framework/types'
import type { Gift } from '../connector'
import { giftKey } from './basket'
import { find, scripOf } from './plugin'
import type { Step } from './steps'

// Adding a line recalculates the cart, which would add the other gifts twice.
const adding = new Set<string>()

/** Returns the gifts that could not be added, for example because they are out of stock. */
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
