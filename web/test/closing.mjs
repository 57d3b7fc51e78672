// An accountant closes a day: the file by card has the sum of the page, and a card says in words what happened to it.
import { readFile } from 'node:fs/promises'
import { address, asks, examine, expect, listen, opened, owner, person, test } from './browser.mjs'

await test(async () => {
  const olga = await owner()
  const card = await asks(olga, 'POST', '/v1/vouchers/CLOSING-CARD-7KQM', { type: 'GIFT_VOUCHER', gift: { amount: 10000 }, expiration_date: '2099-12-30T01:00:00Z' })
  const pay = (credits) => ({ redeemables: [{ object: 'voucher', id: card.code, gift: { credits } }], order: { source_id: `order-${credits}`, amount: credits } })
  const { redemptions } = await asks(olga, 'POST', '/v1/redemptions', pay(6490))
  await asks(olga, 'POST', `/v1/redemptions/${redemptions[0].id}/rollback`, { amount: 2490, reason: 'One pair of socks came back' })
  for (const _ of [1, 2]) await asks(olga, 'POST', '/v1/redemptions', pay(9000)).then(() => expect('a card has paid more than it holds', false), () => {})
  await asks(olga, 'POST', `/v1/vouchers/${card.code}/balance`, { amount: 500, reason: 'The parcel was late' })

  await olga.goto(`${address}/console/codes/${card.id}`)
  await olga.getByRole('tab', { name: 'Transactions' }).click()
  await olga.getByRole('row', { name: /The parcel was late.*by Olga.*\+US\$5\.00.*65\.00/ }).waitFor()
  await olga.getByRole('row', { name: /^\d+ \w+ Redeemed.*−US\$64\.90/ }).waitFor() // the statement has the words of the steps
  await olga.getByRole('row', { name: /^\d+ \w+ Created.*\+US\$100\.00/ }).waitFor()
  expect('a transaction is listed twice', (await olga.getByText('The parcel was late').count()) === 1)
  await examine(olga, 'the transactions of a card')
  await olga.getByRole('tab', { name: 'Timeline' }).click()
  await olga.getByRole('listitem').filter({ hasText: /Balance added.*The parcel was late.*by Olga.*\+US\$5\.00/ }).waitFor()
  await olga.getByRole('listitem').filter({ hasText: /Redeemed.*−US\$64\.90/ }).waitFor()
  await olga.getByText('Valid until 30 Dec 2099, 01:00. Shown to customers as 29 Dec 2099.').waitFor()
  await olga.getByText('Declined 2 times').waitFor()
  await olga.getByRole('listitem').filter({ hasText: /Refunded.*One pair of socks came back.*Order order-6490.*\+US\$24\.90/ }).waitFor()
  expect('a card speaks in names of events', !/voucher\.|redemption\./.test(await olga.getByRole('main').innerText()))
  expect('a refusal leads to an order that there is not', (await olga.getByRole('link', { name: 'Order order-9000' }).count()) === 0)
  await examine(olga, 'the life of a card')
  await olga.getByRole('link', { name: 'Order order-6490' }).first().click()
  await olga.getByRole('row', { name: /Redeemed.*24\.90 refunded.*64\.90/ }).waitFor()
  await olga.getByRole('row', { name: /Refunded.*socks.*24\.90/ }).waitFor()
  await olga.locator('.sums', { hasText: /Gift cards and points.US\$40\.00/ }).waitFor()
  await olga.goBack()

  const { token } = await asks(olga, 'POST', '/staff/v1/members', { email: 'fritz@shop.example', name: 'Fritz', role: 'finance' })
  const fritz = await person()
  await fritz.goto(`${address}/console/welcome#${token}`)
  await fritz.getByLabel('New password').fill('correct horse battery')
  await fritz.getByRole('button', { name: 'Set password and sign in' }).click()
  await fritz.getByRole('link', { name: 'Gift cards' }).click()
  await fritz.getByRole('row', { name: /^…7KQM.*65\.00/ }).waitFor()
  await examine(fritz, 'cards with money')
  const saved = async (name) => {
    const [file] = await Promise.all([fritz.waitForEvent('download'), fritz.getByRole('button', { name }).click()])
    return { name: file.suggestedFilename(), lines: (await readFile(await file.path(), 'utf8')).trim().split(/\r?\n/) }
  }
  // Money moves while the page is open.
  const campaign = await asks(olga, 'POST', '/v1/campaigns', { name: 'Blanks', voucher: { type: 'GIFT_VOUCHER', gift: { amount: 0 } } })
  const blank = await asks(olga, 'POST', '/v1/campaigns/Blanks/vouchers/BLANK-CARD-3HY8', {})
  await asks(olga, 'POST', `/v1/vouchers/${blank.id}/balance`, { amount: 1111 })
  const rows = (await saved('Export by card')).lines.slice(1)
  expect('an accountant gets whole codes', rows.every((row) => /^'?…/.test(row)))
  const sum = rows.reduce((cents, row) => cents + Number(row.split(',').at(-1).replace('.', '')), 0)
  const shown = await fritz.locator('.figs.owed dd').innerText()
  expect(`the page says ${shown}, and the file of ${rows.length} cards ${sum}`, rows.length > 1 && Number(shown.replace(/\D/g, '')) === sum)

  // A typed day counts with its last digit, and none on the way to it. A file is not named after a day that has not come.
  const until = fritz.getByLabel('To', { exact: true })
  const today = (await saved('Export by card')).name
  const heard = await listen(fritz)
  await until.pressSequentially('1010')
  await fritz.getByText('Press Enter to apply this date.').waitFor()
  expect('half a day has figures', (await fritz.getByRole('rowheader').count()) === 0)
  await fritz.keyboard.type('2031')
  await fritz.getByRole('status').getByText(/to 10 Oct 2031: /).waitFor()
  const said = await heard()
  expect(`a typed day is announced as ${said}`, said.length === 2 && said[0].endsWith('or press Enter.'))
  expect('a file claims a day to come', (await saved('Export by card')).name === today)
  await fritz.getByText('As of today, including empty cards').waitFor()
  await fritz.getByLabel('From', { exact: true }).pressSequentially('01012021')
  await until.pressSequentially('10102021')
  await fritz.getByRole('status').getByText(/to 10 Oct 2021: /).waitFor()
  expect('the first click saves no file of the typed day', (await saved('Export by card')).name.endsWith('-2021-10-10.csv'))

  // A browser makes another day of one that is typed in another order than its own. The field says which.
  await until.blur()
  await until.pressSequentially('05122021')
  await fritz.getByText({ '2021-05-12': '12 May 2021', '2021-12-05': '5 December 2021' }[await until.inputValue()], { exact: true }).waitFor()
  await until.blur()

  await until.pressSequentially('10100')
  await fritz.getByText('The date is incomplete.').waitFor()
  await until.blur()

  // Below days that are no period stand no figures, and no files.
  for (const [typed, why, none] of [['01012020', 'The end date can’t be before the start date.', 'The start date is after the end date. Correct the dates'], ['3', 'Enter a valid date in the order shown', 'Enter a valid date range']]) {
    await until.fill('')
    await until.pressSequentially(typed)
    await until.blur()
    await fritz.getByText(why).waitFor()
    await fritz.getByText(`${none} to see results.`).waitFor()
    expect(`${typed} leaves figures or files`, (await fritz.getByRole('rowheader').or(fritz.getByRole('button', { name: 'Export by card' })).count()) === 0)
  }
  await heard()
  await fritz.getByRole('button', { name: 'This month' }).click()
  await fritz.getByRole('rowheader', { name: 'Closing balance' }).waitFor()
  expect('the days from before are announced for this month', !/start date|2021/.test(String(await heard())))

  // The files of a campaign say so. A deleted card is found as they write it, and has its statement.
  await fritz.goto(`${address}/console/gift-cards?campaign=${campaign.id}`)
  await fritz.getByText('Total for the campaign Blanks, USD').waitFor()
  const audit = await saved('Export summary')
  expect(`${audit.name} begins with ${audit.lines[0]}`, audit.name.includes('-Blanks-') && audit.lines[0].includes('campaign Blanks'))
  await fritz.getByRole('combobox', { name: 'Campaign' }).fill('') // an emptied filter is none
  await fritz.keyboard.press('Tab')
  await fritz.getByText('Total for all cards, USD').waitFor()
  await asks(olga, 'DELETE', `/v1/vouchers/${blank.id}?force=true`)
  await fritz.getByRole('button', { name: 'Search' }).first().click()
  await (await opened(fritz)).getByRole('combobox').fill('…3HY8')
  await fritz.getByRole('option', { name: /3HY8.*Deleted/ }).click()
  await fritz.getByText(/^Deleted on /).waitFor()
  const { lines } = await saved('Export transactions')
  expect(`the statement is ${lines}`, lines[1].includes('Made, with nothing on it') && /by olga.*,11\.11,11\.11$/i.test(lines[2]) && /,Deleted,.*by olga.*,-11\.11,0\.00$/i.test(lines[3]) && lines.includes(`Id of the card,${blank.id}`))

  // A card is lost. Its money is on a new one, and each leads to the other.
  await olga.getByRole('button', { name: 'More', exact: true }).click()
  await olga.getByRole('button', { name: 'Report lost card' }).click()
  const lost = await opened(olga)
  await lost.getByRole('textbox', { name: 'Reason' }).fill('Left on the train')
  await lost.getByRole('button', { name: 'Block and replace' }).dblclick()
  await lost.getByText('The old card is blocked. The new card’s balance is US$65.00').waitFor()
  await examine(olga, 'a card is replaced')
  await lost.getByRole('link', { name: 'View new card' }).click()
  await olga.getByRole('link', { name: 'Lost card' }).click()
  await olga.getByRole('heading', { name: /7KQM.*Lost and replaced/ }).waitFor()
  await olga.getByRole('tab', { name: 'Transactions' }).click()
  await olga.getByRole('row', { name: /^\d+ \w+ Transferred to replacement card.*Left on the train.*65\.00.*0\.00/ }).waitFor()
  await olga.getByText(/US\$0\.00 balance$/).waitFor()
  // What comes back onto it goes on, and the page follows.
  await olga.getByRole('tab', { name: 'Timeline' }).click()
  await olga.getByRole('button', { name: /^Roll back/ }).first().click()
  await (await opened(olga)).getByRole('textbox', { name: 'Reason' }).fill('All came back')
  await olga.keyboard.press('Enter')
  await olga.getByRole('tab', { name: 'Transactions' }).click()
  await olga.getByRole('row', { name: /^\d+ \w+ Transferred to replacement card.*40\.00.*0\.00/ }).waitFor()
  await olga.getByText(/US\$0\.00 balance$/).waitFor()

  // The sale of a partly spent card is cancelled. The card says so, and both pages say why their sums differ.
  await asks(olga, 'POST', '/v1/products', { source_id: 'present', gift_card: { campaign: 'Blanks', min_amount: 1000, max_amount: 9000 } })
  await asks(olga, 'POST', '/v1/campaigns/Blanks/vouchers/SOLD-CARD-7003', {})
  const sale = await asks(olga, 'POST', '/v1/vouchers/SOLD-CARD-7003/activation', { amount: 4000, source_id: 'sale-1' })
  const { redemptions: [spent] } = await asks(olga, 'POST', '/v1/redemptions', { redeemables: [{ object: 'voucher', id: 'SOLD-CARD-7003' }], order: { amount: 1500 } })
  await asks(olga, 'PUT', `/v1/orders/${sale.order_id}`, { status: 'CANCELED' })
  await fritz.goto(`${address}/console/codes/${spent.voucher.id}`)
  await fritz.getByRole('heading', { name: /7003.*Sale canceled/ }).waitFor()
  await fritz.getByRole('link', { name: 'Gift cards' }).click()
  await fritz.getByText('The Stores page shows the full sale price').waitFor()
  await fritz.getByText('“Other” covers everything except').waitFor()
  await fritz.goto(`${address}/console/branches`)
  await fritz.getByText('The Gift cards page shows only the unspent balance').waitFor()
  await fritz.getByRole('heading', { name: 'All stores' }).waitFor()

  // A card that was made as goodwill is named beside the line of goodwill, and in the file.
  const sorry = await asks(olga, 'POST', '/v1/vouchers', { type: 'GIFT_VOUCHER', gift: { amount: 1500, origin: 'GOODWILL' } })
  await fritz.goto(`${address}/console/gift-cards`)
  await fritz.getByRole('rowheader', { name: /^Store credit.*15\.00 of cards issued as store credit is under “Other cards issued”/ }).first().waitFor()
  expect('the file for the auditor lacks that goodwill', (await saved('Export summary')).lines.some((line) => line.includes('15.00 more is under')))
  await asks(olga, 'DELETE', `/v1/vouchers/${sorry.id}?force=true`)
  await fritz.goto(`${address}/console/codes/${sorry.id}`)
  await fritz.getByRole('row', { name: /^\d+ \w+ Created.*\+US\$15\.00/ }).waitFor()

  await listsKeepTheirPages(olga, campaign)
})

/** Who leaves the second page of a list comes back to it. */
async function listsKeepTheirPages(olga, campaign) {
  const long = await asks(olga, 'POST', '/v1/vouchers', { type: 'GIFT_VOUCHER', gift: { amount: 1 } })
  await Promise.all(Array.from({ length: 51 }, async (_, i) => {
    await asks(olga, 'POST', `/v1/campaigns/Blanks/vouchers/MANY-CARDS-${1000 + i}`, { gift: { amount: 100 } })
    await asks(olga, 'POST', `/v1/vouchers/${long.id}/balance`, { amount: 1 + i })
  }))
  for (let i = 0; i < 51; i++) await asks(olga, 'PUT', `/v1/campaigns/${campaign.id}`, { description: `Batch ${i}` })
  const section = (name) => olga.locator('section').filter({ has: olga.getByRole('heading', { name, exact: true }) })
  const turn = async (lists, next = 'Next', first = 'First page') => {
    for (const list of lists) {
      await list.getByRole('button', { name: next, exact: true }).click()
      await list.getByRole('button', { name: first }).waitFor()
    }
    await olga.getByRole('link', { name: 'Orders', exact: true }).click()
    await olga.getByRole('heading', { name: 'Orders', exact: true }).waitFor()
    await olga.goBack()
    for (const list of lists) await list.getByRole('button', { name: first }).waitFor()
  }
  await olga.goto(`${address}/console/gift-cards?tab=report`)
  await turn([section('Cards with a balance')])
  await olga.getByRole('button', { name: 'This month' }).click()
  await olga.getByRole('button', { name: 'First page' }).waitFor({ state: 'detached' })
  await olga.goto(`${address}/console/codes/${long.id}`)
  await turn([section('Timeline')])
  await olga.getByRole('tab', { name: 'Transactions' }).click()
  await turn([olga.getByRole('tabpanel', { name: 'Transactions' })])
  await olga.goto(`${address}/console/campaigns/${campaign.id}?tab=history`)
  await turn([olga], 'Older', 'Newest')
  await olga.getByRole('tab', { name: 'Codes' }).click()
  await olga.getByRole('searchbox').fill('MANY-CARDS')
  await olga.waitForFunction(() => history.state.codeSearch)
  await turn([olga])
  expect('a list of codes forgets what was searched for', (await olga.getByRole('searchbox').inputValue()) === 'MANY-CARDS')
}
