// The shop's products, and the offers that a merchandiser would create in the console.

/** @type {Map<string, { name: string, price: number }>} */
export const products = new Map([
  ['sneaker', { name: 'Sneaker', price: 10000 }],
  ['cap', { name: 'Cap', price: 2000 }],
  ['socks', { name: 'Socks', price: 800 }],
])

/**
 * @param {import('./scrip.mjs').Api} api
 * @returns {Promise<void>}
 */
export async function createOffers(api) {
  const discount = { type: 'PERCENT', percent_off: 30, effect: 'APPLY_TO_ITEMS', applicable_to: [{ id: 'sneaker' }] }
  const promotion = { tiers: [{ name: 'Sneaker sale', action: { discount } }] }

  const offers = {
    '/v1/campaigns': { name: 'Sneaker sale', campaign_type: 'PROMOTION', automatic: true, sale: true, promotion },
    '/v1/vouchers/TEN': { discount: { type: 'PERCENT', percent_off: 10 }, redemption: { quantity: 1000 } },
    '/v1/vouchers/CARD-25': { gift: { amount: 2500 } },
  }

  for (const [path, body] of Object.entries(offers)) {
    await api(path, { body, key: path })
  }
}
