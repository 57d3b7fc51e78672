// An owner changes settings, repairs a webhook, and exports and erases customers, who have used the portal.
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { readFile } from 'node:fs/promises'
import { createServer } from 'node:http'
import { address, asks, eventually, opened, owner, person, provoked, test } from './browser.mjs'
import { button, inspect } from './team.mjs'

async function settingsInTheAuditLog(page) {
  await page.goto(`${address}/console/settings`)
  await page.getByLabel('Longest reservation, in minutes').fill('30')
  await page.getByRole('switch', { name: 'Rollback time limit' }).check()
  await page.getByLabel('Days').fill('14')
  await page.getByRole('radio', { name: 'Same tracking ID' }).check()

  const origins = page.getByLabel('Websites allowed to validate codes').first()
  await origins.fill('no address')
  await origins.press('Enter')
  await button(page, 'Save').click()

  const error = page.getByText('Websites allowed to validate codes:')
  await error.waitFor()
  assert.doesNotMatch(await error.innerText(), /public_keys/)
  provoked(400)

  await origins.press('Backspace')
  await button(page, 'Save').click()
  await page.getByText('Settings saved.').waitFor()

  await inspect(page, 'settings')

  await page.goto(`${address}/console/audit?event=project`)

  for (const change of [
    /^Longest reservation, in minutes .*30$/,
    /^Rollback time limit .*14 days$/,
    /^Duplicate redemption detection .*Same tracking ID$/,
  ]) {
    await page.getByRole('listitem').filter({ hasText: change }).waitFor()
  }

  await inspect(page, 'audited-settings')
}

/** Starts an endpoint that accepts events only at /new, and asks for an hour's delay elsewhere. */
async function startEndpoint() {
  const accepted = []
  const server = createServer((request, response) => {
    if (request.url === '/new') accepted.push(request.headers['webhook-id'])
    else response.writeHead(500, { 'Retry-After': '3600' })

    request.resume().on('end', () => response.end())
  })

  await once(server.listen(0, '127.0.0.1').unref(), 'listening')

  return { url: `http://127.0.0.1:${server.address().port}`, accepted }
}

async function repairedWebhook(page) {
  const endpoint = await startEndpoint()
  const webhooks = `/management/v1/projects/${(await asks(page, 'GET', '/v1/project')).id}/webhooks`
  const hook = await asks(page, 'POST', webhooks, { target_url: `${endpoint.url}/old`, events: ['voucher.created'] })

  for (let n = 0; n < 10; n++)
    await asks(page, 'POST', `/v1/vouchers/CODE-${n}`, { discount: { type: 'AMOUNT', amount_off: 100 } })
  await eventually(
    'ten failures',
    async () => (await asks(page, 'GET', `${webhooks}/${hook.id}/deliveries`)).total === 10,
  )

  await page.goto(`${address}/console/webhooks?hook=${hook.id}`)
  await button(page, 'Disable').click()

  let dialog = await opened(page)
  await dialog.getByText('At least 10 pending events will be dropped.').waitFor()
  await button(dialog, 'Cancel').click()
  await dialog.waitFor({ state: 'detached' })

  await button(page, 'Edit').click()
  dialog = await opened(page)
  await asks(page, 'PUT', `${webhooks}/${hook.id}`, { max_concurrency: 4 })
  await dialog.getByLabel('Endpoint URL').fill(`${endpoint.url}/new`)
  await dialog.getByRole('combobox', { name: 'Events' }).fill('Code deleted')
  await page.getByRole('option', { name: 'Code deleted' }).click()
  await dialog.getByLabel('Endpoint URL').click()
  await inspect(page, 'edit-webhook')
  await button(dialog, 'Save').click()
  await dialog.waitFor({ state: 'detached' })

  const { events, max_concurrency: concurrency } = await asks(page, 'GET', `${webhooks}/${hook.id}`)
  assert.deepEqual([events, concurrency], [['voucher.created', 'voucher.deleted'], 4])

  await button(page, 'Resend').first().click()
  await page.getByText('Active', { exact: true }).waitFor()
  assert.deepEqual([endpoint.accepted.length, new Set(endpoint.accepted).size], [10, 10])
}

async function openPortal(page, customer) {
  const phone = await person({ viewport: { width: 360, height: 760 } })
  await phone.goto(address + (await asks(page, 'POST', `/v1/customers/${customer}/portal-link`, {})).path)

  return phone
}

async function clearedProfile(page) {
  const home = { line_1: 'Quay 1', city: 'Ulm', country: 'DE' }
  await asks(page, 'POST', '/v1/customers', { source_id: 'ann', name: 'Ann', birthdate: '1990-05-17', address: home })

  const phone = await openPortal(page, 'ann')
  await phone.getByRole('link', { name: 'Ann' }).click()
  await phone.getByLabel('Name', { exact: true }).clear()
  await phone.getByLabel('Date of birth').clear()
  await button(phone, 'Save').click()
  await phone.getByText('Saved', { exact: true }).waitFor()

  const { name, birthdate, address: stored } = await asks(page, 'GET', '/v1/customers/ann')
  assert.deepEqual([name || '', birthdate || '', stored], ['', '', home])
}

async function boughtReward(page) {
  const voucher = { type: 'DISCOUNT_VOUCHER', discount: { type: 'AMOUNT', amount_off: 500 } }
  const { id } = await asks(page, 'POST', '/v1/campaigns', { name: 'Five off', type: 'AUTO_UPDATE', voucher })
  const reward = await asks(page, 'POST', '/v1/rewards', { name: 'Five off', parameters: { campaign: { id } } })
  const costing = (points) => ({ reward: reward.id, parameters: { loyalty: { points } } })

  const club = { name: 'Club', type: 'AUTO_UPDATE', voucher: { type: 'LOYALTY_CARD', loyalty_card: { points: 100 } } }
  await asks(page, 'POST', '/v1/loyalties', club)
  const [assignment] = await asks(page, 'POST', '/v1/loyalties/Club/rewards', [costing(40)])
  const card = await asks(page, 'POST', '/v1/loyalties/Club/members', { customer: { source_id: 'cy', name: 'Cy' } })

  const phone = await openPortal(page, 'cy')
  await phone.getByText('100 points').click()
  await button(phone, 'Get Five off').click()
  await inspect(phone, 'reward')

  await asks(page, 'PUT', `/v1/loyalties/Club/rewards/${assignment.id}`, { parameters: costing(60).parameters })
  await button(phone, 'Spend 40 points').click()
  await phone.getByText('no points were spent').waitFor()
  provoked(400)
  await button(phone, 'Cancel').click()

  // The response is lost, and the remaining points do not pay for another.
  await phone.route('**/portal/v1/rewards', (route) => route.fetch().then(() => route.abort()), { times: 1 })
  await button(phone, 'Get Five off').click()
  await button(phone, 'Spend 60 points').click()
  await phone.getByText('Your points won’t be spent twice.').waitFor()
  await button(phone, 'Spend 60 points').click()

  await phone.getByRole('heading', { name: /5\.00 off/ }).waitFor()
  assert.equal((await asks(page, 'GET', `/v1/vouchers/${card.id}`)).loyalty_card.balance, 40)
}

async function saleNumberInAStatement(page) {
  const card = await asks(page, 'POST', '/v1/vouchers/DEES-CARD', { gift: { amount: 5000 } })
  await asks(page, 'POST', '/v1/publications', { voucher: card.code, customer: { source_id: 'dee' } })

  const { order } = await asks(page, 'POST', '/v1/redemptions', {
    redeemables: [{ object: 'voucher', id: card.code }],
    customer: { source_id: 'dee' },
    order: { source_id: `till-${crypto.randomUUID()}`, status: 'PAID', amount: 800 },
  })

  const phone = await openPortal(page, 'dee')
  await phone.getByText('…CARD').click()

  const payment = phone.getByRole('row', { name: /8\.00/ })
  assert.match((await payment.innerText()).replaceAll('-', ''), new RegExp(order.id.slice('ord_'.length), 'i'))
  await inspect(phone, 'statement')
}

async function exportedCustomer(page) {
  const { id } = await asks(page, 'POST', '/v1/customers', { source_id: 'eve', email: 'eve@customer.example' })

  for (const name of ['eve', 'steve'])
    await asks(page, 'POST', '/v1/orders', { source_id: `OF-${name}`, amount: 100, customer: { source_id: name } })

  await page.goto(`${address}/console/customers/${id}`)
  const [file] = await Promise.all([page.waitForEvent('download'), button(page, 'Export data').click()])
  await inspect(page, 'customer')

  const { customer, orders } = JSON.parse(await readFile(await file.path(), 'utf8'))
  assert.deepEqual([customer.email, orders.map((order) => order.source_id)], ['eve@customer.example', ['OF-eve']])
}

async function erasedCustomer(page) {
  const { id } = await asks(page, 'POST', '/v1/customers', { source_id: 'bob', name: 'Bob' })

  await page.goto(`${address}/console/customers/${id}`)
  await page.getByRole('button', { name: /^Erase/ }).click()
  await (await opened(page)).getByRole('button', { name: /^Erase/ }).click()
  await page.getByText('The customer’s personal data was erased.').first().waitFor()
  assert.equal(await page.getByText('No changes were made').count(), 0)
  await inspect(page, 'erased-customer')

  await page.goto(`${address}/console/audit?resource=${id}`)
  await page
    .getByRole('row')
    .filter({ hasText: /Customer erased/ })
    .waitFor()
}

await test(async () => {
  const page = await owner()

  await settingsInTheAuditLog(page)
  await repairedWebhook(page)
  await clearedProfile(page)
  await boughtReward(page)
  await saleNumberInAStatement(page)
  await exportedCustomer(page)
  await erasedCustomer(page)
})
