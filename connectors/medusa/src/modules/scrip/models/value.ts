import { model } from '@medusajs/framework/utils'

/** Named texts, such as how far bringing along has come. */
export const ScripValue = model.define('scrip_value', {
  id: model.id().primaryKey(),
  value: model.text(),
})
