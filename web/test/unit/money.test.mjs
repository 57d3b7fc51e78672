// Money on the pages is what the server says it is, whatever the browser thinks of the currency.
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'node:test'
import { runnerImport } from 'vite'
import { otherDigits } from './other-digits.mjs'

otherDigits()
const { module } = await runnerImport('./src/formats.ts', { logLevel: 'error' })

test('an end has its time unless its last day counts whole', () => {
  const f = (end, want) => assert.equal(module.formats('en-GB', { time_zone: 'Europe/Berlin' }).end(end), want)
  f('2029-12-29T23:00:00Z', '29 Dec 2029')
  f('2029-12-29T22:59:59Z', '29 Dec 2029')
  f('2029-12-30T00:00:00Z', '30 Dec 2029, 01:00')
})

test('money has the digits of the server', () => {
  // What the server writes (internal/money/money_test.go): "HUF 500000 5000.00".
  for (const line of readFileSync('../internal/money/testdata/money.txt', 'utf8').trim().split('\n')) {
    const [currency, minor, text] = line.split(' ')
    const f = module.formats('en', { currency })
    assert.equal(f.money(Number(minor)).replace('−', '-').replace(/[^\d.-]/g, ''), text, line)
    assert.equal(module.formats('de', { currency }).money(Number(minor)).replace('−', '-').replace(/[^\d,-]/g, '').replace(',', '.'), text, line)
    assert.equal(f.typed(Number(minor)), `${text} ${currency}`)
    assert.equal(f.amount(text.replace('-', '')), Math.abs(Number(minor)), line)
  }
})

test('amounts are read as people type them', () => {
  const reads = (currency, typed, want) => assert.equal(module.formats('en', { currency }).amount(typed), want, `${typed} in ${currency}`)
  for (const typed of ['12.50', '12,50', '€ 12,50', '12,50 €', '€12.50', '12.50 EUR', 'eur 12.50', '12,50 Euro', '12,5']) reads('EUR', typed, 1250)
  for (const typed of ['1500', '1500 €', '1 500', '1.500,00', '1,500.00', '1\u202f500 €', '1’500.00', '1500,- €', '1500.–']) reads('EUR', typed, 150000)
  for (const typed of ['1500 Ft', '1.500 Ft', '1 500 Ft', '1500 HUF', '1500 forint', '1500,00 Ft', 'Ft 1500']) reads('HUF', typed, 150000)
  for (const typed of ['CHF 12.50', '12.50 CHF', 'Fr. 12.50', '12.50 Franken', 'SFr. 12.50']) reads('CHF', typed, 1250)
  for (const typed of ['$12.50', 'US$12.50', 'USD 12.50', '12.50 dollars']) reads('USD', typed, 1250)
  for (const typed of ['1500', '¥1,500', '1.500', '¥ 1500']) reads('JPY', typed, 1500)
  for (const typed of ['1.500.000 Ft', '1 500 000']) reads('HUF', typed, 150000000)
  reads('SEK', '199,90 kr', 19990)
  reads('PLN', '12,50 zł', 1250)
  reads('EUR', '１２.５０', 1250)
  reads('KWD', '1.500 KWD', 1500)
  for (const typed of ['', 'abc', '1.500', '1.500 €', '12.345', '1 50', '12 34', '12.50 x', '-5', '50 %', '€ 12 €', '1.5.2', '1,234,5']) reads('EUR', typed, undefined)
  for (const typed of ['0.500 Ft', '1.50.000 Ft']) reads('HUF', typed, undefined)
})

test('a number is read as the page writes it', () => {
  const reads = (locale, typed, want, currency = 'EUR') => assert.equal(module.formats(locale, { currency }).amount(typed), want, `${typed} in ${locale}`)
  for (const typed of ['5,000 €', '€5,000', '€5,000.00', '5.000,00 €']) reads('en', typed, 500000)
  for (const typed of ['5.000 €', '5.000,00 €', '€5,000.00']) reads('de', typed, 500000)
  reads('en', '5.000', undefined)
  reads('de', '5,000', undefined)
  reads('en', '0,500', undefined)
  reads('de', '5.000', 5000, 'KWD')
  for (const [locale, want] of [['de', '1610,50'], ['en', '1610.50'], ['de-CH', '1610.50'], ['ar-EG', '1610.50']]) {
    assert.equal(module.formats(locale, { currency: 'EUR' }).field(161050), want)
    reads(locale, want, 161050)
  }
  for (const [typed, want] of [['1.000', 1000], ['1,000', 1000], ['1 000', 1000], ['0', 0], ['1,5', undefined], ['0.500', undefined]]) assert.equal(module.readInteger(typed), want, typed)
})

test('another currency is refused, and told from a typing error', () => {
  const other = (currency, typed, want) => {
    const f = module.formats('en', { currency })
    assert.equal(f.notMoney(typed, 'unclear', (c) => `in ${c}`), want, `${typed} in ${currency}`)
    assert.equal(f.amount(typed), undefined, `${typed} in ${currency}`)
  }
  for (const typed of ['12 $', '$12', '12.50 USD', '1500 Ft', 'CHF 12.50', '12 kr', '12 dollars', '12 £', 'US$ 12']) other('EUR', typed, 'in EUR')
  for (const typed of ['12,50 €', '1500 EUR']) other('HUF', typed, 'in HUF')
  other('CAD', 'US$12', 'in CAD')
  for (const typed of ['1.500', '', 'abc', '50 %']) other('EUR', typed, 'unclear')
})

test('times that are near are said by the clocks of the shop, and a minus is one', () => {
  const { near, money } = module.formats('en-GB', { currency: 'EUR', time_zone: 'Europe/Berlin' })
  const f = (at, want) => assert.equal(near(at, Date.parse('2026-12-26T23:30:00Z')), want)
  f('2026-12-26T23:10:00Z', 'today 00:10')
  f('2026-12-26T22:10:00Z', 'yesterday 23:10')
  f('2026-12-20T09:00:00Z', '20 Dec, 10:00')
  f('2027-01-05T09:00:00Z', '5 Jan 2027, 10:00')
  assert.equal(money(-6090), '−€60.90')
})
