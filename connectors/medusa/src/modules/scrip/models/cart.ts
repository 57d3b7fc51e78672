import { model } from '@medusajs/framework/utils'

/** What a cart or a draft order has of Scrip. It is not in the cart's metadata, since shoppers can write there. */
export const ScripCart = model.define('scrip_cart', {
  id: model.id().primaryKey(),
  held: model.json(),
}).indexes([{ name: 'IDX_scrip_cart_pin', on: ['id'], where: "jsonb_path_exists(held, '$.cards[*].pin') AND deleted_at IS NULL" }])
