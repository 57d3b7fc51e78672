import assert from 'node:assert/strict'
import { test } from 'node:test'
import { runnerImport } from 'vite'

const { nameHint, shortName, withNames } = (await runnerImport('./src/campaign-name.ts')).module

test('a name loses only the ID of a price list row', () => {
  for (const [name, shown, hint] of [
    ['Shirt (price:SH-S:2027-01-02)', 'Shirt', 'SH-S 2027-01-02'],
    ['Tea (loose) (price:TEA (1 kg))', 'Tea (loose)', 'TEA (1 kg)'],
    ['price:MINT|TEA:2027-01-02', 'MINT, TEA', 'MINT|TEA 2027-01-02'],
    ['Tea week (P-101)', 'Tea week (P-101)', undefined],
    ['Mug (price: 6.00)', 'Mug (price: 6.00)', undefined],
  ]) {
    assert.deepEqual([shortName(name), nameHint(name)], [shown, hint])
  }

  assert.equal(shortName('price::2027-01-02::Drinks'), 'Drinks')
})

test('a note names the rows of a price list', () => {
  const names = new Map([
    ['price:TEA', 'Tea for $&'],
    ['price:TEA:2027-01-02', 'Later tea'],
    ['P-1', 'Slip'],
  ])

  assert.equal(
    withNames('Rows: 4 (P-1, price:TEA, price:TEAPOT:2027-01-02, price:TEA:2027-01-02)', names),
    'Rows: 4 (P-1, Tea for $&, TEAPOT, Later tea)',
  )
})
