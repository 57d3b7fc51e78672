// One request, with a deadline. node:http and not fetch, whose first call loads for longer than a checkout waits.

import * as http from 'node:http'
import * as https from 'node:https'
import { type Answer, type Body, messageOf, type Request } from './wire'

export interface Address {
  url: string
  appId: string
  token: string
}

/** Never rejects. */
export type Transport = (request: Request, timeoutMs: number) => Promise<Answer>

// Thirty codes on 500 lines are some 5 MB.
const answerBytesMax = 16 << 20
// Errors that come before a byte of the request has left.
const neverSent = ['ECONNREFUSED', 'ENOTFOUND', 'EAI_AGAIN']

export function httpTransport(address: Address): Transport {
  const secure = /^https:/i.test(address.url)
  const agent = new (secure ? https : http).Agent({ keepAlive: true, timeout: 30_000 })
  return (request, timeoutMs) => new Promise((resolve) => {
    let outgoing: http.ClientRequest | undefined
    let over = false
    const finish = (answer: Answer) => {
      if (over) return
      over = true
      clearTimeout(timer)
      if (answer.status === 0) outgoing?.destroy()
      resolve(answer)
    }
    // If the shop itself was busy until now, the answer may be there already. setImmediate lets it be read first.
    const timer = setTimeout(() => setImmediate(finish, silence(`No response within ${Math.round(timeoutMs)} ms.`)), timeoutMs)
    const send = (first: boolean) => {
      const body = request.body === undefined ? undefined : JSON.stringify(request.body)
      const options = { method: request.method, agent, headers: headersOf(address, request, body) }
      const attempt = (secure ? https : http).request(address.url.replace(/\/+$/, '') + request.path, options, (incoming) => read(incoming, finish))
      attempt.on('error', (error: NodeJS.ErrnoException) => {
        // The server has closed a connection that lay idle. Each request of this library may be sent twice.
        if (!over && attempt.reusedSocket && error.code === 'ECONNRESET') return send(false)
        finish(silence(`No response: ${error.message || error.code}.`, first && neverSent.includes(error.code ?? '')))
      })
      attempt.end(body)
      outgoing = attempt
    }
    try {
      send(true)
    } catch (error) {
      finish(silence(`The request could not be sent: ${messageOf(error)}.`, true))
    }
  })
}

export function silence(message: string, notDone = false): Answer {
  return { status: 0, body: { message, outcome: notDone ? 'not_done' : 'unknown' } }
}

function headersOf(address: Address, request: Request, body: string | undefined): http.OutgoingHttpHeaders {
  const headers: http.OutgoingHttpHeaders = { 'X-App-Id': address.appId, 'X-App-Token': address.token, 'User-Agent': 'scrip-connector' }
  if (body !== undefined) headers['Content-Type'] = 'application/json'
  if (request.key) headers['Idempotency-Key'] = request.key
  if (request.language) headers['Accept-Language'] = request.language
  return headers
}

function read(incoming: http.IncomingMessage, finish: (answer: Answer) => void): void {
  const chunks: Buffer[] = []
  let bytes = 0
  incoming.on('data', (chunk: Buffer) => {
    bytes += chunk.length
    if (bytes > answerBytesMax) finish(silence('The response is too large.'))
    else chunks.push(chunk)
  })
  incoming.on('error', (error) => finish(silence(`The response was interrupted: ${error.message}.`)))
  incoming.on('end', () => {
    const status = incoming.statusCode ?? 0
    const body = status === 204 ? {} : parsed(Buffer.concat(chunks).toString())
    const date = Date.parse(incoming.headers.date ?? '') || undefined
    finish(body ? { status, body, date } : silence(`The response did not come from Scrip (HTTP ${status}).`))
  })
}

function parsed(text: string): Body | undefined {
  try {
    const value: unknown = JSON.parse(text)
    return typeof value === 'object' && value !== null ? value as Body : undefined
  } catch {
    return undefined
  }
}
