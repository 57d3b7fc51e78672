import { model } from '@medusajs/framework/utils'

/** Scrip's state for a cart or draft order. It is not cart metadata, which shoppers can write. */
export const ScripCart = model.define('scrip_cart', {
  id: model.id().primaryKey(),
  held: model.json(),
}).indexes([{ name: 'IDX_scrip_cart_pin', on: ['id'], where: "jsonb_path_exists(held, '$.cards[*].pin') AND deleted_at IS NULL" }])
