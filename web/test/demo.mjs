// The demo's banner and flash sale, a scheduled sale, and a customer's failed validation.
import { address, asks, examine, expect, owner, test } from './browser.mjs'

/** The import page's example loads, and the first owner can then approve next week's plan. */
async function plans(page) {
  await page.goto(`${address}/console/promotions/import`)
  const data = await page.getByRole('region', { name: 'Example' }).innerText()
  const headers = { 'X-Scrip-Console': '1', 'Content-Type': 'text/csv' }
  const imported = await page.request.post(`${address}/v1/promotion-plans/importCSV`, { headers, data })
  expect(`the example plan is rejected: ${await imported.text()}`, imported.ok())

  const [pending] = (await asks(page, 'GET', '/v1/requests')).data
  const { status } = await asks(page, 'POST', `/v1/requests/${pending.id}/release`)
  expect(`next week's plan is ${status}`, status === 'done')
}

await test(async () => {
  const page = await owner()
  const banner = page.getByRole('region', { name: 'Sample data' })
  const run = page.getByRole('button', { name: 'Run sample sale' })
  await page.goto(`${address}/console/home`)
  await banner.getByRole('link', { name: 'Watch a flash sale' }).click()
  await run.click()
  await page.locator('.huge').getByText('Limit reached').waitFor()
  const { redemption } = await asks(page, 'GET', '/v1/vouchers/FLASH25')
  expect(`${redemption.redeemed_quantity} of 200 uses were redeemed`, redemption.redeemed_quantity === 200)

  const project = await asks(page, 'GET', '/v1/project')
  await asks(page, 'POST', `/management/v1/projects/${project.id}/webhooks`, { target_url: `${address}/readyz`, events: ['customer.deleted'] })
  await page.reload()
  await page.getByText(/^Disabled because/).waitFor()
  expect('the sale can run despite a webhook', await run.isDisabled())

  await page.getByRole('link', { name: 'Exit' }).click()
  await page.getByRole('link', { name: 'Night ride' }).click()
  await page.getByRole('timer').getByText(/^[34] days$/).waitFor()
  expect('another campaign offers the sample sale', (await run.count()) === 0)
  await examine(page, 'a scheduled sale')

  await plans(page)

  // The seed ran in another engine, so this record was read from disk.
  await page.goto(`${address}/console/customers/C-1001`)
  await page.getByRole('row', { name: /WEEK.*During validation/ }).waitFor()

  await page.goto(`${address}/console/home`)
  await banner.getByRole('button', { name: 'Open the customer portal' }).click()
  await page.getByText(/Mara/).first().waitFor()
})
