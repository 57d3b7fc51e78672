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
  assert.equal(say('has {laden}, which this mail has not: there are {shop}, {name}, {link}'), 'enthält {laden}, das es in dieser Mail nicht gibt: Es gibt {shop}, {name}, {link}')
  assert.equal(say('hour must be from 0 to 23'), 'hour muss von 0 bis 23 sein')
  assert.equal(say('from would be more than 8 ids of one customer'), 'from wären mehr als 8 Nummern für einen Kunden')
})

test('a sentence is German or English, and never both', () => {
  assert.match(say('line 7: is for buying one thing and getting another, and the file does not say which: correct the row to a free item, or to one free of several'), /^Zeile 7: ist dafür, eines/)
  assert.match(say('Bereits eingelöst says "14", which may be what is left or what was used, and is not understood: call the column gift_balance for the money that a card has left, redeemed_quantity for how often a code was used, uses_left for how often it still can be, or redemption_quantity for how often in all'), /^Bereits eingelöst sagt "14", was das Übrige/)
  assert.match(say('line 3: Restwert is empty: write what the card has left, 0 if that is nothing'), /^Zeile 3: Restwert ist leer: Schreiben/)
  for (const unknown of ['Colour is for painting one wall and leaving another', 'line 2: Size says "9", which is new and is not known: ask somebody']) assert.equal(say(unknown), unknown)
  assert.equal(say('an item of Tea of the month'), 'einen Artikel von Tea of the month')
})
