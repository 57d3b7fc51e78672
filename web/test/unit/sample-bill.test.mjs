import assert from 'node:assert/strict'
import { test } from 'node:test'
import { runnerImport } from 'vite'

const { billOf } = (await runnerImport('./src/pages/offers/sample-bill.ts')).module

const off = (name, amount) => ({ campaign_id: name, name, amount })
const of = (discounts) => ({ amount: 14390, discounts })
const [own, sale, code] = [off('own', 900), off('sale', 1475), off('code', 3004)]
const cart = { amount: 14390, discount_amount: 900, total_amount: 12015, breakdown: of([sale, own]), meets: [] }
const meeting = (more) => ({ ...cart, meets: [{ campaign_id: 'code', name: 'code', discount_amount: 3004, ...more }] })

test('a bill lists every discount that its total includes', () => {
  const bill = billOf(meeting({ total_amount: 9011, breakdown: of([code, sale, own]) }), 'own')

  assert.deepEqual(bill, { amount: 14390, own: 900, others: [code, sale], total: 9011, unused: undefined })
})

test('an offer that applies instead leaves the campaign nothing', () => {
  const bill = billOf(meeting({ total_amount: 9911, breakdown: of([code, sale]) }), 'own')

  assert.deepEqual(bill, { amount: 14390, own: 0, others: [code, sale], total: 9911, unused: undefined })
})

test('an offer that checkout would decline is only named', () => {
  assert.deepEqual(billOf(meeting({}), 'own'), {
    amount: 14390,
    own: 900,
    others: [sale],
    total: 12015,
    unused: 'code',
  })
})
