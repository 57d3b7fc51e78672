// An empty server becomes a shop that sells in euros at a listed price, by following the console's links.
import assert from 'node:assert/strict'
import { address, asks, examine, go, listsCurrent, owner, person, scan, settler, test } from './browser.mjs'

const catalog = `Handle,Title,Option1 Name,Option1 Value,Variant SKU,Variant Price
shirt,Shirt,Size,S,SH-S,10.00
shirt,,,M,SH-M,10.00
mug,Mug,Title,Default Title,MUG,9.00
tea,Tea,Title,Default Title,TEA,5.00
`
const priceList = `SKU,Sale price,in_store
SH-S,8.00,yes
SH-M,0.50,yes
MUG,12.00,yes
`

const press = (page, name) => page.getByRole('button', { name, exact: true }).click()
const heading = (page, name) => page.getByRole('heading', { name, exact: true }).waitFor()
const steps = (page) => page.getByRole('list', { name: 'Get started' })
const step = (page, name) => steps(page).getByRole('link', { name, exact: true })
const row = (page, text) => page.getByRole('table', { name: 'Promotions' }).getByRole('row').filter({ hasText: text })

const upload = (page, name, csv) =>
  page.getByLabel('Drop a file here or browse').setInputFiles({ name, mimeType: 'text/csv', buffer: Buffer.from(csv) })

/** Invites a user, who signs in for the first time. */
async function join(admin, role) {
  const { token } = await asks(admin, 'POST', '/staff/v1/members', { email: `${role}@shop.example`, name: role, role })
  const page = await person()

  await page.goto(`${address}/console/welcome#${token}`)
  await page.getByLabel('New password').fill('another good password')
  await press(page, 'Set password and sign in')

  return page
}

async function setUp(admin) {
  await heading(admin, 'Set up your shop')
  await examine(admin, 'the setup')

  await admin.getByRole('link', { name: 'Skip for now' }).click()
  await steps(admin).getByText('Prices are in USD').waitFor()

  await step(admin, 'Change settings').click()
  await admin.getByRole('combobox', { name: 'Currency' }).fill('euro')
  await admin.getByRole('option', { name: 'EUR – Euro', exact: true }).click()
  await press(admin, 'Save and continue')
  await steps(admin).getByText('Prices are in EUR').waitFor()
  await examine(admin, 'the first steps')

  const project = await asks(admin, 'GET', '/v1/project')
  assert.deepEqual([project.currency, project.time_zone], ['EUR', 'Europe/Berlin'])
}

/** A marketer cannot change settings, but can import products. */
async function importProducts(admin) {
  const marketer = await join(admin, 'marketer')

  await step(marketer, 'Import products').waitFor()
  assert.equal(await step(marketer, 'Change settings').count(), 0)

  await step(marketer, 'Import products').click()
  await marketer.getByLabel('Drop a file here or browse').waitFor({ state: 'attached' })
  assert.ok(await marketer.getByRole('radio', { name: 'Products' }).isChecked())

  await upload(marketer, 'products.csv', catalog)
  await marketer.getByRole('button', { name: /^Import \d/ }).click()
  await marketer.getByText('Completed', { exact: true }).waitFor()
}

async function asksNoMore(admin) {
  const colleague = await join(admin, 'admin')

  await step(colleague, 'Import prices').waitFor()
  assert.equal(await step(colleague, 'Change settings').count(), 0)

  await colleague.goto(`${address}/console/setup`)
  await steps(colleague).waitFor()
}

async function importPrices(admin) {
  await step(admin, 'Import prices').click()
  await upload(admin, 'prices.csv', priceList)

  await row(admin, /^Shirt, S.*€10\.00 €8\.00−20%/).waitFor()
  await row(admin, /^Mug.*Has no effect, because it doesn’t go below the regular price/).waitFor()
  await admin.getByText(/90 percent or more: 1 \(Shirt, M\)/).waitFor()

  await row(admin, /^Shirt, S/)
    .getByText('All terms')
    .click()
  await row(admin, /Campaign to startName: Shirt, S(?! \()/).waitFor()

  await press(admin, 'Apply plan')
  await row(admin, /^Shirt, S.*€8\.00.*€0\.00$/).waitFor()
  assert.equal(await admin.getByRole('table').count(), 1)
  await examine(admin, 'an applied price list')

  const desktop = admin.viewportSize()
  await admin.setViewportSize({ width: 390, height: 800 })
  const { height } = await row(admin, /^Shirt, S/).boundingBox()
  assert.ok(height < 130, `a row takes ${height} pixels on a phone`)
  await admin.setViewportSize(desktop)

  return admin.url()
}

/** Returns the sale number. */
async function sell(admin) {
  await go(admin, 'Home')
  assert.match(await step(admin, 'Read the checkout guide').getAttribute('href'), /\/guides\/checkout\.md$/)

  await step(admin, 'Open register').click()
  await press(admin, 'Continue without a scanner')
  await heading(admin, 'Scan a code')

  await scan(admin, 'TEA')
  await admin.locator('.bill', { hasText: 'Amount due€5.00' }).waitFor()

  await scan(admin, 'SH-S')
  await press(admin, 'Redeem and collect €13.00')

  const number = await admin.locator('.sale-number dd').innerText()
  await listsCurrent(admin)
  const [order] = (await asks(admin, 'GET', '/v1/orders')).orders
  assert.deepEqual([order.status, order.currency, order.total_amount], ['PAID', 'EUR', 1300])

  return number
}

/** A cashier cannot list orders, but finds the sale on a receipt. */
async function findSale(admin, number) {
  const cashier = await join(admin, 'till')
  await press(cashier, 'Continue without a scanner')

  const enter = async (text) => {
    await cashier.getByRole('textbox').first().fill(text)
    await cashier.keyboard.press('Enter')
  }

  await enter(number.toLowerCase())
  await cashier.locator('.past-sale', { hasText: /^Sale found.*Paid€13\.00/ }).waitFor()
  await examine(cashier, 'a sale found by its number')

  await enter('0000-0000-0000-0000')
  await cashier.locator('.result', { hasText: 'Code not found' }).waitFor()
}

async function showsNoPriceIds(admin, planUrl) {
  const settled = settler(admin)

  const { campaigns } = await asks(admin, 'GET', '/v1/campaigns')
  const shirt = campaigns.find(({ name }) => name.endsWith(' (price:SH-S)'))
  const [order] = (await asks(admin, 'GET', '/v1/orders')).orders

  const pages = ['home', 'live', 'campaigns', 'campaigns/calendar', 'promotions', 'redemptions', 'discounts', 'audit']
  const details = [`campaigns/${shirt.id}`, `live/${shirt.id}`, `orders/${order.id}`, 'products/SH-S']

  for (const url of [planUrl, ...[...pages, ...details].map((path) => `${address}/console/${path}`)]) {
    await admin.goto(url)
    await settled()

    assert.doesNotMatch(await admin.locator('main').innerText(), /(?<!External ID )price:\S|@in_store/, url)
  }
}

/** A newer list raises the price of all sizes until its end. */
async function raisePrice(admin) {
  await admin.goto(`${address}/console/promotions/import`)
  await upload(admin, 'next.csv', 'SKU,Sale price,in_store,End date\nshirt,9.00,yes,2090-01-31\n')
  await admin.getByText(/Earlier prices that apply again when rows of this list have ended: 2/).waitFor()
  await press(admin, 'Apply plan')
  await row(admin, /€9\.00.*€0\.00$/).waitFor()
}

await test(async () => {
  const admin = await owner({ timezoneId: 'Europe/Berlin' })

  await setUp(admin)
  await importProducts(admin)
  await asksNoMore(admin)

  const planUrl = await importPrices(admin)
  await findSale(admin, await sell(admin))
  await showsNoPriceIds(admin, planUrl)
  await raisePrice(admin)
})
