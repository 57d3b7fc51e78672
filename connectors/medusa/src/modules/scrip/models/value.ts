import { model } from '@medusajs/framework/utils'

/** Key-value storage, for example for import progress. */
export const ScripValue = model.define('scrip_value', {
  id: model.id().primaryKey(),
  value: model.text(),
})
