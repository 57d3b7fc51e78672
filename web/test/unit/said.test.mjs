// The server's sentences are found by their form. Without these a short one takes the place of a long one, and half of it stays English.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { runnerImport } from 'vite'

const { interpreter } = (await runnerImport('./src/text/said/index.ts', { logLevel: 'error' })).module
const { germanSentences } = (await runnerImport('./src/text/said/german.ts', { logLevel: 'error' })).module
const say = interpreter(germanSentences)

test('each sentence comes out as it is written down', () => {
  const wrong = Object.entries(germanSentences).filter(([key, text]) => {
    let n = 0
    return !/^\{\} (and|or) \{\}$/.test(key) && say(key.replaceAll('{}', () => `7${++n}`)) !== text.replace(/\{(\d)\}/g, '7$1')
  })
  assert.deepEqual(wrong, [])
})

test('sentences inside sentences, and behind the name of a field', () => {
  assert.equal(say('Nothing is left to pay. It is not used up'), 'Es ist nichts mehr zu zahlen. Er ist nicht aufgebraucht')
  assert.equal(say('The order is in USD, and a budget of the voucher is in EUR'), 'Die Bestellung ist in USD, und ein Budget des Codes ist in EUR')
  assert.equal(say('hour must be from 0 to 23'), 'hour muss von 0 bis 23 sein')
  assert.equal(say('from would be more than 8 ids of one customer'), 'from wären mehr als 8 Nummern für einen Kunden')
})
