// Who runs a shop's Scrip: settings, wrong guesses, servers.
import { createServer } from 'node:http'
import { createServer as createTCPServer } from 'node:net'
import { address, asks, examine, expect, go, opened, owner, test } from './browser.mjs'
import { serverNow } from './clock.mjs'

await test(async () => {
  const olga = await owner()

  // A setting changes alone: what a colleague has changed meanwhile stays.
  await olga.getByRole('link', { name: 'Settings' }).click()
  await olga.getByLabel('Longest reservation, in minutes').fill('60')
  await asks(olga, 'PUT', '/v1/project', { sessions_per_customer: 7 })
  await olga.getByLabel('Websites allowed to validate codes').first().fill('https://shop.example')
  await olga.keyboard.press('Enter')
  await olga.getByRole('button', { name: 'Save' }).click()
  await olga.getByText('Settings saved.').waitFor()
  const project = await asks(olga, 'GET', '/v1/project')
  expect(`the project is ${JSON.stringify(project)}`, project.session_ttl_max === 3600 && project.sessions_per_customer === 7 && project.public_keys.origins[0] === 'https://shop.example')
  await examine(olga, 'settings')

  // Whose defaults hold is one question.
  for (const [answer, limit] of [[/^Voucherify defaults, for migrated integrations/, 5], [/^Scrip defaults/, 30]]) {
    await olga.getByRole('radio', { name: answer }).check()
    await Promise.all([olga.waitForResponse((r) => r.request().method() === 'PUT'), olga.getByRole('button', { name: 'Save' }).click()])
    await olga.getByText('Settings saved.').waitFor()
    const { stacking_rules: rules } = await asks(olga, 'GET', '/v1/project')
    expect(`${answer}: the rules are ${JSON.stringify(rules)}`, rules.applicable_redeemables_limit === limit)
  }

  // A page of the shop tries a code that does not exist.
  const key = await asks(olga, 'POST', '/v1/keys', { name: 'shop page', role: 'CLIENT' })
  await go(olga, 'Blocked attempts')
  await olga.getByRole('heading', { name: 'No failed attempts' }).waitFor()
  const headers = { Origin: 'https://shop.example', 'X-Client-Application-Id': key.app_id, 'X-Client-Token': key.app_token }
  await olga.request.get(`${address}/client/v1/validate?code=NOBODY-HAS-IT&amount=2000`, { headers })
  await olga.getByRole('cell', { name: /^Publishable key/ }).waitFor()
  await examine(olga, 'guard')
  await olga.getByRole('button', { name: 'Unblock' }).first().focus()
  await olga.keyboard.press('Enter')
  await olga.getByRole('dialog').getByRole('button', { name: 'Unblock' }).click()
  await olga.getByRole('dialog').waitFor({ state: 'detached' })

  // What happens stands there at once.
  await olga.goto(`${address}/console/events`)
  await olga.getByText('Connected').waitFor()
  await asks(olga, 'POST', '/v1/vouchers/BELL-1', { type: 'DISCOUNT_VOUCHER', discount: { type: 'AMOUNT', amount_off: 100 } })
  await asks(olga, 'POST', '/v1/redemptions', { redeemables: [{ object: 'voucher', id: 'BELL-1' }], order: { amount: 1000 } })
  await olga.getByRole('listitem').filter({ hasText: 'redemption.succeeded' }).getByRole('link', { name: 'Redemption' }).waitFor()
  await examine(olga, 'events')

  // What was before stands there from a day on, the oldest first. Its place is in the address.
  const day = new Date(serverNow() - 14 * 86_400_000).toISOString().slice(0, 10)
  const times = () => olga.locator('main time').evaluateAll((all) => all.map((one) => one.dateTime))
  await olga.getByLabel('From date').fill(day)
  await olga.getByRole('button', { name: 'Next' }).waitFor()
  const before = await times()
  expect(`from ${day} on there is ${before}`, before.length === 100 && before[0] >= day && before.every((at, i) => i === 0 || before[i - 1] <= at))
  await examine(olga, 'past events')
  await olga.getByRole('button', { name: 'Next' }).press('Enter')
  await olga.getByRole('button', { name: 'First page' }).waitFor()
  await olga.waitForFunction((last) => document.querySelector('main time')?.dateTime >= last, before.at(-1))
  await olga.reload()
  await olga.getByRole('button', { name: 'First page' }).waitFor()
  await olga.getByRole('button', { name: 'Live events' }).click()
  await olga.getByText('Connected').waitFor()

  // A shop's own system hears of a new code, and hears it again when somebody asks for it.
  const heard = []
  const shop = createServer((asked, answer) => {
    heard.push(asked.headers['webhook-id'])
    asked.resume().on('end', () => answer.end())
  })
  await new Promise((done) => shop.listen(0, '127.0.0.1', done))
  shop.unref() // a failure ends the test
  await go(olga, 'Webhooks')
  await olga.getByRole('heading', { name: 'No webhooks yet' }).waitFor()
  await olga.getByRole('button', { name: 'New webhook' }).click()
  const box = await opened(olga)
  await box.getByLabel('URL').fill(`http://127.0.0.1:${shop.address().port}/hooks`)
  await box.getByRole('combobox', { name: 'Events' }).click()
  await olga.getByRole('option', { name: 'Code created', exact: true }).click()
  await olga.keyboard.press('Escape')
  await examine(olga, 'new webhook')
  await box.getByRole('button', { name: 'New webhook' }).click()
  await olga.getByRole('textbox', { name: 'Signing secret' }).waitFor()
  await olga.getByRole('dialog').getByRole('button', { name: 'Close' }).click()
  await asks(olga, 'POST', '/v1/vouchers/BELL-2', { type: 'DISCOUNT_VOUCHER', discount: { type: 'AMOUNT', amount_off: 100 } })
  await olga.getByRole('link', { name: /^http.*hooks$/ }).click()
  await olga.getByRole('button', { name: 'Resend' }).first().click()
  await olga.getByRole('button', { name: 'Resend' }).nth(1).waitFor()
  expect(`the shop heard ${heard}`, heard.length === 2 && heard[0] === heard[1])
  await examine(olga, 'webhooks')

  await olga.getByRole('button', { name: 'Test event' }).click()
  await examine(olga, 'test event')
  await box.getByRole('button', { name: 'Send' }).click()
  await box.getByText('Delivered in').waitFor()
  expect(`the shop heard ${heard}`, heard.length === 3 && heard[2].startsWith('ev_test_'))
  await box.getByRole('button', { name: 'Close' }).click()

  await olga.getByRole('button', { name: 'Edit' }).click()
  await box.getByLabel('Maximum concurrent requests').fill('64')
  await examine(olga, 'webhook concurrency')
  const saved = olga.waitForResponse((response) => response.request().method() === 'PUT')
  await box.getByRole('button', { name: 'Save' }).click()
  const { max_concurrency: concurrency } = await (await saved).json()
  expect(`max_concurrency is ${concurrency}, want 64`, concurrency === 64)
  await box.waitFor({ state: 'hidden' })

  // The old secret goes on for as long as its receiver needs.
  await olga.getByRole('button', { name: 'Rotate secret' }).click()
  await box.getByRole('combobox', { name: 'Expire old secret' }).click()
  await olga.getByRole('option', { name: 'in 7 days' }).click()
  await examine(olga, 'new secret')
  await box.getByRole('button', { name: 'Rotate secret' }).click()
  await olga.getByRole('textbox', { name: 'Signing secret' }).waitFor()
  await olga.getByRole('dialog').getByRole('button', { name: 'Close' }).click()
  await olga.getByText('Old secret expires').waitFor()
  shop.close()
  shop.closeAllConnections()

  // A queue that nobody serves says so, and its password is nowhere.
  const deaf = createTCPServer((line) => line.destroy())
  await new Promise((done) => deaf.listen(0, '127.0.0.1', done))
  deaf.unref()
  await go(olga, 'Queues')
  await olga.getByRole('heading', { name: 'No queues yet' }).waitFor()
  await olga.getByRole('button', { name: 'New queue' }).click()
  await opened(olga)
  await box.getByRole('textbox', { name: /^Name/ }).fill('Warehouse')
  await box.getByLabel('URL').fill(`nats://127.0.0.1:${deaf.address().port}`)
  await box.getByLabel('Username').fill('scrip')
  await box.getByLabel('Password or token').fill('nobody-sees-this')
  await examine(olga, 'new queue')
  await box.getByRole('button', { name: 'New queue' }).click()
  await box.waitFor({ state: 'hidden' })
  await asks(olga, 'POST', '/v1/vouchers/BELL-3', { type: 'DISCOUNT_VOUCHER', discount: { type: 'AMOUNT', amount_off: 100 } })
  await olga.getByText('No deliveries since').waitFor()
  await olga.getByRole('button', { name: 'Test event' }).click()
  await box.getByRole('button', { name: 'Send' }).click()
  await box.getByRole('alert').waitFor()
  await box.getByRole('button', { name: 'Close' }).click()
  await box.waitFor({ state: 'hidden' })
  await olga.getByRole('button', { name: 'Resend' }).click()
  await olga.getByLabel('From date').fill('2026-01-01')
  await olga.getByRole('dialog').getByRole('button', { name: 'Resend' }).click()
  await olga.getByRole('dialog').waitFor({ state: 'hidden' })
  await examine(olga, 'queues')
  expect('the password of the queue is in the page', !(await olga.content()).includes('nobody-sees-this'))
  deaf.close()

  // One server is well, and may not be stopped.
  await go(olga, 'Servers')
  await olga.getByText('All systems operational').waitFor()
  await olga.getByText('No, redemptions depend on this single server').waitFor()
  await examine(olga, 'servers')
})
