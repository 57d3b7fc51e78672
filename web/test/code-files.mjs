// A marketer imports and bulk-edits codes and reads why rows failed. An owner removes codes and a reward.
import assert from 'node:assert/strict'
import { readFile } from 'node:fs/promises'
import { address, asks, opened, owner, test } from './browser.mjs'
import { button, inspect, join } from './team.mjs'

async function upload(page, text, of = '') {
  await page.goto(`${address}/console/jobs/import${of && `?of=${of}`}`)
  await page
    .locator('input[type=file]')
    .setInputFiles({ name: 'list.csv', mimeType: 'text/csv', buffer: Buffer.from(text) })
}

async function importCodes(page) {
  await upload(page, 'Code,Discount,Usage limit,Campaign\nFLYER-1001,10%,-1,Flyer\nFLYER-1002,10%,-1,Flyer\n')

  // A limit of -1 may mean anything.
  await page.getByRole('button', { name: /^Review/ }).waitFor()
  await page.locator('[data-open=true] select').selectOption('once')

  await page.getByText('FLYER-1002').first().waitFor()
  await page.getByRole('button', { name: 'Create 2 codes' }).click()
  await page.getByText('Completed', { exact: true }).waitFor()

  assert.equal((await asks(page, 'GET', '/v1/vouchers/FLYER-1001')).redemption.quantity, 1)
}

async function importCatalog(page) {
  await upload(page, 'SKU,Name,Price\nMUG,Mug,9.00\nTEA,Tea,5.00\nKETTLE-LARGE,Kettle,-4.00\n', 'products')
  for (const sku of ['MUG', 'TEA']) await page.getByRole('cell', { name: sku, exact: true }).last().waitFor()

  await page.getByRole('button', { name: /^Import 2 / }).click()
  await page.getByRole('row', { name: 'price is "-4.00", which must not be negative' }).waitFor()
  await inspect(page, 'failed-rows')
}

/** Returns the dialog with the preview. */
async function previewBulkEdit(page, action) {
  const { id } = await asks(page, 'GET', '/v1/campaigns/Flyer')
  await page.goto(`${address}/console/campaigns/${id}?tab=codes`)
  await button(page, 'Bulk edit').click()

  const dialog = await opened(page)
  await dialog.getByRole('combobox', { name: 'Action' }).click()
  await page.getByRole('option', { name: action, exact: true }).click()
  await button(dialog, 'Preview').click()

  return dialog
}

async function disableCodes(page) {
  await button(await previewBulkEdit(page, 'Disable'), 'Disable 2 codes').click()
  await page.getByText('Completed', { exact: true }).waitFor()

  assert.equal((await asks(page, 'GET', '/v1/vouchers/FLYER-1002')).active, false)
}

async function deleteCodes(page) {
  const dialog = await previewBulkEdit(page, 'Delete')
  await dialog.getByRole('textbox').fill('2')
  await button(dialog, 'Delete 2 codes').click()

  const [file] = await Promise.all([page.waitForEvent('download'), button(page, 'Download deleted codes').click()])
  const lines = (await readFile(await file.path(), 'utf8')).trim().split('\n')

  assert.deepEqual(lines.toSorted(), ['Code', 'FLYER-1001', 'FLYER-1002'])
  await inspect(page, 'deleted-codes')
}

async function removeReward(page) {
  const club = await asks(page, 'POST', '/v1/loyalties', { name: 'Club', voucher: { loyalty_card: { points: 0 } } })
  const { id: product } = await asks(page, 'GET', '/v1/products/MUG')

  for (const name of ['Free mug', 'Gift box']) {
    const reward = await asks(page, 'POST', '/v1/rewards', {
      name,
      type: 'MATERIAL',
      parameters: { product: { id: product } },
    })
    await asks(page, 'POST', `/v1/loyalties/${club.id}/rewards`, [
      { reward: reward.id, parameters: { loyalty: { points: 100 } } },
    ])
  }

  await page.goto(`${address}/console/campaigns/${club.id}?tab=settings`)
  await button(page, 'Remove reward: Gift box').waitFor()
  await inspect(page, 'rewards')

  await button(page, 'Remove reward: Free mug').click()
  await button(await opened(page), 'Remove reward').click()
  await page.getByRole('group', { name: 'Free mug', includeHidden: true }).waitFor({ state: 'detached' })

  assert.equal((await asks(page, 'GET', `/v1/loyalties/${club.id}/rewards`)).data.length, 1)
}

await test(async () => {
  const admin = await owner()
  const marketer = await join(admin, 'marketer')

  await importCodes(marketer)
  await importCatalog(marketer)
  await disableCodes(marketer)

  await deleteCodes(admin)
  await removeReward(admin)
})
