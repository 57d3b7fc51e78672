// Support's work on orders.
import assert from 'node:assert/strict'
import { readFile } from 'node:fs/promises'
import { address, asks, eventually, listsCurrent, opened, owner, provoked, test } from './browser.mjs'
import { button, inspect, join, send } from './team.mjs'

const items = [
  { product_id: 'sock', price: 1000, quantity: 2 },
  { product_id: 'boot', price: 5000 },
]
const code = [{ object: 'voucher', id: 'TEN-PERCENT' }]

const payOut = (scope, amount) => scope.getByText(`Refund US$${amount} through your payment provider.`)
const record = (admin, number, fields) =>
  asks(admin, 'POST', '/v1/orders', { source_id: number, status: 'PAID', items, ...fields })

async function openDialog(page, number, name) {
  if (number) await page.goto(`${address}/console/orders/${number}`)
  await button(page, name).click()

  return opened(page)
}

async function previewEdit(dialog, item, quantity) {
  await dialog.getByLabel(`Quantity kept: ${item}`).fill(quantity)
  await dialog.getByLabel('Reason').fill('Asked by phone')
  await button(dialog, 'Preview total').click()
}

async function editOfAChangedOrder(support, admin) {
  await record(admin, 'STALE')
  const stale = await openDialog(support, 'STALE', 'Edit order')

  await asks(admin, 'POST', '/v1/orders/STALE/returns', { items: [{ line: 1 }] })
  await previewEdit(stale, 'sock', '1')
  await button(stale, 'Show current order').click()
  provoked(409)
  await stale.waitFor({ state: 'detached' })

  const current = await openDialog(support, '', 'Edit order')
  await previewEdit(current, 'sock', '1')
  await current.getByText('Refund US$10.00 to the customer.').waitFor()
}

async function editThatLeavesShipping(support, admin) {
  await record(admin, 'SHIPPED', { amount: 6500, items: [{ product_id: 'jacket', price: 6000 }] })

  const dialog = await openDialog(support, 'SHIPPED', 'Edit order')
  await previewEdit(dialog, 'jacket', '0')
  await dialog.getByText('Refund US$60.00 to the customer.').waitFor()
  await button(dialog, 'Edit order').click()

  await support.locator('.sums', { hasText: 'AmountUS$5.00TotalUS$5.00' }).waitFor()
  assert.equal((await asks(admin, 'GET', '/v1/orders/SHIPPED')).items, undefined)
}

async function returnBoot(dialog) {
  await dialog.getByLabel('Quantity to return: boot').fill('1')
  await dialog.getByLabel('Reason').fill('Too large')
  await button(dialog, 'Preview refund').click()
  await button(dialog, 'Record return').click()
  await payOut(dialog, '45.00').waitFor()
}

async function returnOfAnUnpaidOrder(support, admin) {
  await asks(admin, 'POST', '/v1/redemptions', { redeemables: code, order: { source_id: 'UNPAID', items } })

  const dialog = await openDialog(support, 'UNPAID', 'Return items')
  await dialog.getByLabel('The customer has paid for this order').and(dialog.locator(':invalid')).check()
  await returnBoot(dialog)
}

async function refundsInAStore(support, admin) {
  await asks(admin, 'POST', '/v1/branches', { source_id: 'north', name: 'North' })
  await send(
    admin,
    'POST /v1/redemptions',
    { redeemables: code, order: { source_id: 'STORE', status: 'PAID', items } },
    { 'X-Scrip-Branch': 'north' },
  )

  await returnBoot(await openDialog(support, 'STORE', 'Return items'))

  const goodwill = await openDialog(support, 'STORE', 'Goodwill refund')
  await goodwill.getByLabel('Amount').fill('3')
  await goodwill.getByLabel('Reason').fill('A hole')
  await button(goodwill, 'Record refund').click()
  await payOut(goodwill, '3.00').waitFor()
  await support.locator('.sums', { hasText: 'Discounts−US$2.00Goodwill refunds−US$3.00TotalUS$15.00' }).waitFor()
  await inspect(support, 'goodwill')

  // The response to the cancellation is lost, and its retry still states the refund.
  const cancellation = await openDialog(support, 'STORE', 'Cancel order')
  await support.route('**/cancellation', (route) => route.fetch().then(() => route.abort()), { times: 1 })
  await button(cancellation, 'Cancel order').click()
  await cancellation.getByRole('alert').waitFor()
  await button(cancellation, 'Cancel order').click()
  await payOut(cancellation, '15.00').waitFor()
  await support.locator('.sums', { hasText: 'PaidUS$63.00RefundedUS$63.00' }).waitFor()
  await inspect(support, 'canceled')

  await admin.goto(`${address}/console/branches`)
  await admin
    .getByRole('row', { name: /^North/ })
    .locator('[data-l="Cash refunds"]', { hasText: 'US$63.00' })
    .waitFor()
  await inspect(admin, 'cash-refunds')

  const [file] = await Promise.all([admin.waitForEvent('download'), button(admin, 'Export day').click()])
  assert.match(
    await readFile(await file.path(), 'utf8'),
    /Day,Store,Register,.*,Cash refunds\r\n.*,North,No register,.*,63\.00\r\n/,
  )
}

async function findsOrdersByEmail(support, admin) {
  const sale = { redeemables: [], options: { automatic_promotions: true }, customer: { email: 'ann@customer.example' } }
  await asks(admin, 'POST', '/v1/redemptions', { ...sale, order: { source_id: 'PLAIN', status: 'PAID', items } })
  await listsCurrent(admin)

  await support.goto(`${address}/console/orders?q=ann@customer.example`)
  await support.locator('main a.row').first().waitFor()
  assert.deepEqual(await support.locator('main a.row').allInnerTexts(), ['PLAIN'])

  await support.getByRole('link', { name: 'PLAIN' }).click()
  await support.locator('section', { hasText: 'Codes and cards' }).locator('p.dim').waitFor()
  assert.equal(await support.getByText('No code', { exact: true }).count(), 0)
}

async function showsADebt(admin) {
  const club = { name: 'Club', type: 'AUTO_UPDATE', voucher: { type: 'LOYALTY_CARD', loyalty_card: { points: 0 } } }
  await asks(admin, 'POST', '/v1/loyalties', club)
  await asks(admin, 'POST', '/v1/loyalties/Club/earning-rules', [
    { event: 'order.paid', loyalty: { type: 'FIXED', points: 50 } },
  ])

  const voucher = { type: 'DISCOUNT_VOUCHER', discount: { type: 'AMOUNT', amount_off: 500 } }
  const { id } = await asks(admin, 'POST', '/v1/campaigns', { name: 'Tea', type: 'AUTO_UPDATE', voucher })
  const reward = await asks(admin, 'POST', '/v1/rewards', { name: 'Tea', parameters: { campaign: { id } } })
  await asks(admin, 'POST', '/v1/loyalties/Club/rewards', [
    { reward: reward.id, parameters: { loyalty: { points: 50 } } },
  ])

  const customer = { source_id: 'mia' }
  const card = await asks(admin, 'POST', '/v1/loyalties/Club/members', { customer })
  const has = (field) =>
    eventually(field, async () => (await asks(admin, 'GET', `/v1/vouchers/${card.code}`)).loyalty_card[field] === 50)

  await record(admin, 'EARNS', { customer })
  await has('balance')
  await asks(admin, 'POST', `/v1/loyalties/members/${card.code}/redemption`, { reward: { id: reward.id } })
  await asks(admin, 'POST', '/v1/orders/EARNS/cancellation', {})
  await has('debt')
  await asks(admin, 'POST', `/v1/loyalties/members/${card.code}/balance`, { points: 30, reason: 'By hand' })
  await listsCurrent(admin)

  await admin.goto(`${address}/console/codes/${card.id}`)
  await admin.locator('.left').getByText('20 points owed').waitFor()
  await admin.getByText('Repays 30 points owed.').waitFor()
  await inspect(admin, 'debt')
  await admin.getByRole('tab', { name: 'Transactions' }).click()
  await admin.getByRole('row', { name: /Repays 30 points owed/ }).waitFor()
}

async function auditedRefunds(admin) {
  await admin.goto(`${address}/console/audit?event=order`)

  for (const entry of [
    /Order edited: SHIPPED.*Asked by phone.*refund US\$60\.00/,
    /Order items returned: STORE.*Too large.*refund US\$45\.00/,
    /Order goodwill refunded: STORE.*A hole.*refund US\$3\.00/,
    /Order canceled: STORE.*refund US\$15\.00/,
  ]) {
    await admin.getByRole('row').filter({ hasText: entry }).waitFor()
  }

  await inspect(admin, 'audited-refunds')
}

await test(async () => {
  const admin = await owner()
  const support = await join(admin, 'support')

  await asks(admin, 'PUT', '/v1/project', { goodwill_a_day: 1000 })
  await asks(admin, 'POST', '/v1/vouchers/TEN-PERCENT', {
    discount: { type: 'PERCENT', percent_off: 10 },
    redemption: { quantity: null },
  })

  await editOfAChangedOrder(support, admin)
  await editThatLeavesShipping(support, admin)
  await returnOfAnUnpaidOrder(support, admin)
  await refundsInAStore(support, admin)
  await findsOrdersByEmail(support, admin)
  await showsADebt(admin)
  await auditedRefunds(admin)
})
