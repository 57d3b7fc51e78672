// Covers store and register setup, store-specific campaigns, the cashier's daily summary and exports.
import { readFile } from 'node:fs/promises'
import { address, asks, examine, expect, go, opened, owner, person, test } from './browser.mjs'

/** Chooses from a list by keys. */
async function choose(box, label, name) {
  const page = box.page()
  await box.getByRole('combobox', { name: label, exact: true }).pressSequentially(name)
  await page.getByRole('option', { name }).waitFor()
  for (const key of ['ArrowDown', 'Enter', 'Tab']) await page.keyboard.press(key)
}

await test(async () => {
  const olga = await owner()
  const fill = async (button, steps) => {
    await olga.getByRole('button', { name: button, exact: true }).press('Enter')
    const box = await opened(olga)
    await steps(box)
    await box.getByRole('button', { name: 'Save' }).press('Enter')
    await box.waitFor({ state: 'detached' })
  }
  await go(olga, 'Stores')
  for (const name of ['Harbour', 'Market']) {
    await fill('New store', async () => {
      await olga.keyboard.type(name)
      await olga.keyboard.press('Tab')
      await olga.keyboard.type(name[0])
    })
  }
  // Two clicks that come before the page has drawn anything make one branch.
  await olga.getByRole('button', { name: 'New store', exact: true }).click()
  const twice = await opened(olga)
  await olga.keyboard.type('Station')
  await twice.getByRole('button', { name: 'Save' }).evaluate((save) => [save.click(), save.click()])
  await twice.waitFor({ state: 'detached' })
  expect('a double click makes two branches', (await asks(olga, 'GET', '/v1/branches')).data.filter(({ name }) => name === 'Station').length === 1)
  // The page predates this member, so the dialog must refetch the team.
  const { token } = await asks(olga, 'POST', '/staff/v1/members', { email: 'kim@shop.example', name: 'Kim', role: 'till' })
  await fill('New register in Harbour', async (box) => {
    await olga.keyboard.type('Door')
    await choose(box, 'Cashiers', 'Kim')
    await examine(olga, 'a new till')
  })
  await olga.getByRole('listitem').filter({ hasText: /Door.*Kim/ }).waitFor()

  const voucher = { type: 'DISCOUNT_VOUCHER', discount: { type: 'AMOUNT', amount_off: 500 }, redemption: { quantity: null } }
  const campaign = await asks(olga, 'POST', '/v1/campaigns', { name: 'Opening', voucher })
  await asks(olga, 'POST', '/v1/campaigns/Opening/vouchers/OPENING', {})
  await olga.goto(`${address}/console/campaigns/${campaign.id}`)
  await fill('Edit Stores', async (box) => {
    await box.getByLabel('Specific stores').press('Space')
    await choose(box, 'Stores', 'Market')
    await box.getByLabel('Budget per store').fill('20')
    await box.getByLabel('Resets').selectOption('day')
    await examine(olga, 'the branches of a campaign')
  })
  const sale = { redeemables: [{ object: 'voucher', id: 'OPENING' }], order: { amount: 4000 } }
  await olga.request.post(`${address}/v1/redemptions`, { headers: { 'X-Scrip-Console': '1', 'X-Scrip-Branch': 'M' }, data: sale })
  await olga.reload()
  await olga.getByText('US$5.00 of US$20.00 per day').waitFor()
  await examine(olga, 'the budgets of branches')
  await fill('Edit Stores', async (box) => {
    await box.getByText('starts tracking from zero when you save').waitFor()
    await box.getByLabel('Resets').selectOption('week')
  })
  await olga.getByText(/US\$0\.00 of US\$20\.00 per week ?Tracked since/).waitFor()

  // The budget of each branch binds the web shop, which can have its own. Home says when one turns customers away.
  const weekly = await asks(olga, 'POST', '/v1/campaigns', { name: 'Weekly', voucher })
  await asks(olga, 'POST', '/v1/campaigns/Weekly/vouchers/WEEKLY', {})
  await olga.goto(`${address}/console/campaigns/${weekly.id}`)
  await fill('Edit Stores', async (box) => {
    await box.getByLabel('Budget per store').fill('20')
    await box.getByRole('radio', { name: 'Same budget of US$20.00' }).waitFor()
    await box.getByRole('button', { name: 'Save' }).click()
    await box.getByText('Select an option or enter an online store budget').waitFor()
    await box.getByLabel('Online store budget').fill('4')
  })
  await olga.getByText('US$0.00 of US$4.00').waitFor()
  await olga.request.post(`${address}/v1/redemptions`, { headers: { 'X-Scrip-Console': '1' }, data: { ...sale, redeemables: [{ object: 'voucher', id: 'WEEKLY' }] } })
  await olga.goto(`${address}/console/home`)
  await olga.getByRole('heading', { name: 'Online store: the budget for Weekly is exhausted' }).waitFor()

  // A branch that is nearly empty is named beside it. The link opens at the budgets.
  await asks(olga, 'PUT', '/v1/campaigns/Weekly', { limits: [{ scope: 'per_branch', discount_amount: 5550 }, { scope: 'per_branch', branch_id: 'brn_none', discount_amount: 400 }] })
  for (const place of [{}, ...Array.from({ length: 10 }, () => ({ 'X-Scrip-Branch': 'M' }))]) await olga.request.post(`${address}/v1/redemptions`, { headers: { 'X-Scrip-Console': '1', ...place }, data: { ...sale, redeemables: [{ object: 'voucher', id: 'WEEKLY' }] } })
  await olga.reload()
  await olga.getByRole('heading', { name: 'Market: the budget for Weekly is running low' }).waitFor()
  await olga.getByRole('listitem').filter({ hasText: 'Online store: the budget for Weekly is exhausted' }).getByRole('link').click()
  await olga.locator('.opens-here:focus').waitFor()
  await olga.getByText('US$4.00 left. A larger redemption was declined').waitFor()
  await olga.getByRole('button', { name: 'Edit Stores' }).click()
  await opened(olga)
  await olga.getByLabel('Budget per store').fill('5')
  await olga.getByText('Market has already spent US$50.00').waitFor()
  await olga.getByLabel('Online store budget').fill('')
  await olga.getByRole('radio', { name: 'Unlimited budget' }).check()
  await olga.getByRole('dialog').getByRole('button', { name: 'Save' }).click()
  await olga.getByRole('dialog').waitFor({ state: 'hidden' })
  const { limits: ofBranches } = await asks(olga, 'GET', '/v1/campaigns/Weekly')
  expect(`the web shop is bound: ${JSON.stringify(ofBranches)}`, ofBranches.length > 0 && ofBranches.every((l) => l.discount_amount === 500 && l.branch_id && l.branch_id !== 'brn_none'))
  await olga.getByRole('button', { name: 'Edit Stores' }).click()
  await olga.getByRole('radio', { name: 'Unlimited budget', checked: true }).waitFor()
  expect('the budget is not where it was entered', (await olga.getByLabel('Budget per store').inputValue()) === '5.00 USD')

  // A till only checks, and is in no list of refusals.
  await asks(olga, 'POST', '/v1/campaigns', { name: 'Half', voucher: { type: 'DISCOUNT_VOUCHER', discount: { type: 'PERCENT', percent_off: 50 } }, limits: [{ scope: 'per_branch', period: 'day', discount_amount: 2000 }] })
  await asks(olga, 'POST', '/v1/campaigns/Half/vouchers/HALF', {})
  await olga.request.post(`${address}/v1/validations`, { headers: { 'X-Scrip-Console': '1', 'X-Scrip-Branch': 'M' }, data: { order: { amount: 9000 }, redeemables: [{ object: 'voucher', id: 'HALF' }] } })
  await olga.goto(`${address}/console/home`)
  await olga.getByRole('heading', { name: 'Half was declined once due to a store budget' }).waitFor()

  const kim = await person({ locale: 'de-DE' })
  await kim.goto(`${address}/console/welcome#${token}`)
  await kim.getByLabel('Neues Passwort').fill('another good password')
  await kim.getByRole('button', { name: 'Passwort festlegen und anmelden' }).click()
  await kim.getByRole('button', { name: /Ohne Scanner/ }).click()
  await kim.getByLabel('Artikel, Code oder Kunde').fill('OPENING')
  await kim.keyboard.press('Enter')
  await kim.getByText('Der Code gilt nur in diesen Filialen: Market').waitFor()
  await examine(kim, 'a code of another branch')
  await asks(olga, 'POST', '/v1/vouchers/HARBOUR-CARD', { type: 'GIFT_VOUCHER', gift: { amount: 5000 } })
  const pay = (amount) => asks(kim, 'POST', '/v1/redemptions', { redeemables: [{ object: 'voucher', id: 'HARBOUR-CARD' }], order: { amount } })
  await pay(1250)
  await asks(kim, 'POST', `/v1/redemptions/${(await pay(300)).redemptions[0].id}/rollback`, {})
  await kim.locator('summary', { hasText: 'Kim' }).press('Enter')
  await kim.getByRole('button', { name: 'Heute an dieser Kasse' }).press('Enter')
  await kim.getByRole('dialog').filter({ hasText: /Harbour, Door.*Mit Geschenkkarten bezahlt15,50.*Auf Geschenkkarten erstattet−3,00.*Geschenkkartenzahlungen nach Stornos12,50/ }).waitFor()
  await examine(kim, 'the day of a till')
  await kim.keyboard.press('Escape')
  await kim.getByRole('dialog').waitFor({ state: 'detached' })

  await go(olga, 'Stores')
  await olga.getByRole('row', { name: /^Harbour, Door.*15\.50.*Refunded to cards US\$3\.00/ }).waitFor()
  await olga.getByRole('row', { name: /^Market.*55\.00/ }).waitFor()
  await examine(olga, 'the sums of a day')
  await pay(100) // while the page is open
  const saved = olga.waitForEvent('download')
  await olga.getByRole('button', { name: 'Export day' }).press('Enter')
  const rows = (await readFile(await (await saved).path(), 'utf8')).trim().split('\r\n').slice(1).map((row) => row.split(','))
  expect(`the file is old, or seems to be of the whole day: ${rows}`, rows.some((row) => row[6] === '16.50') && rows.every((row) => row[14].includes('Only until')))
  await olga.getByRole('row', { name: /^Harbour, Door.*16\.50/ }).waitFor()
  const total = [4, 5, 6].map((column) => Number(rows.reduce((sum, row) => sum + Number(row[column]), 0).toFixed(2)))
  const cells = await olga.getByRole('row', { name: /^Total/ }).getByRole('cell').allInnerTexts()
  expect(`the page says ${cells}, and the file ${total}`, [0, 1, 2].every((i) => Number(cells[i].replace(/[^\d.]/g, '')) === total[i]))
})
