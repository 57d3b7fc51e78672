// Staff refund paid orders, with and without redemptions, and see the cash that they must pay out.
import assert from 'node:assert/strict'
import { address, asks, examine, opened, owner, test } from './browser.mjs'

const items = [
  { product_id: 'jacket', price: 6000 },
  { product_id: 'shirt', price: 2000, quantity: 2 },
]

const button = (scope, name) => scope.getByRole('button', { name, exact: true })
const payOut = (scope, amount) => scope.getByText(`Refund US$${amount} through your payment provider.`)
const sums = (page, paid, refunded) => page.locator('.sums', { hasText: `PaidUS$${paid}RefundedUS$${refunded}` })

async function sell(page, number, codes) {
  const redeemables = codes.map((id) => ({ object: 'voucher', id }))
  const sale = await asks(page, 'POST', '/v1/redemptions', { redeemables, order: { source_id: number, items } })
  await asks(page, 'PUT', `/v1/orders/${number}`, { status: 'PAID' })

  return sale
}

async function returnItem(page, item, refund) {
  await button(page, 'Return items').click()

  const dialog = await opened(page)
  await dialog.getByLabel(`Quantity to return: ${item}`).fill('1')
  await dialog.getByLabel('Reason').fill('Too large')
  await button(dialog, 'Preview refund').click()
  await button(dialog, 'Record return').click()
  await payOut(dialog, refund).waitFor()
  await button(dialog, 'Close').last().click()
}

async function rollBack(page) {
  await button(page, 'Roll back').click()

  const dialog = await opened(page)
  await dialog.getByLabel('Reason').fill('Entered by mistake')
  await button(dialog, 'Roll back').click()
  await dialog.waitFor({ state: 'detached' })
}

async function unpaidOrder(page) {
  await asks(page, 'POST', '/v1/orders', { source_id: 'UNPAID', items })
  await page.goto(`${address}/console/orders/UNPAID`)
  await page.getByRole('row', { name: /^jacket/ }).waitFor()

  assert.equal(await page.getByRole('heading', { name: 'Payment' }).count(), 0)
  assert.equal(await page.getByRole('button', { name: /Return items|Edit order/ }).count(), 0)
}

async function orderWithoutRedemptions(page) {
  await asks(page, 'POST', '/v1/orders', { source_id: 'WRITTEN', status: 'PAID', items })
  await page.goto(`${address}/console/orders/WRITTEN`)
  await sums(page, '100.00', '0.00').waitFor()

  await returnItem(page, 'shirt', '20.00')
  await sums(page, '100.00', '20.00').waitFor()
  await examine(page, 'a partly refunded order')

  await button(page, 'Edit order').click()
  const dialog = await opened(page)
  await dialog
    .getByRole('row', { name: /^shirt/ })
    .getByRole('textbox')
    .fill('0')
  await dialog.getByLabel('Reason').fill('Too small')
  await button(dialog, 'Preview total').click()
  await button(dialog, 'Edit order').click()
  await dialog.getByText('Order updated.').waitFor()
  await button(dialog, 'Close').last().click()
  await sums(page, '100.00', '40.00').waitFor()

  await returnItem(page, 'jacket', '60.00')
  await sums(page, '100.00', '100.00').waitFor()
  assert.equal(await button(page, 'Return items').count(), 0)
}

async function onlyCodeRolledBack(page) {
  const sale = await sell(page, 'ONE-CODE', ['TEN-PERCENT'])
  await page.goto(`${address}/console/redemptions/${sale.redemptions[0].id}`)
  await rollBack(page)
  assert.equal(await page.getByText('through your payment provider').count(), 0)

  await page.goto(`${address}/console/orders/ONE-CODE`)
  await returnItem(page, 'jacket', '54.00')
  await sums(page, '90.00', '54.00').waitFor()
}

async function parentRolledBack(page) {
  await asks(page, 'POST', '/v1/vouchers/CARD', { type: 'GIFT_VOUCHER', gift: { amount: 1500 } })
  const sale = await sell(page, 'TWO-CODES', ['TEN-PERCENT', 'CARD'])

  await page.goto(`${address}/console/redemptions/${sale.parent_redemption.id}`)
  await rollBack(page)
  await payOut(page, '75.00').waitFor()
  await examine(page, 'the refund of a rollback')

  await page.goto(`${address}/console/orders/TWO-CODES`)
  await sums(page, '75.00', '75.00').waitFor()
  assert.equal(await page.getByRole('button', { name: /Return items|Edit order/ }).count(), 0)
}

async function canceledCardSale(page) {
  const card = { type: 'GIFT_VOUCHER', gift: { amount: 0 } }
  const product = { source_id: 'present', gift_card: { campaign: 'Cards', min_amount: 1000, max_amount: 9000 } }
  const order = { source_id: 'PRESENT', status: 'PAID', items: [{ product_id: 'present', price: 4000 }] }

  await asks(page, 'POST', '/v1/campaigns', { name: 'Cards', voucher: card })
  await asks(page, 'POST', '/v1/products', product)
  await asks(page, 'POST', '/v1/orders', order)

  await page.goto(`${address}/console/orders/PRESENT`)
  await button(page, 'Cancel order').click()
  await button(await opened(page), 'Cancel order').click()
  await payOut(page, '40.00').waitFor()
  await examine(page, 'the refund of a cancellation')
}

await test(async () => {
  const page = await owner()
  const code = { discount: { type: 'PERCENT', percent_off: 10 }, redemption: { quantity: null } }
  await asks(page, 'POST', '/v1/vouchers/TEN-PERCENT', code)

  await unpaidOrder(page)
  await orderWithoutRedemptions(page)
  await onlyCodeRolledBack(page)
  await parentRolledBack(page)
  await canceledCardSale(page)
})
