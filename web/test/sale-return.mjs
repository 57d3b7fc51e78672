// A cashier sells at the demo's prices. Support finds the sale by its number and returns an item.
import assert from 'node:assert/strict'
import { address, asks, examine, opened, owner, person, scan, test } from './browser.mjs'

async function join(admin, role) {
  const { token } = await asks(admin, 'POST', '/staff/v1/members', { email: `${role}@shop.example`, name: role, role })
  const page = await person()

  await page.goto(`${address}/console/welcome#${token}`)
  await page.getByLabel('New password').fill('correct horse battery')
  await page.keyboard.press('Enter')
  await page.getByLabel('New password').waitFor({ state: 'detached' })

  return page
}

/** Returns the sale number. */
async function sell(till) {
  await till.getByRole('heading', { name: 'Test your scanner' }).and(till.locator(':focus')).waitFor()
  await scan(till, 'QAZWYM-_1890')
  await till.getByRole('button', { name: 'Start selling' }).click()
  await till.getByRole('heading', { name: 'Scan a code' }).waitFor()

  for (const text of ['2001000000173', 'CAP-M', 'CAP-L']) await scan(till, text)

  const redeem = till.getByRole('button', { name: 'Redeem and collect US$87.00' })
  await redeem.waitFor()
  await examine(till, 'the amount due')
  await redeem.click()

  const number = await till.locator('.sale-number dd').innerText()
  assert.match(number, /^\w{4}(-\w{4}){3}$/)
  await examine(till, 'the sale number')

  return number
}

async function findOrders(page, number) {
  const search = page.getByRole('searchbox', { name: 'Order or sale number' })
  const listed = async (names) => {
    await page.waitForFunction((count) => document.querySelectorAll('main a.row').length === count, names.length)
    assert.deepEqual(await page.locator('main a.row').allInnerTexts(), names)
  }

  const day = (await asks(page, 'GET', '/v1/orders/S-3100')).created_at.slice(0, 10)
  await page.goto(`${address}/console/orders?from=${day}&until=${day}`)
  await search.fill('s-3')
  await listed(['S-3103', 'S-3102', 'S-3101', 'S-3100'])
  await examine(page, 'filtered orders')

  await search.fill(number.toLowerCase().replaceAll('-', ' '))
  await listed([`Sale #${number}`])
  await page.getByRole('link', { name: number }).click()
}

async function returnPump(page) {
  const pump = page.getByRole('row', { name: /^Floor pump.*Pump sale \(.+\): .US\$10\.00.*US\$39\.00/ })
  await pump.waitFor()
  await page.getByRole('row', { name: /^Cycling cap, Size M/ }).waitFor()
  await page.getByRole('heading', { name: 'Promotions' }).waitFor()
  assert.equal(await page.getByText('Codes and cards').count(), 0)
  await examine(page, 'an order with discounts')

  await page.getByRole('button', { name: 'Return items' }).click()
  const dialog = await opened(page)
  await dialog
    .getByRole('row', { name: /^Floor pump.*Pump sale \(.+\): .US\$10\.00/ })
    .getByRole('textbox')
    .fill('1')
  await dialog.getByLabel('Quantity to return: Cycling cap, Size L').fill('1')
  await dialog.getByLabel('Reason').fill('Changed their mind')
  await dialog.getByRole('button', { name: 'Preview refund' }).click()
  await dialog.getByRole('button', { name: 'Record return' }).click()
  await dialog.getByText('Refund US$63.00 through').waitFor()
  await examine(page, 'a return with discounts')

  // A returned line still shows its discount as sold.
  await page.reload()
  await pump.locator('.urgent').waitFor()
}

async function cannotAdjustPoints(page) {
  const { vouchers } = await asks(page, 'GET', '/v1/loyalties/spokes-club/members?limit=1')

  await page.goto(`${address}/console/codes/${vouchers[0].id}`)
  await page.getByRole('tab', { name: 'Transactions' }).waitFor()
  assert.equal(await page.getByRole('button', { name: 'Adjust points' }).count(), 0)
}

await test(async () => {
  const admin = await owner()
  const number = await sell(await join(admin, 'till'))

  const support = await join(admin, 'support')
  await findOrders(support, number)
  await returnPump(support)
  await cannotAdjustPoints(support)
})
