// An owner changes settings, repairs a webhook and erases a customer, who has edited their own profile.
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { createServer } from 'node:http'
import { address, asks, eventually, examine, opened, owner, person, provoked, test } from './browser.mjs'

const button = (scope, name) => scope.getByRole('button', { name, exact: true })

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

  await page.goto(`${address}/console/audit?event=project`)

  for (const change of [
    /^Longest reservation, in minutes .*30$/,
    /^Rollback time limit .*14 days$/,
    /^Duplicate redemption detection .*Same tracking ID$/,
  ]) {
    await page.getByRole('listitem').filter({ hasText: change }).waitFor()
  }

  await examine(page, 'settings in the audit log')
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
  await examine(page, 'edit webhook')
  await button(dialog, 'Save').click()
  await dialog.waitFor({ state: 'detached' })

  const { events, max_concurrency: concurrency } = await asks(page, 'GET', `${webhooks}/${hook.id}`)
  assert.deepEqual([events, concurrency], [['voucher.created', 'voucher.deleted'], 4])

  await button(page, 'Resend').first().click()
  await page.getByText('Active', { exact: true }).waitFor()
  assert.deepEqual([endpoint.accepted.length, new Set(endpoint.accepted).size], [10, 10])
}

async function clearedProfile(page) {
  const home = { line_1: 'Quay 1', city: 'Ulm', country: 'DE' }
  await asks(page, 'POST', '/v1/customers', { source_id: 'ann', name: 'Ann', birthdate: '1990-05-17', address: home })

  const phone = await person({ viewport: { width: 360, height: 760 } })
  await phone.goto(address + (await asks(page, 'POST', '/v1/customers/ann/portal-link', {})).path)
  await phone.getByRole('link', { name: 'Ann' }).click()
  await phone.getByLabel('Name', { exact: true }).clear()
  await phone.getByLabel('Date of birth').clear()
  await button(phone, 'Save').click()
  await phone.getByText('Saved', { exact: true }).waitFor()

  const { name, birthdate, address: stored } = await asks(page, 'GET', '/v1/customers/ann')
  assert.deepEqual([name || '', birthdate || '', stored], ['', '', home])
}

async function erasedCustomer(page) {
  const { id } = await asks(page, 'POST', '/v1/customers', { source_id: 'bob', name: 'Bob' })

  await page.goto(`${address}/console/customers/${id}`)
  await page.getByRole('button', { name: /^Erase/ }).click()
  await (await opened(page)).getByRole('button', { name: /^Erase/ }).click()
  await page.getByText('The customer’s personal data was erased.').first().waitFor()
  assert.equal(await page.getByText('No changes were made').count(), 0)
  await examine(page, 'an erased customer')

  await page.goto(`${address}/console/audit?resource=${id}`)
  await page
    .getByRole('row')
    .filter({ hasText: /Customer.*(deleted|erased)/ })
    .waitFor()
}

await test(async () => {
  const page = await owner()

  await settingsInTheAuditLog(page)
  await repairedWebhook(page)
  await clearedProfile(page)
  await erasedCustomer(page)
})
