// Offers that depend on the catalog of a test shop. `post` sends a body to a path under /v1/.

/** @typedef {(path: string, body: object) => Promise<{ id: string }>} Post */

/**
 * Returns the voucher fields that include or exclude the items with a metadata value.
 *
 * @param {Post} post
 * @param {'included' | 'excluded'} role
 * @param {string} key
 * @param {string | boolean} value
 */
export async function itemRule(post, role, key, value) {
  const name = `${role} ${key} ${value}`
  const filter = { [`metadata.${key}`]: { conditions: { $is: [value] } } }

  const { id } = await post('product-collections', { name, type: 'AUTO_UPDATE', filter })
  const rule = await post('validation-rules', {
    name,
    applicable_to: { [role]: [{ object: 'products_collection', id }] },
  })

  return { validation_rules: [rule.id] }
}

export const HALF_PRICE = { type: 'PERCENT', percent_off: 50, effect: 'APPLY_TO_ITEMS' }

/**
 * Starts the campaign "Sale", with 30% off the items that have a metadata value.
 *
 * @param {Post} post
 * @param {string} key
 * @param {string} value
 */
export async function startSale(post, key, value) {
  const filter = { [`metadata.${key}`]: { conditions: { $is: [value] } } }
  const { id } = await post('product-collections', { name: 'Sale', type: 'AUTO_UPDATE', filter })

  const discount = { ...HALF_PRICE, percent_off: 30, applicable_to: [{ object: 'products_collection', id }] }
  const promotion = { tiers: [{ name: 'Sale', action: { discount } }] }

  await post('campaigns', { name: 'Sale', campaign_type: 'PROMOTION', automatic: true, sale: true, promotion })
}
