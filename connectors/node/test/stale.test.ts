import assert from 'node:assert/strict'
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { test } from 'node:test'
import { type Cart, Scrip, type Transport } from '../src'
import { httpTransport, noResponse } from '../src/http'
import { withMaxAge } from '../src/stale'
import type { ApiResponse } from '../src/wire'
import { patientMs } from './server'

const consistent = '/v1/validations'
const stale = `${consistent}?consistency=stale`
const address = { url: '', appId: 'app', token: 'token' }

const cart: Cart = {
  id: 'cart',
  currency: 'USD',
  lines: [{ id: '1', productId: 'pot', quantity: 1, amount: 2000 }],
  codes: [],
  automaticPromotions: true,
}

const order = { items: [{ source_id: 'pot', quantity: 1, amount: 2000 }] }
const aged = (dataAgeMs?: number): ApiResponse => ({ status: 200, body: { order }, dataAgeMs })

/** Stale requests get `local`, and all others get `current`. */
function client(
  staleMaxAgeMs: number | undefined,
  local: ApiResponse,
  current: ApiResponse = aged(0),
): { scrip: Scrip; paths: string[] } {
  const paths: string[] = []
  const transport: Transport = async ({ path }) => {
    paths.push(path)

    return path === stale ? local : current
  }

  return {
    scrip: new Scrip({
      ...address,
      staleMaxAgeMs,
      transport,
      timeoutMs: patientMs,
      now: () => 0,
      log: () => undefined,
    }),
    paths,
  }
}

for (const { name, maxAge, age, wantPaths, wantAge } of [
  { name: 'are off by default', age: 1, wantPaths: [consistent] },
  { name: 'are accepted at the limit', maxAge: 2000, age: 2000, wantPaths: [stale], wantAge: 2000 },
  { name: 'are repeated over the limit', maxAge: 2000, age: 2001, wantPaths: [stale, consistent] },
  { name: 'are repeated if the transport reports no age', maxAge: 2000, wantPaths: [stale, consistent] },
  { name: 'report no age for current data', maxAge: 0, age: 0, wantPaths: [stale] },
]) {
  test(`stale validations ${name}`, async () => {
    const { scrip, paths } = client(maxAge, aged(age))
    const scope = {}

    await scrip.quote(cart, { scope })
    const quote = await scrip.quote(cart, { scope })

    assert.deepEqual([quote.source, quote.dataAgeMs, paths], ['scrip', wantAge, wantPaths])
  })
}

test('reservations and order edits are never stale', async () => {
  const { scrip, paths } = client(2000, aged(1))

  const last = await scrip.quote({ ...cart, paying: true })
  await scrip.quote(cart, { last })
  await scrip.quote({ ...cart, codes: ['HELLO'] })
  await scrip.quote({ ...cart, codes: ['HELLO'], placed: true })
  await scrip.holdCard(cart, { code: 'CARD', due: 100 })

  assert.deepEqual(paths, Array(5).fill(consistent))
})

test('old data without a quorum opens the circuit breaker', async () => {
  const { scrip, paths } = client(2000, aged(2001), noResponse('No quorum.'))

  for (let attempt = 0; attempt < 4; attempt++) {
    assert.equal((await scrip.quote(cart)).source, 'last')
  }

  assert.deepEqual(paths, [stale, consistent, stale, consistent, stale, consistent])
})

test('a repeated validation gets only the remaining time', async (t) => {
  const timeouts: number[] = []
  t.mock.method(performance, 'now', () => 100 * timeouts.length)

  const send = withMaxAge(async (_, timeoutMs) => {
    timeouts.push(timeoutMs)

    return aged(1)
  }, 0)

  await send({ method: 'POST', path: stale }, 300)
  const late = await send({ method: 'POST', path: stale }, 100)

  assert.deepEqual([timeouts, late.status], [[300, 200, 100], 0])
})

test('the HTTP transport reports the age', async (t) => {
  const server = createServer((request, response) => {
    if (request.url === stale) response.setHeader('X-Data-Age', '1500')
    response.end('{}')
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  t.after(() => server.close())

  const send = httpTransport({ ...address, url: `http://127.0.0.1:${(server.address() as AddressInfo).port}` })

  assert.equal((await send({ method: 'POST', path: stale }, patientMs)).dataAgeMs, 1500)
  assert.equal((await send({ method: 'POST', path: consistent }, patientMs)).dataAgeMs, 0)
})
