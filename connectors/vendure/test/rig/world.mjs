// All that the tests share: PostgreSQL, Scrip, and a shop in which the packed plugin is installed as the README says.
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { copyFileSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { StripeStandIn } from '../../../testing/stripe.mjs'
import { startPostgres } from './postgres.mjs'
import { end, endAll, freePort, run, start, until } from './processes.mjs'
import { RealScrip } from './scrip.mjs'

const PLUGIN = resolve(import.meta.dirname, '../..')

export const scrip = new RealScrip()
export const stripe = new StripeStandIn()
const stripeEnv = await stripe.start()
export const world = { folder: '', port: 0, database: undefined, server: undefined, worker: undefined, log: [] }

export async function open() {
  world.folder = mkdtempSync(join(tmpdir(), 'scrip-vendure-'))
  process.on('exit', () => rmSync(world.folder, { recursive: true, force: true, maxRetries: 10 }))
  world.port = await freePort()
  const [database] = await Promise.all([startPostgres(join(world.folder, 'postgres')), scrip.open(join(world.folder, 'scrip')), install()])
  world.database = database
}

export async function close() {
  await endAll()
  if (process.env.SHOP_LOG) writeFileSync(process.env.SHOP_LOG, world.log.map(({ said }) => said).join('\n'))
}

async function install() {
  const [shop, packed] = [join(world.folder, 'shop'), join(world.folder, 'checkout/connectors/vendure')]
  for (const folder of [shop, packed]) mkdirSync(folder, { recursive: true })
  await run('npm', ['pack', '--pack-destination', packed], { cwd: PLUGIN })
  // Vendure is found one folder up, so that npm has nothing to fetch.
  symlinkSync(resolve(process.env.VENDURE_FROM ?? PLUGIN, 'node_modules'), join(world.folder, 'node_modules'))
  writeFileSync(join(shop, 'package.json'), '{"private": true}')
  writeFileSync(join(shop, '.npmrc'), 'legacy-peer-deps=true\noffline=true\naudit=false\n')
  for (const name of ['shop.cjs', 'products.csv']) copyFileSync(join(import.meta.dirname, name), join(shop, name))
  const [, command] = /<!-- shop: install -->\n```sh\n(.*?)```/s.exec(readFileSync(join(PLUGIN, 'README.md'), 'utf8'))
  const env = { PATH: process.env.PATH, HOME: world.folder, SCRIP: join(world.folder, 'checkout') }
  await run('sh', ['-ec', command], { cwd: shop, env })
}

export async function startShop(role) {
  const env = { ...scrip.shopEnv, ...stripeEnv, PORT: world.port, PGPORT: world.database.port, VENDURE_DISABLE_TELEMETRY: 'true', NO_COLOR: '1' }
  const child = start(process.execPath, ['shop.cjs', role], { cwd: join(world.folder, 'shop'), env, stdio: ['ignore', 'pipe', 'pipe', 'ipc'] })
  world[role === 'worker' ? 'worker' : 'server'] = child
  world.log.push(child)
  assert.equal(await wordOf(child), 'ready')
}

async function wordOf(child) {
  const heard = new AbortController()
  const died = once(child, 'close', heard).then(() => assert.fail(`the shop has ended:\n${child.said}`))
  const [word] = await Promise.race([once(child, 'message', heard), died]).finally(() => heard.abort())
  return word
}

export const killShop = (role) => end(world[role])

export function webhook(call) {
  world.server.send(call)
  return wordOf(world.server)
}

export async function configure(options) {
  world.server.send({ options })
  assert.equal(await wordOf(world.server), 'configured')
}

/** Returns when the outbox has sent all. */
export async function settled() {
  await until('the outbox', async () => {
    assert.deepEqual(await world.database.sql('SELECT ref, problem FROM scrip_outbox WHERE marks > done'), [])
    return true
  })
}
