// The automatic promotions of the test shops. Forty of them apply to CART.

/** 39.98 + 13.59 + 9.95 = 63.52, and 4.90 for shipping. */
export const CART = { POT: 2, TEA: 3, BOOK: 1 }

const bonuses = Array.from({ length: 35 }, (_, at) => `Bonus ${at + 1}`)

/** The savings on CART, without the free mug. They leave 48.32. "Everything" loses on every line. */
export const SAVINGS = {
  Pots: 800,
  Kitchen: 136,
  Books: 199,
  'Free shipping': 490,
  ...Object.fromEntries(bonuses.map((name) => [name, 11])),
}

/**
 * @param {number} percent
 * @param {string[]} skus
 */
function percentOff(percent, ...skus) {
  const targets = skus.map((sku) => ({ object: 'sku', source_id: sku }))

  return { type: 'PERCENT', percent_off: percent, effect: 'APPLY_TO_ITEMS', applicable_to: targets }
}

const discounts = {
  Everything: percentOff(5, 'POT', 'TEA', 'BOOK'),
  Kitchen: percentOff(10, 'POT', 'TEA'),
  Pots: percentOff(20, 'POT'),
  Books: percentOff(20, 'BOOK'),
  'Free mug': { type: 'UNIT', unit_off: 1, unit_type: 'MUG', effect: 'ADD_NEW_ITEMS' },
  'Free shipping': { type: 'UNIT', unit_off: 1, unit_type: 'prod_5h1pp1ng', effect: 'ADD_MISSING_ITEMS' },
  ...Object.fromEntries(bonuses.map((name) => [name, { type: 'AMOUNT', amount_off: 11 }])),
}

/** Bodies for POST /v1/campaigns. */
export const CAMPAIGNS = Object.entries(discounts).map(([name, discount]) => ({
  name,
  campaign_type: 'PROMOTION',
  automatic: true,
  promotion: { tiers: [{ name, action: { discount } }] },
}))

/** A tea is worth more than the 1.99 that "Books" takes off a book. */
export const GIFT_CAMPAIGN = {
  name: 'Dead stock',
  display_name: 'Tea with a book',
  campaign_type: 'PROMOTION',
  automatic: true,
  promotion: {
    tiers: [
      {
        name: 'Dead stock',
        action: {
          discount: {
            type: 'UNIT',
            unit_off: 1,
            unit_type: 'TEA',
            effect: 'ADD_NEW_ITEMS',
            buy: { quantity: 1, of: [{ object: 'sku', source_id: 'BOOK' }] },
            sku: { source_id: 'TEA', price: 453 },
          },
        },
      },
    ],
  },
}
