// The portal must not count unspendable balances or show a transferred balance as lost.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { runnerImport } from 'vite'

const load = async (file) => (await runnerImport(file, { logLevel: 'error' })).module
const { days } = await load('./src/portal/days.ts')
const { duration } = await load('./src/duration.ts')
const { aged, reservedSumsOf, isBlocked, nextChange, pointsExpiryOf, sorted, blockedSumsOf, sumsOf } = await load('./src/portal/sorted.ts')
const { limitLabel } = await load('./src/portal/limits.ts')
const { isEarly, offered } = await load('./src/portal/availability.ts')
const { suffixOf } = await load('./src/portal/code-suffix.ts')
const { movement } = await load('./src/portal/movement.ts')
const { scheduleLabel } = await load('./src/portal/schedule.ts')
const { withNewer, withOlder } = await load('./src/portal/entries.ts')
const { needsSupport, passesAt, reason, reasons } = await load('./src/portal/decline-reason.ts')
const { de, en } = await load('./src/text/portal.ts')

test('the sum has each currency by itself, and no card that is blocked or has not begun', () => {
  const card = (balance, currency, key) => ({ voucher: { gift: { balance, currency } }, ...(key && { refusal: { key } }) })
  assert.deepEqual(sumsOf([card(500, 'EUR'), card(70, 'CHF'), card(9000, 'EUR', 'voucher_disabled'), card(25, 'EUR', 'voucher_not_active'), card(25, 'EUR')]), [['EUR', 525], ['CHF', 70]])
  assert.deepEqual(sumsOf([card(9000, 'EUR', 'voucher_disabled')]), [])
})

test('each refusal is translated, and money that a till refuses is not in the sum', () => {
  const f = (refusal, ...want) => {
    const card = { voucher: { gift: { balance: 100 } }, refusal: { message: 'English', details: 'English', shopper_message: 'Gilt nicht.', ...refusal } }
    assert.deepEqual([reason(de, card.refusal), needsSupport(card) ? 'ask' : '', sumsOf([card]).length ? 'counts' : sorted([card], 0).past.length ? 'over' : 'stays'], want)
  }
  f({ key: 'customer_rules_violated', validation_rule_id: 'val_1' }, 'Gilt nur für bestimmte Kunden', 'ask', 'stays')
  f({ key: 'customer_rules_violated', validation_rule_id: 'val_1', details: 'Nur im Club', shopper_message: 'Nur im Club' }, 'Nur im Club', 'ask', 'stays')
  f({ key: 'redemption_rules_violated', validation_rule_id: 'val_1' }, de.hasCondition, 'ask', 'counts')
  f({ key: 'voucher_not_active_now' }, 'Gilt gerade nicht', '', 'stays')
  f({ key: 'quantity_exceeded', limit_scope: 'per_code' }, 'Bereits eingelöst', '', 'over')
  f({ key: 'quantity_exceeded', limit_scope: 'per_campaign' }, 'Das Angebot ist nicht mehr verfügbar', '', 'over')
  f({ key: 'quantity_exceeded', limit_scope: 'per_campaign', limit_period: 'day' }, 'Tageslimit erreicht', '', 'stays')
  f({ key: 'quantity_exceeded', limit_scope: 'per_code', limit_period: 'day' }, 'Heute bereits ausgeschöpft', '', 'stays')
  f({ key: 'budget_exceeded' }, 'Das Angebot ist nicht mehr verfügbar', 'ask', 'stays')
  f({ key: 'of_a_later_version' }, de.notNow, 'ask', 'stays')
})

test('usable loyalty cards are listed first', () => {
  const [off, closed, fine] = ['voucher_disabled', 'voucher_not_active_now', ''].map((key) => ({ voucher: { loyalty_card: { balance: 5 } }, ...(key && { refusal: { key } }) }))
  assert.deepEqual(sorted([off, closed, fine], 0).points, [fine, closed, off])
})

test('days and hours are named, and a card that opens while the page is open joins the sum', () => {
  const f = (schedule, ...want) => assert.deepEqual(scheduleLabel(de, 'de', schedule), want)
  const hours = (start_time, expiration_time, days_of_week) => ({ start_time, expiration_time, days_of_week })
  f({ validity_day_of_week: [2, 1] }, 'Nur montags und dienstags')
  f({ validity_hours: { daily: [hours('09:00', '12:00'), hours('18:00', '00:00')] } }, 'Nur 09:00–12:00 und 18:00–24:00')
  f({ validity_day_of_week: [0, 6], validity_hours: { daily: [hours('09:00', '12:00', [5, 6]), hours('14:00', '15:00', [1])] } }, 'Nur samstags 09:00–12:00')
  f({ validity_timeframe: { interval: 'P2D', duration: 'PT1H' } }, de.onlyAtTimes)
  const wallet = { offers: [], codes: [{ voucher: { gift: { balance: 500, currency: 'EUR' } }, refusal: { key: 'voucher_not_active_now' }, times: { opens_at: new Date(9000).toISOString() } }] }
  assert.deepEqual([nextChange(wallet, 0), sumsOf(aged(wallet, 8999).codes), sumsOf(aged(wallet, 9000).codes)], [9000, [], [['EUR', 500]]])
})

test('a card that ends while the page is open leaves the sum, and is named apart', () => {
  const end = Date.parse('2027-01-10T12:00:00Z')
  const dates = { expiration_date: new Date(end).toISOString() }
  const wallet = { offers: [dates], codes: [{ voucher: { gift: { balance: 3000, currency: 'EUR' }, ...dates } }, { voucher: { gift: { balance: 500, currency: 'EUR' } } }] }
  const f = (now, ...want) => {
    const { codes, offers } = aged(wallet, now)
    assert.deepEqual([sumsOf(codes), blockedSumsOf(codes), offers.length, nextChange(wallet, now)], want)
  }
  f(end - 1, [['EUR', 3500]], [], 1, end)
  f(end, [['EUR', 500]], [['EUR', 3000]], 0, Infinity)
})

test('points end by the clocks of their card, and stand under what ends soon', () => {
  const card = { time_zone: 'Europe/Berlin', voucher: { loyalty_card: { balance: 240, next_expiration_points: 40, next_expiration_date: '2026-12-31' } } }
  assert.equal(pointsExpiryOf(card), Date.parse('2026-12-31T23:00:00Z'))
  assert.deepEqual(sorted([card], Date.parse('2026-12-26')).soon, [card])
  assert.deepEqual(sorted([card], Date.parse('2026-10-26')).soon, [])
})

test('each condition of a rule has words, and none stops a loyalty card from collecting', () => {
  const f = (unmet, ...want) => {
    const refused = { refusal: { key: 'redemption_rules_violated' }, unmet }
    const [card, points] = [{ ...refused, voucher: { gift: { balance: 100 } } }, { ...refused, voucher: { loyalty_card: { balance: 5 } } }]
    assert.deepEqual([reasons(de, (n) => `${n / 100} €`, card).join('; '), needsSupport(card) ? 'ask' : '', sumsOf([card]).length ? 'counts' : sorted([card], 0).past.length ? 'over' : 'stays'], want)
    assert.deepEqual([sorted([points], 0).points, isBlocked(points)], [[points], false])
  }
  const orders = { kind: 'orders', least: 3, actual: 2 }
  f([orders], 'Erst nach 3 Bestellungen, Sie haben 2', '', 'stays')
  f([{ ...orders, message: 'Für Stammkunden' }], 'Für Stammkunden', '', 'stays')
  f([{ kind: 'orders', most: 2, actual: 3 }], 'Gilt für die ersten 3 Bestellungen, und die hatten Sie bereits', '', 'over')
  f([{ kind: 'spent', least: 5000, actual: 1000 }, { kind: 'age', least: 18, actual: 17 }], 'Erst nach Einkäufen für zusammen 50 €, es fehlen 40 €; Erst ab 18 Jahren', '', 'stays')
  f([{ kind: 'time' }, { kind: 'first_order' }], de.tooLate, '', 'over')
  f([{ kind: 'limit', limit_scope: 'per_customer_per_campaign', limit_period: 'day' }], 'Heute bereits ausgeschöpft', '', 'stays')
  f([{ kind: 'limit', limit_scope: 'per_campaign' }], 'Das Angebot ist nicht mehr verfügbar', '', 'over')
  f([{ kind: 'birthday' }], de.aroundBirthday, '', 'stays')
  f([orders, { kind: 'customer' }], 'Gilt nur für bestimmte Kunden', 'ask', 'stays')
  f([{ kind: 'channel' }], de.someChannels, 'ask', 'counts')
})

test('a reward whose code can never be used is not offered', () => {
  const f = (key, unmet, ...want) => {
    const reward = { refusal: { key }, unmet }
    assert.deepEqual([offered({ rewards: [reward] }).length === 1, isEarly(reward)], want)
  }
  f('customer_rules_violated', [{ kind: 'first_order' }], false, false)
  f('customer_rules_violated', [{ kind: 'customer' }], false, false)
  f('customer_rules_violated', [{ kind: 'orders', least: 3, actual: 1 }], true, false)
  f('budget_exceeded', undefined, false, false)
  f('budget_exceeded', [{ kind: 'limit', limit_period: 'day', until: '2027-01-01T00:00:00Z' }], true, false)
  f('budget_exceeded', [{ kind: 'limit', limit_period: 'day' }], false, false)
  f('voucher_not_active_now', undefined, false, false)
  f('voucher_not_active', undefined, true, true)
  f('voucher_not_active', [{ kind: 'channel' }], true, true)
  f('voucher_not_active', [{ kind: 'first_order' }], false, false)
})

test('each limit has words before it is reached', () => {
  const f = (scope, measure, more, want) => assert.equal(limitLabel(de, (n) => `${n / 100} €`, { scope, measure, ...more }), want)
  f('per_code', 'gift_amount', { period: 'day', most: 3000, left: 500 }, 'Bis zu 30 € pro Tag einlösbar (jetzt noch 5 €)')
  f('per_campaign', 'gift_amount', { period: 'day', most: 3000 }, 'Bis zu 30 € pro Tag einlösbar, zusammen mit den Karten anderer Kunden')
  f('per_customer_per_campaign', 'redemptions', { most: 1 }, 'Höchstens einmal insgesamt, Ihre anderen Codes dieses Angebots mitgezählt')
  f('per_customer_per_code', 'discount_amount', { period: 'week', most: 900 }, 'Höchstens 9 € Rabatt pro Woche')
  f('per_code', 'order_amount', { period: 'month', most: 900 }, 'Für Einkäufe von höchstens 9 € pro Monat')
  f('per_branch', 'redemptions', {}, de.sharedLimit.ever)
  f('per_code', 'redemptions', { period: 'of_a_later_version', most: 1 }, de.cart.otherCondition)
})

test('no two codes have the same end', () => {
  const f = (texts, ...want) => assert.deepEqual(texts.map((code) => ({ voucher: { code } })).map((c, _, all) => suffixOf(c, all)), want)
  f(['GIFT-K7QM-N4P5', 'XMAS-2026-N4P5', 'GIFT-K7QM-Q6R7'], '…M-N4P5', '…6-N4P5', '…Q6R7')
  f(['N4P5', 'XAN4P5'], '…N4P5', '…AN4P5')
})

test('what orders hold is said only of the cards in the sum', () => {
  const card = (key) => ({ voucher: { gift: { balance: 6000, locked_balance: 4500, currency: 'EUR' } }, ...(key && { refusal: { key } }) })
  assert.deepEqual(reservedSumsOf([card(), card('voucher_disabled')]), [['EUR', 4500]])
})

test('a day is promised only where the clock alone decides', () => {
  const f = (unmet, want) => assert.equal(passesAt({ refusal: { key: 'redemption_rules_violated' }, unmet }), want)
  const [limit, time] = [{ kind: 'limit', limit_period: 'day', until: new Date(9000).toISOString() }, { kind: 'time', until: new Date(5000).toISOString() }]
  f([limit, time], 9000)
  f([time, { kind: 'orders', least: 3, actual: 2 }], undefined)
  f([time, { kind: 'customer' }], undefined)
})

test('a statement goes on, without a gap and without an entry twice', () => {
  const page = (ids, next) => ({ entries: [...ids].map((id) => ({ id })), next })
  assert.deepEqual(withOlder(page('fe', 'at e'), 'at e', page('dc', 'at c')), page('fedc', 'at c'))
  assert.deepEqual(withOlder(page('fedc', 'at c'), 'at e', page('dc', 'at c')), page('fedc', 'at c'))
  assert.deepEqual(withNewer(page('fedc', 'at c'), page('gf', 'at f')), page('gfedc', 'at c'))
  assert.deepEqual(withNewer(page('fedc', 'at c'), page('ih', 'at h')), page('ih', 'at h'))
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
  f('CREDITS_ADDITION', 500, { cause: 'REPLACEMENT' }, 'Transferred from previous card')
  f('CREDITS_REMOVAL', -500, { cause: 'REPLACEMENT' }, 'Transferred to replacement card')
  f('CREDITS_REMOVAL', -500, { cause: 'SALE_CANCELED' }, en.takenOff)
  f('CREDITS_REDEMPTION', -500, {}, en.paid)
  f('CREDITS_REFUND', 500, {}, 'Refunded')
  f('POINTS_ACCRUAL', 50, {}, en.earned)
  f('POINTS_REDEMPTION', -50, { reward: 'A coffee' }, 'A coffee')
  f('POINTS_EXPIRATION', -50, {}, en.pointsEnded)
})
