import assert from 'node:assert/strict'
import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, before, beforeEach, test } from 'node:test'
import { Pool } from 'pg'
import { type Order, Outbox, PostgresStore, type Row, Scrip } from '../src'
import { freePort, root, Server, until } from './server'

const folder = mkdtempSync(join(tmpdir(), 'scrip-postgres-'))
const now = Date.parse('2027-01-01')

let postgres: ChildProcess
let pool: Pool
let store: PostgresStore

const rowOf = async (ref: string) => (await store.get(ref)) ?? assert.fail(`no row ${ref}`)
const refsOf = (rows: Row[]) => rows.map(({ ref }) => ref)
const concurrently = <T>(work: () => Promise<T>) => Promise.all(Array.from({ length: 4 }, work))

before(async () => {
  const port = await freePort()
  let log = ''

  postgres = spawn(join(root, 'connectors/testing/postgres.sh'), [folder, String(port)])
  postgres.stderr?.on('data', (text: Buffer) => (log += text.toString()))
  pool = new Pool({ host: '127.0.0.1', port, user: 'shop', database: 'postgres' })

  await until(async () => {
    assert.equal(postgres.exitCode, null, log)

    return pool.query('SELECT 1').then(Boolean, () => false)
  })

  store = new PostgresStore(pool)
})

beforeEach(async () => {
  await store.createTables()
  await pool.query('TRUNCATE scrip_outbox, scrip_value')
})

after(async () => {
  await pool.end()
  if (postgres.kill('SIGKILL')) await once(postgres, 'close')
  rmSync(folder, { recursive: true })
})

test('of concurrent saves one wins, and no mark is lost', async () => {
  await concurrently(() => store.mark('17'))
  const row = { ...(await rowOf('17')), done: 4, notBefore: now, attempts: 2, problem: "it's …", note: '{}' }

  await store.mark('17')
  const saved = await concurrently(() => store.save(row))

  assert.equal(saved.filter(Boolean).length, 1)
  assert.deepEqual(await rowOf('17'), { ...row, marks: 5, version: 1 })
})

test('lists due rows and problems', async () => {
  const rows = {
    later: { notBefore: now + 0.5 },
    due: { notBefore: now },
    overdue: { notBefore: now - 1 },
    rejected: { done: 1, problem: 'the line \0 is invalid' },
  }

  for (const [ref, fields] of Object.entries(rows)) {
    await store.mark(ref)
    await store.save({ ...(await rowOf(ref)), ...fields })
  }

  assert.deepEqual(refsOf(await store.due(now, 10)), ['overdue', 'due'])
  assert.deepEqual(refsOf(await store.due(now + 0.25, 1)), ['overdue'])
  assert.deepEqual(refsOf(await store.problems(10)), ['rejected'])
})

test('a mark is rolled back with its transaction', async (t) => {
  const client = await pool.connect()
  t.after(() => client.release())

  await client.query('BEGIN')
  await store.mark('17', client)
  await client.query('ROLLBACK')

  assert.equal(await store.get('17'), undefined)
})

test('values are replaced', async () => {
  assert.equal(await store.readValue('cursor'), undefined)

  await store.writeValue('cursor', '1')
  await store.writeValue('cursor', '2')

  assert.equal(await store.readValue('cursor'), '2')
})

test('concurrent outboxes charge and refund a card once', async (t) => {
  const server = await Server.open()
  t.after(() => server.close())
  await server.api('/v1/vouchers/CARD', { gift: { amount: 5000 } })

  for (const refunded of [0, 500]) {
    const lines = [{ id: '1', productId: 'pot', quantity: 1, amount: 6000 }]
    const cards = [{ id: '1', code: 'CARD', amount: 2000, refunded }]
    const order: Order = { id: '17', status: 'paid', currency: 'USD', lines, discounts: [], total: 6000, cards }
    const shop = { readOrder: async () => order, changedSince: async () => ({ items: [] }) }

    await store.mark(order.id)
    await concurrently(() => new Outbox(new Scrip(server.shop), store, shop).drain())

    assert.equal(await server.balance('CARD'), 3000 + refunded)
  }
})
