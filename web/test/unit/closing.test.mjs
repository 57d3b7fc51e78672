// Without it the lines of a closing do not add up, or a German spreadsheet reads 12.50 as a date and a name as a formula.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { runnerImport } from 'vite'

const load = async (path) => (await runnerImport(path, { logLevel: 'error' })).module
const { linesOf, issuedAsCredit, movementsOf } = await load('./src/pages/support/movements.ts')
const { withDeletion } = await load('./src/pages/support/deletion.ts')
const { formatDay, daysSoFar, firstOfDay } = await load('./src/days.ts')
const { cellsOf, sheetOf } = await load('./src/sheet.ts')

test('sales, their cancellations and goodwill have their own lines, and all add up', () => {
  const plain = { currency: 'EUR', opening: 100, issued: 5001, added: 12123, removed: 17004, redeemed: 50, refunded: 20, deleted: 7, closing: 183 }
  const told = { ...plain, issued_sold: 5000, added_sold: 2000, added_goodwill: 120, added_replaced: 10000, removed_canceled: 7000, removed_replaced: 10000 }
  assert.deepEqual(movementsOf(told), { sold: 7000, canceled: -7000, goodwill: 120, issued: 1, added: 3, redeemed: -50, refunded: 20, removed: -4, lost: -10000, replaced: 10000, deleted: -7 })
  for (const row of [plain, told]) assert.equal(linesOf([row]).reduce((sum, line) => sum + movementsOf(row)[line], row.opening), row.closing)
  assert.ok(!linesOf([plain]).includes('lost'))
})

test('cards that were made as goodwill are named, and stay in their line', () => {
  const row = (origin, currency, issued) => ({ origin, currency, issued, added: 30, added_goodwill: 30, removed: 0 })
  const origins = [row('SOLD', 'EUR', 900), row('GIVEN_AWAY', 'EUR', 70), row('GOODWILL', 'EUR', 1500), row('GOODWILL', 'USD', 0)]
  assert.deepEqual(issuedAsCredit(origins), [{ amount: 1500, currency: 'EUR' }])
  assert.deepEqual([movementsOf(origins[2]).goodwill, movementsOf(origins[2]).issued], [30, 1500])
})

test('a day is written with the name of its month, and half a day not at all', () => {
  assert.equal(formatDay('2026-05-12', 'en-US'), 'May 12, 2026')
  assert.equal(formatDay('2026-12-01', 'de'), '1. Dezember 2026')
  assert.equal(formatDay('0020-12-01', 'de'), '')
})

test('a language knows with which part its days begin', () => assert.deepEqual(['en-US', 'en-GB', 'de', 'ja'].map(firstOfDay), ['month', 'day', 'day', 'year']))

test('a sheet is written as its language reads it', () => {
  const rows = [['Köln; Süd', '=1+1', { minor: -1250, currency: 'EUR' }, { decimal: '3.40' }]]
  assert.equal(sheetOf(rows, 'de'), '\uFEFF"Köln; Süd";\'=1+1;-12,50;3,40\r\n')
  assert.equal(sheetOf(rows, 'en-GB'), '\uFEFF"Köln; Süd",\'=1+1,-12.50,3.40\r\n')
})

test('a file of the server is read cell by cell', () => {
  assert.deepEqual(cellsOf('Code,Campaign,Owed\n\'=A,"a, ""b""\nc",1.00\nB,,2.00\n'), [['Code', 'Campaign', 'Owed'], ['=A', 'a, "b"\nc', '1.00'], ['B', '', '2.00']])
})

test('the statement of a deleted card ends with nothing, also after a later refund', () => {
  const line = (day, amount, balance) => ({ key: day, at: `2026-12-${day}T10:00:00Z`, amount, balance })
  const lines = [line('01', 50, 50), line('02', -20, 30), line('09', 5, 35)]
  const f = (...asked) => withDeletion(...asked).map((one) => `${one.amount}=${one.balance}`).join(' ')
  assert.equal(f(lines, '2026-12-05T10:00:00Z', true), '50=50 -20=30 -30=0 5=5 -5=0')
  assert.equal(f(lines, '', true), '50=50 -20=30 5=35 -35=0')
  assert.equal(f(lines.slice(0, 1), '2026-12-05T10:00:00Z', false), '50=50')
})

test('a file names no day that has not come', () => {
  const f = (from, until) => Object.values(daysSoFar({ from, until }, Date.parse('2026-12-25T23:30:00Z'), 'Europe/Berlin')).join(' ')
  assert.equal(f('2026-12-01', '2026-12-31'), '2026-12-01 2026-12-26')
  assert.equal(f('2026-11-01', '2026-11-30'), '2026-11-01 2026-11-30')
})
