// A shop moves in with the list of its old system: nothing is created before somebody has seen what it would be.
import { readFileSync } from 'node:fs'
import { address, asks, examine, expect, go, listsCurrent, opened, owner, test } from './browser.mjs'

const list = [
  'code,voucher_type,value,gift_balance,expiration_date',
  'OLD-TEN,DISCOUNT_VOUCHER,10 %,,03/04/2031',
  'OLD-CARD-1,GIFT_VOUCHER,25.00,12.40,03/04/2031',
  'OLD-CARD-2,GIFT_VOUCHER,1000.00,1000.00,03/04/2031',
  'OLD-TEN,DISCOUNT_VOUCHER,10 %,,03/04/2031',
].join('\n')

/** Who has answered something is asked first. */
async function anotherFile(page) {
  await page.getByRole('button', { name: 'Change file' }).click()
  await page.getByRole('dialog').getByRole('button', { name: 'Change file' }).click()
}

/**
 * Opens the page of a job that generates codes. A million can take less time than a page load, so a
 * placeholder is shown as running, and the job starts just ahead of the page's request to stop it.
 * The result has the job's ID from then on.
 */
async function openRunningJob(page, campaignId, codes) {
  const generate = async (count) => (await asks(page, 'POST', `/v1/campaigns/${campaignId}/vouchers?vouchers_count=${count}`, {})).async_action_id

  const placeholder = await generate(2) // a single code needs no job
  const path = `/v1/async-actions/${placeholder}`
  const running = { ...(await asks(page, 'GET', path)), status: 'IN_PROGRESS' }
  const job = { id: undefined }

  await page.route((url) => url.pathname.startsWith(path), async (route) => {
    const url = route.request().url()
    if (url.endsWith('/cancel')) job.id = await generate(codes)

    return job.id ? route.continue({ url: url.replace(placeholder, job.id) }) : route.fulfill({ json: running })
  })
  await page.goto(`${address}/console/jobs/${placeholder}`)

  return job
}

await test(async () => {
  const olga = await owner({ acceptDownloads: true })
  await go(olga, 'Imports and exports')
  await olga.getByRole('link', { name: 'Import', exact: true }).click()
  await olga.getByRole('heading', { name: 'Import', exact: true }).waitFor()
  await examine(olga, 'moving in')

  // A picture is no list, and the page says so.
  const choose = (name, content) => olga.getByLabel('Drop a file here or browse').first().setInputFiles({ name, mimeType: 'text/plain', buffer: Buffer.from(content) })
  const dropped = await olga.evaluateHandle(() => {
    const files = new DataTransfer()
    files.items.add(new File([new Uint8Array([0x89, 0x50, 0x4e, 0x47, 13, 10, 26, 10, 0, 0, 0, 0])], 'logo.png'))
    return files
  })
  await olga.dispatchEvent('label.drop', 'drop', { dataTransfer: dropped })
  await olga.getByText('Fix the following in your file').waitFor()
  await olga.getByRole('button', { name: 'Change file' }).click()

  // A product-specific code would apply to everything, so the user is warned and skips it.
  await choose('discounts.csv', 'Name,Value,Value Type,Type,Discount Class,Times Used In Total,Usage Limit Per Code,Status,Start,End\n' +
    ['TEA15,-15.0,percentage,Amount Off,order', 'BOOTS20,-20.0,percentage,Amount Off,product'].map((line) => `${line},0,100,Active,2026-03-01 00:00:00 +0100,`).join('\n'))
  await olga.getByText(/^If imported, BOOTS20 gives 20.* on the entire order/).waitFor()
  await olga.getByRole('button', { name: 'Skip these codes' }).click()
  await olga.getByRole('button', { name: 'Create 1 code', exact: true }).waitFor()
  await olga.getByRole('listitem').filter({ has: olga.getByRole('button', { name: 'Correct BOOTS20' }) }).locator('.state.bad').waitFor() // it is the one that is left out
  await olga.getByRole('button', { name: 'Correct BOOTS20' }).click()
  await olga.getByLabel('New value').fill('boot-1, boot-2')
  await olga.getByRole('button', { name: 'Apply' }).click()
  await olga.getByText(/^Only: boot-1, boot-2/).first().waitFor()
  await olga.getByRole('button', { name: 'Create 2 codes' }).waitFor()
  await anotherFile(olga)

  // A code that loses two things stands in both questions. One that a correction brings in later is asked about anew.
  await choose('two.csv', 'Name,Value,Value Type,Type,Discount Class,Customer Selection,Times Used In Total,Usage Limit Per Code\n' +
    'VIP30,-30.0,percentage,Amount Off,product,prerequisite,0,9\nPAIR,-100.0,percentage,Buy X Get Y,product,all,0,9')
  const products = olga.getByRole('group', { name: '“Discount Class” can’t be imported' })
  await products.getByRole('button', { name: /^Add details for VIP30/ }).click()
  expect('the form opens on something else than products', (await olga.getByLabel('Correction', { exact: true }).inputValue()) === 'applicable_to')
  await products.getByRole('button', { name: /^Import the codes without it If imported, VIP30 gives 30.* on the entire order/ }).click()
  await olga.getByRole('button', { name: 'Review 1 item' }).waitFor()
  await olga.getByRole('button', { name: /^Import the codes without it.*Customer Selection/ }).click()
  await olga.getByRole('button', { name: 'Create 1 code', exact: true }).waitFor()
  await olga.getByRole('button', { name: 'Correct PAIR' }).click()
  // As a free article it has to say what is bought for it.
  for (const [bought, said] of [['', /^No purchase is required/], ['boot-1', /Order must contain: boot-1/]]) {
    await olga.getByLabel('Correction', { exact: true }).selectOption('Free item')
    await olga.getByLabel('New value').fill('sock-1')
    await olga.getByLabel('Required purchase').fill(bought)
    await olga.getByRole('button', { name: 'Apply' }).click()
    await olga.getByText(said).first().waitFor()
    await olga.getByRole('button', { name: 'Correct PAIR' }).click()
  }
  await olga.getByLabel('Correction', { exact: true }).selectOption('one_free_of')
  await olga.getByLabel('New value').fill('2')
  await olga.getByRole('button', { name: 'Apply' }).click()
  await products.getByRole('button', { name: /^Import the codes without it If imported, PAIR gives/ }).click()
  await olga.getByRole('button', { name: 'Create 2 codes' }).click()
  await olga.getByRole('heading', { name: 'Codes imported with a condition removed' }).waitFor()
  await olga.getByRole('listitem').filter({ hasText: 'Discount Class' }).getByText('VIP30, PAIR').waitFor()
  await olga.goto(`${address}/console/jobs/import`)

  // A minimum of 3 may be an amount or a quantity. Choosing one resolves the question.
  await choose('least.csv', 'Name,Value,Value Type,Type,Minimum Purchase Requirements,Times Used In Total,Usage Limit Per Code\nTHREE,-15.0,percentage,Amount Off,3,0,100')
  await olga.getByRole('button', { name: /^Add details for THREE/ }).click()
  expect('the form opens on something else than a minimum', (await olga.getByLabel('Correction', { exact: true }).inputValue()) === 'minimum_order_amount')
  await olga.getByLabel('Correction', { exact: true }).selectOption('Minimum quantity')
  await olga.getByLabel('New value').fill('3')
  await olga.getByRole('button', { name: 'Apply' }).click()
  await olga.getByRole('button', { name: 'Create 1 code', exact: true }).waitFor()
  await anotherFile(olga)

  // A card among discounts has what it has not spent. The time zone is set beside the page, which reads its file again.
  await choose('mixed.csv', 'Code,Type,Value,Limit,Used,Expires\nMIX-1,Percent,10%,9,2,2031-04-03\nMIX-2,Gift card,$50.00,,$20.00,2031-04-03')
  await olga.getByRole('cell', { name: /^Gift card, \D+30\.00/ }).waitFor()
  const [settings] = await Promise.all([olga.context().waitForEvent('page'), olga.getByRole('link', { name: 'Set time zone' }).click()])
  await settings.getByRole('heading', { name: 'Settings', level: 1 }).waitFor()
  await settings.close()
  await asks(olga, 'PUT', '/v1/project', { time_zone: 'Europe/Berlin' })
  const inBerlin = olga.getByText(/^Full day \(Europe\/Berlin\)/i)
  const comesBack = await olga.evaluate(() => setInterval(() => window.dispatchEvent(new Event('focus')), 200)) // a reading that is under way has the old zone
  await inBerlin.waitFor()
  await olga.evaluate((id) => clearInterval(id), comesBack)
  await asks(olga, 'PUT', '/v1/project', { time_zone: 'UTC' })
  await olga.reload()

  // A job keeps the first hundred rows that it has left out. Of more it cannot say that none needs correcting.
  await choose('again.csv', `Code,Discount,Limit${'\nAGAIN,10%,5'.repeat(102)}`)
  await olga.getByRole('button', { name: 'Create 1 code', exact: true }).click()
  await olga.getByRole('heading', { name: /^Import codes\s*Completed, 101 rows skipped$/ }).waitFor()
  expect('rows that nobody has seen need no correcting', (await olga.getByText(/^No corrections needed/).count()) === 0)
  await olga.goto(`${address}/console/jobs/import`)

  // Whole amounts may be in minor units. The user confirms that the card is worth fifty.
  await choose('cards.csv', 'Code,Gift balance\nWHOLE-1,50\n')
  await olga.getByRole('button', { name: 'Review 1 item' }).waitFor()
  expect('a card of 50 cents can be created unasked', (await olga.getByRole('button', { name: /^Create/ }).count()) === 0)
  await olga.getByLabel('Meaning of Amount unit').selectOption('major')
  await olga.locator('dl.figs').getByText(/50\.00$/).waitFor()
  await anotherFile(olga)

  // Nobody but the shop knows which number is the month. By keyboard alone: it is asked once, for all rows.
  await choose('old <b>shop</b>.csv', list)
  const dates = olga.getByLabel('Meaning of Date order')
  await dates.waitFor()
  expect('an unclear file can be imported', (await olga.getByRole('button', { name: /^Create/ }).count()) === 0)
  await examine(olga, 'questions')
  await dates.press('ArrowDown')
  await olga.locator('.tried[aria-busy="false"]').getByText('Changed').waitFor()
  await olga.getByLabel('Meaning of Missing usage limit').press('ArrowDown')
  await olga.getByRole('button', { name: 'Create 3 codes' }).waitFor()
  await olga.getByText('1,012.40').first().waitFor()
  await olga.getByRole('cell', { name: '3 Apr 2031' }).first().waitFor()
  await olga.getByText('The code appears twice in the file').waitFor()
  await examine(olga, 'dry run')
  await listsCurrent(olga)
  expect('the dry run has created something', (await asks(olga, 'GET', '/v1/vouchers?search=OLD-CARD')).total === 0)

  await olga.getByRole('button', { name: 'Create 3 codes' }).focus()
  await olga.keyboard.press('Enter')
  await olga.getByRole('heading', { name: /^Import codes\s*Completed$/ }).waitFor() // a row that stands twice is no failure
  await olga.getByRole('columnheader', { name: 'Line', exact: true }).waitFor()
  await olga.getByRole('cell', { name: /appears earlier in the file/ }).waitFor()
  await examine(olga, 'job')
  const [file] = await Promise.all([olga.waitForEvent('download'), olga.getByRole('button', { name: 'Download skipped rows' }).click()])
  expect('the rejected row is not in the file', readFileSync(await file.path(), 'utf8').includes('OLD-TEN'))
  expect('the balance is another', (await asks(olga, 'GET', '/v1/vouchers/OLD-CARD-1')).gift.balance === 1240)

  // A later file conflicts with existing codes. The user reviews the conflicts and edits the codes.
  const imported = olga.url()
  await olga.goto(`${address}/console/jobs/import`)
  await choose('later.csv', 'code,voucher_type,value,gift_balance,expiration_date,redemption_count\nOLD-TEN,DISCOUNT_VOUCHER,12.5 %,,2031-05-01,\nOLD-CARD-1,GIFT_VOUCHER,25.00,2.40,2031-04-03,\nPUNCTURE5,DISCOUNT_VOUCHER,15 %,,,1')
  await olga.getByText(/PUNCTURE5 has a usage count of \d+ \(file: 1\)\. The file may be out of date/).waitFor() // and no advice to lower its limit
  await olga.getByText(/OLD-CARD-1 has a balance of \D+12\.40 \(file: \D+2\.40/).waitFor()
  await examine(olga, 'a later list')
  await olga.goto(await olga.getByRole('link', { name: 'OLD-TEN' }).first().evaluate((a) => a.href))
  await olga.getByRole('button', { name: 'Edit', exact: true }).click()
  await opened(olga)
  await olga.getByLabel('Percentage off').fill('12.5')
  await olga.getByLabel('Expiration date').fill('2031-05-01')
  await olga.getByRole('button', { name: 'Save' }).click()
  await olga.getByText(/12\.5.*1 May 2031/).waitFor()
  await asks(olga, 'POST', '/v1/vouchers/PAPER-1', { type: 'GIFT_VOUCHER', gift: { amount: 1240 } })
  await olga.goto(`${address}/console/codes/PAPER-1`)
  await olga.getByRole('button', { name: 'More', exact: true }).click()
  await olga.getByRole('button', { name: 'Deduct balance' }).click()
  await opened(olga)
  await olga.getByRole('dialog').getByLabel('Amount').fill('10')
  await olga.getByRole('dialog').getByLabel('Reason').fill('Paid at the old till')
  await olga.getByRole('dialog').getByRole('button', { name: 'Deduct balance' }).click()
  await olga.locator('p.left').getByText(/^\D+2\.40$/).waitFor()
  await olga.goto(imported)

  // All of it goes back but the code that somebody has used.
  await asks(olga, 'POST', '/v1/redemptions', { redeemables: [{ object: 'voucher', id: 'OLD-TEN' }], order: { amount: 1000 } })
  await olga.getByRole('button', { name: 'Undo' }).click()
  await olga.getByRole('dialog').getByRole('button', { name: 'Undo' }).click()
  await olga.getByRole('heading', { name: /^Delete codes/ }).waitFor()
  await olga.getByText('Partially completed').waitFor()
  await listsCurrent(olga)
  expect('the cards are still there', (await asks(olga, 'GET', '/v1/vouchers?search=OLD-CARD')).total === 0)
  expect('a used code is gone', (await asks(olga, 'GET', '/v1/vouchers/OLD-TEN')).code === 'OLD-TEN')

  // What the server says is German in the German console.
  await olga.evaluate(() => localStorage.setItem('scrip-language', 'de'))
  await olga.goto(`${address}/console/jobs/import`)
  await olga.getByLabel('Datei hier ablegen oder auswählen').first().setInputFiles({ name: 'liste.csv', mimeType: 'text/csv', buffer: Buffer.from(list.replaceAll('03/04/2031', '2031-04-03')) })
  await olga.getByText('Den Code gibt es schon').waitFor()
  await olga.getByText(/^Ganzer Tag \(/).first().waitFor()
  await olga.getByLabel('Zeile nach Code suchen').fill('Zeile 3')
  await olga.locator('form.correct button[type=submit]').click()
  await olga.getByText(/^Geschenkkarten, die weder .* mit 1\.000,00\s\$ zum Ausgeben/).waitFor()
  await olga.evaluate(() => localStorage.setItem('scrip-language', 'en'))

  await olga.goto(`${address}/console/jobs`)
  await olga.getByRole('row', { name: /shop.*\.csv.*Undone|b>\.csv.*Undone/ }).waitFor()
  await olga.getByRole('button', { name: 'New export' }).click()
  const [codes] = await Promise.all([olga.waitForEvent('download'), olga.getByRole('link', { name: 'Download' }).click()])
  expect('the file has no codes', readFileSync(await codes.path(), 'utf8').includes('OLD-TEN'))
  await examine(olga, 'jobs')

  // All codes that a list shows: counted before, changed by a job, and put back. By keyboard alone.
  const code = (n) => asks(olga, 'GET', `/v1/vouchers/MANY-${n}`)
  for (const n of [1, 2, 3]) await asks(olga, 'POST', `/v1/vouchers/MANY-${n}`, { type: 'DISCOUNT_VOUCHER', discount: { type: 'PERCENT', percent_off: 10 } })
  await listsCurrent(olga)
  await olga.goto(`${address}/console/codes?q=MANY-`)
  await olga.getByRole('button', { name: 'Bulk edit' }).press('Enter')
  await opened(olga)
  await examine(olga, 'change all')
  await olga.getByRole('button', { name: 'Preview' }).press('Enter')
  await olga.getByText('3 codes will be disabled.').waitFor()
  await examine(olga, 'change all, counted')
  await olga.getByRole('button', { name: 'Disable 3 codes' }).press('Enter')
  await olga.getByText('All items were processed.').waitFor()
  expect('the codes are still on', !(await code(1)).active && !(await code(3)).active)
  const job = olga.url()
  await olga.getByRole('button', { name: 'Undo' }).press('Enter')
  await (await opened(olga)).getByRole('button', { name: 'Undo' }).press('Enter')
  await olga.waitForURL((now) => now.href !== job)
  await olga.locator(`main a[href="${new URL(job).pathname}"]`).waitFor() // the URL changes before the page does
  await olga.getByText('All items were processed.').waitFor()
  expect('the codes are still off', (await code(1)).active && (await code(3)).active)

  // They begin on another day, which begins by the clocks of the shop.
  await olga.goto(`${address}/console/codes?q=MANY-`)
  await olga.getByRole('button', { name: 'Bulk edit' }).click()
  await opened(olga)
  await olga.getByRole('combobox', { name: 'Action' }).click()
  await olga.getByRole('option', { name: 'Change start date' }).click()
  await olga.getByRole('button', { name: 'Preview' }).click()
  await olga.getByText('Enter a start date').waitFor()
  await olga.getByLabel('Start date').fill('2031-02-03')
  await olga.getByLabel('Start date').press('Enter')
  await olga.getByText('3 codes will get a new start date.').waitFor()
  await olga.getByText('Start date: Mon, 3 Feb 2031').waitFor()
  await olga.getByRole('button', { name: 'Update 3 codes' }).click()
  await olga.getByText('All items were processed.').waitFor()
  const zone = (await asks(olga, 'GET', '/v1/project')).time_zone || 'UTC'
  const begins = (await code(2)).start_date
  expect(`the codes begin at ${begins}`, new Date(begins).toLocaleString('en-GB', { timeZone: zone }) === '03/02/2031, 00:00:00')

  // A campaign that is there gets new codes, and those of a list that are not taken. By keyboard alone.
  const poster = await asks(olga, 'POST', '/v1/campaigns', { name: 'Posters', voucher: { type: 'DISCOUNT_VOUCHER', discount: { type: 'PERCENT', percent_off: 10 }, code_config: { pattern: 'POST-####-####' } } })
  const inPosters = async () => (await asks(olga, 'GET', `/v1/campaigns/${poster.id}/summary`)).vouchers.total
  await olga.goto(`${address}/console/campaigns/${poster.id}?tab=codes`)
  await olga.getByRole('button', { name: 'Add codes' }).press('Enter')
  const more = await opened(olga)
  await more.getByText('Example: POST-7KQ2-MPTF').waitFor()
  await more.getByLabel('Number of codes').press('Enter')
  await more.getByText('Enter a whole number of 1 or more.').waitFor()
  await examine(olga, 'more codes')
  await more.getByLabel('Number of codes').fill('1,500')
  await more.getByLabel('Number of codes').press('Enter')
  await olga.getByText('All items were processed.').waitFor()
  await listsCurrent(olga)
  expect(`${await inPosters()} codes are made`, (await inPosters()) === 1500)
  await olga.goto(`${address}/console/campaigns/${poster.id}?tab=codes`)
  await olga.getByRole('button', { name: 'Add codes' }).press('Enter')
  await opened(olga)
  await more.getByLabel('Generate random codes').press('ArrowDown')
  await more.getByLabel('Code list').fill('WALL-1\nWALL-2, WALL-1;MANY-1\n\n')
  await more.getByRole('button', { name: 'Review codes' }).press('Enter')
  await more.getByText('The code already exists').waitFor()
  await examine(olga, 'more codes, checked')
  await more.getByRole('button', { name: 'Create 2 codes' }).press('Enter')
  await olga.getByRole('heading', { name: /^Import codes\s*Completed$/ }).waitFor()
  await listsCurrent(olga)
  expect('the codes of the list are not in the campaign', (await inPosters()) === 1502 && (await asks(olga, 'GET', '/v1/vouchers/WALL-2')).campaign_id === poster.id)

  // A filter has a name, and is found again from any page of the list.
  await olga.goto(`${address}/console/codes?q=MANY-`)
  await olga.getByRole('button', { name: 'Saved filters' }).click()
  await olga.getByRole('menuitem', { name: 'Save filter' }).click()
  await olga.getByRole('dialog').getByLabel('Name').fill('Many <b>')
  await examine(olga, 'save a filter')
  await olga.getByRole('dialog').getByRole('button', { name: 'Save' }).click()
  await olga.getByRole('dialog').waitFor({ state: 'detached' })
  await olga.goto(`${address}/console/codes`)
  await olga.getByRole('button', { name: 'Saved filters' }).click()
  await olga.getByRole('menuitem', { name: 'Many <b>' }).first().click()
  await olga.getByText('OLD-TEN').first().waitFor({ state: 'detached' })
  await olga.getByText('MANY-2').waitFor()
  await olga.getByRole('button', { name: 'Saved filters' }).click()
  await olga.getByRole('menuitem', { name: 'Save filter' }).click()
  await olga.getByRole('dialog').getByLabel('Name').fill('Many <b>')
  await olga.getByText('You already have a filter named “Many <b>”.').waitFor()
  await olga.getByRole('button', { name: 'Replace' }).click()
  await olga.getByRole('dialog').waitFor({ state: 'detached' })

  // A WooCommerce code keeps its free shipping.
  await olga.goto(`${address}/console/jobs/import`)
  const coupons = 'post_title,discount_type,coupon_amount,free_shipping,usage_limit\nSHIPS-TOO,percent,10,yes,0\n'
  await olga.getByLabel('Drop a file here or browse').setInputFiles({ name: 'coupons.csv', mimeType: 'text/csv', buffer: Buffer.from(coupons) })
  await olga.getByRole('button', { name: 'Keep free shipping' }).click()
  await olga.getByRole('button', { name: /1 code$/ }).click()
  await olga.getByText('Completed', { exact: true }).waitFor()
  expect('the code has lost its free shipping', /free shipping/.test((await asks(olga, 'GET', '/v1/vouchers/SHIPS-TOO')).campaign))

  // A job that runs can be stopped, and says what it has done.
  const sale = await asks(olga, 'POST', '/v1/campaigns', { name: 'Too many', voucher: { type: 'DISCOUNT_VOUCHER', discount: { type: 'PERCENT', percent_off: 10 } } })
  const long = await openRunningJob(olga, sale.id, 1_000_000)
  await olga.getByRole('button', { name: 'Stop' }).click()
  await olga.getByRole('dialog').getByRole('button', { name: 'Stop' }).click()
  await olga.getByText('Stopped', { exact: true }).waitFor()
  await examine(olga, 'a stopped job')
  const stopped = (await asks(olga, 'GET', `/v1/async-actions/${long.id}`)).result
  expect(`the job went on: ${JSON.stringify(stopped)}`, stopped.done_count < 1_000_000 && stopped.done_count + stopped.failed_count === 1_000_000)
})
