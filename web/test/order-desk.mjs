// Support's work on orders, and one table of who may do it.
import assert from 'node:assert/strict'
import { readFile } from 'node:fs/promises'
import {
  address,
  asks,
  eventually,
  examine,
  listsCurrent,
  opened,
  owner,
  provoked,
  scan,
  teamMember,
  test,
} from './browser.mjs'

const items = [
  { product_id: 'sock', price: 1000, quantity: 2 },
  { product_id: 'boot', price: 5000 },
]
const code = [{ object: 'voucher', id: 'TEN-PERCENT' }]

const button = (scope, name) => scope.getByRole('button', { name, exact: true })
const payOut = (scope, amount) => scope.getByText(`Refund US$${amount} through your payment provider.`)
const record = (admin, number, fields) =>
  asks(admin, 'POST', '/v1/orders', { source_id: number, status: 'PAID', items, ...fields })

/** Sends a request as the person of a page, and returns the response whatever its status. */
const send = (page, path, data, headers) =>
  page.request.post(`${address}${path}`, { data, headers: { 'X-Scrip-Console': '1', ...headers } })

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
    '/v1/redemptions',
    { redeemables: code, order: { source_id: 'STORE', status: 'PAID', items } },
    { 'X-Scrip-Branch': 'north' },
  )

  await returnBoot(await openDialog(support, 'STORE', 'Return items'))

  const goodwill = await openDialog(support, 'STORE', 'Goodwill refund')
  await goodwill.getByLabel('Amount').fill('3')
  await goodwill.getByLabel('Reason').fill('A hole')
  await button(goodwill, 'Record refund').click()
  await payOut(goodwill, '3.00').waitFor()
  await examine(support, 'a goodwill refund')

  // The response to the cancellation is lost, and its retry still states the refund.
  const cancellation = await openDialog(support, 'STORE', 'Cancel order')
  await support.route('**/cancellation', (route) => route.fetch().then(() => route.abort()), { times: 1 })
  await button(cancellation, 'Cancel order').click()
  await cancellation.getByRole('alert').waitFor()
  await button(cancellation, 'Cancel order').click()
  await payOut(cancellation, '15.00').waitFor()
  await support.locator('.sums', { hasText: 'PaidUS$63.00RefundedUS$63.00' }).waitFor()

  await admin.goto(`${address}/console/branches`)
  await admin
    .getByRole('row', { name: /^North/ })
    .locator('[data-l="Cash refunds"]', { hasText: 'US$63.00' })
    .waitFor()
  await examine(admin, 'the cash refunds of a day')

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
  await admin.getByRole('tab', { name: 'Transactions' }).click()
  await admin.getByRole('row', { name: /Repays 30 points owed/ }).waitFor()
}

/** Each duty has its roles, the words of their descriptions, its buttons in the console and at the register, and its request. */
const duties = [
  {
    roles: ['support', 'till'],
    words: 'record returns',
    desk: 'Return items',
    register: 'Return 1 × sock',
    path: 'returns',
    body: { items: [{ line: 0 }] },
  },
  {
    roles: ['support', 'till'],
    words: /edit and cancel orders|exchanges/,
    desk: 'Edit order',
    path: 'changes',
    body: { returned_items: [{ line: 1 }] },
  },
  {
    roles: ['support'],
    words: 'goodwill refunds',
    desk: 'Goodwill refund',
    path: 'returns',
    body: { amount: 100, reason: 'Late' },
  },
  { roles: ['support'], words: 'cancel orders', desk: 'Cancel order', path: 'cancellation', body: {} },
  {
    roles: ['till'],
    words: 'top up gift cards',
    register: 'Top up this card',
    card: 'top-ups',
    body: { amount: 500, source_id: 'receipt-1' },
  },
]

/** Returns the names of the buttons that a role gets for an order and a gift card. */
async function buttonsOf(page, role, order) {
  const names = () => page.getByRole('button').evaluateAll((all) => all.map((one) => one.ariaLabel ?? one.innerText))

  // A button can appear after the figures, with another response.
  const awaitButtons = async (isOnPage) => {
    for (const duty of duties.filter((one) => one.roles.includes(role) && isOnPage(one))) {
      const name = role === 'till' ? duty.register : duty.desk
      if (name) await button(page, name).first().waitFor()
    }
  }

  if (role !== 'till') {
    await page.goto(`${address}/console/orders/${order.id}`)
    await page.locator('.sums').first().waitFor()
    await awaitButtons(() => true)

    return names()
  }

  await page.goto(`${address}/till`)
  await button(page, 'Continue without a scanner').click()
  await page.getByRole('heading', { name: 'Scan a code' }).waitFor()

  await scan(page, order.id.slice('ord_'.length).toUpperCase())
  await page.locator('.past-sale').waitFor()
  await awaitButtons((duty) => !duty.card)
  const ofSale = await names()

  await scan(page, 'IN-USE')
  await page.getByLabel('Sale total').waitFor()
  await awaitButtons((duty) => duty.card)

  return [...ofSale, ...(await names())]
}

async function checkRole(admin, page, role, description) {
  const order = await record(admin, `FOR-${role}`)
  const buttons = await buttonsOf(page, role, order)

  for (const { roles, words, desk, register, path, card, body } of duties) {
    const may = roles.includes(role)
    const name = role === 'till' ? register : desk
    const response = await send(page, card ? `/v1/vouchers/IN-USE/${card}` : `/v1/orders/${order.id}/${path}`, body)

    const found = {
      described: new RegExp(words).test(description),
      offered: name ? buttons.includes(name) : may,
      status: response.status(),
    }
    assert.deepEqual(
      found,
      { described: may, offered: may, status: may ? 200 : 403 },
      `${role}, ${words}: ${JSON.stringify(found)}`,
    )
  }
}

async function rolesAgree(admin, support) {
  await asks(admin, 'POST', '/v1/campaigns', {
    name: 'Cards',
    voucher: { type: 'GIFT_VOUCHER', gift: { amount: 1000 } },
  })
  await asks(admin, 'POST', '/v1/products', {
    source_id: 'present',
    gift_card: { campaign: 'Cards', min_amount: 500, max_amount: 9000 },
  })
  await asks(admin, 'POST', '/v1/campaigns/Cards/vouchers/IN-USE', {})

  const { console: texts } = JSON.parse(await readFile(new URL('../dist/words.json', import.meta.url), 'utf8'))

  for (const role of ['support', 'till', 'marketer', 'finance', 'analyst', 'auditor']) {
    const page = role === 'support' ? support : (await teamMember(admin, role)).page
    await checkRole(admin, page, role, texts.roleMay[role])
    await page.context().close()
  }
}

await test(async () => {
  const admin = await owner()
  const { page: support } = await teamMember(admin, 'support')

  await asks(admin, 'PUT', '/v1/project', { goodwill_a_day: 1000, card_sales_a_day: 1000 })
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
  await rolesAgree(admin, support)
})
