// A real Scrip, and between it and the shop a relay at which a test can count requests and stop an answer on its way.
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { createServer, request } from 'node:http'
import { resolve } from 'node:path'
import { buffer } from 'node:stream/consumers'
import { parseEnv } from 'node:util'
import { end, freePort, run, start, until } from './processes.mjs'

const PROGRAM = process.env.SCRIP_BIN ?? resolve(import.meta.dirname, '../../../../bin/scrip')
const OWNER = { SCRIP_APP_ID: 'owner', SCRIP_APP_TOKEN: 'the-token-of-the-owner-in-tests-0123456789' }

export class RealScrip {
  /** Method and path of each request of the shop. */
  asked = []
  /** Called when Scrip has answered and the shop has not heard it. If it says true, the answer is lost. */
  meanwhile = undefined
  /** No request of the shop arrives. */
  away = false

  async open(folder) {
    Object.assign(this, { folder, address: `127.0.0.1:${await freePort()}`, ops: `127.0.0.1:${await freePort()}` })
    await this.begin()
    this.relay = createServer((incoming, outgoing) => this.#pass(incoming, outgoing).catch(() => outgoing.destroy())).listen(0, '127.0.0.1').unref()
    await once(this.relay, 'listening')
    const url = `http://127.0.0.1:${this.relay.address().port}`
    const { stdout } = await run(PROGRAM, ['keys', 'shop', '--server', `http://${this.address}`, '--url', url], { env: OWNER })
    this.shopEnv = parseEnv(stdout)
  }

  async begin() {
    const flags = ['--data', this.folder, '--currency', 'EUR', '--http-addr', this.address, '--ops-addr', this.ops]
    this.process = start(PROGRAM, ['serve', ...flags], { env: OWNER })
    await until('Scrip', async () => (await fetch(`http://${this.ops}/readyz`)).ok)
  }

  end(signal) {
    return end(this.process, signal)
  }

  async api(path, body, method = body ? 'POST' : 'GET') {
    const headers = { 'X-App-Id': OWNER.SCRIP_APP_ID, 'X-App-Token': OWNER.SCRIP_APP_TOKEN, 'Content-Type': 'application/json' }
    const answer = await fetch(`http://${this.address}/v1/${path}`, { method, headers, ...(body && { body: JSON.stringify(body) }) })
    const text = await answer.text()
    assert.ok(answer.ok, `${method} ${path}: ${text}`)
    return text && JSON.parse(text)
  }

  async #pass(incoming, outgoing) {
    if (this.away) return outgoing.destroy()
    const line = `${incoming.method} ${incoming.url}`
    this.asked.push(line)
    const onward = request(`http://${this.address}${incoming.url}`, { method: incoming.method, headers: incoming.headers, agent: false })
    onward.end(await buffer(incoming))
    const [answer] = await once(onward, 'response')
    const body = await buffer(answer)
    if (await this.meanwhile?.(line)) outgoing.destroy()
    else outgoing.writeHead(answer.statusCode, answer.headers).end(body)
  }
}
