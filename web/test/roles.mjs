// Every page as every role: nothing is refused, offered in vain, or empty where a part is not allowed.
import { address, asks, expect, kind, owner, person, settler, test } from './browser.mjs'

const roles = ['admin', 'marketer', 'support', 'finance', 'analyst', 'till', 'auditor']
const notYours = 'You don’t have access to this page'

/** What the server refuses is wrong. */
function watch(page, role) {
  const at = () => `${role} at ${new URL(page.url()).pathname}`
  page.on('response', (r) => expect(`${at()}: ${r.request().method()} ${r.url().replace(address, '')} gets ${r.status()}`, r.status() < 400))
  // What changes something is asked with nothing in it, or of nothing: the answer says whether this role may, and all stays as it is.
  void page.route((url) => /\/(v1|staff)\//.test(url.pathname), async (route) => {
    const r = route.request()
    const { pathname } = new URL(r.url())
    if (r.method() === 'GET' || /\/(find|explain|validations|preflight|qualifications|language)$/.test(pathname)) return route.continue()
    const answer = await page.request.fetch(r.method() === 'DELETE' ? r.url().replace(/[^/]+$/, 'nothing') : r.url(), {
      method: r.method(), headers: { 'X-Scrip-Console': '1', 'Content-Type': 'application/json', 'Idempotency-Key': 'x'.repeat(999) }, ...(r.method() !== 'DELETE' && { data: '{' }),
    })
    expect(`${at()}: a button asks ${r.method()} ${pathname}, which gets ${answer.status()}`, answer.status() !== 403)
    return route.abort()
  })
  return settler(page)
}

/** What is wrong with the page that is shown, and where it leads. */
const lookOnce = (page) => page.evaluate(() => {
  const main = document.querySelector('main')
  const text = main?.innerText ?? ''
  const wrong = []
  for (const alert of document.querySelectorAll('[role=alert]')) wrong.push(`complains: ${alert.textContent}`)
  for (const word of ['undefined', 'NaN', '[object', 'Invalid Date']) if (text.includes(word)) wrong.push(`says ${word}`)
  for (const part of main?.querySelectorAll('section, [role=tabpanel]') ?? []) {
    const rest = part.innerText.replace(part.querySelector(':scope > header')?.innerText ?? '', '').trim()
    if (part.checkVisibility() && !rest && !part.querySelector('input, canvas, svg, img, button')) wrong.push(`has an empty part: ${part.outerHTML.slice(0, 120)}`)
  }
  const links = [...(main?.querySelectorAll('a[href]') ?? [])].filter((a) => a.origin === location.origin && !a.hash && a.pathname.includes('/console/')).map((a) => a.pathname + a.search)
  return { wrong, links, text }
})

/** What has been answered is shown a moment later. */
async function look(page) {
  for (const late = Date.now() + 10_000; ;) {
    const seen = await lookOnce(page)
    if (seen.wrong.length === 0 || Date.now() > late) return seen
    await new Promise((done) => setTimeout(done, 50)) // polls a state
  }
}

const go = (page, to) => page.evaluate((path) => {
  history.pushState({}, '', path)
  dispatchEvent(new PopStateEvent('popstate'))
}, to)

/** Presses each button once that is there, by its name, until no new one comes. */
async function pressAll(buttons, pressed, place, then) {
  for (;;) {
    const all = await buttons.evaluateAll((list) => list.map((b) => (b.disabled || !b.checkVisibility() ? undefined : b.innerText || b.ariaLabel || '?')))
    const next = all.findIndex((name) => name !== undefined && !pressed.has(`${place} ${name}`))
    if (next < 0) return
    pressed.add(`${place} ${all[next]}`)
    await buttons.nth(next).evaluate((b) => b.click())
    await then()
  }
}

/** Presses the buttons of a dialog, if one is open, and closes it. */
async function throughDialog(page, settled) {
  const box = page.getByRole('dialog')
  if (!(await box.count())) return
  await pressAll(box.locator('button:not([aria-haspopup], [aria-label=Close])'), new Set(), 'dialog', settled)
  for (let n = 0; n < 3 && (await box.count()); n++) await page.keyboard.press('Escape')
  await box.waitFor({ state: 'detached' })
}

/** Dialogs open, and their buttons are pressed, too. */
async function press(page, settled, pressed, place) {
  const before = page.url()
  await pressAll(page.locator('main button:not([role=switch], [aria-haspopup], [type=submit])'), pressed, place, async () => {
    await settled()
    await throughDialog(page, settled)
    if (page.url() === before) return
    await go(page, before.replace(address, ''))
    await settled()
  })
}

/** Goes wherever a role is led, and then to the places that only others are led to. */
async function walk(page, role, others) {
  const settled = watch(page, role)
  await go(page, '/console/account')
  await settled()
  const offered = await page.locator('nav a').evaluateAll((all) => all.map((a) => a.pathname))
  const places = new Map(offered.map((path) => [kind(path), path]))
  const led = new Set(places.keys())
  const pressed = new Set()
  const theirs = []
  const closed = new Set()
  const visit = async (place, path) => {
    await go(page, path)
    await settled()
    const seen = await look(page)
    if (seen.text.includes(notYours)) return closed.add(place)
    theirs.push(path)
    for (const one of seen.wrong) expect(`${role} at ${path}: the page ${one}`, false)
    for (const link of seen.links) {
      led.add(kind(link))
      if (!places.has(kind(link))) places.set(kind(link), link)
    }
    await throughDialog(page, settled) // which some addresses open
    for (const tab of await page.getByRole('tab').all()) {
      await tab.click()
      await settled()
      for (const one of (await look(page)).wrong) expect(`${role} at ${path}, ${await tab.innerText()}: the page ${one}`, false)
    }
    return press(page, settled, pressed, place)
  }
  for (const [place, path] of places) await visit(place, path) // which finds more of them
  const rest = new Map((await others).map((path) => [kind(path), path]).filter(([place]) => !places.has(place)))
  for (const [place, path] of rest) await visit(place, path)
  for (const place of closed) expect(`${role} is led to ${place}, and may not see it`, !led.has(place))
  return theirs
}

await test(async () => {
  const olga = await owner()
  const members = await Promise.all(roles.map((role) => asks(olga, 'POST', '/staff/v1/members', { email: `${role}@shop.example`, name: role, role })))
  const all = walk(olga, 'owner', [])
  await Promise.all([all.then((pages) => expect(`the owner has seen only ${pages.length} pages`, pages.length > 30)), ...roles.map(async (role, i) => {
    const page = await person()
    await asks(page, 'POST', '/staff/v1/links', { token: members[i].token, password: 'another good password' })
    await page.goto(`${address}/console/account`)
    await page.getByRole('navigation', { name: 'Pages' }).first().waitFor()
    const theirs = await walk(page, role, all)
    expect(`${role} has seen only ${theirs.length} pages`, theirs.length > (role === 'till' ? 2 : 15))
  })])
})
