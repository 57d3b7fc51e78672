// Finds the reference retailer's oldest product and promotion on every screen that lists them.
import assert from 'node:assert/strict'
import { address, asks, go, opened, owner, scan, test } from './browser.mjs'

const product = { id: 'retailer-p0', name: 'Product 0', barcode: '9520000000004' }
const promotionName = 'retailer-promotion-week-1-1'
const collectionName = 'retailer-category-0'

/** @type {import('playwright-core').Page} */
let page

const get = (path) => asks(page, 'GET', `/v1/${path}`)
const visit = (path) => page.goto(`${address}/console/${path}`)
const main = () => page.getByRole('main')
const link = (name) => main().getByRole('link', { name, exact: true })
const button = (name) => page.getByRole('button', { name, exact: true })
const picker = (name) => page.getByRole('combobox', { name, exact: true })
const option = (name) => page.getByRole('option', { name: new RegExp(`^${name}( retailer-p\\d+)?$`) })

async function search(text) {
  const response = page.waitForResponse((r) => new URL(r.url()).searchParams.get('search') === text)
  await main().getByRole('searchbox').fill(text)
  await response
  await main().locator('[aria-busy=true]').first().waitFor({ state: 'detached' })
}

async function pick(field, text, name) {
  await picker(field).fill(text)
  await option(name).click()
}

async function allProgress(query) {
  const rows = []
  for (let number = 1; ; number++) {
    const found = await get(`overview/campaigns?${query}&limit=100&page=${number}`)
    rows.push(...found.data)
    if (!found.has_more) return rows
  }
}

async function home(running) {
  const mostUses = Math.max(...running.map((row) => row.this_week))

  await go(page, 'Home')
  const first = await main().locator('td a.row').first().innerText()
  assert.equal(running.find((row) => row.campaign.name === first).this_week, mostUses)
}

async function promotionLists(promotion, all) {
  await go(page, 'Promotions')
  await main()
    .getByText(`1 to 50 of ${all.filter((row) => row.state !== 'ended').length}`)
    .waitFor()
  assert.equal(await main().locator('tbody .state:not(.running)').count(), 0)
  await button('Next').click()
  await link(all[50].campaign.name).waitFor()
  await search(promotionName)
  await link(promotionName).waitFor()

  await visit(`campaigns/calendar?month=${promotion.created_at.slice(0, 7)}`)
  await main()
    .getByText(`1 to 50 of ${all.filter((row) => row.campaign.expiration_date).length}`)
    .waitFor()
  await search(promotionName)
  await link(promotionName).waitFor()

  await go(page, 'Campaigns')
  await page.getByRole('heading', { name: 'Campaigns', level: 1 }).waitFor()
  await search(promotionName)
  await link(promotionName).click()
  for (const target of promotion.promotion.tiers[0].action.discount.bundle[0].of) {
    await link((await get(`products/${target.id ?? target.source_id}`)).name).waitFor()
  }

  await visit('live')
  await search('ladder')
  await link('retailer-promotion-ladder').waitFor()
}

async function discountCosts() {
  const { data: rows, from, to } = await get('discount-costs')
  const cheapest = rows.findLast((row) => row.campaign)

  await visit(`discounts?from=${from}&until=${to}`)
  await main().getByText(`1 to 50 of ${rows.length}`).waitFor()
  assert.equal(await link(cheapest.campaign).count(), 0)

  await main().getByLabel('Sort by').selectOption('Lowest cost')
  await link(cheapest.campaign).waitFor()
  await search(promotionName)
  await link(promotionName).waitFor()
}

async function campaignPickers(promotion) {
  for (const path of ['codes', 'redemptions']) {
    await visit(path)
    await pick('Campaign', promotionName, promotionName)
    await page.waitForURL((url) => url.searchParams.get('campaign') === promotion.id)
  }

  await page.reload()
  await page.locator(`input[value="${promotionName}"]`).waitFor()

  await picker('Campaign').click()
  await page.getByRole('option').nth(25).scrollIntoViewIfNeeded()
  await page.getByRole('option').nth(50).waitFor()
}

async function catalog() {
  await visit('products')
  for (const text of Object.values(product)) {
    await search(text)
    await link(product.name).waitFor()
  }

  await page.getByRole('tab', { name: 'Collections' }).click()
  await button('New collection').waitFor()
  await button('Next').click()
  await button('First page').waitFor()
  await search(collectionName)
  await main().getByRole('listitem').getByText(collectionName).waitFor()

  await button('New collection').click()
  await (await opened(page)).getByRole('combobox').fill(product.barcode)
  await option(product.name).waitFor()
}

async function globalSearch() {
  await visit('orders')
  await page.getByRole('heading', { level: 1 }).waitFor()
  await page.keyboard.press('Control+k')

  const field = (await opened(page)).getByRole('combobox')
  await field.fill(promotionName)
  await page.getByRole('option', { name: `Campaign ${promotionName}`, exact: true }).waitFor()
  await field.fill(product.barcode)
  await page.getByRole('option').getByText(product.name, { exact: true }).click()
  await page.getByRole('heading', { name: product.name, exact: true }).waitFor()
}

async function productPickers() {
  await visit('try')
  await button('Add product or amount').click()
  await pick('Product or collection', product.barcode, `${product.name} S`)

  const { id } = await get(`products/${product.id}`)
  const rules = { 1: { name: 'order.items.any', conditions: { $is: [id] } } }
  await visit(`rules/${(await asks(page, 'POST', '/v1/validation-rules', { name: 'Oldest', rules })).id}`)
  await main().getByText(product.name, { exact: true }).first().waitFor()
  await picker('Value').fill(collectionName)
  await option(collectionName).waitFor()

  await visit('campaigns/new')
  await page.getByRole('textbox', { name: 'Campaign name' }).fill('Oldest')
  await page.getByRole('radio', { name: 'Promotion', exact: true }).check()
  await button('Next').click()
  await page.getByRole('radio', { name: /^Specific products/ }).check()
  await pick('Products and collections', product.id, product.name)
  await pick('Products and collections', collectionName, collectionName)
  await main().getByText(`${product.name} and ${collectionName}`).first().waitFor({ state: 'attached' })
}

async function pointOfSale() {
  page = await page.context().newPage() // the wizard has unsaved changes
  await page.goto(`${address}/till`)
  await button('Continue without a scanner').click()

  const field = page.getByLabel('Product, code or customer')
  const inCart = (name) => button(`Increase quantity: ${name}`).waitFor()

  await field.focus()
  await scan(page, product.barcode)
  await inCart(`${product.name} S`)

  for (const [text, name] of [
    [product.id, product.name],
    [`${product.id}-1`, `${product.name} M`],
    [`${product.name} XL`, `${product.name} XL`],
  ]) {
    await field.fill(text)
    await field.press('Enter')
    await inCart(name)
  }

  // More than a thousand names contain this one.
  await field.fill('Product 1')
  await page.locator('.choices').getByText('More matches. Keep typing').waitFor()
  await page.locator('.choices button').first().click()
  await inCart('Product 1')

  await field.fill(collectionName)
  await page.locator('.choices').getByText(collectionName).click()
  await page.getByLabel(`Price for ${collectionName}`).waitFor()
}

await test(async () => {
  page = await owner()

  const promotion = await get(`campaigns/${promotionName}`)
  const running = await allProgress('state=running')
  assert.ok(running.length > 100)
  assert.ok((await get('products')).total > 5000)
  assert.ok((await get('product-collections')).total > 100)

  await home(running)
  await promotionLists(promotion, await allProgress('campaign_type=PROMOTION'))
  await discountCosts()
  await campaignPickers(promotion)
  await catalog()
  await globalSearch()
  await productPickers()
  await pointOfSale()
})
