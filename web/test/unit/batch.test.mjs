import assert from 'node:assert/strict'
import { test } from 'node:test'
import { runnerImport } from 'vite'

const { batched, oneOf } = (await runnerImport('./src/api/batch.ts')).module

test('lookups share requests that fit the limits of a query', async () => {
  for (const [prefix, count, sizes] of [
    ['p', 25, [25]],
    ['p', 26, [25, 1]],
    ['ü'.repeat(120), 7, [3, 3, 1]],
  ]) {
    const requests = []
    const read = batched(async (keys) => {
      requests.push(keys)
      return keys
    })

    const keys = Array.from({ length: count }, (_, i) => `${prefix}${i}`)
    const results = await Promise.all(keys.map(read))

    assert.deepEqual(
      requests.map((sent) => sent.length),
      sizes,
    )
    assert.ok(requests.every((sent) => Buffer.byteLength(oneOf('id', sent)) <= 1024))
    assert.ok(keys.every((key, i) => results[i].includes(key)))
  }
})

test('a failed request fails only its own lookups', async () => {
  const read = batched(async (keys) => {
    if (keys.includes('bad')) throw new Error('unavailable')
    return keys
  })

  await Promise.all([assert.rejects(read('bad')), assert.rejects(read('good'))])
  assert.deepEqual(await read('good'), ['good'])
})
