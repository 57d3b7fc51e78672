// Without this a customer reads a sum that she cannot spend, or takes money that has moved to her new card for money that is gone.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { runnerImport } from 'vite'

const load = async (file) => (await runnerImport(file, { logLevel: 'error' })).module
const { days, duration } = await load('./src/portal/days.ts')
const { aged, nextChange, pointsEndOf, sorted, stuckSumsOf, sumsOf } = await load('./src/portal/sorted.ts')
const { movement } = await load('./src/portal/movement.ts')
const { en } = await load('./src/text/portal.ts')

test('the sum has each currency by itself, and no card that is blocked or has not begun', () => {
  const card = (balance, currency, key) => ({ voucher: { gift: { balance, currency } }, ...(key && { refusal: { key } }) })
  assert.deepEqual(sumsOf([card(500, 'EUR'), card(70, 'CHF'), card(9000, 'EUR', 'voucher_disabled'), card(25, 'EUR', 'voucher_not_active'), card(25, 'EUR')]), [['EUR', 525], ['CHF', 70]])
  assert.deepEqual(sumsOf([card(9000, 'EUR', 'voucher_disabled')]), [])
})

test('a card that ends while the page is open leaves the sum, and is named apart', () => {
  const end = Date.parse('2027-01-10T12:00:00Z')
  const dates = { expiration_date: new Date(end).toISOString() }
  const wallet = { offers: [dates], codes: [{ voucher: { gift: { balance: 3000, currency: 'EUR' }, ...dates } }, { voucher: { gift: { balance: 500, currency: 'EUR' } } }] }
  const f = (now, ...want) => {
    const { codes, offers } = aged(wallet, now)
    assert.deepEqual([sumsOf(codes), stuckSumsOf(codes), offers.length, nextChange(wallet, now)], want)
  }
  f(end - 1, [['EUR', 3500]], [], 1, end)
  f(end, [['EUR', 500]], [['EUR', 3000]], 0, Infinity)
})

test('points end by the clocks of their card, and stand under what ends soon', () => {
  const card = { time_zone: 'Europe/Berlin', voucher: { loyalty_card: { balance: 240, next_expiration_points: 40, next_expiration_date: '2026-12-31' } } }
  assert.equal(pointsEndOf(card), Date.parse('2026-12-31T23:00:00Z'))
  assert.deepEqual(sorted([card], Date.parse('2026-12-26')).soon, [card])
  assert.deepEqual(sorted([card], Date.parse('2026-10-26')).soon, [])
})

test('a voucher for a first order is over for who has ordered', () => {
  const late = { voucher: {}, refusal: { key: 'customer_rules_violated', lacks: { needs: [{ kind: 'first_order' }] } } }
  assert.deepEqual(sorted([late], 0).past, [late])
})

test('an end in the small hours counts as the day before, until that is over', () => {
  const end = Date.parse('2027-01-10T00:00:00Z')
  const useful = (now, at = end) => new Date(days('de', 'Europe/Berlin', Date.parse(now)).useful(at)).toISOString()
  assert.equal(useful('2027-01-01'), '2027-01-09T23:00:00.000Z')
  assert.equal(useful('2027-01-09T23:30:00Z'), '2027-01-10T00:00:00.000Z')
  assert.equal(useful('2027-01-01', end + 5 * 3_600_000), '2027-01-10T05:00:00.000Z')
})

test('a duration is said in words', () => {
  assert.equal(duration('de', 'P7D'), '7 Tage')
  assert.equal(duration('en', 'P1MT30M'), '1 month and 30 minutes')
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
