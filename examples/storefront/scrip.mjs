// A minimal Scrip client.
import { setTimeout as sleep } from 'node:timers/promises'

const attemptsMax = 5
const timeoutMillis = 15_000 // outlasts a cluster's failover

/** A definite rejection: the request had no effect. */
export class Declined extends Error {}

/** @typedef {<T>(path: string, request: { method?: string, body?: object, key?: string }) => Promise<T>} Api */

/**
 * Returns a function that calls the API. It repeats a request whose outcome is unknown, so pass an
 * idempotency key with each redemption and return.
 *
 * @param {{ url: string, appId: string, appToken: string }} server
 * @returns {Api}
 */
export function connect({ url, appId, appToken }) {
  const headers = {
    'X-App-Id': appId,
    'X-App-Token': appToken,
    'Content-Type': 'application/json',
    'Accept-Language': 'en',
  }

  return async (path, { method = 'POST', body, key }) => {
    const init = { method, headers: { ...headers, ...(key && { 'Idempotency-Key': key }) }, body: JSON.stringify(body) }

    for (let attempt = 1; ; attempt++) {
      try {
        return JSON.parse(await send(url + path, init))
      } catch (error) {
        if (error instanceof Declined || attempt === attemptsMax) throw error
      }

      await sleep(200 * 2 ** attempt)
    }
  }
}

/**
 * @param {string} url
 * @param {RequestInit} init
 * @returns {Promise<string>} the JSON of a successful response
 */
async function send(url, init) {
  const response = await fetch(url, { ...init, signal: AbortSignal.timeout(timeoutMillis) })
  const text = await response.text()
  if (response.ok) return text || 'null'

  const isTemporary = response.status >= 500 || response.status === 429
  throw isTemporary ? new Error(text) : new Declined(text)
}
