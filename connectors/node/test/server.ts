// The real program, on a reserved port, with a data directory of its own.

import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { type Address, httpTransport, type Transport } from '../src/http'
import { type Body, explain, type Request, succeeded } from '../src/wire'

export const root = join(__dirname, '../../../..')
const { freeze } = require(join(root, 'connectors/testing/freeze.cjs')) as { freeze: (child?: ChildProcess) => Promise<void> }
export const { freePort } = require(join(root, 'connectors/testing/ports.cjs')) as { freePort: () => Promise<number> }
const program = process.env.SCRIP_PROGRAM ?? join(root, 'bin/scrip')
// Only a test that fails waits so long.
export const patientMs = 60_000

export class Server {
  /** With a key of the role SHOP. */
  shop: Address = { url: '', appId: '', token: '' }
  private admin?: Transport
  private process?: ChildProcess
  private readonly data = mkdtempSync(join(tmpdir(), 'scrip-connector-'))

  private constructor() {}

  static async open(): Promise<Server> {
    if (!existsSync(program)) throw new Error(`there is no ${program}: run make build`)
    const server = new Server()
    server.shop.url = `http://127.0.0.1:${await freePort()}`
    await server.start()
    server.shop = await server.key({ role: 'SHOP' })
    return server
  }

  async start(): Promise<void> {
    const flags = ['--data', this.data, '--http-addr', new URL(this.shop.url).host, '--ops-addr', `127.0.0.1:${await freePort()}`]
    const child = spawn(program, ['serve', ...flags], { stdio: ['ignore', 'ignore', 'pipe'], env: {} })
    this.process = child
    let log = ''
    child.stderr.on('data', (text: Buffer) => { log += text.toString() })
    const file = join(this.data, 'credentials.json')
    await until(async () => {
      if (child.exitCode !== null) throw new Error(`the server has ended: ${log}`)
      if (!existsSync(file)) return false
      const key = JSON.parse(readFileSync(file, 'utf8')) as { app_id: string; app_token: string }
      this.admin = httpTransport({ url: this.shop.url, appId: key.app_id, token: key.app_token })
      return succeeded(await this.admin({ method: 'GET', path: '/v1/project' }, patientMs))
    })
  }

  freeze(): Promise<void> {
    return freeze(this.process)
  }

  signal(name: 'SIGCONT'): void {
    this.process?.kill(name)
  }

  async kill(): Promise<void> {
    const child = this.process
    this.process = undefined
    if (child?.kill('SIGKILL')) await once(child, 'exit')
  }

  async close(): Promise<void> {
    await this.kill()
    rmSync(this.data, { recursive: true })
  }

  /** As the merchant. Throws unless it succeeds. */
  async api(path: string, body?: unknown, method: string = body ? 'POST' : 'GET'): Promise<Body> {
    if (!this.admin) throw new Error('the server was not started')
    const answer = await this.admin({ method: method as Request['method'], path, body }, patientMs)
    if (!succeeded(answer)) throw new Error(`${method} ${path}: ${explain(answer)}`)
    return answer.body
  }

  async key(fields: object): Promise<Address> {
    const key = await this.api('/v1/keys', { name: 'test', ...fields })
    return { url: this.shop.url, appId: String(key.app_id), token: String(key.app_token) }
  }

  async uses(code: string): Promise<number> {
    return ((await this.api(`/v1/vouchers/${code}`)).redemption as { redeemed_quantity: number }).redeemed_quantity
  }

  async balance(code: string): Promise<number> {
    return ((await this.api(`/v1/vouchers/${code}`)).gift as { balance: number }).balance
  }
}

export async function until(holds: () => Promise<boolean>): Promise<void> {
  const end = Date.now() + patientMs
  while (!await holds()) {
    if (Date.now() > end) throw new Error(`never came true: ${holds.toString()}`)
    await new Promise((resolve) => setTimeout(resolve, 20))
  }
}
