// An imported catalog gets a price list, and its product page shows the result.
import { address, asks, examine, owner, scan, test } from './browser.mjs'

const barcodes = { S: '012345678905', M: '2000000000022' }
const priceList = 'EAN,Product name,Price\n12345678905,Tee,7.99\n'

let page

async function importPriceList() {
  page = await owner()

  for (const [size, barcode] of Object.entries(barcodes)) {
    const metadata = { Handle: 'tee', 'Option1 Value': size, 'Variant Barcode': barcode }
    await asks(page, 'POST', '/v1/products', { source_id: `TEE-${size}`, name: `Tee, ${size}`, price: 1000, metadata })
  }

  await page.goto(`${address}/console/promotions/import`)

  const file = { name: 'prices.csv', mimeType: 'text/csv', buffer: Buffer.from(priceList) }
  await page.locator('input[type=file]').setInputFiles(file)
  await page.getByText('may hold regular or reduced prices').waitFor()
  await examine(page, 'price-list')

  await page.getByLabel('Meaning of Price').selectOption('sale_price')
  await page.getByRole('button', { name: /^Apply/ }).click()
  await page.waitForURL((url) => !url.pathname.endsWith('/import'))
}

async function openVariants() {
  await page.goto(`${address}/console/products/TEE-M`)

  const small = page.getByRole('row').filter({ hasText: barcodes.S }).filter({ hasText: '7.99' })
  await small.getByRole('link', { name: 'Tee, S' }).click()

  await page.getByText(/Online sale price: .*7\.99/).waitFor()
  await page.getByText(`Barcode: ${barcodes.S}`).waitFor()
  await examine(page, 'product-variants')
}

async function scanPaddedBarcode() {
  await page.goto(`${address}/till`)
  await page.getByRole('button', { name: 'Continue without a scanner' }).click()
  await page.getByRole('textbox').first().waitFor()

  await scan(page, `0${barcodes.S}`)
  await page.getByText('Tee, S').first().waitFor()
}

await test(async () => {
  await importPriceList()
  await openVariants()
  await scanPaddedBarcode()
})
