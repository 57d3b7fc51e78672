// What the tests of pages share: node test/AREA.mjs ADDRESS LINK uses the pages as people do, in a real
// browser, and ends with a line for each thing that is wrong.
import { chromium } from 'playwright-core'
import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { followServerClock } from './clock.mjs'

/** The server's address, and the link for its first owner. */
export const [address, link] = process.argv.slice(2)
const axe = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8')
const wrong = []
export const patience = Number(process.env.BROWSER_PATIENCE) || 180_000 // ms, for a very busy machine; no verdict depends on it

let browser

/** A browser of somebody's own. What its console complains of is wrong, and so is every request to another host. */
export async function person({ clockRate, ...options } = {}) {
  const context = await browser.newContext({ viewport: { width: 1440, height: 900 }, locale: 'en-GB', reducedMotion: 'reduce', ...options })
  context.setDefaultTimeout(patience)
  await followServerClock(context, clockRate)
  const page = await context.newPage()
  const refused = /the server responded with a status of 40[134]|net::ERR_(FAILED|INTERNET_DISCONNECTED|CONNECTION_FAILED)/ // what a test provokes
  page.on('console', (m) => ['error', 'warning'].includes(m.type()) && !refused.test(m.text()) && wrong.push(`${page.url()}: ${m.text()}`))
  page.on('pageerror', (e) => wrong.push(`${page.url()}: ${e.message}`))
  page.on('request', (r) => !r.url().startsWith(address) && !/^(data|blob):/.test(r.url()) && wrong.push(`asks another host: ${r.url()}`))
  page.on('response', (r) => {
    const ignored = r.headers()['x-scrip-ignored-fields']
    if (ignored) wrong.push(`${r.request().method()} ${r.url()} has unknown fields: ${ignored}`)
  })
  return page
}

/** The first owner, who takes the link that the server printed. */
export async function owner(options) {
  const olga = await person(options)
  await olga.goto(link)
  await olga.getByLabel('Email address').fill('olga@shop.example')
  await olga.getByLabel('Your name').fill('Olga')
  await olga.getByLabel('New password').fill('correct horse battery')
  await olga.getByRole('button', { name: 'Set password and sign in' }).click()
  await olga.getByRole('navigation', { name: 'Pages' }).first().waitFor()
  return olga
}

/** Asks the API as the person of a page, in the first project or in the one that is named. */
export async function asks(page, method, path, body, project) {
  const answer = await page.request.fetch(`${address}${path}`, { method, headers: { 'X-Scrip-Console': '1', ...(project && { 'X-Scrip-Project': project }) }, ...(body && { data: body }) })
  if (!answer.ok()) throw new Error(`${method} ${path}: ${answer.status()} ${await answer.text()}`)
  return answer.status() === 204 ? undefined : answer.json()
}

/** Returns the first truthy result of read. Playwright's waitForFunction calls an async function only once. */
export async function eventually(what, read) {
  const deadline = Date.now() + patience

  while (Date.now() < deadline) {
    const result = await read()
    if (result) return result

    await new Promise((done) => setTimeout(done, 50))
  }

  throw new Error(`timed out waiting for ${what}`)
}

/** Polls a campaign until a background worker has added a matching code. */
export function issuedCode(page, campaign, matches = () => true) {
  return eventually(`a code in ${campaign}`, async () => {
    const { vouchers } = await asks(page, 'GET', `/v1/vouchers?campaign=${encodeURIComponent(campaign)}`)

    return vouchers.find(matches)?.code
  })
}

/** Waits until lists, totals and search include every acknowledged change, as this report does. */
export async function listsCurrent(page) {
  await asks(page, 'GET', '/v1/discount-costs')
}

/** Opens a page from the sidebar, through its section if that is collapsed. */
export async function go(page, name) {
  const link = page.locator('aside nav').getByRole('link', { name, exact: true, includeHidden: true })
  await link.waitFor({ state: 'attached' })
  if (!(await link.isVisible())) await sectionOf(link).click()
  await link.click()
}

/** The top-level menu entry above a nested link. */
export const sectionOf = (link) => link.locator('xpath=ancestor::li[last()]/a')

/** Opens "Try a code" with an empty form: a reload keeps what was typed. */
export async function nextCaller(page) {
  await page.goto('about:blank')
  await page.goto(`${address}/console/try`)
}

export function expect(what, ok) {
  if (!ok) wrong.push(what)
}

/** The box that opens, once it has taken the focus: a key that comes before goes to its first button, which closes it. */
export async function opened(page) {
  const box = page.getByRole('dialog')
  await box.and(page.locator(':focus-within')).waitFor() // a dialog that replaces another can have the focus itself
  // It takes it twice, by timers. An effect sets the second one, and runs late if the box had to be loaded first.
  await page.evaluate(() => new Promise((done) => requestIdleCallback(() => setTimeout(done), { timeout: 2000 })))
  return box
}

/** Counts what a page asks, and gives a function that waits until all is answered and shown: nothing waits for the clock. */
export function settler(page) {
  const open = new Set()
  page.on('request', (r) => !/\/stream\b/.test(r.url()) && open.add(r))
  page.on('domcontentloaded', () => open.clear()) // what the document before has asked may never end
  for (const end of ['requestfinished', 'requestfailed']) page.on(end, (r) => open.delete(r))
  return async () => {
    for (let quiet = 0; quiet < 2; quiet = open.size > 0 ? 0 : quiet + 1) { // an answer may lead to the next question
      while (open.size > 0) await new Promise((done) => setTimeout(done, 5)) // polls a state
      await page.waitForFunction(() => document.querySelector('main h1') && !document.querySelector('main[aria-busy=true], main [aria-busy=true]'))
      await page.evaluate(() => new Promise((done) => requestIdleCallback(done, { timeout: 50 })))
    }
  }
}

/** Two addresses are of one page if only the thing differs that it shows. */
export const kind = (path) => path.replace(/[?].*/, '').replace(/\/(campaigns|codes|customers|orders|products|redemptions|rules|jobs|live)\/(?!new|calendar|import)[^/]+/, '/$1/*')

/** Runs axe. Passed checks stay in the page, because describing and transferring them is slow. */
async function violations(page, runOnly) {
  if (!(await page.evaluate(() => 'axe' in globalThis))) await page.evaluate(axe) // the CSP forbids a script tag
  return page.evaluate(async (options) => (await globalThis.axe.run(options)).violations, { runOnly, resultTypes: ['violations'] })
}

/** What breaks these rules of axe, however slightly. */
export async function breaks(page, rules) {
  const found = await violations(page, { type: 'rule', values: rules })
  return found.flatMap((v) => v.nodes.map((n) => `${v.id}: ${n.html.slice(0, 200)}`))
}

/** What a page is like for those who do not see it as we do, and on a phone. */
export async function examine(page, name) {
  const size = page.viewportSize()
  for (const colorScheme of ['light', 'dark']) {
    await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' })
    const found = await violations(page, ['wcag2a', 'wcag2aa', 'wcag21aa', 'wcag22aa'])
    for (const v of found.filter((v) => ['serious', 'critical'].includes(v.impact))) wrong.push(`${name}, ${colorScheme}: ${v.id}: ${v.nodes[0].html.slice(0, 200)}`)
  }
  await page.setViewportSize({ width: 360, height: 760 })
  const fits = page.waitForFunction(() => document.documentElement.scrollWidth <= innerWidth) // a chart follows a moment later
  expect(`${name} is wider than a phone`, await fits.then(() => true, () => false))
  await page.setViewportSize(size)
}

/** Runs a test and says what is wrong. args are flags of the full browser, such as for a fake camera. */
export async function test(steps, args = []) {
  // The headless shell renders the same pages without a window's toolbars, which saves CPU time.
  const executablePath = args.length > 0 ? '/usr/bin/chromium' : '/usr/bin/chromium-headless-shell'
  browser = await chromium.launch({ executablePath, args: ['--no-sandbox', '--disable-dev-shm-usage', ...args] })
  try {
    await steps()
  } catch (e) {
    wrong.push(e instanceof Error ? (e.stack ?? e.message) : String(e))
    for (const page of browser.contexts().flatMap((c) => c.pages())) {
      const shown = await page.locator('body:not(:has([role=dialog])), [role=dialog]').last().innerText({ timeout: 10_000 }).catch(() => 'nothing that can be read')
      wrong.push(`${page.url().replace(/#.*/, '')} shows: ${shown.slice(0, 600)}`)
    }
  }
  await browser.close()
  for (const line of wrong) console.log(line)
  process.exit(wrong.length > 0 ? 1 : 0) // after a failure other people of the test may still wait for their pages
}

/** The test has caused one answer with this status, of which the browser has complained. */
export function provoked(status) {
  const at = wrong.findIndex((line) => line.includes(`the server responded with a status of ${status}`))
  if (at < 0) wrong.push(`no request was answered with ${status}`)
  else wrong.splice(at, 1)
}

/** Types as a scanner does: the keys say that they came 5 ms after each other, however busy the machine is, and the sixth so many seconds later, or those that pause names by their place. meanwhile happens before the sixth. */
export async function scan(page, text, pause = 0, meanwhile) {
  const keys = await page.context().newCDPSession(page)
  const pauses = typeof pause === 'number' ? { 5: pause } : pause
  let timestamp = Date.now() / 1000
  for (const [i, key] of [...text, 'Enter'].entries()) {
    timestamp += 0.005 + (pauses[i] ?? 0)
    if (i === 5) await meanwhile?.()
    const said = key === 'Enter' ? { key, code: 'Enter', text: '\r', windowsVirtualKeyCode: 13 } : { key, text: key }
    await keys.send('Input.dispatchKeyEvent', { type: 'keyDown', timestamp, ...said })
    await keys.send('Input.dispatchKeyEvent', { type: 'keyUp', timestamp, ...said, text: undefined })
  }
  await keys.detach()
}

/** The register's Redeem button, while its result matches a pattern. */
export const redeemButton = (page, result) =>
  page.locator('.verdict', { has: page.locator('.result.shown', { hasText: result }) }).getByRole('button', { name: /^Redeem/ })

/** Listens as a screen reader does, and gives a function that returns what the live regions have come to say since. */
export async function listen(page) {
  const heard = await page.evaluateHandle(() => {
    const now = () => [...document.querySelectorAll('[role=status], [role=alert], [aria-live=polite]')].map((one) => one.textContent.trim())
    const all = []
    let before = now()
    new MutationObserver(() => {
      all.push(...now().filter((text) => text && !before.includes(text)))
      before = now()
    }).observe(document.body, { subtree: true, childList: true, characterData: true })
    return all
  })
  return () => heard.evaluate((all) => all.splice(0))
}

/** Types into an empty field without a pause, however busy the machine is: the page shows each key, and no timer comes between two. */
export const typeThrough = (field, text) => field.evaluate(async (input, keys) => {
  input.focus()
  for (const key of keys) {
    document.execCommand('insertText', false, key)
    await Promise.resolve() // the page shows it
  }
}, text)

/** Invites a team member, and returns their signed-in page and their ID. */
export async function teamMember(admin, role, options) {
  const { token } = await asks(admin, 'POST', '/staff/v1/members', { email: `${role}@shop.example`, name: role, role })
  const page = await person(options)
  await asks(page, 'POST', '/staff/v1/links', { token, password: 'another good password' })

  return { page, id: (await asks(page, 'GET', '/staff/v1/session')).member.id }
}
