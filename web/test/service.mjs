// A customer is on the phone, and it is the end of a month: what support and finance do in the console.
import { readFileSync } from 'node:fs'
import { address, asks, examine, expect, go, listsCurrent, nextCaller, opened, owner, person, test } from './browser.mjs'

/** Finds something by keyboard alone, from whatever page is open. */
async function find(page, text, what) {
  await page.keyboard.press('Control+k')
  await page.getByRole('combobox', { name: /^(Code|Code, letzte)/ }).fill(text)
  await page.getByRole('option', { name: what }).first().waitFor()
  await page.keyboard.press('Enter')
}

/** Somebody whom the owner has invited. */
async function colleague(olga, name, role, options) {
  const { token } = await asks(olga, 'POST', '/staff/v1/members', { email: `${role}@shop.example`, name, role })
  const page = await person(options)
  await page.goto(`${address}/console/welcome#${token}`)
  await page.getByLabel(/New password|Neues Passwort/).fill('another good password')
  await page.getByRole('button', { name: /Set password and sign in|Passwort festlegen und anmelden/ }).click()
  await page.getByRole('navigation', { name: /Pages|Seiten/ }).first().waitFor()
  return page
}

await test(async () => {
  const olga = await owner()
  // Support finds a customer and assigns a code without seeing other customers' codes.
  const voucher = { type: 'DISCOUNT_VOUCHER', discount: { type: 'AMOUNT', amount_off: 300 }, code_config: { pattern: 'SORRY-####-####' } }
  await asks(olga, 'POST', '/v1/campaigns', { name: 'sorry', type: 'AUTO_UPDATE', voucher })
  for (const [name, uses] of [['radio', [500]], ['fair', [500, 1]]]) {
    await asks(olga, 'POST', '/v1/campaigns', { name, voucher: { ...voucher, redemption: { quantity: 1 } } })
    for (const quantity of uses) await asks(olga, 'POST', `/v1/campaigns/${name}/vouchers`, { redemption: { quantity } })
  }
  const sam = await colleague(olga, 'Sam', 'support')
  await find(sam, 'elif.saddle@example.com', /Customer/)
  await sam.getByRole('heading', { name: 'Elif Saddle' }).waitFor()
  await sam.getByRole('link', { name: /^B-/ }).first().waitFor()
  expect('support sees a code whole', (await sam.getByText(/RIDE-/).count()) === 0)
  await examine(sam, 'customer')
  await sam.getByRole('button', { name: 'Assign code' }).click()
  const box = await opened(sam)
  await box.getByRole('combobox', { name: 'Campaign' }).fill('no such')
  await sam.getByText('No matching campaign has available codes').first().waitFor()
  for (const [name, says, barred] of [['safe-start', 'shared code can’t be assigned', true], ['radio', 'All available codes are multi-use', true], ['fair', '1 available code is multi-use', false]]) {
    await box.getByRole('combobox', { name: 'Campaign' }).fill(name.slice(0, 3))
    await sam.getByRole('option', { name }).click()
    await box.getByText(says).waitFor()
    expect(`${name}: handing out is ${barred ? 'open' : 'barred'}`, (await box.getByRole('button', { name: 'Assign code' }).isDisabled()) === barred)
  }
  await box.getByRole('combobox', { name: 'Campaign' }).fill('no such') // over the one that is chosen
  await sam.getByText('No matching campaign has available codes').first().waitFor()
  expect('a campaign that was typed over is handed out', await box.getByRole('button', { name: 'Assign code' }).isDisabled())
  await box.getByRole('combobox', { name: 'Campaign' }).fill('sor')
  await sam.getByRole('option', { name: 'sorry' }).click()
  await box.getByRole('button', { name: 'Assign code' }).dblclick()
  const code = await box.getByText(/^SORRY-\w{4}-\w{4}$/).innerText()
  await box.getByRole('button', { name: 'Done' }).click()
  await listsCurrent(olga)
  expect('a double click hands out two codes', (await asks(olga, 'GET', '/v1/vouchers?campaign=sorry')).total === 1)

  // Support tries a dictated code. A store-specific code names its store and can be tried there.
  const harbour = await asks(olga, 'POST', '/v1/branches', { name: 'Harbour' })
  await asks(olga, 'PUT', '/v1/campaigns/sorry', { branch_ids: [harbour.id] })
  await asks(olga, 'POST', '/v1/campaigns', { name: 'be our guest', type: 'AUTO_UPDATE', voucher: { ...voucher, code_config: { pattern: 'GUEST-####-####' } } })
  const bought = await asks(olga, 'POST', '/v1/campaigns', { name: 'a reward', type: 'AUTO_UPDATE', voucher: { ...voucher, code_config: { pattern: 'POINT-####-####' } } })
  await asks(olga, 'POST', '/v1/rewards', { name: 'Three off', parameters: { campaign: { id: bought.id } } })
  await sam.goto(`${address}/console/try`)
  await sam.getByRole('textbox', { name: /^Code/ }).fill(code.toLowerCase().replaceAll('-', ' '))
  await sam.getByLabel('Order amount').fill('40')
  await sam.getByRole('button', { name: 'Check code' }).click()
  await sam.getByText('This code is assigned to Elif Saddle.').waitFor()
  await examine(sam, 'try: of a holder')
  await sam.getByRole('button', { name: 'Check for this customer' }).click()
  await sam.getByRole('heading', { name: 'This code is only valid at these stores: Harbour' }).waitFor()
  await sam.getByRole('button', { name: 'Assign this code' }).waitFor()
  await sam.getByText('“be our guest”').waitFor() // and not the one that is for points
  await examine(sam, 'try: elsewhere')
  // A campaign fits though there is something to say of it.
  await asks(olga, 'POST', '/v1/campaigns/be our guest/disable')
  await nextCaller(sam)
  await sam.getByRole('textbox', { name: /^Code/ }).fill(code)
  await sam.getByLabel('Order amount').fill('40')
  await sam.getByRole('button', { name: 'Check code' }).click()
  await sam.getByRole('button', { name: 'Check for this customer' }).click()
  await sam.getByText(/on any cart\. .* available (code is|codes are) multi-use/).waitFor()
  await sam.getByRole('combobox', { name: 'Location' }).selectOption('Harbour')
  await sam.getByRole('button', { name: 'Check code' }).click()
  await sam.getByRole('heading', { name: 'Valid: US$3.00 off' }).waitFor()

  await find(sam, 'Elif Sadd', /^Customer Elif Saddle/)
  await sam.getByRole('heading', { name: 'Elif Saddle', exact: true }).waitFor()

  await find(sam, 'Saddle, elif', /^Customer Elif Saddle/)

  // Of two decline reasons, the one that no cart can fix is shown.
  await nextCaller(sam)
  await sam.getByRole('textbox', { name: /^Code/ }).fill('safestart')
  await sam.getByRole('textbox', { name: 'Customer' }).fill('saddle elif')
  await sam.getByLabel('Order amount').fill('79')
  await sam.getByRole('button', { name: 'Check code' }).click()
  await sam.getByRole('heading', { name: 'Declined: This code is for first orders only' }).waitFor()

  await sam.getByText('Checked for Elif Saddle.').waitFor()
  await sam.getByRole('textbox', { name: 'Customer' }).fill('elif sadle')
  await sam.getByRole('button', { name: 'Check code' }).click()
  await sam.getByText('No customer matches “elif sadle”').waitFor()

  // An order total does not identify the products.
  await sam.getByRole('textbox', { name: /^Code/ }).fill('winter 20')
  await sam.getByRole('button', { name: 'Check code' }).click()
  await sam.getByRole('heading', { name: 'Valid for specific products' }).waitFor()
  expect('a reply blames the cart', (await sam.getByText('Suggested reply').count()) === 0)

  await asks(olga, 'POST', '/v1/customers', { source_id: 'zoe', name: 'Zoe Chain', phone: '+49 171 555 01 23' })
  await listsCurrent(olga)
  await find(sam, '0171 5550123', /^Customer Zoe Chain/)
  await olga.goto(`${address}/console/customers/zoe`)
  await olga.getByRole('button', { name: 'Issue gift card' }).click()
  const made = await opened(olga)
  expect('a card is made before anything is given', (await asks(olga, 'GET', '/v1/vouchers?customer=zoe')).total === 0)
  await made.getByRole('textbox', { name: 'Amount' }).fill('7')
  await made.getByRole('textbox', { name: 'Reason' }).fill('the chain was rusty')
  await made.getByRole('button', { name: 'Add store credit' }).click()
  await olga.getByRole('cell', { name: /7\.00/ }).waitFor()
  const { origins } = await asks(olga, 'GET', '/v1/liability')
  expect('a card for goodwill is owed as one for sale', origins.some((r) => r.origin === 'GOODWILL' && r.added_goodwill === 700 && r.closing === 700))

  // All keys, and Enter, come before the field is there.
  await olga.getByRole('dialog').waitFor({ state: 'detached' })
  await olga.evaluate(async (keys) => {
    for (const key of keys) {
      document.body.dispatchEvent(new KeyboardEvent('keydown', { key, code: key === '/' ? 'Slash' : '', bubbles: true, cancelable: true }))
      await Promise.resolve()
    }
  }, [...'/SUMMER15', 'Enter'])
  await olga.getByRole('heading', { level: 1, name: /^SUMMER15(?!-)/ }).waitFor()

  await find(sam, 'b 20101', /Order B-20101/)
  await sam.getByRole('heading', { name: 'B-20101' }).waitFor()
  await examine(sam, 'order')
  await go(sam, 'Redemptions')
  await sam.getByRole('row').nth(1).waitFor()
  await examine(sam, 'redemptions')

  // A redemption goes back with a reason, which colleagues read.
  const { redemptions } = await asks(olga, 'GET', '/v1/redemptions?limit=1&campaign=bell-week&status=SUCCEEDED')
  await sam.goto(`${address}/console/redemptions/${redemptions[0].id}`)
  await sam.getByRole('button', { name: 'Roll back' }).click()
  await sam.getByRole('dialog').filter({ hasText: /bell-weekUS\$\d/ }).waitFor()
  await sam.getByRole('textbox', { name: 'Reason' }).fill('sent twice')
  await sam.getByRole('dialog').getByRole('button', { name: 'Roll back' }).click()
  await sam.getByRole('heading', { name: /^Rolled back/ }).waitFor()
  await sam.getByText('sent twice').waitFor()
  await sam.getByRole('term').filter({ hasText: 'Redemption ID' }).waitFor()
  await examine(sam, 'redemption')
  await sam.goto(`${address}/console/orders/${redemptions[0].order.id}`)
  await sam.locator('.sums').filter({ hasText: /^Amount[^A-Za-z]*US\$[\d.]+(Total|Amount due)/ }).waitFor()

  // Somebody takes another bell, too. What that costs is said before it is done.
  const { redemptions: bells } = await asks(olga, 'GET', '/v1/redemptions?limit=1&campaign=bell-week&status=SUCCEEDED')
  await sam.goto(`${address}/console/orders/${bells[0].order.id}`)
  await sam.getByRole('button', { name: 'Edit order' }).click()
  const change = await opened(sam)
  await change.getByRole('textbox', { name: 'New item' }).fill('bell-of-brass')
  await change.getByRole('textbox', { name: 'Price' }).fill('10')
  await change.getByRole('textbox', { name: 'Reason' }).fill('she likes bells')
  await change.getByRole('button', { name: 'Preview total' }).click()
  await change.getByText(/^Collect US\$(10\.00|[1-9]\.\d\d) from the customer\.$/).waitFor()
  await examine(sam, 'change of an order')
  await change.getByRole('button', { name: 'Edit order' }).click()
  await change.getByText('Order updated.').waitFor()
  await change.getByRole('button', { name: 'Close' }).last().click()
  await sam.getByRole('cell', { name: 'bell-of-brass', exact: true }).waitFor()
  await sam.getByRole('cell', { name: /^An additional US\$[\d.]+ was due\. Added: 1 × bell-of-brass she likes bells$/ }).waitFor()

  // Of two codes each has taken its own part off, and of an order that came back nothing is left to pay.
  for (const [code, discount] of [['SADDLE-TEN', { type: 'PERCENT', percent_off: 10 }], ['SADDLE-FIVE', { type: 'AMOUNT', amount_off: 500 }]])
    await asks(olga, 'POST', `/v1/vouchers/${code}`, { type: 'DISCOUNT_VOUCHER', discount })
  const both = await asks(olga, 'POST', '/v1/redemptions', {
    redeemables: ['SADDLE-TEN', 'SADDLE-FIVE'].map((id) => ({ object: 'voucher', id })), order: { source_id: 'B-2CODES', items: [{ product_id: 'saddle', price: 10000 }] },
  })
  await sam.goto(`${address}/console/orders/B-2CODES`)
  for (const off of ['10.00', '5.00']) await sam.getByRole('cell', { name: `US$${off}`, exact: true }).waitFor()
  await asks(olga, 'POST', `/v1/redemptions/${both.parent_redemption.id}/returns`, { items: [{ line: 0 }] })
  await sam.reload()
  await sam.getByRole('cell', { name: /^A refund of US\$85\.00 was due\. Returned: 1 × / }).waitFor()
  await sam.goto(`${address}/console/orders`)
  await sam.getByRole('row').filter({ hasText: 'B-2CODES' }).getByRole('cell', { name: 'US$85.00 US$85.00 refunded' }).waitFor()

  // A full return restores the code.
  await asks(olga, 'POST', '/v1/vouchers/SADDLE-ONCE', { type: 'DISCOUNT_VOUCHER', discount: { type: 'AMOUNT', amount_off: 500 }, redemption: { quantity: 1 } })
  await asks(olga, 'POST', '/v1/redemptions', { redeemables: [{ object: 'voucher', id: 'SADDLE-ONCE' }], order: { source_id: 'B-BACK', items: [{ product_id: 'lamp', price: 3000 }] } })
  await sam.goto(`${address}/console/orders/B-BACK`)
  await sam.getByRole('button', { name: 'Edit order' }).click()
  const back = await opened(sam)
  await back.getByRole('cell').getByRole('textbox').fill('0')
  await back.getByRole('checkbox', { name: /^Full return/, checked: true }).waitFor()
  await back.getByRole('textbox', { name: 'Reason' }).fill('too dark')
  await back.getByRole('button', { name: 'Preview total' }).click()
  await back.getByText(/25\.00/).waitFor()
  await back.getByRole('button', { name: 'Edit order' }).click()
  await back.getByText('Order updated.').waitFor()
  expect('a code stays used', (await asks(olga, 'GET', '/v1/vouchers/SADDLE-ONCE')).redemption.redeemed_quantity === 0)
  await back.getByRole('button', { name: 'Close' }).last().click()
  await sam.getByText('All items were returned.').waitFor()
  await sam.getByRole('cell', { name: /1 × Dynamo lamp.*too dark$/ }).waitFor()

  // Support adds goodwill credit to a card, up to the daily limit.
  const cards = await asks(olga, 'GET', '/v1/vouchers?limit=1&campaign=gift-cards')
  await sam.goto(`${address}/console/codes/${cards.vouchers[0].id}`)
  await sam.getByText('To add store credit, ask an owner or admin to set a daily limit').waitFor()
  await olga.getByRole('link', { name: 'Settings' }).click()
  await olga.getByRole('switch', { name: 'Store credit from support staff' }).check()
  await olga.getByRole('button', { name: 'Save' }).click()
  await olga.getByText('Enter a valid amount').waitFor()
  await olga.getByLabel('Daily limit per team member').fill('5')
  await olga.getByRole('button', { name: 'Save' }).click()
  await olga.getByText('Settings saved.').waitFor()
  const ended = await asks(olga, 'POST', '/v1/vouchers/ENDED-CARD-7Q2M', { type: 'GIFT_VOUCHER', gift: { amount: 0 }, expiration_date: '2020-01-01T00:00:00Z' })
  await sam.goto(`${address}/console/codes/${ended.id}`)
  await sam.getByText('Store credit can’t be added to an inactive card.').waitFor()
  expect('a card that has ended takes goodwill', (await sam.getByRole('button', { name: 'Add store credit' }).count()) === 0)
  await sam.goto(`${address}/console/codes/${cards.vouchers[0].id}`)
  await sam.getByRole('button', { name: 'Add store credit' }).click()
  const gift = await opened(sam)
  await gift.getByText('You can add up to US$5.00 more today.').waitFor()
  for (const key of '5,01') {
    await gift.getByRole('textbox', { name: 'Amount' }).press(key)
    expect(`an amount is called wrong at ${key}, while it is typed`, (await gift.getByRole('alert').count()) === 0)
  }
  await sam.keyboard.press('Tab')
  await gift.getByText('This exceeds your remaining daily limit.').waitFor()
  await examine(sam, 'goodwill')
  await gift.getByRole('textbox', { name: 'Amount' }).fill('5')
  await gift.getByRole('textbox', { name: 'Reason' }).fill('   ')
  expect('blanks are a reason', await gift.getByRole('textbox', { name: 'Reason' }).evaluate((field) => !field.validity.valid))
  await gift.getByRole('textbox', { name: 'Reason' }).fill('the bell came late')
  await gift.getByRole('button', { name: 'Add store credit' }).click()
  await sam.getByText('You’ve reached your daily store credit limit.').waitFor()
  await sam.locator('[aria-live]').getByText(/^US\$5\.00 added\. New balance: US\$[\d.]+\.$/).waitFor()
  await sam.getByText('the bell came late').first().waitFor()
  await sam.getByRole('button', { name: 'Report lost card' }).click()
  await sam.getByText(/^An owner or admin can block and replace this card/).waitFor()

  // Finance: the file has the numbers of the page, and they add up.
  const fritz = await colleague(olga, 'Fritz', 'finance', { locale: 'de-DE', acceptDownloads: true })
  expect('finance sees customers', (await fritz.getByRole('link', { name: 'Kunden', exact: true }).count()) === 0)
  await fritz.getByRole('link', { name: 'Geschenkkarten' }).click()
  await fritz.getByRole('rowheader', { name: 'Endbestand' }).nth(1).waitFor() // the card for goodwill brings the table by origin
  await examine(fritz, 'gift cards')
  const saved = async (name) => {
    const [file] = await Promise.all([fritz.waitForEvent('download'), fritz.getByRole('button', { name }).click()])
    return readFileSync(await file.path(), 'utf8').split('\r\n')
  }
  const cents = (amount) => Math.round(Number(amount.replace(',', '.')) * 100)
  const sheet = await saved('Übersicht exportieren')
  const amounts = sheet.slice(1, sheet.indexOf('')).map((line) => cents(line.split(';')[1]))
  const closing = amounts.pop()
  expect(`the file does not add up, or lacks the goodwill: ${sheet}`, amounts.reduce((a, b) => a + b, 0) === closing && sheet.some((line) => line.startsWith('Kulanz;12,00')))
  await fritz.getByText('Maschinenlesbare Exporte').click()
  const [heads, all] = await saved('Summen als Rohdaten')
  expect(`programs get ${heads} ${all}`, heads.startsWith('origin,currency,opening,issued,added,refunded,redeemed,removed,deleted,closing,') && cents(all.split(',')[9]) === closing)
  const shown = new Intl.NumberFormat('de-DE', { style: 'currency', currency: 'USD' }).format(closing / 100)
  const row = await fritz.getByRole('row', { name: /^Endbestand/ }).first().innerText()
  expect(`the page says ${row}, and the file ${shown}`, row.replace(/\s/g, ' ').includes(shown.replace(/\s/g, ' ')))
  await go(fritz, 'Rabattkosten')
  await fritz.getByRole('row', { name: /^bell-week/ }).waitFor()
  await examine(fritz, 'cost of discounts')
  const costs = await saved('Exportieren')
  const cost = (line) => cents(line.split(';')[3])
  expect(`the costs do not add up: ${costs}`, costs.slice(1, costs.indexOf('')).reduce((sum, line) => sum + cost(line), 0) === cost(costs.find((line) => line.startsWith('Summe;'))))
  await fritz.getByRole('link', { name: 'bell-week' }).click()
  await fritz.getByRole('row', { name: /Erstattet/ }).first().waitFor()
  await go(fritz, 'Filialen')
  await fritz.getByRole('rowheader').getByRole('link', { name: 'Webshop' }).click() // of all that was redeemed in no branch
  await fritz.getByRole('cell', { name: /^…ONCE/ }).first().waitFor()
  await fritz.getByRole('combobox', { name: 'Filiale' }).press('h')
  await fritz.getByRole('table').waitFor({ state: 'detached' })
  const { redemptions: paid } = await asks(olga, 'GET', '/v1/redemptions?limit=1&campaign=gift-cards&status=SUCCEEDED')
  await olga.goto(`${address}/console/codes/${paid[0].voucher.id}`)
  await olga.getByRole('tab', { name: 'Transactions' }).waitFor()
  await olga.getByRole('link', { name: 'Details' }).first().waitFor()
  await examine(olga, 'card')

  // A day is typed digit by digit, and counts when the field is left. The first key of a page leads past the menu.
  await olga.goto(`${address}/console/gift-cards?tab=report`)
  await olga.getByLabel('From', { exact: true }).focus()
  await olga.keyboard.type('10102025')
  await olga.keyboard.press('Tab')
  await olga.waitForURL(/from=2025-10-10/)
  await olga.getByRole('rowheader', { name: 'Closing balance' }).first().waitFor()
  await olga.reload()
  await olga.getByRole('rowheader', { name: 'Closing balance' }).first().waitFor()
  await olga.keyboard.press('Tab')
  await olga.getByRole('link', { name: 'Skip to content' }).and(olga.locator(':focus')).press('Enter')
  await olga.locator('main:focus').waitFor()
  expect(`the way to the page leads to ${olga.url()}`, /gift-cards.*from=2025-10-10/.test(olga.url()))

  // What a shop gave for a code that nobody knows is listed until somebody has dealt with it.
  await asks(olga, 'POST', '/v1/redemptions', { sold: true, redeemables: [{ object: 'voucher', id: 'NEVER-MADE', given: { amount: 600 } }], order: { source_id: 'away-1', amount: 6000 } })
  await listsCurrent(olga)
  await go(olga, 'Over-limit sales')
  await olga.getByRole('row', { name: /away-1.*Code not found.*6\.00/ }).waitFor()
  await examine(olga, 'beyond-limit')
  await olga.getByRole('button', { name: 'Mark as resolved' }).click()
  await olga.getByText('Nothing to review').waitFor()

  // What breaks a page is no silence of the server, and leaves the others.
  const broken = await olga.context().newPage() // its console may complain
  await broken.route('**/v1/liability*', (route) => route.fulfill({ json: { data: null } }))
  await broken.goto(`${address}/console/gift-cards?tab=report`)
  await broken.getByText('This page ran into an error').waitFor()
  await broken.getByRole('link', { name: 'Orders' }).first().click()
  await broken.getByRole('heading', { name: 'Orders' }).waitFor()
})
