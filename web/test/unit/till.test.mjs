// What the till says where the server does not do what it was asked for.
import assert from 'node:assert/strict'
import { readdirSync } from 'node:fs'
import { test } from 'node:test'
import { runnerImport } from 'vite'

const load = async (file) => (await runnerImport(file, { logLevel: 'error' })).module
const { describeFailure, isFinal } = await load('./src/pos/failure.ts')
const { canValidate, isNotAmount, readSum, amountError } = await load('./src/pos/amount.ts')
const { formats } = await load('./src/formats.ts')
const texts = await load('./src/text/till.ts')
const keys = readdirSync('../docs/errors').map((name) => name.replace('.md', '')).filter((key) => key !== 'README')

test('only a server that was not reached is no network', () => {
  for (const t of [texts.en, texts.de]) {
    assert.equal(describeFailure(t, { status: 0 })[0], t.noNetwork)
    for (const status of [-1, 400, 401, 403, 404, 409, 413, 429, 500, 502, 503, 504]) {
      for (const answer of [undefined, ...keys.map((key) => ({ key, message: 'English' }))]) {
        const said = describeFailure(t, { status, answer })
        assert.ok(!said.includes(t.noNetwork) && !said.includes(t.noNetworkWhy), `${status} ${answer?.key}`)
        assert.ok(said.every(Boolean) && !said.includes('English'), `${status} ${answer?.key} has no sentence of its own`)
      }
    }
  }
})

test('a card of a customer who was deleted says so', () => {
  const answer = { key: 'resource_not_found', resource_type: 'customer', message: '' }
  assert.equal(describeFailure(texts.en, { status: 404, answer })[0], texts.en.customerGone)
  assert.ok(isFinal({ status: 404, answer }))
  assert.ok(!isFinal({ status: 503, answer }) && !isFinal({ status: 0 }))
})

test('a sum is asked about only when it is clear, at each key', () => {
  const keys = (currency, typed) => [...typed].map((_, i) => readSum(typed.slice(0, i + 1), formats('en', { currency }).amount))
  const said = (currency, typed) => keys(currency, typed).map((sum) => sum.amount ?? sum.is)
  assert.deepEqual(said('EUR', '1.250'), [100, 100, 120, 125, 'unclear'])
  assert.deepEqual(said('EUR', '0,50'), ['begun', 'begun', 50, 50])
  assert.deepEqual(said('EUR', '0.05'), ['begun', 'begun', 'begun', 5])
  assert.deepEqual(said('EUR', '12,5'), [100, 1200, 1200, 1250])
  assert.deepEqual(said('HUF', '1.250'), [100, 100, 120, 125, 125000])
  assert.deepEqual(said('JPY', '10'), [1, 10])
  assert.ok(canValidate(undefined) && canValidate(readSum(' ', () => undefined)) && canValidate(readSum('5', () => 500)))
  assert.ok(!canValidate(readSum('0', () => 0)) && !canValidate(readSum('1.250', () => undefined)))
})

test('letters are neither two sums nor another currency', () => {
  const why = (text) => amountError(texts.en, formats('en', { currency: 'EUR' }), text)
  for (const text of ['abc', '12x', '1o', '1o5', 'zwölf', '12 Stück', '1,2,3', '-5']) assert.equal(why(text), texts.en.sumFigures, text)
  for (const text of ['1.500', '12,345 €']) assert.equal(why(text), texts.en.sumTwo, text)
  for (const text of ['12 $', '12 aud', '12 zł']) assert.equal(why(text), texts.en.sumOther('EUR'), text)
})

test('a code in a field for money is told from a sum, and from a slip in one', () => {
  const format = formats('en', { currency: 'EUR' })
  for (const text of ['4006381333931', '012345678905', 'SHOES20', 'GIFT-CD56-PQ88', '20OFF-X']) assert.ok(isNotAmount(text, format), text)
  for (const text of ['1850', '142,85', '1.500', '12EUR', '12usd', '12,5o', '1o50', '12 Stück']) assert.ok(!isNotAmount(text, format), text)
})

const { readCustomer } = await load('./src/pos/customer.ts')
const { cartLabels } = await load('./src/cart/labels.ts')
const { days } = await load('./src/portal/days.ts')

test('an article or a code is not taken for a customer', () => {
  assert.deepEqual([' Ann@Shop.example ', '+49 151 2345678', 'cust_abc'].map(readCustomer), [{ email: 'ann@shop.example' }, { phone: '+49 151 2345678' }, { id: 'cust_abc' }])
  for (const text of ['0012345678905', '0151 2345678', 'ann@shop', '+5', 'TAKE-5', '']) assert.equal(readCustomer(text), undefined, text)
})

test('a discount is told with its cap', () => {
  const { gives } = cartLabels(texts.en.cart, formats('en', { currency: 'EUR' }))
  assert.equal(gives({ type: 'PERCENT', percent_off: 20, aggregated_amount_limit: 3000 }), '20% off, up to €30.00')
  assert.equal(gives({ type: 'AMOUNT', amount_off: 500, aggregated_amount_limit: 1500 }), '€5.00 off, up to €15.00')
  assert.equal(gives({ type: 'PERCENT', percent_off: 20, amount_limit: 1500 }), '20% off, up to €15.00')
  assert.equal(gives({ type: 'PERCENT', percent_off: 20, amount_limit: null }), '20% off')
  const bundle = [{ quantity: 3 }]
  assert.equal(gives({ type: 'FIXED', fixed_amount: 1000, bundle }), 'Only €10.00 per bundle')
  assert.equal(gives({ type: 'AMOUNT', amount_off: 500, bundle, aggregated_amount_limit: 1500 }), '€5.00 off per bundle, up to €15.00 in total')

  const free = { type: 'PERCENT', percent_off: 100, aggregated_quantity_limit: 1 }
  assert.equal(gives({ ...free, effect: 'APPLY_TO_CHEAPEST', buy: { quantity: 3 } }), 'Buy 2, get 1 free')
  assert.equal(gives({ ...free, applicable_to: [{ id: 'lens' }], buy: { quantity: 3, of: [{ id: 'film' }] } }), 'Buy 3, get 1 free')
  assert.equal(gives({ type: 'PERCENT', percent_off: 50, bundle: [{ quantity: 2, full_price: true }, { quantity: 1 }] }), 'Buy 2, get 1 at 50% off')
})

test('days are counted by the clocks of the shop', () => {
  const { until, date } = days('en-GB', 'Europe/Berlin', Date.parse('2026-12-26T22:30:00Z'))
  assert.deepEqual(['2026-12-26T22:59:59Z', '2026-12-26T23:00:00Z', '2026-12-29T10:00:00Z'].map((at) => until(Date.parse(at))), [0, 1, 3])
  assert.deepEqual(['2026-12-31T22:00:00Z', '2026-12-31T23:00:00Z'].map((at) => date(Date.parse(at)).replaceAll('\u00a0', ' ')), ['31 Dec', '1 Jan 2027'])
})
