// The connection check for admin pages. Each finding includes its remedy.

import { optionWarnings, type ShopSettings } from './check-options'
import type { Address, Transport } from './http'
import { type ApiResponse, explain, succeeded } from './wire'

export interface Finding {
  level: 'error' | 'warning'
  key: string
  text: string
}

export interface Connection {
  /** True if none of the findings is an error. */
  ok: boolean
  url: string
  consoleUrl: string
  /** The response time. */
  millis?: number
  project?: { name: string; currency: string }
  findings: Finding[]
}

const checkMillisMax = 3000
// Campaigns start and end by Scrip's clock. The Date header has a resolution of one second.
const clockSkewMillisMax = 60_000
const makeKey = 'Run `scrip keys shop` on the Scrip server, add the three variables to the shop environment, and restart the shop.'

export async function checkConnection(
  address: Address, send: Transport, shop: ShopSettings, settings: { timeoutMs: number; now: () => number },
): Promise<Connection> {
  const url = address.url.replace(/\/+$/, '').replace(/\/\/[^/]*@/, '//')
  const result = (findings: Finding[], more?: Partial<Connection>): Connection => (
    { ok: findings.every((f) => f.level !== 'error'), url, consoleUrl: url && `${url}/console/`, ...more, findings })

  const missing = Object.entries({ SCRIP_SERVER: address.url, SCRIP_APP_ID: address.appId, SCRIP_APP_TOKEN: address.token }).filter(([, value]) => !value)
  if (missing.length > 0) return result([error('not_configured', `Not set: ${missing.map(([name]) => name).join(', ')}. ${makeKey}`)])
  if (!/^https?:\/\/./i.test(url)) return result([error('not_configured', 'SCRIP_SERVER must begin with http:// or https://.')], { consoleUrl: '' })

  const began = performance.now()
  const response = await send({ method: 'GET', path: '/v1/project' }, checkMillisMax)
  const millis = Math.round(performance.now() - began)
  const { name, currency } = response.body
  if (!succeeded(response) || typeof name !== 'string' || typeof currency !== 'string') return result([failure(response, url)])

  const findings = [...await rights(send), ...projectFindings(currency, shop.currencies ?? [])]

  const get = (path: string) => send({ method: 'GET', path }, checkMillisMax)
  const warnings = await optionWarnings(shop, get, settings.now())
  findings.push(...Object.entries(warnings).map(([key, text]) => warning(key, text)))

  if (millis > settings.timeoutMs) {
    findings.push(warning('slow', `Scrip took ${millis} ms, but the checkout timeout is ${settings.timeoutMs} ms. Run Scrip closer to the shop or increase timeoutMs.`))
  }
  const apart = Math.abs((response.date ?? settings.now()) - settings.now())
  if (apart > clockSkewMillisMax) {
    findings.push(warning('clocks', `The shop and Scrip clocks are ${Math.round(apart / 1000)} s apart. Synchronize both with NTP.`))
  }
  return result(findings, { millis, project: { name, currency } })
}

function failure(response: ApiResponse, url: string): Finding {
  if (response.status === 401) return error('unauthorized', `The API key is invalid. ${makeKey}`)
  if (response.status === 403) return error('forbidden', `${explain(response)} ${makeKey}`)
  return error('away', `${url}: ${explain(response)} Check that Scrip is running and reachable. The shop keeps selling and sends orders later.`)
}

/** Both requests are invalid, so they write nothing. Scrip checks permissions before validating. */
async function rights(send: Transport): Promise<Finding[]> {
  const [sale, list] = await Promise.all([
    send({ method: 'POST', path: '/v1/redemptions', body: { sold: true } }, checkMillisMax),
    send({ method: 'GET', path: '/v1/sold-beyond-limit?status=OPEN&limit=1' }, checkMillisMax),
  ])
  if (sale.status === 403 || list.status === 403) return [error('forbidden', `The API key is not allowed to record sales. ${makeKey}`)]
  if (list.status === 404) return [error('old_server', 'This version of Scrip cannot record completed sales. Upgrade Scrip.')]
  const open = Number(list.body.total ?? 0)
  return open > 0 ? [warning('sold_beyond_limit', `Sales that exceeded a code limit or gift card balance: ${open}. Review them in the console under "Over-limit sales".`)] : []
}

function projectFindings(currency: string, currencies: readonly string[]): Finding[] {
  const findings: Finding[] = []
  const others = [...new Set(currencies.map((c) => c.toUpperCase()))].filter((c) => c !== currency)
  if (others.length > 0) {
    findings.push(warning('currency', `The project currency is ${currency}, but the shop sells in ${others.join(', ')}. Percentage discounts work; fixed amounts and gift cards `
      + `must specify that currency. If the shop uses no other, create a project for it: scrip projects create shop --currency ${others[0]}`))
  }
  return findings
}

function error(key: string, text: string): Finding {
  return { level: 'error', key, text }
}

function warning(key: string, text: string): Finding {
  return { level: 'warning', key, text }
}
