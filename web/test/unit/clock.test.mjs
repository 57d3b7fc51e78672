// Without this a campaign begins twelve hours early or late.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { runnerImport } from 'vite'

const { readClock } = (await runnerImport('./src/zone.ts', { logLevel: 'error' })).module

test('times are read as people write them', () => {
  const f = (typed, want) => assert.equal(readClock(typed), want)
  f('930', '09:30')
  f('24:00', '24:00')
  f('9am', '09:00')
  f('9:30 PM', '21:30')
  f('12am', '00:00')
  f('12pm', '12:00')
  f('13pm', '13pm')
  f('0am', '0am')
})
