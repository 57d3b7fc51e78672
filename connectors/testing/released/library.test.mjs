// Runs the Node.js library of v1.7.0, taken from the Git history, against bin/scrip.

import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { test } from 'node:test'
import { fileURLToPath } from 'node:url'

import { flashSale, shops } from './flash-sale.mjs'
import { sellSaleTiers } from './sale-tiers.mjs'

const root = fileURLToPath(new URL('../../..', import.meta.url))
const require = createRequire(join(root, 'connectors/node/package.json'))
const tsc = join(root, 'connectors/node/node_modules/.bin/tsc')
process.env.SCRIP_PROGRAM ??= join(root, 'bin/scrip')

process.env.SCRIP_TEST_DEFAULTS = '2027-01' // the release's test server would pass a removed value

const commit = '580b7e717'
const paths = [
  'connectors/node/src',
  'connectors/node/test/server.ts',
  'connectors/testing/ports.cjs',
  'connectors/testing/defaults.cjs',
  'connectors/testing/freeze.cjs',
]

const git = (...args) => execFileSync('git', args, { cwd: root, encoding: 'utf8' })

/** Compiles into connectors/node/build, from where a release's test server finds the other files. */
function compile(dir) {
  const files = git('ls-tree', '-r', '--name-only', commit, ...paths)
    .trim()
    .split('\n')

  for (const file of files) {
    mkdirSync(dirname(join(dir, file)), { recursive: true })
    writeFileSync(join(dir, file), git('show', `${commit}:${file}`))
  }

  const sources = files.filter((file) => file.endsWith('.ts'))
  const output = ['--rootDir', 'connectors/node', '--outDir', 'connectors/node/build']
  execFileSync(tsc, ['--noCheck', '--module', 'node20', '--target', 'es2022', ...output, ...sources], {
    cwd: dir,
    stdio: 'inherit',
  })

  return {
    library: require(join(dir, 'connectors/node/build/src')),
    Server: require(join(dir, 'connectors/node/build/test/server')).Server,
  }
}

async function sellAndCancel({ MemoryStore, Outbox, totals }, scrip, server) {
  await server.api('/v1/vouchers/TEN', { discount: { type: 'PERCENT', percent_off: 10 } })
  await server.api('/v1/vouchers/CARD', { gift: { amount: 5000 } })

  const basket = { currency: 'USD', shipping: 490, lines: [{ id: '1', productId: 'pot', quantity: 2, amount: 6000 }] }
  const quote = await scrip.quote({ ...basket, id: 'cart', codes: ['TEN', 'UNKNOWN'] }, { last: null })
  assert.equal(totals(quote.discounts).amount, 600)
  assert.deepEqual(
    quote.refused.map(({ code }) => code),
    ['UNKNOWN'],
  )

  const card = { id: 'payment', code: 'CARD', amount: 2000 }
  const order = {
    ...basket,
    id: '17',
    cartId: 'cart',
    status: 'paid',
    discounts: quote.discounts,
    total: 5890,
    cards: [card],
  }
  const store = new MemoryStore()
  const outbox = new Outbox(scrip, store, { readOrder: async () => order, changedSince: async () => ({ items: [] }) })
  const settle = async () => {
    await store.mark(order.id)
    assert.equal((await outbox.drain()).settled, 1)
    return { uses: await server.uses('TEN'), balance: await server.balance('CARD') }
  }
  assert.deepEqual(await settle(), { uses: 1, balance: 3000 })

  order.lines[0].returned = 1
  card.refunded = 500
  assert.deepEqual(await settle(), { uses: 1, balance: 3500 })

  order.status = 'cancelled'
  assert.deepEqual(await settle(), { uses: 0, balance: 5000 })
}

/** Opens a server and connects the released library to it. */
async function connect(t) {
  const dir = mkdtempSync(join(tmpdir(), 'scrip-released-'))
  t.after(() => rmSync(dir, { recursive: true }))
  const { library, Server } = compile(dir)

  const server = await Server.open()
  t.after(() => server.close())

  return { library, server, scrip: new library.Scrip({ ...server.shop, timeoutMs: 60_000 }) }
}

test('the released library connects, sells, refunds and cancels', async (t) => {
  const { library, server, scrip } = await connect(t)

  const { findings } = await scrip.check({ currencies: ['USD'] })
  assert.deepEqual(findings, [])

  await sellAndCancel(library, scrip, server)
})

for (const [name, shop] of Object.entries(shops)) {
  test(`a flash sale through the released library sells exactly its units: ${name}`, async (t) => {
    await flashSale(await connect(t), shop)
  })
}

test('the released library sells an order with 500 sale tiers', async (t) => {
  await sellSaleTiers(await connect(t))
})
