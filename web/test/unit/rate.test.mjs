import assert from 'node:assert/strict'
import { test } from 'node:test'
import { runnerImport } from 'vite'

const { currentRate } = (await runnerImport('./src/pages/live/rate.ts', { logLevel: 'error' })).module

test('the live rate covers the last five complete seconds', () => {
  const rate = (...counts) => currentRate(counts.map((redeemed) => ({ redeemed })))
  assert.equal(rate(3), undefined)
  assert.equal(rate(30, 40, 3), 35)
  assert.equal(rate(0, 0, 0, 35, 35, 35, 35, 35, 3), 35)
  assert.equal(rate(35, 35, 0, 0, 0, 0, 0, 0), 0)
})
