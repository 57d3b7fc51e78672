// The walk through all pages that somebody's menu leads to, by keys alone.
import { breaks, expect, kind, opened, sectionOf } from '../browser.mjs'

const rules = ['aria-command-name', 'aria-dialog-name', 'aria-input-field-name', 'aria-toggle-field-name', 'button-name', 'empty-table-header', 'label', 'link-name', 'scrollable-region-focusable', 'select-name', 'summary-name']

const pathOf = (page) => new URL(page.url()).pathname

/** Whether something comes about in the page. */
const comes = (page, condition, arg) => page.waitForFunction(condition, arg).then(() => true, () => false)

export const heard = async (page, text) => expect(`${page.url()}: a screen reader does not say "${text}"`, await comes(page, (t) => globalThis.keys.heard.some((one) => one.includes(t)), text))

/** Presses Tab until a control has the focus. */
export async function tabTo(page, control) {
  const element = await control.elementHandle()
  for (let n = 0; !(await element.evaluate((e) => e === document.activeElement)); n++) {
    if (n > 300) throw new Error(`Tab does not reach ${control}`)
    await page.keyboard.press('Tab')
  }
}

/** What was looked at by somebody is the same for the others. */
const seen = new Set()
const isNew = (what) => !seen.has(what) && Boolean(seen.add(what))

/** Tab goes through all of a part, and everything in it has a name. */
async function tabThrough(page, part, place) {
  const stops = await part.evaluate((e) => globalThis.keys.begin(e))
  for (let n = 0; n < stops; n++) await page.keyboard.press('Tab')
  for (let n = 0; n < 40 && !(await page.evaluate(() => globalThis.keys.isOver())); n++) await page.keyboard.press('Tab') // the parts of dates
  for (const one of await page.evaluate(() => globalThis.keys.end())) expect(`${place}: ${one}`, false)
  if (isNew(`names ${place.replace(/^\S+ /, '')} ${stops}`)) for (const one of await breaks(page, rules)) expect(`${place}: ${one}`, false)
}

/** The tenth of October and ten past ten are the same, whatever stands first. */
const typed = { date: ['10102025', '2025-10-10'], time: ['1010A', '10:10'] }

async function typeDates({ page, settled }, part, place) {
  const fields = part.locator('input:is([type=date], [type=time], [type=month], [type=week], [type=datetime-local]):enabled:visible')
  for (let i = 0; i < (await fields.count()); i++) {
    const field = fields.nth(i)
    const [digits, value] = typed[await field.getAttribute('type')] ?? ['', 'a kind of field that this test knows']
    await field.focus()
    await page.keyboard.type(digits)
    await field.blur()
    await settled()
    expect(`${place}: ${digits} gives ${await field.inputValue()}, and not ${value}`, (await field.inputValue()) === value)
  }
}

/** A dialog takes the focus, keeps it, and gives it back. */
async function useDialog(who, opener, place) {
  const { page } = who
  const box = await opened(page)
  await tabThrough(page, box, place)
  await typeDates(who, box, place)
  if (!(await box.locator(':focus').count())) await page.keyboard.press('Tab')
  for (let n = 0; n < 3 && (await box.count()); n++) await page.keyboard.press('Escape') // the first may close a list
  await box.waitFor({ state: 'detached' })
  expect(`${place}: the focus does not come back`, await comes(page, (e) => document.activeElement === e || (!e.isConnected && document.activeElement !== document.body), opener))
}

/** Presses each button once. No change reaches the server, so each has an error to announce. */
async function pressButtons(who, place) {
  const { page, settled } = who
  const buttons = page.locator('main button:enabled:visible:not([role], [aria-haspopup], [type=submit], [tabindex="-1"], .link)')
  const here = pathOf(page)
  for (;;) {
    const names = await buttons.evaluateAll((all) => all.map((b) => b.innerText || b.ariaLabel.split(' ')[0]))
    const next = names.findIndex((name) => isNew(`${kind(here)} ${name}`))
    if (next < 0) return
    const button = await buttons.nth(next).elementHandle()
    const before = who.stopped
    await page.evaluate(() => globalThis.keys.heard.splice(0))
    await button.press('Enter')
    await settled()
    if (await page.getByRole('dialog').count()) await useDialog(who, button, `${place}, ${names[next]}`)
    else if (pathOf(page) !== here) await page.goBack().then(settled)
    else {
      if (who.stopped > before) await heard(page, 'Something went wrong')
      expect(`${place}, ${names[next]}: the focus is lost`, await comes(page, () => document.activeElement !== document.body))
    }
  }
}

/** A link to raise a limit leads to a page with a dialog above it. */
const raises = (search) => new URLSearchParams(search).get('tab') === 'raise'

/** Follows the links to kinds of pages that nobody has seen, and comes back. */
async function followLinks(who) {
  const { page, settled } = who
  const here = pathOf(page)
  const links = page.locator('main a[href]:visible:not([target], [download])')
  for (;;) {
    const found = await links.evaluateAll((all) => all.map((a) => [a.pathname.includes('/console/') && !a.hash ? a.pathname : '', a.search]))
    const next = found.findIndex(([path, search]) => path && !who.menu.includes(path) && kind(path) !== kind(here) && isNew(`page ${kind(path)} ${raises(search)}`))
    if (next < 0) return
    await visit(who, links.nth(next))
    while (pathOf(page) !== here) await page.goBack()
    await settled()
  }
}

/** From the top of the page to its end. Buttons and dates come last: they change what it shows. */
async function readPage(who, place) {
  const main = who.page.locator('main')
  await main.focus() // as the link "Skip to content" does
  await tabThrough(who.page, main, place)
  await followLinks(who)
  await pressButtons(who, place)
  if (isNew(`dates ${place.replace(/^\S+ /, '')}`)) await typeDates(who, main, place)
}

/** Follows a link, and reads the page and its tabs. */
async function visit(who, link) {
  const { page, settled } = who
  const [to, search] = await link.evaluate((a) => [a.pathname, a.search])
  const place = `${who.role} ${kind(to)}`
  const opener = await link.elementHandle()
  await link.press('Enter')
  await page.waitForURL((url) => url.pathname.startsWith(to))
  await settled()
  if (raises(search)) await useDialog(who, opener, `${place}, raising`).then(settled)
  expect(`${place}: the focus does not follow`, await comes(page, () => document.activeElement.matches('main :is(h1, input, textarea)')))
  expect(`${place}: the title does not follow`, await comes(page, () => document.querySelector('main h1')?.textContent.startsWith(document.title.replace(/ · Scrip$/, ''))))
  if (raises(search)) return // the page below has a link of its own
  who.pages.add(kind(to))
  await readPage(who, place)
  const tabs = page.getByRole('tab')
  for (let i = 1; i < (await tabs.count()); i++) {
    await tabs.nth(i - 1).press('ArrowRight')
    await tabs.nth(i).and(page.locator('[aria-selected=true]:focus')).waitFor()
    await settled()
    await readPage(who, `${place}, ${await tabs.nth(i).innerText()}`)
  }
}

/** Goes past the menu, through the menu, and to each of its pages. Says how many pages there were. */
export async function walk(page, role, settled) {
  const who = { page, role, settled, stopped: 0, pages: new Set(), menu: [] }
  const changes = (url) => /\/(v1|staff)\//.test(url.pathname) && !/\/(find|explain|validations|preflight|qualifications|preview|language)$/.test(url.pathname)
  await page.route(changes, (route) => {
    if (route.request().method() === 'GET') return route.continue()
    who.stopped++
    return route.abort()
  })
  await page.keyboard.press('Tab')
  await page.getByRole('link', { name: 'Skip to content' }).and(page.locator(':focus')).waitFor()
  await page.keyboard.press('Enter')
  await page.locator('main:focus').waitFor()
  const side = page.locator('aside')
  expect(`${role}: the menu is longer than a laptop's screen`, await side.locator('> div').evaluate((e) => e.scrollHeight <= e.clientHeight))
  await page.locator('.skip').focus()
  await tabThrough(page, side, `${role} menu`)
  const links = side.locator('nav a')
  who.menu = await links.evaluateAll((all) => all.map((a) => a.pathname))
  for (let i = 0; i < who.menu.length; i++) {
    while (!(await side.isVisible())) await page.goBack().then(settled) // a page for a wall has no menu
    if (who.menu[i] === who.menu[i - 1]) continue // a section links to its first page
    if (!(await links.nth(i).isVisible())) await sectionOf(links.nth(i)).press('Enter').then(settled)
    await visit(who, links.nth(i))
  }
  await page.unroute(changes)
  return who.pages.size
}
