// A gift is a full-price line with a 100% adjustment, so it counts toward stock, tax and budgets.

import { addToCartWorkflow } from '@medusajs/medusa/core-flows'
import type { MedusaContainer } from '@medusajs/framework/types'
import { ContainerRegistrationKeys, getTotalVariantAvailability, getVariantAvailability, ProductStatus } from '@medusajs/framework/utils'
import type { Gift } from '../connector'
import { count, giftCodeOf, giftKey, type Priced, sum } from './basket'
import { find, scripOf } from './plugin'
import type { Step } from './steps'

interface Variant {
  id: string
  manage_inventory: boolean
  allow_backorder: boolean
  product?: { status: string }
}

// Adding a line recalculates the cart, which would add the other gifts twice.
const adding = new Set<string>()

/** Returns the gifts that could not be added, for example because they are out of stock. */
export async function addGifts({ container, nested }: Step<unknown>, cartId: string, gifts: Gift[]): Promise<Gift[]> {
  if (adding.has(cartId)) return []
  adding.add(cartId)
  const failed: Gift[] = []
  for (const gift of gifts) {
    try {
      const variant = await variantOf(container, gift.id)
      if (!variant) throw new Error('no variant or product has this SKU, id or handle')

      const item = { variant_id: variant.id, quantity: gift.quantity, is_discountable: false, metadata: { [giftKey]: gift.code } }
      await addToCartWorkflow(container).run({ input: { cart_id: cartId, items: [item] }, context: nested })
    } catch (error) {
      scripOf(container).client.log('warn', `Scrip: the gift ${gift.id} could not be added to cart ${cartId}: ${(error as Error).message}`)
      failed.push(gift)
    }
  }
  adding.delete(cartId)
  return failed
}

/** Reports whether the cart's sales channel has stock for the gift and the purchased units of its variant. */
export async function isInStock(container: MedusaContainer, cart: Priced, gift: Gift): Promise<boolean> {
  const variant = await variantOf(container, gift.id)
  if (variant?.product?.status !== ProductStatus.PUBLISHED) {
    scripOf(container).client.log('warn', `Scrip: cart ${cart.id} cannot receive the gift ${gift.id}: it is not a published product.`)
    return false
  }

  if (!variant.manage_inventory || variant.allow_backorder) return true

  const query = container.resolve(ContainerRegistrationKeys.QUERY)
  const stock = cart.sales_channel_id
    ? await getVariantAvailability(query, { variant_ids: [variant.id], sales_channel_id: cart.sales_channel_id })
    : await getTotalVariantAvailability(query, { variant_ids: [variant.id] })

  const purchased = cart.items.filter((item) => item.variant_id === variant.id && !giftCodeOf(item))
  const needed = gift.quantity + sum(purchased.map(({ quantity }) => count(quantity)))

  return (stock[variant.id]?.availability ?? 0) >= needed
}

async function variantOf(container: MedusaContainer, name: string): Promise<Variant | undefined> {
  const fields = ['id', 'manage_inventory', 'allow_backorder', 'product.status']
  const first = { take: 1, order: { variant_rank: 'ASC' } }
  for (const filters of [{ sku: name }, { id: name }, { product_id: name }, { product: { handle: name } }]) {
    const [variant] = await find<Variant>(container, 'variant', fields, filters, first)
    if (variant) return variant
  }
  return undefined
}
