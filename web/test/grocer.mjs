// An owner sets a minimum price. A cashier weighs cheese and credits a deposit, and the owner takes a part back.
import assert from 'node:assert/strict'
import { address, asks, examine, opened, owner, person, scan, test } from './browser.mjs'

const press = (scope, name) => scope.getByRole('button', { name, exact: true }).click()

async function setMinimumPrice(admin) {
  const { id } = await asks(admin, 'POST', '/v1/products', { source_id: 'CHEESE', name: 'Cheese', price: 2400 })
  await asks(admin, 'POST', '/v1/vouchers/HALF', { discount: { type: 'PERCENT', percent_off: 50 } })

  await admin.goto(`${address}/console/products/${id}`)
  await admin.getByRole('button', { name: /^Edit/ }).click()

  const dialog = await opened(admin)
  await dialog.getByLabel('Minimum price').fill('18')
  await examine(admin, 'a minimum price')
  await press(dialog, 'Save')
  await admin.getByText('never below US$18.00').waitFor()
}

async function openRegister(admin) {
  const { token } = await asks(admin, 'POST', '/staff/v1/members', {
    email: 'till@shop.example',
    name: 'Till',
    role: 'till',
  })
  const till = await person()

  await till.goto(`${address}/console/welcome#${token}`)
  await till.getByLabel('New password').fill('correct horse battery')
  await till.keyboard.press('Enter')

  await till.getByRole('heading', { name: 'Test your scanner' }).and(till.locator(':focus')).waitFor()
  await scan(till, 'QAZWYM-_1890')
  await press(till, 'Start selling')
  await till.getByRole('heading', { name: 'Scan a code' }).waitFor()

  return till
}

async function sell(till) {
  await scan(till, 'CHEESE')
  await press(till, '1 × Cheese. Change the quantity')

  const weight = till.getByLabel('Quantity or weight of Cheese')
  await weight.fill('2.5555')
  await press(till, 'Set quantity')
  await till.getByRole('alert').getByText('Enter a count').waitFor()
  await examine(till, 'a weight')
  await weight.fill('2,5')
  await press(till, 'Set quantity')

  await press(till, 'Returned deposit')
  await till.getByLabel('Price for Returned deposit').fill('3.30')
  await press(till, 'Add to cart')
  await till.locator('.total', { hasText: 'US$56.70' }).waitFor()

  await scan(till, 'HALF')
  await till.getByRole('button', { name: /^Redeem and collect US\$41\.70/ }).click()

  const number = await till.locator('.sale-number dd').innerText()
  await examine(till, "a grocer's sale")

  return `ord_${number.toLowerCase().replaceAll('-', '')}`
}

async function returnPart(admin, order) {
  await admin.goto(`${address}/console/orders/${order}`)
  await press(admin, 'Return items')

  const dialog = await opened(admin)
  await dialog.getByLabel('Quantity to return: Cheese').fill('0.35')
  assert.equal(await dialog.getByLabel('Quantity to return: Returned deposit').count(), 0)

  await dialog.getByLabel('Reason').fill('Moldy')
  await press(dialog, 'Preview refund')
  await press(dialog, 'Record return')
  await dialog.getByText('Refund US$6.30 through').waitFor()
  await examine(admin, 'a returned part')
}

await test(async () => {
  const admin = await owner()

  await setMinimumPrice(admin)
  await returnPart(admin, await sell(await openRegister(admin)))
})
