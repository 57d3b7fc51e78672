// Without these a scan that stalls leaves its first figures in the sum, or takes a typed sum with it.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { runnerImport } from 'vite'

const load = async (file) => (await runnerImport(file, { logLevel: 'error' })).module
const { resolveReading, readingsMax, readKeys } = await load('./src/pos/keys.ts')
const { isNotAmount } = await load('./src/pos/amount.ts')
const { formats } = await load('./src/formats.ts')

const format = formats('en', { currency: 'EUR' })
const inMoney = (text) => isNotAmount(text, format)
const codes = ['6034567890123456', 'GIFT-NZYN-XHMB-DXKS', '4001234567890', '96385074', 'NET-5']
const hand = (text, pace = 150) => ({ text, pace })
const scanner = (text, pace = 8) => ({ text, pace })
const stalled = (code, at, stall) => [scanner(code.slice(0, at)), stall, scanner(code.slice(at))]

/** What is made of texts, pauses in milliseconds and an Enter: the keys that stay, the scan and its warning. */
async function settle(parts, known, field, isSlowScan = field ?? (() => false)) {
  const keys = []
  let [at, gap] = [0, 0]
  for (const part of parts) {
    if (typeof part === 'number') gap = part
    for (const key of part.text ?? '') {
      at += gap
      keys.push({ key, at, forMoney: field !== null })
      gap = part.pace
    }
  }
  const readings = readKeys(keys, at + gap, isSlowScan)
  if (!readings) return undefined
  assert.ok(readings.all.length <= readingsMax)
  const one = await resolveReading(readings, async (text) => known.includes(text))
  return { ...one, stays: keys.slice(0, one.from).map((k) => k.key).join('') }
}

/** The keys that stay, a bar and the scan, or "typed" behind that. */
async function read(parts, known = [], field = inMoney) {
  const one = await settle(parts, known, field)
  return one ? `${one.stays}|${one.text}${one.scanned ? '' : ' typed'}` : 'hand'
}
const f = async (parts, want, known, field) => assert.equal(await read(parts, known, field), want, JSON.stringify(parts))
const stalls = (lengths) => codes.flatMap((code) => [...code].flatMap((_, i) => lengths.map((stall) => [code, stalled(code, i + 1, stall)])))

test('a scan is whole wherever it stalls', async () => {
  for (const field of [inMoney, null]) {
    for (const [code, parts] of stalls([90, 220, 300, 600, 1000])) await f(parts, `|${code}`, [], field)
    for (const [code, parts] of stalls([300, 1500, 3000, 4000, 60_000])) await f(parts, `|${code}`, codes, field)
  }
  await f([scanner('60'), 300, scanner('3456'), 400, scanner('7890123456')], '|6034567890123456')
})

test('a sum that a hand has typed before a scan stays', async () => {
  for (const sum of ['5', '40', '129', '188,95', '129,-']) {
    for (const pace of [40, 150, 400]) {
      for (const reach of [300, 900, 2000, 5000]) {
        for (const code of codes) await f([hand(sum, pace), reach, scanner(code)], `${sum}|${code}`, codes)
        for (const [code, parts] of stalls([300])) await f([hand(sum, pace), reach, ...parts], `${sum}|${code}`, codes)
      }
    }
  }
})

test('times decide about what the shop does not know', async () => {
  await f([hand('40'), 500, scanner('NO-SUCH')], '40|NO-SUCH')
  await f([hand('40', 400), 300, scanner('NO-SUCH')], '40|NO-SUCH')
  await f([hand('5'), 1500, scanner('NO-SUCH')], '5|NO-SUCH')
  await f([hand('40'), 700, ...stalled(codes[0], 2, 300)], `40|${codes[0]}`)
  await f([hand('40'), 1500, ...stalled(codes[0], 1, 300)], `40|${codes[0]}`)
  await f(stalled(codes[0], 8, 1500), `|${codes[0]}`)
  await f(stalled(codes[0], 8, 4000), `|${codes[0]}`)
  await f([hand('188,95', 40), 4000, scanner('NO-SUCH')], '188,95|NO-SUCH')
  await f([hand('129'), 150, scanner('NO-SUCH-CODE-AT-ALL')], '129|NO-SUCH-CODE-AT-ALL')
  await f([hand('hugo@example.com'), 150, scanner('NO-SUCH')], 'hugo@example.com|NO-SUCH', [], null)
})

test('a long stall leaves nothing of a scan in the sum', async () => {
  for (const [code, parts] of stalls([4000, 60_000])) for (const reach of [300, 2000, 5000]) await f([hand('80'), reach, ...parts], `80|${code}`, codes)
})

test('a scan is not glued to what a hand has typed just before', async () => {
  for (const [text, field] of [['hugo.pedal@example.com', null], ['+49 151 2345678', null], ['woolly', null], ['129', inMoney], ['188,95', inMoney]]) {
    for (const pace of [90, 160, 400]) {
      for (const reach of [70, 160, 200, 250]) {
        for (const code of codes) await f([hand(text, pace), reach, scanner(code)], `${text}|${code}`, codes, field)
        for (const stall of [90, 300]) await f([hand(text, pace), reach, ...stalled(codes[1], 7, stall)], `${text}|${codes[1]}`, codes, field)
      }
    }
  }
  await f([hand('hugo@example.com'), 10, scanner(codes[1])], `hugo@example.com|${codes[1]}`, codes, null)
  await f([scanner('GIFT-NZYN-', 70), scanner('XHMB-DXKS')], `|${codes[1]} typed`, codes, null)
})

test('of two readings that the shop knows the longer is taken: it leaves no sum that nobody typed', () => f(stalled('196385074', 1, 1500), '|196385074', ['196385074', '96385074']))

test('hands are no scanner', async () => {
  for (const text of ['5', '129', '42,50', '1.250,00']) for (const pace of [70, 150, 400]) await f([hand(text, pace)], 'hand')
  await f([hand('129', 30)], 'hand')
  await f([hand('12', 40), 300, hand('50', 40)], 'hand')
  await f([hand('1250', 40), 300], 'hand')
  await f([hand('GIFT-NZYN')], 'hand', [], null)
  await f([hand('hugo@example'), hand('.com', 45)], 'hand', [], null)
  await f([], 'hand')
})

test('a slow scanner in a field for money counts as typed', async () => {
  await f([scanner(codes[2], 70)], `|${codes[2]} typed`)
  await f([hand('50'), 1500, scanner(codes[1], 70)], `50|${codes[1]} typed`)
  await f([hand('50'), 500, scanner(codes[1], 70)], `50|${codes[1]} typed`, codes)
  await f([scanner('BOOTS-', 70), 300, scanner('9HWD')], '|BOOTS-9HWD typed')
})

const broken = (text, stall, pace) => text.split('|').flatMap((piece) => [stall, scanner(piece, pace)]).slice(1)

test('a scan in many pieces is whole', async () => {
  await f(broken('G|IFT|-NZYN|-XH|MB-DXK|S', 300), `|${codes[1]}`, codes, null)
  await f(broken('G|IFT-NZYN-XHMB-DXK|S', 700), `|${codes[1]}`, codes, null)
  await f([hand('12'), 2000, ...broken('6|034|5678|90|12345|6', 300)], `12|${codes[0]}`, codes)
  await f(broken('be|ll', 150), '|bell', ['bell'], null)
  await f(broken('n|e|u.kunde@example.com', 90), '|neu.kunde@example.com', [], null)
  await f(broken('vi|erte@example.com', 400), '|vierte@example.com', [], null)
  await f(broken('+|4|91512345678', 300), '|+491512345678', [], null)
  await f([hand('+49 30 1234'), 300, scanner('96385074')], '+49 30 1234|96385074', codes, null)
})

test('a scan in one piece raises no warning, and one behind a lost Enter is not taken', async () => {
  const said = async (parts, known = []) => Object.entries((await settle(parts, known, null)).warning).flatMap(([name, is]) => (is ? [name] : [])).join()
  assert.equal(await said([scanner('NO-SUCH')]), '')
  assert.equal(await said([scanner('neu@example.com')]), '')
  assert.equal(await said([hand('40'), 2000, scanner('NET-5')], codes), '')
  assert.equal(await said(broken('NO-|SUCH', 300)), 'cut')
  assert.equal(await said(broken('bell|neu@example.com', 1100)), 'cut')
})

test('a slow scanner is told from a hand by its pace', async () => {
  const brisk = (_, is) => is
  assert.equal((await settle(broken('G|IFT-NZYN-XHMB-DXKS', 700, 80), codes, null, brisk)).text, codes[1])
  assert.equal(await settle([hand(codes[1])], codes, null, brisk), undefined)
})

test('whatever the stalls, a scan is read rightly or the cashier is told', async () => {
  let seed = 1
  const below = (n) => (seed = (seed * 48_271) % 2_147_483_647) % n // MINSTD of Park and Miller
  const oneOf = (...all) => all[below(all.length)]
  const strangers = ['6034-7712-9981-2205', '7034567890123457', 'NO-SUCH-CODE', 'neu.kunde@example.com', '42vierte@example.com']
  for (let i = 0; i < 4000; i++) {
    const [text, field, pace] = [oneOf(...codes, ...strangers), oneOf(inMoney, null), oneOf(2, 8, 30)]
    const typed = field ? oneOf('', '5', '12', '188,95') : oneOf('', 'wool', 'hugo.pedal@example.com')
    const pieces = [...text]
    // Up to seven stalls, and at most one for each four keys.
    for (let n = below(Math.min(7, Math.floor(text.length / 4)) + 1); n > 0; n--) pieces[below(text.length)] += '|'
    const scan = pieces.join('').split(/\|+/).flatMap((piece) => [oneOf(70 + below(200), 200 + below(1000), below(60_000) + 70), scanner(piece, pace)]).slice(1)
    const parts = [hand(typed, 90 + below(400)), 250 + below(4000), ...scan]
    const got = await settle(parts, codes, field)
    const why = JSON.stringify({ parts, money: field !== null, got })
    assert.ok(got, why)
    const { stays, warning } = got
    if (codes.includes(text)) assert.ok(got.text === text && stays === typed && !warning.cut, why)
    assert.ok(got.text === text || warning.cut || warning.fields || warning.address === got.text, why)
    assert.ok(stays === typed || warning.fields || (!field && (warning.cut || warning.address)), why)
    if (got.text.includes('@') && got.text !== text) assert.ok(warning.cut || warning.address === got.text, why)
  }
})
