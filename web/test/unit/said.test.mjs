// The server's sentences are found by their form. Without these a short one takes the place of a long one, and half of it stays English.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { runnerImport } from 'vite'

const { translator } = (await runnerImport('./src/text/server-messages/index.ts', { logLevel: 'error' })).module
const { germanSentences } = (await runnerImport('./src/text/server-messages/german.ts', { logLevel: 'error' })).module
const say = translator(germanSentences)

test('each sentence comes out as it is written down', () => {
  const wrong = Object.entries(germanSentences).filter(([key, text]) => {
    let n = 0
    return !/^\{\} (and|or) \{\}$/.test(key) && say(key.replaceAll('{}', () => `7${++n}`)) !== text.replace(/\{(\d)\}/g, '7$1')
  })
  assert.deepEqual(wrong, [])
})

test('sentences inside sentences, and behind the name of a field', () => {
  assert.equal(say('Nothing is left to pay. The code was not used'), 'Es ist nichts mehr zu zahlen. Der Code wurde nicht eingelöst')
  assert.equal(say('The order is in USD, but a budget of the voucher is in EUR'), 'Die Bestellung ist in USD, und ein Budget des Codes ist in EUR')
  assert.equal(say('contains the unknown placeholder {laden}; valid placeholders: {shop}, {name}, {link}'), 'enthält {laden}, das es in dieser E-Mail nicht gibt: Es gibt {shop}, {name}, {link}')
  assert.equal(say('hour must be from 0 to 23'), 'hour muss von 0 bis 23 sein')
  assert.equal(say('from would exceed the limit of 8 IDs per customer'), 'from wären mehr als 8 Nummern für einen Kunden')
})

test('a sentence is German or English, and never both', () => {
  assert.match(say('line 7: is a buy X get Y discount, but the file does not list its items: correct the row to a free item, or to one free of several'), /^Zeile 7: ist dafür, eines/)
  assert.match(say('Bereits eingelöst is "14", which may mean remaining or used: rename the column to gift_balance (remaining balance), redeemed_quantity (usage count), uses_left or redemption_quantity (usage limit)'), /^Bereits eingelöst enthält "14", was das Übrige/)
  assert.match(say('line 3: Restwert is empty: enter the remaining balance, or 0 for an empty card'), /^Zeile 3: Restwert ist leer: Schreiben/)
  for (const unknown of ['Colour is for painting one wall and leaving another', 'line 2: Size is "9", which is new and is not known: ask somebody']) assert.equal(say(unknown), unknown)
  assert.equal(say('an item of Tea of the month'), 'einen Artikel von Tea of the month')
})

test('limit declines are translated with their scope and period', () => {
  assert.equal(say('2 of 2 units used by this customer today'), '2 von 2 Stück sind vergeben (dieser Kunde, heute)')
  assert.equal(say('9 of 9 units used by the whole campaign'), '9 von 9 Stück sind vergeben (gesamte Kampagne)')
  assert.equal(say('5 of 5 customers already use this offer'), '5 von 5 Kunden nutzen dieses Angebot bereits')
})
