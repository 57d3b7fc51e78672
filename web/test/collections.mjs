// Editing a collection changes the prices of its offers, and deleting it flags them.
import { address, asks, examine, expect, owner, test } from './browser.mjs'

/** Creates a 20% promotion on Teas, which lists ten teas and one variant of a cup. */
async function stock(page) {
  const products = []
  for (let i = 0; i < 10; i++) {
    products.push(await asks(page, 'POST', '/v1/products', { source_id: `tea-${i}`, name: `Tea ${i}`, price: 500 }))
  }

  await asks(page, 'POST', '/v1/products', { source_id: 'mint', name: 'Mint', price: 400 })
  await asks(page, 'POST', '/v1/products', { source_id: 'cup', name: 'Cup' })
  products.push(await asks(page, 'POST', '/v1/products/cup/skus', { source_id: 'cup-s', sku: 'Small', price: 1000 }))

  const teas = await asks(page, 'POST', '/v1/product-collections', {
    name: 'Teas',
    products: products.map(({ id, object }) => ({ id, object })),
  })
  const discount = {
    type: 'PERCENT',
    percent_off: 20,
    effect: 'APPLY_TO_ITEMS',
    applicable_to: [{ object: 'products_collection', id: teas.id }],
  }

  await asks(page, 'POST', '/v1/campaigns', {
    name: 'Tea week',
    campaign_type: 'PROMOTION',
    automatic: true,
    promotion: { tiers: [{ name: 'Tea week', action: { discount } }] },
  })
}

async function expectPrices(page, prices) {
  for (const [id, want] of Object.entries(prices)) {
    const { order } = await asks(page, 'POST', '/v1/validations', {
      options: { automatic_promotions: true },
      order: { items: [{ source_id: id, quantity: 1 }] },
    })
    expect(`${id} costs ${order.total_amount}, want ${want}`, order.total_amount === want)
  }
}

await test(async () => {
  const page = await owner()
  const dialog = page.getByRole('dialog')
  await stock(page)

  await page.goto(`${address}/console/products?tab=collections`)
  await page.getByRole('button', { name: 'Edit collection: Teas' }).click()
  await dialog.getByRole('checkbox', { name: 'Tea 9' }).uncheck()
  await dialog.getByRole('combobox', { name: 'Add products' }).fill('Mint')
  await page.getByRole('option', { name: 'Mint' }).click()
  await dialog.getByRole('textbox', { name: 'Name' }).click()
  await examine(page, 'editing a collection')

  await dialog.getByRole('button', { name: /^Next/ }).click()
  await dialog.getByRole('checkbox', { name: 'Tea 0' }).uncheck()
  await dialog.getByRole('searchbox', { name: 'Included products' }).fill('tea-1')
  await dialog.getByRole('checkbox', { name: 'Tea 0' }).waitFor({ state: 'detached' })
  await dialog.getByRole('checkbox', { name: 'Tea 1' }).uncheck()
  await dialog.getByRole('button', { name: 'Save' }).click()
  await page.getByText('currently 9 products').waitFor()
  await expectPrices(page, { mint: 320, 'tea-0': 500, 'tea-1': 500, 'tea-2': 400, 'tea-9': 500, 'cup-s': 800 })

  await asks(page, 'DELETE', '/v1/product-collections/Teas')
  await page.goto(`${address}/console/promotions`)
  await page
    .getByRole('row', { name: /Tea week/ })
    .getByText('Refers to a deleted item')
    .waitFor()

  await page.goto(`${address}/console`)
  await page.getByText('Tea week refers to a deleted item').waitFor()
  await page.getByRole('link', { name: /Review offer/ }).click()
  await page.getByRole('tab', { name: 'Settings', selected: true }).waitFor()
})
