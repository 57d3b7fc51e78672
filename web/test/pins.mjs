// Cards with a PIN: made in the console for a printer, typed and scanned at the till, freed by staff.
import { readFile } from 'node:fs/promises'
import { address, asks, examine, expect, opened, owner, scan, test } from './browser.mjs'

await test(async () => {
  const olga = await owner()
  const campaign = await asks(olga, 'POST', '/v1/campaigns', { name: 'Plastic', voucher: { type: 'GIFT_VOUCHER', gift: { amount: 5000 } } })
  await olga.goto(`${address}/console/campaigns/${campaign.id}?tab=codes`)
  await olga.getByRole('button', { name: 'Add codes' }).click()
  await opened(olga)
  await olga.getByRole('dialog').getByRole('textbox').fill('2')
  await olga.getByLabel('Generate a PIN for each code').check()
  await olga.getByRole('dialog').locator('button[type=submit]').click()
  const saved = olga.waitForEvent('download')
  await olga.getByRole('button', { name: 'Download PINs' }).click()
  const rows = (await readFile(await (await saved).path(), 'utf8')).trim().split(/\r?\n/)
  expect('the list has two cards', rows.length === 3)
  const [code, pin] = rows[1].split(',').map((cell) => cell.replace(/^'/, ''))

  const type = async () => {
    await olga.getByLabel('Product, code or customer').fill(code)
    await olga.getByRole('button', { name: 'Look up' }).click()
  }
  const give = async (typed, answer) => {
    await olga.getByLabel('PIN').fill(typed)
    await Promise.all([olga.waitForResponse('**/v1/validations'), olga.getByRole('button', { name: 'Verify PIN' }).click()])
    await olga.getByText(answer).waitFor()
  }
  await olga.goto(`${address}/till/`)
  await olga.getByRole('button', { name: 'Continue without a scanner' }).click()
  await type()
  await olga.getByText('PIN required').waitFor()
  expect('the till shows what is on a card without its PIN', !(await olga.locator('body').innerText()).includes('50.00'))
  await examine(olga, 'the till asks for a PIN')
  await give('0001', 'Incorrect PIN')
  await give(pin, 'Enter the sale total first.')
  await olga.getByLabel('Sale total').fill('10')
  await olga.evaluate(() => {
    const set = Storage.prototype.setItem
    window.written = ''
    Storage.prototype.setItem = function (name, value) {
      window.written += value
      set.call(this, name, value)
    }
  })
  await olga.getByRole('button', { name: /^Redeem/ }).click()
  await olga.getByRole('heading', { name: 'Redeemed' }).waitFor()
  const written = await olga.evaluate(() => window.written)
  expect('the till has written the PIN down', written.includes(code) && !written.includes('"pin"'))

  for (const wrong of ['0001', '0002', '0003']) await asks(olga, 'POST', '/v1/validations', { redeemables: [{ object: 'voucher', id: code, pin: wrong }] })
  await type()
  await olga.getByText('The PIN is temporarily locked').waitFor()
  await scan(olga, code)
  await olga.getByText('Enter the sale total first.').waitFor()

  await olga.goto(`${address}/console/codes/${code}`)
  await olga.getByText('The PIN is locked until').waitFor()
  await examine(olga, 'a card that waits')
  const press = async (name) => {
    await olga.getByRole('button', { name }).click()
    await olga.getByRole('dialog').getByRole('button', { name }).click()
    await olga.getByRole('dialog').waitFor({ state: 'detached' })
  }
  await press('Unlock PIN')
  await olga.getByText('The PIN is locked until').waitFor({ state: 'detached' })
  await press('Generate PIN')
  const [drawn] = (await olga.getByText('It won’t be shown again').innerText()).match(/\d{6}/)
  const tried = await asks(olga, 'POST', '/v1/validations', { redeemables: [{ object: 'voucher', id: code, pin: drawn }], order: { amount: 100 } })
  expect('the PIN that is shown does not open the card', tried.valid)
})
