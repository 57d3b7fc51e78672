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

test('times follow the locale', async () => {
  const { timeFormat, timeOfDay } = (await runnerImport('./src/clock.ts', { logLevel: 'error' })).module
  const times = (locale) => ['06:05', '18:00', '24:00', '25:00'].map((time) => timeOfDay(time, locale))
  assert.deepEqual(times('en-US'), ['6:05\u00a0AM', '6:00\u00a0PM', '11:59\u00a0PM', '25:00'])
  for (const locale of ['en-GB', 'de']) assert.deepEqual(times(locale), ['06:05', '18:00', '24:00', '25:00'])
  assert.equal(timeFormat('en-US', 'Europe/Berlin', { month: 'short', day: 'numeric' })(Date.parse('2027-01-15T17:00Z')), 'Jan 15, 6:00\u00a0PM')
  assert.equal(readClock(timeOfDay('18:00', 'en-US')), '18:00')
})
