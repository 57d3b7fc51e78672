// The menu, page search, settings sections, chart ranges and phone filters.
import { address, asks, examine, expect, go, opened, owner, settler, test } from './browser.mjs'
import { serverNow } from './clock.mjs'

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

  await go(page, 'Combinations')
  for (const [name, rule] of [['Apply in order', 'FIRST'], ['Apply the best deal', 'BEST_DEAL']]) {
    await page.getByRole('radio', { name }).check()
    expect(`${rule} was not saved`, ((await save(page)).stacking_rules.conflict_rule ?? 'FIRST') === rule)
  }
  await go(page, 'Audit log')
  await page.getByRole('cell', { name: /^Settings updated\./ }).first().waitFor()
}

async function chart(page) {
  const voucher = { type: 'DISCOUNT_VOUCHER', discount: { type: 'AMOUNT', amount_off: 500 } }
  const { id } = await asks(page, 'POST', '/v1/campaigns', { name: 'Lunch hour', voucher, expiration_date: new Date(serverNow() + 3_600_000).toISOString() })
  await asks(page, 'POST', `/v1/campaigns/${id}/vouchers/LUNCH-5`, {})
  await asks(page, 'POST', '/v1/vouchers/LUNCH-5/redemption', { order: { amount: 4000 } })
  await page.goto(`${address}/console/campaigns/${id}`)
  const shows = async (name) => {
    await page.getByRole('heading', { name }).waitFor()
    await page.locator('figcaption').getByText('1 redeemed').waitFor()
  }
  await shows('Activity by minute')
  await page.getByLabel('Date range').selectOption('Custom')
  await shows('Hourly activity')
  await examine(page, 'custom range')
  const applyFrom = async (date) => {
    await page.getByLabel('From', { exact: true }).fill(date)
    await page.getByRole('button', { name: 'Apply' }).click()
  }
  await applyFrom('2999-01-01')
  await page.getByText('The end must be after the start.').waitFor()
  await applyFrom('2020-01-01')
  await shows('Monthly activity')
  await page.reload()
  await shows('Monthly activity')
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
  for (const step of [menu, search, settings, chart, phone]) await step(page)
})
