// Without this a customer reads a sum that she cannot spend, or takes money that has moved to her new card for money that is gone.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { runnerImport } from 'vite'

const load = async (file) => (await runnerImport(file, { logLevel: 'error' })).module
const { sumsOf } = await load('./src/portal/sorted.ts')
const { movement } = await load('./src/portal/movement.ts')
const { en } = await load('./src/text/portal.ts')

test('the sum has each currency by itself, and no card that is blocked', () => {
  const card = (balance, currency, key) => ({ voucher: { gift: { balance, currency } }, ...(key && { refusal: { key } }) })
  assert.deepEqual(sumsOf([card(500, 'EUR'), card(70, 'CHF'), card(9000, 'EUR', 'voucher_disabled'), card(25, 'EUR', 'voucher_not_active')]), [['EUR', 525], ['CHF', 70]])
  assert.deepEqual(sumsOf([card(9000, 'EUR', 'voucher_disabled')]), [])
})

test('a statement says what each entry is', () => {
  const f = (type, amount, more, want) => assert.equal(movement(en, { type, details: { balance: { amount }, ...more } }), want)
  f('CREDITS_ADDITION', 500, {}, en.issued)
  f('CREDITS_ADDITION', 500, { cause: 'REPLACEMENT' }, 'From the card that it replaces')
  f('CREDITS_REMOVAL', -500, { cause: 'REPLACEMENT' }, 'Moved to the card that replaces it')
  f('CREDITS_REMOVAL', -500, { cause: 'SALE_CANCELED' }, en.takenOff)
  f('CREDITS_REDEMPTION', -500, {}, en.paid)
  f('CREDITS_REFUND', 500, {}, 'Given back')
  f('POINTS_ACCRUAL', 50, {}, en.earned)
  f('POINTS_REDEMPTION', -50, { reward: 'A coffee' }, 'A coffee')
  f('POINTS_EXPIRATION', -50, {}, en.pointsEnded)
})
