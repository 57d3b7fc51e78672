// Without this the page of an order shows a price of 0.00 for a line that a shop has sent with its amount alone.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { runnerImport } from 'vite'

const { hasUnitemizedCharges, holdsPayment, isReversed, nameOf, priceOf, returnedLine } = (await runnerImport('./src/order-lines.ts', { logLevel: 'error' })).module

test('a line shows the price that each piece has, or none', () => {
  assert.equal(priceOf({ price: 1999, amount: 3000, quantity: 2 }), 1999)
  assert.equal(priceOf({ price: 0, quantity: 2 }), 0)
  assert.equal(priceOf({ amount: 5997, quantity: 3 }), 1999)
  assert.equal(priceOf({ amount: 490 }), 490)
  assert.equal(priceOf({ amount: 7136, quantity: 3 }), undefined)
  assert.equal(priceOf({ amount: 0, quantity: 0 }), undefined)
  assert.equal(priceOf({ quantity: 3 }), undefined)
})

test('a line has its name, and shipping has one without the shop saying it', () => {
  assert.equal(nameOf({ product_id: '1', product: { name: 'Pot' } }, 'Versand'), 'Pot')
  assert.equal(nameOf({ product_id: '1' }, 'Versand'), '1')
  assert.equal(nameOf({ product_id: 'prod_5h1pp1ng' }, 'Versand'), 'Versand')
})

test('an order is reversed once its requests are rolled back and its cash is refunded', () => {
  const order = (request, refunded_amount) => ({ redemptions: { r_1: request }, paid_amount: 900, refunded_amount })
  const rolledBack = { rollback_date: '2027-01-09T12:00:00Z' }

  assert.equal(isReversed(order(rolledBack, 900)), true)
  assert.equal(isReversed(order(rolledBack, 0)), false)
  assert.equal(isReversed(order({}, 900)), false)
  assert.equal(isReversed(order({ ...rolledBack, stacked: ['r_2', 'r_3'], rollback_stacked: ['rr_2'] }, 900)), false)
})

test('a return names the line of an item, or else its IDs', () => {
  const ids = { source_id: 'tea-1', product_id: 'tea', sku_id: 'small' }
  assert.deepEqual([{ ...ids, line: 2 }, { ...ids, line: 0 }, ids].map(returnedLine), [{ line: 2 }, { line: 0 }, ids])
})

test('the tax of a line is not a separate charge', () => {
  const items = [{ amount: 1000, exclusive_tax_amount: 80 }]
  assert.deepEqual([80, 580].map((charges_amount) => hasUnitemizedCharges({ charges_amount, items })), [false, true])
  assert.equal(hasUnitemizedCharges({ charges_amount: 1000, items: [] }), true)
})

test('a paid order holds its payment until all of it is refunded', () => {
  assert.equal(holdsPayment({ status: 'PAID', paid_amount: 9000, refunded_amount: 8999 }), true)
  assert.equal(holdsPayment({ status: 'PAID', paid_amount: 9000, refunded_amount: 9000 }), false)
  assert.equal(holdsPayment({ status: 'FULFILLED' }), true)
  assert.equal(holdsPayment({ status: 'CREATED' }), false)
  assert.equal(holdsPayment({ status: 'CANCELED', paid_amount: 9000, refunded_amount: 0 }), false)
})
