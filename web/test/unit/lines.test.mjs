// Without this a cashier has to guess among articles that read the same.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { runnerImport } from 'vite'

const { cartItemsOf, named } = (await runnerImport('./src/cart/lines.ts', { logLevel: 'error' })).module
const one = (source_id, price = null) => ({ id: `id_${source_id}`, source_id, name: 'Coat', sku: 'Coat', price, metadata: {} })
const product = (number, ...data) => ({ ...one(number, 900), skus: { data } })

test('articles of one name are one, or are told apart', () => {
  const f = (products, want) => assert.deepEqual(named(cartItemsOf(products, [], 'EUR'), 'coat').map((a) => a.name), want)
  f([product('A', one('A1'))], ['Coat'])
  f([product('A', one('A1', 800))], ['Coat (A)', 'Coat (A1)'])
  f([product('A', one('A1'), one('A2'))], ['Coat (A)', 'Coat (A1)', 'Coat (A2)'])
  f([product('A', one('A1')), product('B')], ['Coat (A)', 'Coat (B)'])
})
