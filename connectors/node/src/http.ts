// The HTTP transport. It uses node:http because the first call to fetch takes longer than a checkout's timeout.

import * as http from 'node:http'
import * as https from 'node:https'
import { type ApiResponse, type Body, messageOf, type Request } from './wire'

export interface Address {
  url: string
  appId: string
  token: string
}

/** Never rejects. */
export type Transport = (request: Request, timeoutMs: number) => Promise<ApiResponse>

// Thirty codes on 500 lines take about 5 MB.
const responseBytesMax = 16 << 20
// Errors that occur before any byte is sent.
const neverSent = ['ECONNREFUSED', 'ENOTFOUND', 'EAI_AGAIN']

export function httpTransport(address: Address): Transport {
  const secure = /^https:/i.test(address.url)
  const agent = new (secure ? https : http).Agent({ keepAlive: true, timeout: 30_000 })
  return (request, timeoutMs) => new Promise((resolve) => {
    let outgoing: http.ClientRequest | undefined
    let over = false
    const finish = (response: ApiResponse) => {
      if (over) return
      over = true
      clearTimeout(timer)
      if (response.status === 0) outgoing?.destroy()
      resolve(response)
    }
    // If the event loop was blocked, the response may have arrived. setImmediate lets it be read first.
    const timer = setTimeout(() => setImmediate(finish, noResponse(`No response within ${Math.round(timeoutMs)} ms.`)), timeoutMs)
    const send = (first: boolean) => {
      const body = request.body === undefined ? undefined : JSON.stringify(request.body)
      const options = { method: request.method, agent, headers: headersOf(address, request, body) }
      const attempt = (secure ? https : http).request(address.url.replace(/\/+$/, '') + request.path, options, (incoming) => read(incoming, finish))
      attempt.on('error', (error: NodeJS.ErrnoException) => {
        // The server closed an idle connection. All of the library's requests are safe to retry.
        if (!over && attempt.reusedSocket && error.code === 'ECONNRESET') return send(false)
        finish(noResponse(`No response: ${error.message || error.code}.`, first && neverSent.includes(error.code ?? '')))
      })
      attempt.end(body)
      outgoing = attempt
    }
    try {
      send(true)
    } catch (error) {
      finish(noResponse(`The request could not be sent: ${messageOf(error)}.`, true))
    }
  })
}

export function noResponse(message: string, notDone = false): ApiResponse {
  return { status: 0, body: { message, outcome: notDone ? 'not_done' : 'unknown' } }
}

function headersOf(address: Address, request: Request, body: string | undefined): http.OutgoingHttpHeaders {
  const headers: http.OutgoingHttpHeaders = { 'X-App-Id': address.appId, 'X-App-Token': address.token, 'User-Agent': 'scrip-connector' }
  if (body !== undefined) headers['Content-Type'] = 'application/json'
  if (request.key) headers['Idempotency-Key'] = request.key
  if (request.language) headers['Accept-Language'] = request.language
  return headers
}

function read(incoming: http.IncomingMessage, finish: (response: ApiResponse) => void): void {
  const chunks: Buffer[] = []
  let bytes = 0
  incoming.on('data', (chunk: Buffer) => {
    bytes += chunk.length
    if (bytes > responseBytesMax) finish(noResponse('The response is too large.'))
    else chunks.push(chunk)
  })
  incoming.on('error', (error) => finish(noResponse(`The response was interrupted: ${error.message}.`)))
  incoming.on('end', () => {
    const status = incoming.statusCode ?? 0
    const body = status === 204 ? {} : parsed(Buffer.concat(chunks).toString())
    const date = Date.parse(incoming.headers.date ?? '') || undefined
    const dataAgeMs = Number(incoming.headers['x-data-age'] ?? 0)
    finish(body ? { status, body, date, dataAgeMs } : noResponse(`The response did not come from Scrip (HTTP ${status}).`))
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
