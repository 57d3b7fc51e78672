// A cashier's day beyond selling: returns, exchanges, card sales and loyalty cards, also when responses are lost.
import assert from 'node:assert/strict'
import { address, asks, eventually, listsCurrent, owner, provoked, scan, teamMember, test } from './browser.mjs'
import { inspect } from './team.mjs'
import { registerClockRate } from './clock.mjs'

const phone = { width: 360, height: 640 }

const button = (page, name) => page.getByRole('button', { name })
const heading = (page, name) => page.getByRole('heading', { name, exact: true })
const bill = (page, text) => page.locator('#to-pay', { hasText: text })
const balanceOf = async (admin, code) => (await asks(admin, 'GET', `/v1/vouchers/${code}`)).gift.balance

async function openStore(admin) {
  const post = (path, body) => asks(admin, 'POST', path, body)
  const { page: till, id } = await teamMember(admin, 'till', { clockRate: registerClockRate })

  await asks(admin, 'PUT', '/v1/project', { card_sales_a_day: 5000 })
  await post('/v1/branches', { source_id: 'north', name: 'North' })
  await post('/v1/tills', { source_id: 'one', name: 'Entrance', branch_id: 'north', member_ids: [id] })

  for (const [name, price] of Object.entries({ Jacket: 6000, Coat: 8000, Shirt: 2000 })) {
    await post('/v1/products', { source_id: name.toUpperCase(), name, price })
  }

  await post('/v1/vouchers/TEN-PERCENT', {
    discount: { type: 'PERCENT', percent_off: 10 },
    redemption: { quantity: null },
  })
  await post('/v1/vouchers/CARD-1800', { type: 'GIFT_VOUCHER', gift: { amount: 1800 } })
  await post('/v1/campaigns', { name: 'Cards', voucher: { type: 'GIFT_VOUCHER', gift: { amount: 0 } } })
  await post('/v1/products', {
    source_id: 'present',
    gift_card: { campaign: 'Cards', min_amount: 500, max_amount: 9000 },
  })
  await post('/v1/campaigns/Cards/vouchers/PLASTIC-1', {})

  await till.goto(`${address}/till`)
  await button(till, 'Continue without a scanner').click()
  await heading(till, 'Scan a code').waitFor()

  return till
}

/** Rings up a sale, and returns its number. */
async function sell(till, scans, due) {
  for (const text of scans) await scan(till, text)
  await button(till, new RegExp(`and collect US\\$${due}$`))
    .and(till.locator(':enabled'))
    .click()

  return till.locator('.sale-number dd').innerText()
}

/** Presses a button whose write reaches the server without a response. The register must insist on it, across a scan and a reload. */
async function pressAndLoseResponse(till, name, path) {
  const press = button(till, name)
  await press.waitFor()
  await till.route(path, (route) => route.fetch().then(() => route.abort()))
  await press.click()

  const warning = till.getByText('It won’t happen twice')
  await warning.waitFor()
  await scan(till, 'SHIRT')
  await till.reload()
  await warning.waitFor()

  await till.unrouteAll({ behavior: 'wait' })
  await till.evaluate(() => dispatchEvent(new Event('online')))
}

async function returnsFromAFoundSale(till, admin) {
  const number = await sell(till, ['JACKET', 'SHIRT', 'TEN-PERCENT', 'CARD-1800'], '54.00')
  await till.setViewportSize(phone)

  await scan(till, number)
  await button(till, 'Return 1 × Shirt').click()
  await button(till, 'Record return and refund US$13.50').waitFor()
  await inspect(till, 'found-sale')
  await pressAndLoseResponse(till, 'Record return and refund US$13.50', '**/returns')

  await bill(till, 'RefundUS$13.50').waitFor()
  const toCard = await till.getByText('US$4.50 refunded to card').boundingBox()
  assert.ok(toCard.y + toCard.height < phone.height, 'the refund to the card is below the fold')
  assert.equal(await balanceOf(admin, 'CARD-1800'), 450)
  await inspect(till, 'recorded-return')

  await till.setViewportSize({ width: 1440, height: 900 })
  await scan(till, number)
  await till.locator('.past-sale', { hasText: 'PaidUS$54.00RefundedUS$13.50' }).waitFor()
  await button(till, 'Next sale').click()
}

/** The shop's own order is no sale of this cashier. Support returns an item of it while the register shows it. */
async function exchangesFromAnyOrder(till, admin) {
  const items = [
    { product_id: 'JACKET', price: 6000 },
    { product_id: 'SHIRT', price: 2000, metadata: { print: 'Ann' } },
    { product_id: 'SHIRT', price: 1000 },
  ]
  const { id } = await asks(admin, 'POST', '/v1/orders', { source_id: 'WEB-1', status: 'PAID', items })

  const choose = async () => {
    await button(till, 'Return 1 × Jacket').click()
    await till.getByLabel('Exchange for the cart').check()
  }

  await scan(till, 'COAT')
  await scan(till, id.slice('ord_'.length).toUpperCase())
  await choose()
  await button(till, 'Exchange and collect US$20.00').waitFor()

  await asks(admin, 'POST', '/v1/orders/WEB-1/returns', { items: [{ line: 2 }] })
  await button(till, 'Exchange and collect US$20.00').click()
  await till.getByText('This sale has changed').waitFor()
  provoked(409)

  await button(till, 'Show the sale again').click()
  await choose()
  await pressAndLoseResponse(till, 'Exchange and collect US$20.00', '**/changes')
  await heading(till, 'Exchange recorded').waitFor()
  await bill(till, 'Amount dueUS$20.00').waitFor()

  const order = await asks(admin, 'GET', '/v1/orders/WEB-1')
  assert.deepEqual([order.amount, order.items.length, order.items[0].metadata], [10000, 2, { print: 'Ann' }])
  await button(till, 'Next sale').click()
}

async function undoStatesItsRefund(till, admin) {
  const number = await sell(till, ['SHIRT', 'TEN-PERCENT'], '18.00')

  await button(till, /^Undo/).click()
  await bill(till, 'RefundUS$18.00').waitFor()
  await button(till, 'Next sale').click()

  await scan(till, number)
  await heading(till, 'Sale reversed').waitFor()
  await button(till, 'Next sale').click()

  await listsCurrent(admin)
  await admin.goto(`${address}/console/orders`)
  await admin.getByRole('row', { name: new RegExp(`${number}.*Reversed`) }).waitFor()
}

async function recordsOneOrderAfterAnOutage(till, admin) {
  const countOrders = () => listsCurrent(admin).then(async () => (await asks(admin, 'GET', '/v1/orders')).total)
  const before = await countOrders()

  for (const text of ['SHIRT', 'TEN-PERCENT']) await scan(till, text)
  await button(till, 'Redeem and collect US$18.00').waitFor()

  await till.context().setOffline(true)
  await till.getByText('No connection').first().waitFor()
  await button(till, 'Redeem and collect US$18.00').click()
  await button(till, 'Sell without the code').click()
  await till.context().setOffline(false)

  await sell(till, [], '20.00')
  assert.equal(await till.evaluate(() => localStorage.getItem('scrip-till-acts')), '[]')
  assert.equal(await countOrders(), before + 1)
  await button(till, 'Next sale').click()
}

async function loyaltyCardNamesTheCustomer(till, admin) {
  const club = { name: 'Club', type: 'AUTO_UPDATE', voucher: { type: 'LOYALTY_CARD', loyalty_card: { points: 0 } } }
  await asks(admin, 'POST', '/v1/loyalties', club)
  await asks(admin, 'POST', '/v1/loyalties/Club/earning-rules', [
    { event: 'order.paid', loyalty: { type: 'FIXED', points: 50 } },
  ])
  const { code } = await asks(admin, 'POST', '/v1/loyalties/Club/members', { customer: { source_id: 'mia' } })

  await scan(till, code)
  await button(till, 'Continue with this customer').waitFor()
  await sell(till, ['SHIRT'], '20.00')

  await eventually(
    'the points',
    async () => (await asks(admin, 'GET', `/v1/vouchers/${code}`)).loyalty_card.balance === 50,
  )
  await button(till, 'Next sale').click()
}

async function askForTopUp(till, amount) {
  await scan(till, 'PLASTIC-1')
  await button(till, 'Top up this card').click()
  await till.getByLabel('Top-up amount').fill(amount)
}

async function loadsCards(till, admin) {
  await scan(till, 'PLASTIC-1')
  await till.getByLabel('Gift card amount').fill('25')
  await pressAndLoseResponse(till, 'Activate US$25.00', '**/activation')
  await heading(till, 'Activated').waitFor()

  await askForTopUp(till, '20')
  await inspect(till, 'top-up')
  await pressAndLoseResponse(till, 'Top up US$20.00', '**/top-ups')
  await till.getByText('New balance: US$45.00').waitFor()

  await askForTopUp(till, '6')
  await button(till, 'Top up US$6.00').click()
  await till.getByText('This exceeds the daily limit').waitFor()

  await askForTopUp(till, '5')
  await asks(admin, 'PUT', '/v1/tills/one', { active: false })
  await button(till, 'Top up US$5.00').click()
  await till.getByText('This register is closed: Entrance').waitFor()
  assert.equal(await balanceOf(admin, 'PLASTIC-1'), 4500)
}

async function closesTheDay(till) {
  await till.locator('.top summary').click()
  await button(till, 'Today at this register').click()
  await till.locator('dialog', { hasText: /Gift card sales \(2\)US\$45\.00Cash refundsUS\$13\.50/ }).waitFor()
}

await test(async () => {
  const admin = await owner()
  const till = await openStore(admin)

  await returnsFromAFoundSale(till, admin)
  await exchangesFromAnyOrder(till, admin)
  await undoStatesItsRefund(till, admin)
  await recordsOneOrderAfterAnOutage(till, admin)
  await loyaltyCardNamesTheCustomer(till, admin)
  await loadsCards(till, admin)
  await closesTheDay(till)
})
