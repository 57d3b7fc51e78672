// Without this a cashier has to guess among articles that read the same.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { runnerImport } from 'vite'

const { cartItemsOf, exactly, named } = (await runnerImport('./src/cart/lines.ts', { logLevel: 'error' })).module
const one = (source_id, price = null) => ({ id: `id_${source_id}`, source_id, name: 'Coat', sku: 'Coat', price, metadata: {} })
const product = (number, ...data) => ({ ...one(number, 900), skus: { data } })

test('articles of one name are one, or are told apart', () => {
  const f = (products, want) => assert.deepEqual(named(cartItemsOf(products, [], 'EUR'), 'coat').map((a) => a.name), want)
  f([product('A', one('A1'))], ['Coat'])
  f([product('A', one('A1', 800))], ['Coat (A)', 'Coat (A1)'])
  f([product('A', one('A1'), one('A2'))], ['Coat (A)', 'Coat (A1)', 'Coat (A2)'])
  f([product('A', one('A1')), product('B')], ['Coat (A)', 'Coat (B)'])
})

test('a scan selects the variant that the server matched', () => {
  const data = [
    { id: 'small', price: null, metadata: {}, barcodes: ['012345678905'] },
    { id: 'large', price: null, metadata: { ean: 2000000000022 } },
  ]
  const items = cartItemsOf([{ id: 'tee', price: 1000, metadata: {}, skus: { data } }], [], 'EUR')

  assert.equal(exactly(items, '0012345678905').item.sku_id, 'small')
  assert.equal(exactly(items, '2000000000022').item.sku_id, 'large')
  assert.equal(named(items, '0012345678905').length, 1)
})
