// A cashier records carts without a code or promotion, in a shop that has no offers.
import assert from 'node:assert/strict'
import { address, asks, examine, listsCurrent, owner, person, provoked, scan, test } from './browser.mjs'
import { registerClockRate } from './clock.mjs'

const button = (page, name) => page.getByRole('button', { name })
const heading = (page, name) => page.getByRole('heading', { name })
const isReversed = (order) => Object.values(order.redemptions).every((request) => request.rollback_id)

async function ordersOf(admin) {
  await listsCurrent(admin)

  return (await asks(admin, 'GET', '/v1/orders')).orders
}

async function openRegister(admin) {
  await asks(admin, 'POST', '/v1/products', { source_id: 'JACKET', name: 'Jacket', price: 6000 })
  await asks(admin, 'POST', '/v1/products', { source_id: 'SHIRT', name: 'Shirt', price: 2000 })

  const cashier = { email: 'tim@shop.example', name: 'Tim', role: 'till' }
  const { token } = await asks(admin, 'POST', '/staff/v1/members', cashier)
  const till = await person({ clockRate: registerClockRate })

  await till.goto(`${address}/console/welcome#${token}`)
  await till.getByLabel('New password').fill('correct horse battery')
  await till.keyboard.press('Enter')
  await button(till, 'Continue without a scanner').click()
  await heading(till, 'Scan a code').waitFor()

  return till
}

/** Scans products, and returns the button that records them once it is enabled. */
async function ringUp(till, products, due) {
  for (const product of products) await scan(till, product)

  const record = button(till, `Record sale and collect US$${due}`).and(till.locator(':enabled'))
  await record.waitFor()

  return record
}

async function recordsOnlyOnRequest(till, admin) {
  const record = await ringUp(till, ['SHIRT'], '20.00')

  await till.context().setOffline(true)
  await record.waitFor({ state: 'detached' })
  await till.context().setOffline(false)
  await record.waitFor()

  await button(till, 'Clear cart').click()
  assert.deepEqual(await ordersOf(admin), [])
}

async function sellsReturnsAndUndoes(till, admin) {
  const record = await ringUp(till, ['ann@customer.example', 'JACKET', 'SHIRT'], '80.00')
  await examine(till, 'a cart without offers')
  await record.click()

  await heading(till, 'Sale recorded').waitFor()
  await examine(till, 'a recorded sale')

  const number = await till.locator('.sale-number dd').innerText()
  const path = `/v1/orders/ord_${number.replaceAll('-', '').toLowerCase()}`
  const order = await asks(admin, 'GET', path)
  assert.deepEqual([order.status, order.total_amount, Boolean(order.customer_id)], ['PAID', 8000, true])

  await button(till, 'Return an item').click()
  await button(till, 'Return 1 × Shirt').click()
  await button(till, 'Record return and refund US$20.00').click()
  await button(till, 'Next sale').click()

  await button(till, /^Undo/).click()
  await heading(till, 'Reversed').waitFor()
  assert.ok(isReversed(await asks(admin, 'GET', path)))

  const [day] = (await asks(till, 'GET', '/v1/till/day')).total
  assert.deepEqual([day.redemptions, day.rollbacks, day.refund_amount], [0, 0, 2000])
  await button(till, 'Next sale').click()
}

/** Lets redemptions reach the server and drops their responses. It returns the function that ends this. */
async function loseResponses(till) {
  await till.route('**/v1/redemptions', async (route) => {
    await route.fetch()
    await route.abort()
  })

  return () => till.unrouteAll({ behavior: 'wait' })
}

async function recordsOnceDespiteALostResponse(till, admin) {
  const before = await ordersOf(admin)
  const reconnect = await loseResponses(till)

  await (await ringUp(till, ['JACKET'], '60.00')).click()
  await till.getByText('It won’t be recorded twice').waitFor()

  // Reconnecting first would let a retry finish the sale before the reload.
  await till.reload()
  await till.getByText('It won’t be recorded twice').waitFor()
  await reconnect()

  await heading(till, 'Sale recorded').waitFor()
  assert.equal((await ordersOf(admin)).length, before.length + 1)
  await button(till, 'Next sale').click()
}

async function reversesAnAbandonedSale(till, admin) {
  const reconnect = await loseResponses(till)

  await (await ringUp(till, ['SHIRT'], '20.00')).click()
  await button(till, 'Sell without recording').click()

  const reversal = till.waitForResponse('**/rollbacks')
  await reconnect()
  await reversal

  const [abandoned] = await ordersOf(admin)
  assert.ok(isReversed(await asks(admin, 'GET', `/v1/orders/${abandoned.id}`)))
  await button(till, 'Clear cart').click()
}

async function recordsNothingAtAnotherPrice(till, admin) {
  const before = await ordersOf(admin)
  const record = await ringUp(till, ['JACKET'], '60.00')

  const campaign = { name: 'Flash', campaign_type: 'PROMOTION', automatic: true, in_store: true }
  const tier = { name: 'Flash', action: { discount: { type: 'PERCENT', percent_off: 10 } } }
  await asks(admin, 'POST', '/v1/campaigns', campaign)
  await asks(admin, 'POST', '/v1/promotions/Flash/tiers', tier)

  await record.click()
  await heading(till, 'Sale not recorded').waitFor()
  provoked(409)
  assert.equal((await ordersOf(admin)).length, before.length)

  await button(till, 'Recalculate total').click()
  await button(till, 'Redeem and collect US$54.00').waitFor()
}

await test(async () => {
  const admin = await owner()
  const till = await openRegister(admin)

  await recordsOnlyOnRequest(till, admin)
  await sellsReturnsAndUndoes(till, admin)
  await recordsOnceDespiteALostResponse(till, admin)
  await reversesAnAbandonedSale(till, admin)
  await recordsNothingAtAnotherPrice(till, admin)
})
