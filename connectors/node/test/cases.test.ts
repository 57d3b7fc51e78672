// Without this the libraries for Node.js and PHP could ask differently, or agree on answers that the server does not give.

import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'node:test'
import { cardShares, digitsOf, reason, split, toMinor } from '../src'
import { root, Server } from './server'
import { cases, live, replay, withoutWording } from './stories'

test('currencies have the digits that the server counts', () => {
  const generated = readFileSync(join(root, 'web/src/currency-digits.ts'), 'utf8')
  assert.deepEqual(cases.digits, Object.fromEntries([...generated.matchAll(/([A-Z]{3}): (\d)/g)].map(([, code, digits]) => [code, Number(digits)])))
  for (const [currency, digits] of Object.entries({ ...cases.digits, EUR: 2, HUF: 2, jpy: 0 })) assert.equal(digitsOf(currency), digits, currency)
})

test('money', () => {
  for (const [major, currency, want] of cases.toMinor) {
    if (want === null) assert.throws(() => toMinor(major, currency), RangeError, major)
    else assert.equal(toMinor(major, currency), want, major)
  }
  for (const [amount, weights, want] of cases.split) assert.deepEqual(split(amount, weights), want)
  for (const [order, refund, inMoney, want] of cases.cardShares) assert.deepEqual(cardShares(order, refund, inMoney), want)
})

test('reasons', () => {
  for (const [key, language, want] of cases.reasons) assert.equal(reason(key, language), want)
})

for (const story of cases.stories) test(story.name, () => replay(story))

test('the server answers as the file says', async (t) => {
  const server = await Server.open()
  t.after(() => server.close())
  for (const story of cases.stories) {
    await t.test(story.name, async () => assert.deepEqual(withoutWording(await live(story, server)), withoutWording(story)))
  }
})
