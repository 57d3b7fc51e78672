import { model } from '@medusajs/framework/utils'

/** What a cart or a draft order has of Scrip. It is not in the cart's metadata, since shoppers can write there. */
export const ScripCart = model.define('scrip_cart', {
  id: model.id().primaryKey(),
  held: model.json(),
})
