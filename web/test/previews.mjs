// Previews, approvals and Try a cart show what checkout will do.
import assert from 'node:assert/strict'
import { readFile } from 'node:fs/promises'
import { address, asks, eventually, opened, owner, test } from './browser.mjs'
import { button, inspect, join } from './team.mjs'

const promotion = (name, discount, more) => ({
  name,
  campaign_type: 'PROMOTION',
  automatic: true,
  promotion: { tiers: [{ name, action: { discount } }] },
  ...more,
})

const priceChange = (page, text) =>
  page.getByRole('table', { name: 'Prices before and after' }).getByRole('row').filter({ hasText: text }).waitFor()

async function uploadList(page, name, rows) {
  const buffer = Buffer.from(`SKU,Sale price\n${rows}\n`)

  await page.goto(`${address}/console/promotions/import`)
  await page.locator('input[type=file]').setInputFiles({ name: `${name}.csv`, mimeType: 'text/csv', buffer })
  await page.getByLabel('Plan name').fill(name)
}

/** Returns the address of the plan. */
async function applyList(page) {
  await button(page, 'Apply plan').click()
  await page.waitForURL(/\/plans\//)

  return page.url()
}

async function tryCart(page, product) {
  await page.goto('about:blank')
  await page.goto(`${address}/console/try`)
  await button(page, 'Add product or amount').click()
  await page.getByRole('combobox', { name: 'Product or collection' }).fill(product)
  await page.getByRole('option', { name: product }).first().click()
  await page.getByLabel('Unit price').and(page.locator(':focus')).press('Enter')
  await button(page, 'Check cart').click()
}

/** Returns the address of the list that raises the price of the mug. */
async function rowAtRegularPrice(page) {
  await uploadList(page, 'Week 1', 'MUG,6.00')
  await priceChange(page, /Mug.*9\.00.*6\.00/)
  await applyList(page)

  await tryCart(page, 'Mug')
  await page.getByText('Mug (price list “Week 1”)').waitFor()

  await uploadList(page, 'Week 2', 'MUG,9.00')
  await priceChange(page, /Mug.*6\.00.*9\.00/)
  assert.equal(await page.getByText('Has no effect').count(), 0)
  await inspect(page, 'rising-price')

  return applyList(page)
}

async function undoLowersPrice(admin, plan) {
  const marketer = await join(admin, 'marketer')
  await join(admin, 'admin')
  await asks(admin, 'PUT', '/v1/project', { releases: { campaigns: true } })

  await marketer.goto(plan)
  await button(marketer, 'Undo').click()
  await button(await opened(marketer), 'Undo').click()
  await button(marketer, 'Request approval').click()
  await marketer.getByText('Approval requested.').waitFor()

  await admin.goto(`${address}/console/requests`)
  await priceChange(admin, /Mug.*9\.00.*6\.00/)
  await inspect(admin, 'undo-approval')
}

async function gift(page) {
  const sample = await asks(page, 'POST', '/v1/products', { source_id: 'SAMPLE', name: 'Sample', price: 600 })
  const discount = { type: 'UNIT', unit_off: 1, unit_type: sample.id, effect: 'ADD_MISSING_ITEMS' }
  await asks(page, 'POST', '/v1/campaigns', promotion('Free sample', discount))

  await tryCart(page, 'Kettle')
  await page.getByText('The customer pays US$50.00. Added for free: 1 × Sample.', { exact: true }).waitFor()
  await page.getByRole('heading', { name: 'A promotion applies' }).waitFor()
  await inspect(page, 'gift')

  await asks(page, 'DELETE', `/v1/products/${sample.id}`)
  await button(page, 'Check again').click()
  await page.getByRole('heading', { name: 'No promotion applies' }).waitFor()
  assert.equal(await page.getByText('Added for free').count(), 0)
}

async function budgetBelowOneUse(page) {
  const limits = [{ scope: 'per_campaign', discount_amount: 700 }]
  const five = await asks(
    page,
    'POST',
    '/v1/campaigns',
    promotion('Five', { type: 'AMOUNT', amount_off: 500 }, { limits }),
  )

  const order = { source_id: 'FIRST', status: 'PAID', items: [{ source_id: 'KETTLE', price: 5000, quantity: 1 }] }
  await asks(page, 'POST', '/v1/redemptions', { order, options: { automatic_promotions: true } })

  await page.goto(`${address}/console/campaigns/${five.id}`)
  await page.getByRole('heading', { name: /Five.*Limit reached/ }).waitFor()
  await page.getByText('Checkout is skipping this promotion.').waitFor()
  await page.getByText('aren’t counted as declines').waitFor()
  await inspect(page, 'spent-budget')
}

async function backtestExport(page) {
  const discount = { type: 'PERCENT', percent_off: 25 }
  const draft = await asks(page, 'POST', '/v1/campaigns', promotion('Quarter', discount, { draft: true }))

  const { id } = await asks(page, 'POST', `/v1/campaigns/${draft.id}/backtests`, { automatic_promotions: true })
  await eventually('the backtest', async () => (await asks(page, 'GET', `/v1/backtests/${id}`)).status === 'DONE')

  await page.goto(`${address}/console/campaigns/new?draft=${draft.id}&step=6`)
  await page.getByText('Declines and largest discounts').click()
  const [file] = await Promise.all([page.waitForEvent('download'), button(page, 'Export all orders').click()])

  assert.match(await readFile(await file.path(), 'utf8'), /^FIRST,.*,USD,50\.00,\d+\.\d\d,.*,applied,Five$/m)
}

/** The checkout guide marks an order as paid, and reads it. */
async function defaultKey(page) {
  await page.goto(`${address}/console/keys`)
  await page.getByRole('button', { name: /key$/ }).click()
  await (await opened(page)).getByRole('textbox').first().fill('Web shop')
  await page.keyboard.press('Enter')

  await page.getByRole('row', { name: /^Web shop.*Shop/, includeHidden: true }).waitFor()
  assert.equal((await asks(page, 'GET', '/v1/keys')).data.find((key) => key.name === 'Web shop').role, 'SHOP')
}

await test(async () => {
  const admin = await owner()
  await asks(admin, 'POST', '/v1/products', { source_id: 'MUG', name: 'Mug', price: 900 })
  await asks(admin, 'POST', '/v1/products', { source_id: 'KETTLE', name: 'Kettle', price: 5000 })

  const plan = await rowAtRegularPrice(admin)
  await gift(admin)
  await budgetBelowOneUse(admin)
  await backtestExport(admin)
  await defaultKey(admin)
  await undoLowersPrice(admin, plan)
})
