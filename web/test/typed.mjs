// Typed input is either applied or reported as not applied.
import { address, asks, expect, owner, settler, test } from './browser.mjs'

/** A name that is typed, and not chosen from the list. */
async function names(olga) {
  const settled = settler(olga)
  await olga.goto(`${address}/console/gift-cards?tab=report`)
  await olga.getByRole('combobox', { name: 'Campaign' }).fill('gift-cards ')
  await olga.getByRole('option', { name: 'gift-cards' }).waitFor()
  await settled()
  const [file] = await Promise.all([olga.waitForEvent('download'), olga.getByRole('button', { name: 'Export by card' }).first().click()])
  expect(`the file is of all campaigns: ${file.suggestedFilename()}`, /-gift-cards-\d/.test(file.suggestedFilename()))

  await olga.goto(`${address}/console/try`)
  await olga.getByRole('button', { name: 'Add product or amount' }).click()
  await olga.getByRole('combobox', { name: 'Product or collection' }).fill('rain jacket')
  await olga.getByRole('option', { name: 'Rain jacket' }).waitFor()
  await olga.keyboard.press('Tab')
  await olga.keyboard.type('99\n')
  await olga.getByRole('listitem').filter({ hasText: /^Rain jacket.*\D99\.00/ }).waitFor()

  await olga.goto(`${address}/console/settings`)
  const [zone, save] = [olga.getByRole('combobox', { name: 'Time zone' }), olga.getByRole('button', { name: 'Save', exact: true })]
  await olga.getByRole('textbox').first().fill('Spokes')
  await zone.fill('Atlantis')
  await save.click()
  await olga.getByText('“Atlantis” wasn’t selected').waitFor()
  await settled()
  expect('half of the form is saved', (await asks(olga, 'GET', '/v1/project')).display_name !== 'Spokes')
  await zone.fill('new york')
  await save.click()
  await olga.getByText('Settings saved.').waitFor()
  expect('a zone is not found as it is said', (await asks(olga, 'GET', '/v1/project')).time_zone === 'America/New_York')
}

/** A change that is not checked yet. */
async function leaving(olga) {
  const { id } = await asks(olga, 'POST', '/v1/campaigns', { name: 'Bells', voucher: { type: 'DISCOUNT_VOUCHER', discount: { type: 'PERCENT', percent_off: 5 } } })
  await olga.goto(`${address}/console/campaigns/${id}?tab=settings`)
  const field = olga.getByRole('textbox').first()
  await field.click() // a browser asks only who has touched the page
  await field.fill('Ring twice')
  const [asked] = await Promise.all([olga.waitForEvent('dialog'), olga.evaluate(() => void setTimeout(() => location.reload()))])
  await asked.dismiss()
  expect('a reload takes what was typed', (await field.inputValue()) === 'Ring twice')
  await olga.getByRole('link', { name: 'Home' }).first().click()
  await olga.getByRole('dialog', { name: 'Unsaved changes' }).waitFor()
}

await test(async () => {
  const olga = await owner()
  await names(olga)
  await leaving(olga)
})
