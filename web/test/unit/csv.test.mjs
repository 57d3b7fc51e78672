// What people download can be added up, has amounts as the pages do, and runs nothing.
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'node:test'
import { gunzipSync } from 'node:zlib'
import { runnerImport } from 'vite'

Object.assign(globalThis, { document: { baseURI: 'http://shop.example/console/' }, location: new URL('http://shop.example/console/') })
const { module: csv } = await runnerImport('./src/csv.ts', { logLevel: 'error' })
const { module: formats } = await runnerImport('./src/formats.ts', { logLevel: 'error' })
const { module: { exportText } } = await runnerImport('./src/text/exports.ts', { logLevel: 'error' })
const { module: budget } = await runnerImport('./src/pages/live/budget.ts', { logLevel: 'error' })

test('a number stays a number, and a formula is text', () => {
  // The same cells as those of the server's files.
  for (const line of readFileSync('../internal/importer/codefile/testdata/cells.txt', 'utf8').trim().split('\n')) {
    const [text, cell] = line.split('|')
    assert.equal(csv.escapeFormula(text), cell)
  }
  assert.equal(csv.escapeFormula('Eva;=1+1'), "'Eva;'=1+1")
  assert.equal(csv.csvOf([['a', -3000, '-12.50'], ['=1,2', 'say "x"', '']]), 'a,-3000,-12.50\r\n"\'=1,2","say ""x""",\r\n')
})

test('the numbers of a campaign have the units of their currency', () => {
  const sums = { redeemed_count: 3, discount_amount: 4158600, gift_amount: 1250 }
  assert.equal(csv.csvOf(csv.tableOf({ currency: 'HUF', gift_currency: 'EUR', days: [{ date: '2027-01-31', ...sums }], total: sums })),
    'date,redeemed_count,discount_amount,gift_amount,currency,gift_currency\r\n2027-01-31,3,41586.00,12.50,HUF,EUR\r\ntotal,3,41586.00,12.50,HUF,EUR\r\n')
  assert.match(csv.csvOf(csv.tableOf({ currency: 'JPY', days: [], total: sums })), /total,3,4158600,1250,JPY\r/)
})

test('what was rolled back is no use', () => {
  assert.equal(budget.usesOf({ redemptions: { total_succeeded: 29, total_rolled_back: 10 } }), 19)
})

test('nobody gives half a forint where forints stay whole', () => {
  assert.equal(formats.isBelowCoin(50, 'HUF'), true)
  assert.equal(formats.isBelowCoin(100, 'HUF'), false)
  assert.equal(formats.isBelowCoin(50, 'EUR'), false)
})

test('the file of a day is in the words and figures of who reads it, and runs nothing', async () => {
  const { module: { dayRows } } = await runnerImport('./src/pages/branches/day-export.ts', { logLevel: 'error' })
  const { module: { sheetOf } } = await runnerImport('./src/sheet.ts', { logLevel: 'error' })
  const { br } = exportText('de')
  const till = { branch: 'Süd; Hafen', till: '=1', currency: 'EUR', redemptions: 2, discount_amount: -150, gift_amount: 5320, cards_sold: 1, sold_amount: 5000, rollbacks: 0, discount_back_amount: 0, gift_back_amount: 0, cards_canceled: 1, canceled_amount: 5000, refund_amount: 1133 }
  const [head, ...rows] = sheetOf(dayRows({ date: '2026-12-26', tills: [till] }, br, br.wholeDay), 'de').trim().split('\r\n')
  assert.match(head, /^Tag;Filiale;Kasse;Währung;/)
  assert.deepEqual(rows, [`2026-12-26;"Süd; Hafen";'=1;EUR;2;-1,50;53,20;1;50,00;0;0,00;0,00;1;50,00;Den ganzen Tag;11,33`])
})

test('exports keep the labels of v1.2.0', () => {
  const released = JSON.parse(gunzipSync(readFileSync('testdata/words-v1.2.0.json.gz'))).console
  const current = exportText('en')
  const used = (file, pattern) => readFileSync(`src/pages/${file}`, 'utf8').match(pattern)
  const paths = [
    ...['support/liability-exports.tsx', 'support/discounts.tsx', 'support/statement.tsx', 'branches/branches.tsx'].flatMap((file) => used(file, /(?<=labels\.)(?!br,)[\w.]+/g)),
    ...used('branches/day-export.ts', /(?<=\bt\.)\w+/g).map((key) => `br.${key}`),
    'story.causes', 'desk.entries', 'closing.madeEmpty', 'closing.deleted',
  ]
  const newer = ['br.branch', 'br.till', 'br.webShop', 'br.withoutTill', 'br.cashRefunds'] // worded as on the screen
  for (const path of paths.filter((path) => !newer.includes(path))) {
    const at = (texts) => path.split('.').reduce((section, key) => section[key], texts)
    const label = at(current)
    assert.deepEqual(typeof label === 'function' ? label('{1}') : label, at(released), path)
  }
})

test('a custom language file overrides export labels', () => {
  const { br } = exportText('fr', { br: { day: 'Jour' } })
  assert.deepEqual([br.day, br.till], ['Jour', 'Register'])
})
