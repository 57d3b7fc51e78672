// A shop's own catalog and price list, from the upload through a sale and a return to the results.
import assert from 'node:assert/strict'
import { address, asks, examine, opened, owner, person, scan, test } from './browser.mjs'

// The workbook takes 50.00 off the kettle, and 2.00 off the small shirt.
const workbook = process.argv[4]

const barcodes = { kettle: '2000000000015', smallShirt: '012345678905', mediumShirt: '2000000000022' }
const catalog = `Handle,Title,Vendor,Option1 Name,Option1 Value,Variant SKU,Variant Price,Variant Barcode
kettle,Kettle,Acme,Title,Default Title,KETTLE,49.00,${barcodes.kettle}
shirt,Shirt,Acme,Size,S,SHIRT-S,10.00,${barcodes.smallShirt}
shirt,,,,M,SHIRT-M,10.00,${barcodes.mediumShirt}
`

const press = (page, name) => page.getByRole('button', { name, exact: true }).click()
const upload = (page, file) => page.getByLabel('Drop a file here or browse').setInputFiles(file)
const rowAt = (page, table, index, text) =>
  page.getByRole('table', { name: table }).getByRole('row').nth(index).filter({ hasText: text }).waitFor()

const place = (page, name) =>
  page.getByRole('radiogroup', { name: 'Where do these prices apply?' }).getByRole('radio', { name })

async function join(admin, role) {
  const { token } = await asks(admin, 'POST', '/staff/v1/members', { email: `${role}@shop.example`, name: role, role })
  const page = await person()
  await asks(page, 'POST', '/staff/v1/links', { token, password: 'another good password' })

  return page
}

async function importCatalog(page) {
  await page.goto(`${address}/console/jobs/import?of=products`)
  await upload(page, { name: 'products_export.csv', mimeType: 'text/csv', buffer: Buffer.from(catalog) })
  await page.getByRole('button', { name: /^Import 3 / }).click()
  await page.getByText('Completed', { exact: true }).waitFor()
}

async function submitPriceList(page) {
  await page.goto(`${address}/console/promotions/import`)
  await upload(page, workbook)
  await page.getByText(/^new prices apply only online/).waitFor()
  await place(page, 'Online and in stores').check()
  await rowAt(page, 'Promotions', 1, 'Online and in stores')

  await page.getByLabel('Plan name').fill('Opening week')
  await press(page, 'Apply plan')
  await press(page, 'Request approval')
  await page.getByText('Approval requested.').waitFor()
}

async function approve(page) {
  await page.goto(`${address}/console/requests`)
  await page.getByText(/^Rows that make their products free: 1 /).waitFor()
  await page.getByText(/^cells ignored in the column "Product name": 2, .* "Shirt", "Kettle"/).waitFor()
  await rowAt(page, 'Promotions', 1, /Kettle.*US\$49\.00 Free/)
  await rowAt(page, 'Promotions', 2, /Shirt.*US\$10\.00 US\$8\.00/)
  await examine(page, 'a request with a free item')

  await press(page, 'Approve')
  await page.getByText(/^Approved: /).waitFor()
}

/** Returns the sale number. */
async function sell(page) {
  await page.goto(`${address}/till`)
  await press(page, 'Continue without a scanner')
  await page.getByRole('textbox').first().waitFor()

  const { kettle, smallShirt, mediumShirt } = barcodes
  for (const barcode of [kettle, smallShirt, `0${smallShirt}`, mediumShirt]) await scan(page, barcode)

  await page.getByRole('button', { name: 'Redeem and collect US$26.00' }).click()

  return page.locator('.sale-number dd').innerText()
}

async function returnShirt(page, saleNumber) {
  await page.goto(`${address}/console/orders`)
  await page.getByRole('searchbox', { name: 'Order or sale number' }).fill(saleNumber)
  await page.waitForURL((url) => url.search.includes(saleNumber))
  await page.getByRole('link', { name: saleNumber }).click()
  await press(page, 'Return items')

  const dialog = await opened(page)
  await dialog.getByLabel(/^Quantity to return: Shirt.*\bS\b/).fill('1')
  await dialog.getByLabel('Reason').fill('Wrong size')
  await press(dialog, 'Preview refund')
  await press(dialog, 'Record return')
  await dialog.getByText('Refund US$8.00 through').waitFor()
  await examine(page, 'a return from a price list')
}

async function readResults(page) {
  await page.goto(`${address}/console/promotions`)
  await page.getByRole('link', { name: 'Opening week' }).click()
  await rowAt(page, 'Promotions', 1, /^Kettle/)

  const figures = await page.locator('.figs').filter({ hasText: 'Uses' }).textContent()
  assert.match(figures, /Uses2Units2Item salesUS\$59\.00CostUS\$51\.00/)
  await examine(page, 'the results of a price list')
}

/** A list with other headers and no products starts from the last choice of places. */
async function submitStorewideSale(page) {
  await page.goto(`${address}/console/promotions/import`)
  const buffer = Buffer.from('Name,Discount %,Notes\nWinter,10,Members only\n')
  await upload(page, { name: 'winter.csv', mimeType: 'text/csv', buffer })
  await page.getByLabel('Meaning of Products').selectOption({ label: 'All products' })

  await page.getByLabel('Plan name').waitFor()
  assert.ok(await place(page, 'Online and in stores').isChecked())

  await page.getByLabel('Meaning of Shown on product pages').selectOption('yes')
  await page.getByText('Shown as a sale price').waitFor()

  await page.getByLabel('Missing column').selectOption({ label: 'Budget' })
  await page.getByLabel('Value for rows without one').fill('500')
  await press(page, 'Fill in')
  await page.getByText(/^Rows with a percentage and a budget/).waitFor()
  await page.getByText(/such as "Members only"/).waitFor()
  await examine(page, 'a storewide price list')

  await press(page, 'Apply plan')
  await press(page, 'Request approval')
  await page.getByText('Approval requested.').waitFor()
}

await test(async () => {
  const admin = await owner()
  const marketer = await join(admin, 'marketer')
  const approver = await join(admin, 'admin')

  await importCatalog(admin)
  await asks(admin, 'PUT', '/v1/project', { releases: { campaigns: true } })

  await submitPriceList(marketer)
  await approve(approver)

  const saleNumber = await sell(await join(admin, 'till'))
  await returnShirt(await join(admin, 'support'), saleNumber)
  await readResults(marketer)
  await submitStorewideSale(marketer)
})
