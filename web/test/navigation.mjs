// The menu, page search, settings sections and phone filters.
import { address, asks, examine, expect, go, opened, owner, settler, test } from './browser.mjs'

async function menu(page) {
  const nav = page.getByRole('navigation', { name: 'Pages' })
  expect('the menu has more than 11 sections', (await nav.locator('> ul > li').count()) <= 11)
  await page.goto(`${address}/console/queues`)
  await nav.getByRole('link', { name: 'Queues' }).and(page.locator('[aria-current]')).waitFor()
  expect('the menu scrolls at 1366 × 680', await page.locator('aside > div').evaluate((e) => e.scrollHeight <= e.clientHeight))
}

async function search(page) {
  const settled = settler(page)
  await settled()
  for (const [query, path] of [['export', '/jobs'], ['approve', '/requests'], ['stacking', '/combinations'], ['rollback time', '/settings#refunds']]) {
    await page.keyboard.press('Control+K')
    const dialog = await opened(page)
    await page.keyboard.type(`${query}\n`)
    await page.waitForURL((url) => url.pathname + url.hash === `/console${path}`)
    await dialog.waitFor({ state: 'detached' })
    await settled()
  }
  await page.waitForFunction(() => document.getElementById('refunds')?.getBoundingClientRect().top < 100)
}

async function save(page) {
  await page.getByRole('button', { name: 'Save' }).click()
  await page.locator('main').getByText(/^(Settings saved|Saved)\./).waitFor()
  return asks(page, 'GET', '/v1/project')
}

async function settings(page) {
  const help = page.getByText('Shown in the customer portal and in emails.')
  await help.waitFor({ state: 'attached' })
  expect('help is shown before it is requested', !(await help.isVisible()))
  await page.locator('#general').getByRole('button', { name: 'Help' }).click()
  await help.waitFor()
  for (const [name, version] of [[/^Order total$/, 1], [/^Product subtotal$/, 2], [/calculated per product/, 3]]) {
    await page.getByRole('radio', { name }).check()
    expect(`evaluation ${version} was not saved`, (await save(page)).evaluation === version)
  }
  await go(page, 'Combinations')
  for (const [name, rule] of [['Apply in order', 'FIRST'], ['Apply the best deal', 'BEST_DEAL']]) {
    await page.getByRole('radio', { name }).check()
    expect(`${rule} was not saved`, ((await save(page)).stacking_rules.conflict_rule ?? 'FIRST') === rule)
  }
  await go(page, 'Audit log')
  await page.getByRole('cell', { name: /^Settings updated\./ }).first().waitFor()
}

async function phone(page) {
  await page.setViewportSize({ width: 390, height: 800 })
  await page.getByRole('button', { name: 'Menu' }).click()
  await page.getByRole('button', { name: 'Pages in Orders' }).click()
  await page.getByRole('link', { name: 'Redemptions' }).click()
  await page.getByRole('heading', { name: 'Redemptions' }).waitFor()
  const result = page.getByRole('combobox', { name: 'Result' })
  expect('the filters are open on a phone', !(await result.isVisible()))
  await page.getByRole('button', { name: 'Filters', exact: true }).click()
  await result.click()
  await page.getByRole('option', { name: 'Declined' }).click()
  await page.getByRole('button', { name: 'Filters (1)' }).waitFor()
  await examine(page, 'open filters')
}

await test(async () => {
  const page = await owner({ viewport: { width: 1366, height: 680 } })
  for (const step of [menu, search, settings, phone]) await step(page)
})
