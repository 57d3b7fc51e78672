// What the till has taken and cannot give back: without these it forgets a gift card that stays charged, and nobody is told.
import assert from 'node:assert/strict'
import { beforeEach, mock, test } from 'node:test'
import { runnerImport } from 'vite'

const hour = 3600_000
const stored = new Map()
const page = {
  document: { baseURI: 'http://till.example/till/' },
  location: new URL('http://till.example/till/'),
  localStorage: { getItem: (key) => stored.get(key) ?? null, setItem: (key, text) => stored.set(key, text) },
}
for (const [name, value] of Object.entries(page)) Object.defineProperty(globalThis, name, { value, configurable: true })

// The server of these tests: each request gets the next answer, and without one there is no network.
let answers = []
let asked = []
globalThis.fetch = async (request) => {
  asked.push(`${new URL(request.url).pathname} ${request.headers.get('Idempotency-Key')}`)
  const answer = answers.shift()
  if (!answer) throw new TypeError('no network')
  return answer()
}
const says = (status, body) => () => new Response(typeof body === 'string' ? body : JSON.stringify(body), { status })
const refuses = (status, key) => says(status, { key, message: key, outcome: 'not_done' })
const redeemed = says(200, { redemptions: [{ id: 'r_1', amount: 1200 }] })

const { attempt, forget, persist, onOperations, pendingOperations, settle, undoing, unsettledOperations } = (await runnerImport('./src/pos/operations.ts', { logLevel: 'error' })).module
const place = { project: 'shop', currency: 'EUR' }
const card = (more) => ({ kind: 'redeem', place, key: 'till-1', code: 'CARD-35', off: 1000, body: { redeemables: [{ object: 'voucher', id: 'CARD-35' }] }, at: Date.now(), ...more })

mock.timers.enable({ apis: ['Date'], now: Date.UTC(2026, 4, 1) })
beforeEach(() => {
  stored.clear()
  answers = []
  asked = []
})

test('what was left and may not be given back is kept, and not asked again', async () => {
  await attempt(card())
  const left = persist(card({ left: true }))
  answers = [redeemed, refuses(403, 'forbidden')]
  await settle(left)
  assert.deepEqual(pendingOperations(), [])
  const [act, ...more] = unsettledOperations()
  assert.deepEqual([act.redemption, act.code, act.off, act.place, act.at, more], ['r_1', 'CARD-35', 1200, place, left.at, []])
  assert.deepEqual(asked, ['/v1/redemptions till-1', '/v1/redemptions till-1', '/v1/redemptions/r_1/rollbacks undo-r_1'])
  mock.timers.tick(100 * hour)
  assert.equal(unsettledOperations().length, 1)

  // Somebody who may tries it: without an answer, and when it is refused again, it stays.
  assert.equal((await attempt(act)).is, 'unknown')
  assert.equal(unsettledOperations().length, 1)
  answers = [refuses(403, 'forbidden')]
  assert.equal((await attempt(act)).is, 'unsettled')
  assert.equal(unsettledOperations().length, 1)
  answers = [says(200, { rollbacks: [{ id: 'rr_1' }] })]
  assert.equal((await attempt(act)).is, 'done')
  assert.deepEqual(unsettledOperations(), [])
})

test('what cannot be given back stands by its age, whichever answer came first', async () => {
  const [older, newer] = [card({ at: Date.now() - 1000 }), card({ key: 'till-2' })]
  answers = [refuses(403, 'forbidden'), refuses(403, 'forbidden')]
  await attempt(undoing('r_2', newer))
  await attempt(undoing('r_1', older))
  assert.deepEqual(unsettledOperations().map((a) => a.redemption), ['r_1', 'r_2'])
})

test('points that were spent for a reward are kept as points', async () => {
  const reward = { id: 'rew_1', name: 'Tea', points: 150, card: 'v_1' }
  answers = [says(200, { id: 'r_2', amount: 150 }), refuses(403, 'forbidden')]
  await settle(persist(card({ off: 0, reward, left: true, sent: true })))
  assert.deepEqual(asked, ['/v1/loyalties/members/v_1/redemption till-1', '/v1/redemptions/r_2/rollbacks undo-r_2'])
  assert.deepEqual(unsettledOperations().map((a) => [a.redemption, a.reward]), [['r_2', reward]])
})

test('an undo that somebody asked for is kept when it is refused, however late', async () => {
  const undo = undoing('r_3', { ...card(), off: 500 })
  assert.equal((await attempt(undo)).is, 'unknown')
  mock.timers.tick(60 * hour) // the shop was closed
  assert.deepEqual(pendingOperations().map((a) => a.redemption), ['r_3'])
  answers = [refuses(403, 'forbidden')]
  assert.equal((await attempt(undo)).is, 'unsettled')
  assert.deepEqual(unsettledOperations().map((a) => a.redemption), ['r_3'])
  forget(undo)
  assert.deepEqual(unsettledOperations(), [])
  answers = [refuses(400, 'already_rolled_back')]
  assert.equal((await attempt(undo)).is, 'done')
  assert.deepEqual([...pendingOperations(), ...unsettledOperations()], [])
})

test('a key that the server may have forgotten is not sent: it would redeem again', async () => {
  const sent = card({ left: true })
  await attempt(sent)
  const never = card({ key: 'till-2' })
  answers = [refuses(503, 'unavailable')]
  await attempt(never)
  mock.timers.tick(23 * hour)
  asked = []
  await settle(sent)
  assert.equal((await attempt(never)).is, 'refused')
  assert.deepEqual(asked, [])
  assert.deepEqual(pendingOperations(), [])
  assert.deepEqual(unsettledOperations().map((a) => a.key), ['till-1'])
})

test('a refusal that says nothing about an earlier attempt does not end it', async () => {
  for (const key of ['forbidden', 'idempotency_key_conflict']) {
    stored.clear()
    answers = [refuses(403, key)]
    assert.equal((await attempt(card())).is, 'refused', key) // nothing was sent before
    assert.deepEqual([...pendingOperations(), ...unsettledOperations()], [])
    await attempt(card())
    answers = [refuses(403, key)]
    assert.equal((await attempt(card())).is, 'unsettled', key)
  }
  stored.clear()
  await attempt(card())
  answers = [refuses(400, 'quantity_exceeded')]
  assert.equal((await attempt(card())).is, 'refused')
  assert.deepEqual([...pendingOperations(), ...unsettledOperations()], [])
})

test('a refusal of something on the way is no answer', async () => {
  for (const body of ['<h1>Sign in to this network</h1>', '', '{}']) {
    answers = [says(403, body)]
    assert.deepEqual(await attempt(card()), { is: 'unknown', sent: true, signedOut: false }, body)
  }
})

test('who goes on without the code, or closes the page, while the till asks has it given back', async () => {
  let answer
  answers = [() => new Promise((done) => (answer = done))]
  const asking = attempt(card())
  assert.equal(pendingOperations()[0].sent, true) // a page that opens now does not say that nothing was used
  persist(card({ left: true }))
  while (!answer) await new Promise((done) => setImmediate(done))
  answer(refuses(503, 'unavailable')())
  await asking
  assert.deepEqual(pendingOperations().map((a) => a.left), [true])
})

test('the page hears of each change', () => {
  let heard = 0
  globalThis.addEventListener = globalThis.removeEventListener = () => undefined
  const stop = onOperations(() => heard++)
  persist(card())
  forget(card())
  stop()
  persist(card())
  assert.equal(heard, 2)
})

test('nothing is sent while the device is offline, so that a sale can be dropped without a trace', async (t) => {
  Object.defineProperty(navigator, 'onLine', { value: false, configurable: true })
  t.after(() => delete navigator.onLine)

  assert.deepEqual([await attempt(card()), asked], [{ is: 'unknown', sent: false, signedOut: false }, []])
})

test('a return whose key has expired needs a review, and is not sent again', async () => {
  const write = card({ kind: 'write', code: '', write: { is: 'return', orderId: 'ord_1', body: { rest: true } } })
  assert.equal((await attempt(write)).is, 'unknown')

  mock.timers.tick(24 * hour)
  assert.deepEqual([(await attempt(write)).is, asked], ['unsettled', ['/v1/orders/ord_1/returns till-1']])
})
