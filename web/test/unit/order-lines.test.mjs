// Without this the page of an order shows a price of 0.00 for a line that a shop has sent with its amount alone.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { runnerImport } from 'vite'

const { extraCharges, hasUnitemizedCharges, holdsPayment, nameOf, priceOf, returnedLine, toPay } = (await runnerImport('./src/pages/support/order-lines.ts', { logLevel: 'error' })).module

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

test('the lines and what is beside them add up to the order', () => {
  const items = [{ amount: 700 }, { amount: 300 }]
  assert.deepEqual([1490, 1000, 900].map((amount) => extraCharges({ amount, items })), [490, 0, -100])
  assert.equal(extraCharges({ amount: 1490 }), 0)
  assert.equal(extraCharges({ amount: 1490, items: [...items, { quantity: 1 }] }), 0)
})

test('nothing is to pay for a cancelled order', () => {
  assert.deepEqual(['CREATED', 'PAID', 'CANCELED'].map((status) => toPay({ status, total_amount: 1000, returned_amount: 300 })), [700, 700, 0])
})

test('a return names the line of an item, or else its IDs', () => {
  const ids = { source_id: 'tea-1', product_id: 'tea', sku_id: 'small' }
  assert.deepEqual([{ ...ids, line: 2 }, { ...ids, line: 0 }, ids].map(returnedLine), [{ line: 2 }, { line: 0 }, ids])
})

test('the tax of a line is not a separate charge', () => {
  const items = [{ amount: 1000, exclusive_tax_amount: 80 }]
  assert.deepEqual([1080, 1580].map((amount) => hasUnitemizedCharges({ amount, items })), [false, true])
  assert.equal(hasUnitemizedCharges({ amount: 1000 }), true)
})

test('a paid order holds its payment until all of it is refunded', () => {
  assert.equal(holdsPayment({ status: 'PAID', paid_amount: 9000, refunded_amount: 8999 }), true)
  assert.equal(holdsPayment({ status: 'PAID', paid_amount: 9000, refunded_amount: 9000 }), false)
  assert.equal(holdsPayment({ status: 'FULFILLED' }), true)
  assert.equal(holdsPayment({ status: 'CREATED' }), false)
  assert.equal(holdsPayment({ status: 'CANCELED', paid_amount: 9000, refunded_amount: 0 }), false)
})
