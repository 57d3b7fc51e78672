import assert from 'node:assert/strict'
import { test } from 'node:test'
import { runnerImport } from 'vite'

const { parseCustom, presetsOf } = (await runnerImport('./src/pages/offers/report-range.ts', { logLevel: 'error' })).module

test('the interval of a custom range follows its length', () => {
  const until = (end) => parseCustom(`2027-01-01T00:00_${end}`, 'Europe/Berlin')?.range
  assert.deepEqual(until('2027-01-01T06:00'), { interval: 'minute', from: '2026-12-31T23:00:00.000Z', to: '2027-01-01T05:00:00.000Z' })
  assert.equal(until('2027-01-01T06:01').interval, 'hour')
  assert.equal(until('2027-01-03T24:00').interval, 'hour')
  assert.deepEqual(until('2028-02-04T24:00'), { interval: 'day', from: '2027-01-01', to: '2028-02-04' })
  assert.equal(until('2028-02-05T24:00').interval, 'month')
  for (const invalid of ['', '2027-01-01T00:00', '2026-01-01T00:00', '2027-01-01T25:00']) assert.equal(until(invalid), undefined)
})

test('a short sale offers its own dates once it has started', () => {
  const sale = { created_at: '2027-01-01T00:00:00.000Z', start_date: '2027-01-02T18:00:00.000Z', expiration_date: '2027-01-02T18:20:00.000Z' }
  const at = (now) => presetsOf(sale, 'UTC', Date.parse(now)).get('sale')
  assert.equal(at('2027-01-02T17:59Z'), undefined)
  assert.deepEqual(at('2027-06-01'), { interval: 'minute', from: sale.start_date, to: sale.expiration_date })
})
