// Editing a tier must preserve the terms that only the API can set.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { runnerImport } from 'vite'

const load = async (path) => (await runnerImport(path, { logLevel: 'error' })).module
const { tierChanges, tierFormOf, tierTerms } = await load('./src/pages/promotions/tier-form.ts')
const f = (await load('./src/formats.ts')).formats('en-US', { currency: 'USD' })

const tea = [
  { object: 'product', source_id: 'GREEN TEA' },
  { object: 'products_collection', id: 'Loose leaf' },
]
const percent = { type: 'PERCENT', percent_off: 20, effect: 'APPLY_TO_ITEMS', applicable_to: tea }
const price = { type: 'FIXED', fixed_amount: 600, effect: 'APPLY_TO_ITEMS' }

function edit(discount, typed, settings = {}) {
  const tier = { name: 'Tea', action: { discount }, expiration_date: '2031-01-01T10:20:30.000Z' }
  const form = tierFormOf({ campaign_type: 'PROMOTION', automatic: true, ...settings }, tier, f)

  return tierChanges(tierTerms(discount, form, f), tierTerms(discount, { ...form, ...typed }, f), tier)
}

const withoutNulls = (discount) => Object.fromEntries(Object.entries(discount).filter(([, value]) => value !== null))

const cases = {
  percentage: [{ ...percent, exclude_sale_items: true }, { off: '25%' }, { percent_off: 25 }],
  'unit price': [{ ...price, applicable_to: tea }, { price: '5' }, { fixed_amount: 500 }],
  bundle: [{ ...price, same: 'SKU', bundle: [{ quantity: 3, of: tea }] }, { price: '5' }, { fixed_amount: 500 }],
  'sale of everything': [
    { type: 'PERCENT', percent_off: 20, effect: 'APPLY_TO_ITEMS' },
    { off: '25%' },
    { percent_off: 25 },
    { sale: true },
  ],
  'cap per product': [{ ...percent, amount_limit: 300 }, { customValue: '25' }, { percent_off: 25 }],
  'other effect': [{ ...percent, effect: 'APPLY_TO_MOST_EXPENSIVE' }, { customValue: '25' }, { percent_off: 25 }],
  'other currency': [{ type: 'AMOUNT', amount_off: 500, currency: 'JPY' }, { customValue: '600' }, { amount_off: 600 }],
  'unknown field': [{ ...percent, newer: true }, { customValue: '25' }, { percent_off: 25 }],
}

for (const [name, [discount, typed, changed, settings]] of Object.entries(cases)) {
  test(`${name}: only the edited term changes`, () => {
    assert.deepEqual(edit(discount, { name: 'Mint' }, settings), { name: 'Mint' })

    const { action, ...others } = edit(discount, typed, settings)
    assert.deepEqual(withoutNulls(action.discount), { ...discount, ...changed })
    assert.deepEqual(others, {})

    const form = tierFormOf({ campaign_type: 'PROMOTION', automatic: true, ...settings }, { action: { discount } }, f)
    assert.equal('customValue' in form, 'customValue' in typed)
  })
}

test('a removed option is cleared', () => {
  const { action } = edit({ ...percent, exclude_sale_items: true }, { excludeSaleItems: false })

  assert.equal(action.discount.exclude_sale_items, null)
})
