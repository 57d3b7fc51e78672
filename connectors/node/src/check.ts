// What a page for staff says about the connection. Each finding says what to do.

import type { Address, Transport } from './http'
import { type Answer, type Body, explain, succeeded } from './wire'

export interface Finding {
  level: 'error' | 'warning'
  key: string
  text: string
}

export interface Connection {
  /** No finding is an error. */
  ok: boolean
  url: string
  consoleUrl: string
  /** How long Scrip took to answer. */
  millis?: number
  project?: { name: string; currency: string }
  findings: Finding[]
}

const checkMillisMax = 3000
// Campaigns begin and end by Scrip's clock. The header Date has whole seconds.
const clocksApartMillisMax = 60_000
const makeKey = 'Run `scrip keys shop` on the server of Scrip, put its three lines into the environment of the shop, and restart the shop.'

export async function checkConnection(
  address: Address, send: Transport, shop: { currencies: string[] }, settings: { timeoutMs: number; now: () => number },
): Promise<Connection> {
  const url = address.url.replace(/\/+$/, '').replace(/\/\/[^/]*@/, '//')
  const result = (findings: Finding[], more?: Partial<Connection>): Connection => (
    { ok: findings.every((f) => f.level !== 'error'), url, consoleUrl: url && `${url}/console/`, ...more, findings })

  const missing = Object.entries({ SCRIP_SERVER: address.url, SCRIP_APP_ID: address.appId, SCRIP_APP_TOKEN: address.token }).filter(([, value]) => !value)
  if (missing.length > 0) return result([error('not_configured', `Not set: ${missing.map(([name]) => name).join(', ')}. ${makeKey}`)])
  if (!/^https?:\/\/./i.test(url)) return result([error('not_configured', 'SCRIP_SERVER must begin with http:// or https://.')], { consoleUrl: '' })

  const began = performance.now()
  const answer = await send({ method: 'GET', path: '/v1/project' }, checkMillisMax)
  const millis = Math.round(performance.now() - began)
  const { name, currency } = answer.body
  if (!succeeded(answer) || typeof name !== 'string' || typeof currency !== 'string') return result([failure(answer, url)])

  const findings = [...await rights(send), ...projectFindings(answer.body, currency, shop.currencies)]
  if (millis > settings.timeoutMs) {
    findings.push(warning('slow', `Scrip took ${millis} ms, and a checkout waits ${settings.timeoutMs} ms. Run Scrip nearer to the shop, or raise timeoutMs.`))
  }
  const apart = Math.abs((answer.date ?? settings.now()) - settings.now())
  if (apart > clocksApartMillisMax) {
    findings.push(warning('clocks', `The clocks of the shop and of Scrip are ${Math.round(apart / 1000)} s apart. Set both by a time server.`))
  }
  return result(findings, { millis, project: { name, currency } })
}

function failure(answer: Answer, url: string): Finding {
  if (answer.status === 401) return error('unauthorized', `Scrip does not know this key. ${makeKey}`)
  if (answer.status === 403) return error('forbidden', `${explain(answer)} ${makeKey}`)
  return error('away', `${url}: ${explain(answer)} Check that Scrip runs, and that the shop reaches this address. Sales go on, and orders are sent later.`)
}

/** Both requests lack what they need, so they write nothing. Scrip looks at the rights first. */
async function rights(send: Transport): Promise<Finding[]> {
  const [sale, list] = await Promise.all([
    send({ method: 'POST', path: '/v1/redemptions', body: { sold: true } }, checkMillisMax),
    send({ method: 'GET', path: '/v1/sold-beyond-limit?status=OPEN&limit=1' }, checkMillisMax),
  ])
  if (sale.status === 403 || list.status === 403) return [error('forbidden', `This key may not write sales down. ${makeKey}`)]
  if (list.status === 404) return [error('old_server', 'This version of Scrip cannot write down what a shop has sold. Upgrade Scrip.')]
  const open = Number(list.body.total ?? 0)
  return open > 0 ? [warning('sold_beyond_limit', `Sales that went beyond the limit of a code or a card: ${open}. The console lists them under "Sold beyond the limit".`)] : []
}

function projectFindings(project: Body, currency: string, currencies: readonly string[]): Finding[] {
  const findings: Finding[] = []
  const others = [...new Set(currencies.map((c) => c.toUpperCase()))].filter((c) => c !== currency)
  if (others.length > 0) {
    findings.push(warning('currency', `The project counts in ${currency}, and the shop sells in ${others.join(', ')}. Percentages work there; amounts and gift cards `
      + `only if they name that currency. If that is all that the shop sells in, make a project for it: scrip projects create shop --currency ${others[0]}`))
  }
  if (Number(project.evaluation ?? 1) < 2) {
    findings.push(warning('evaluation', 'This project takes percentages off shipping, too. Change that in the settings of the console.'))
  }
  if (project.sessions_take_over !== true) {
    findings.push(warning('sessions_take_over', 'A code in the cart on her phone keeps a customer from using it on her laptop. Switch on sessions_take_over of the project.'))
  }
  return findings
}

function error(key: string, text: string): Finding {
  return { level: 'error', key, text }
}

function warning(key: string, text: string): Finding {
  return { level: 'warning', key, text }
}
