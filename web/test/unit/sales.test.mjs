import assert from 'node:assert/strict'
import { test } from 'node:test'
import { runnerImport } from 'vite'

const { orderNumberOf, parseSaleNumber, saleNumberOf } = (await runnerImport('./src/sale-number.ts')).module
const { discountsOf } = (await runnerImport('./src/pages/support/line-discounts.ts')).module

test('a sale number denotes its order, however it is typed', () => {
  const id = 'ord_3vdfynx6wt0h8r1n'
  assert.equal(saleNumberOf(id), '3VDF-YNX6-WT0H-8R1N')

  for (const typed of ['#3VDF-YNX6-WT0H-8R1N', '3vdf ynx6 wtoh 8rln', '3VDFYNX6WTOH8RIN'])
    assert.equal(parseSaleNumber(typed), id)
  for (const typed of ['', 'B-20101', '3VDF-YNX6-WT0H-8R1', '3VDF-YNX6-WT0H-8R1NN'])
    assert.equal(parseSaleNumber(typed), undefined)
})

test('the discounts of a line exclude payments, rollbacks and other items', () => {
  const line = { line: 0, product_id: 'kettle' }
  const redemption = (id, item, status = 'SUCCEEDED') => ({
    id,
    status,
    order: { items: [{ ...line, total_applied_discount_amount: 500, ...item }] },
  })
  const redemptions = [
    redemption('sale'),
    redemption('card', { applied_payment_amount: 500 }),
    redemption('undone', {}, 'ROLLED_BACK'),
    redemption('other', { product_id: 'mug' }),
  ]

  assert.deepEqual(discountsOf(line, redemptions), [{ redemption: redemptions[0], amount: 500 }])
  assert.deepEqual(discountsOf({ ...line, total_applied_discount_amount: 700, applied_payment_amount: 500 }, []), [
    { amount: 200 },
  ])
})

test('a customer knows an order by the shop’s number, and a register’s sale by its sale number', () => {
  const id = 'ord_3vdfynx6wt2h8r1n'

  assert.equal(orderNumberOf({ id, source_id: 'web-1001' }), 'web-1001')
  assert.equal(orderNumberOf({ id, source_id: `till-${crypto.randomUUID()}` }), '3VDF-YNX6-WT2H-8R1N')
  assert.equal(orderNumberOf(null), undefined)
})
