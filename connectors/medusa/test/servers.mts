// The processes of the tests: PostgreSQL, Scrip and the shop, on free ports of loopback.

import { type ChildProcess, execFileSync, spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { closeSync, existsSync, openSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import http from 'node:http'
import { join } from 'node:path'
import { setTimeout } from 'node:timers/promises'
import { freeze } from '../../testing/freeze.cjs'
import { freePort } from '../../testing/ports.cjs'
import { StripeStandIn } from '../../testing/stripe.mjs'

// Answers of both APIs. The tests say what they expect of them.
// oxlint-disable-next-line no-explicit-any
export type Json = any

const dir = process.env.SHOP ?? ''
if (!dir) throw new Error('Run the tests by test/run.sh, which installs the shop.')

export async function until<T>(what: string, look: () => Promise<T>, seconds = 30): Promise<NonNullable<T>> {
  const end = Date.now() + seconds * 1000
  for (;;) {
    const seen = await look()
    if (seen) return seen
    if (Date.now() > end) throw new Error(`waited in vain for ${what}; the logs are in ${dir}`)
    await setTimeout(100)
  }
}

export async function call(method: string, url: string, headers: Record<string, string>, body?: unknown): Promise<{ status: number; body: Json }> {
  const answer = await fetch(url, { method, headers: { 'content-type': 'application/json', connection: 'close', ...headers }, body: JSON.stringify(body) })
  const text = await answer.text()
  return { status: answer.status, body: answer.headers.get('content-type')?.includes('json') ? JSON.parse(text) : text }
}

/** Throws an error with the answer's `status`, `code` and `message`, unless it is a success. */
export function success({ status, body }: { status: number; body: Json }): Json {
  if (status < 300) return body
  throw Object.assign(new Error(body.message ?? body), { status, code: body.code ?? body.key, details: body.details })
}

const answers = (url: string) => fetch(url).then((answer) => answer.ok, () => false)

class Program {
  protected child?: ChildProcess
  readonly log: string

  constructor(name: string) {
    this.log = join(dir, `${name}.log`)
    writeFileSync(this.log, '')
    process.on('exit', () => this.child?.kill('SIGKILL'))
  }

  protected async run([command = '', ...args]: string[], env: NodeJS.ProcessEnv, ready: () => Promise<boolean>): Promise<void> {
    const log = openSync(this.log, 'a')
    const child = spawn(command, args, { cwd: dir, env, stdio: ['ignore', log, log] })
    closeSync(log)
    this.child = child
    await until(command, async () => {
      if (child.exitCode !== null || child.signalCode) throw new Error(`${command} has ended:\n${readFileSync(this.log, 'utf8').slice(-3000)}`)
      return ready()
    }, 300)
  }

  freeze(): Promise<void> {
    return freeze(this.child)
  }

  signal(signal: NodeJS.Signals): void {
    this.child?.kill(signal)
  }

  async stop(signal: NodeJS.Signals = 'SIGKILL'): Promise<void> {
    const { child } = this
    this.child = undefined
    if (child?.kill(signal)) await once(child, 'exit')
  }
}

export class Postgres extends Program {
  private readonly bin = `/usr/lib/postgresql/${readdirSync('/usr/lib/postgresql').sort().at(-1)}/bin`
  private readonly data = join(dir, 'database')
  private readonly port: number

  constructor(port: number) {
    super('postgres')
    this.port = port
  }

  url(database: string): string {
    return `postgres://shop@127.0.0.1:${this.port}/${database}`
  }

  sql(text: string, database = 'shop'): string {
    return execFileSync(join(this.bin, 'psql'), ['-XqAt', '-v', 'ON_ERROR_STOP=1', '-d', this.url(database), '-c', text], { encoding: 'utf8' }).trim()
  }

  csv(query: string): string {
    return execFileSync(join(this.bin, 'psql'), ['-X', '--csv', '-d', this.url('shop'), '-c', query], { encoding: 'utf8' })
  }

  /** The database `shop` is a new copy of `filled`, which is kept. */
  async start(fill: (url: string) => void): Promise<void> {
    // The server refuses to be root. Who ends the first process of the namespace ends all of them.
    const asUser = process.getuid?.() === 0 ? ['unshare', '--user', '--map-user=1000', '--map-group=1000', '--pid', '--fork', '--kill-child'] : ['env']
    const filled = join(this.data, 'filled')
    if (!existsSync(filled)) {
      rmSync(this.data, { recursive: true, force: true })
      execFileSync('env', [...asUser, join(this.bin, 'initdb'), '-D', this.data, '-U', 'shop', '-A', 'trust', '-E', 'UTF8', '--locale=C', '--no-sync'])
    }
    const settings = ['-h', '127.0.0.1', '-p', String(this.port), '-c', 'unix_socket_directories=', '-c', 'fsync=off']
    const ready = async () => (await once(spawn(join(this.bin, 'pg_isready'), ['-q', '-d', this.url('postgres')]), 'exit'))[0] === 0
    await this.run([...asUser, join(this.bin, 'postgres'), '-D', this.data, ...settings], {}, ready)
    if (!existsSync(filled)) {
      this.sql('create database filled', 'postgres')
      fill(this.url('filled'))
      writeFileSync(filled, '')
    }
    this.sql('drop database if exists shop', 'postgres')
    this.sql('create database shop template filled', 'postgres')
  }
}

export class Scrip extends Program {
  readonly url: string
  private readonly ops: string
  private readonly data = join(dir, 'scrip')
  private readonly key = { SCRIP_APP_ID: 'tests', SCRIP_APP_TOKEN: 'the-token-of-the-tests-of-the-medusa-plugin' }

  constructor(port: number, opsPort: number) {
    super('scrip')
    this.url = `http://127.0.0.1:${port}`
    this.ops = `127.0.0.1:${opsPort}`
    rmSync(this.data, { recursive: true, force: true })
  }

  async start(): Promise<void> {
    if (this.child) return this.signal('SIGCONT')
    const flags = ['--data', this.data, '--http-addr', new URL(this.url).host, '--ops-addr', this.ops, '--currency', 'EUR']
    await this.run([process.env.SCRIP ?? '', 'serve', ...flags], this.key, () => answers(`http://${this.ops}/readyz`))
  }

  /** Returns what the command prints. */
  command(...args: string[]): string {
    return execFileSync(process.env.SCRIP ?? '', [...args, '--server', this.url], { env: this.key, encoding: 'utf8', stdio: 'pipe' })
  }

  /** What a merchant pastes into the shop's environment. */
  shopKey(): Record<string, string> {
    return Object.fromEntries(this.command('keys', 'shop').trim().split('\n').map((line) => line.split(/=(.*)/)))
  }

  async api(method: string, path: string, body?: unknown): Promise<Json> {
    return success(await call(method, `${this.url}/v1/${path}`, { 'x-app-id': this.key.SCRIP_APP_ID, 'x-app-token': this.key.SCRIP_APP_TOKEN }, body))
  }
}

/** Between the shop and Scrip: it counts requests, and can cut one off when Scrip has answered it. */
export class Wire {
  readonly requests: string[] = []
  private trap?: { request: string; spring: () => Promise<void> }
  private readonly server: http.Server

  constructor(port: number, to: string) {
    this.server = http.createServer((req, res) => {
      const request = `${req.method} ${req.url}`
      this.requests.push(request)
      const onward = http.request(to + req.url, { method: req.method, headers: req.headers, agent: false }, async (answer) => {
        const { trap } = this
        if (trap?.request !== request) return void answer.pipe(res.writeHead(answer.statusCode ?? 502, answer.headers))
        this.trap = undefined
        answer.destroy()
        await trap.spring()
        res.destroy()
      })
      req.pipe(onward.on('error', () => res.destroy()))
      res.on('close', () => onward.destroy())
    }).listen(port, '127.0.0.1')
  }

  /** Resolves when Scrip has done the request, and `instead` has run in place of the answer. */
  cutOff(request: string, instead: () => Promise<void>): Promise<void> {
    return new Promise((resolve) => {
      this.trap = { request, spring: () => instead().then(resolve) }
    })
  }

  close(): void {
    this.server.close().closeAllConnections()
  }
}

export class Medusa extends Program {
  readonly url: string
  env: NodeJS.ProcessEnv = { PATH: process.env.PATH, XDG_CONFIG_HOME: process.env.XDG_CONFIG_HOME, NODE_ENV: 'production', MEDUSA_DISABLE_TELEMETRY: 'true' }
  private readonly cli = join(dir, 'node_modules/.bin/medusa')

  constructor(port: number) {
    super('medusa')
    this.url = `http://127.0.0.1:${port}`
  }

  fill(database: string): void {
    for (const command of [['db:migrate'], ['exec', './src/scripts/seed.js']]) {
      const { status, stdout, stderr } = spawnSync(process.execPath, [this.cli, ...command], { cwd: dir, env: { ...this.env, DATABASE_URL: database } })
      if (status !== 0) throw new Error(`medusa ${command[0]} has failed:\n${`${stdout}${stderr}`.slice(-3000)}`)
    }
  }

  async start(...nodeFlags: string[]): Promise<void> {
    const flags = ['--host', '127.0.0.1', '--port', new URL(this.url).port]
    await this.run([process.execPath, ...nodeFlags, this.cli, 'start', ...flags], this.env, () => answers(`${this.url}/health`))
  }
}

export const postgres = new Postgres(await freePort())
export const scrip = new Scrip(await freePort(), await freePort())
export const medusa = new Medusa(await freePort())
export const stripe = new StripeStandIn()
const wirePort = await freePort()
export const wire = new Wire(wirePort, scrip.url)

export async function startServers(): Promise<void> {
  medusa.env = { ...medusa.env, ...await stripe.start() }
  await postgres.start((url) => medusa.fill(url))
  await scrip.start()
  medusa.env = { ...medusa.env, ...scrip.shopKey(), SCRIP_SERVER: `http://127.0.0.1:${wirePort}`, DATABASE_URL: postgres.url('shop') }
  await medusa.start()
}

export async function stopServers(): Promise<void> {
  wire.close()
  await Promise.all([medusa.stop(), scrip.stop()])
  await postgres.stop()
}
