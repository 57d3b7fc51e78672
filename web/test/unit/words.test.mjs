// A language is added by a file without code. So each text is a sentence with places, or the forms of a plural.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { runnerImport } from 'vite'

const { english, filled, formsOf, plural, translated, wordsOf } = (await runnerImport('./test/unit/words.ts')).module

/** Parameters, an arrow and one template whose places are bare names. */
const sentence = /^\(?[\w, ]*\)? => (`([^`$]|\$\{\w+\}|\$(?!\{))*`|\w+)$/

function deciding(texts, at) {
  if (typeof texts === 'function') return formsOf(texts) || sentence.test(String(texts)) ? [] : [at]
  return typeof texts === 'object' ? Object.entries(texts).flatMap(([name, one]) => deciding(one, `${at}.${name}`)) : []
}

test('no text decides anything: the page chooses among texts', () => {
  assert.deepEqual(deciding({ a: (x) => `${x} off`, b: (x) => (x ? 'a' : 'b'), c: { d: (x) => `${x.join()}` } }, 't'), ['t.b', 't.c.d'])
  assert.equal(deciding(english, 'text').join(' '), '', 'write these as one template of bare names, or by plural<[…]>() with {2}, {3}; a choice belongs into the page')
})

test('a file has texts with places', () => {
  const ours = { a: 'A', from: (a, b) => `${a} to ${b}`, left: plural('en', { one: 'one of {2}', other: '# of {2}' }), in: { x: 'X', y: 'Y' }, days: ['Su', 'Mo'] }
  assert.deepEqual(wordsOf(ours), { a: 'A', from: '{1} to {2}', left: { one: 'one of {2}', other: '# of {2}' }, in: { x: 'X', y: 'Y' }, days: ['Su', 'Mo'] })
  const t = translated(ours, { from: 'do {2} od {1}', left: { one: 'jeden z {2}', few: '# sztuki z {2}', other: '# z {2}' }, in: { y: 'igrek' }, days: ['N', 'P'] }, 'pl')
  assert.deepEqual([t.a, t.from('a', 'b'), t.left(1, '#'), t.left(3, 9), t.left(5, 9), t.in, t.days], ['A', 'do b od a', 'jeden z #', '3 sztuki z 9', '5 z 9', { x: 'X', y: 'igrek' }, ['N', 'P']])
  assert.equal(filled('{1} {2}', ['{2} $&', 'b']), '{2} $& b')
})

// The campaign form stores these texts as rule names, and plain-rules.ts recognizes existing rules by them.
test('the names of generated rules match those of released versions', async () => {
  const { de, en } = (await runnerImport('./src/text/offers.ts')).module
  assert.deepEqual([en.ruleFrom('$5'), en.firstOrder], ['Orders from $5', 'First orders only'])
  assert.deepEqual([de.ruleFrom('5 €'), de.firstOrder], ['Bestellungen ab 5 €', 'Nur erste Bestellungen'])
})
