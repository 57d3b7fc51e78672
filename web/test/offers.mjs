// A marketer plans a campaign, checks it, starts it, changes it, and reads what came of it.
import { address, asks, examine, expect, opened, owner, provoked, test } from './browser.mjs'

await test(async () => {
  const olga = await owner()
  await olga.getByRole('link', { name: 'Campaigns' }).first().click()
  await olga.getByRole('link', { name: 'New campaign' }).click()

  // An empty field is no campaign, and a number without a unit is asked about.
  await olga.getByRole('button', { name: 'Next' }).click()
  await olga.getByText('A campaign needs a name.').waitFor()
  await olga.getByLabel('Name of the campaign').fill('Poster <b>sale</b>')
  await olga.getByLabel('Name for customers').fill('Poster offer')
  await olga.getByText('In other languages').click()
  await olga.getByLabel('German').fill('Plakataktion')
  await olga.getByLabel('One code for everybody').check()
  await examine(olga, 'wizard, kind')
  await olga.getByRole('button', { name: 'Next' }).click()
  await olga.getByLabel('What does it take off?').fill('15')
  await olga.getByRole('button', { name: 'Next' }).click()
  await olga.getByLabel('Per cent').check()
  await olga.getByLabel('No, it is never more than').first().check()
  await olga.getByRole('textbox', { name: 'No, it is never more than' }).fill('3,50')
  await olga.getByRole('button', { name: 'Next' }).click()

  // By keyboard alone: the last day counts whole, by the clocks of the shop.
  const ends = olga.getByRole('radiogroup', { name: 'When does it end?' })
  await ends.getByRole('radio', { name: 'On a day' }).focus()
  await olga.keyboard.press('Space')
  await ends.getByLabel('Day', { exact: true }).focus()
  await olga.keyboard.type('1010203') // half a year
  await olga.keyboard.press('Tab') // to the calendar
  await olga.keyboard.press('Tab')
  await olga.getByText('That is half a date.').waitFor()
  await ends.getByLabel('Day', { exact: true }).focus()
  await olga.keyboard.type('10102031') // the tenth of October, whatever stands first
  await olga.getByText('a draft at').waitFor()
  await examine(olga, 'wizard, when')
  await ends.getByLabel('Day', { exact: true }).press('Enter')
  await olga.getByRole('radio', { name: 'A number of times' }).check()
  await olga.getByRole('textbox', { name: 'A number of times' }).fill('0')
  await olga.getByRole('radio', { name: 'As often as the codes allow' }).check()
  await olga.getByRole('radio', { name: 'No', exact: true }).check()
  await olga.getByRole('button', { name: 'Next' }).click()
  await olga.getByText('Write a whole number from 1 on.').waitFor()
  await olga.getByRole('textbox', { name: 'A number of times' }).fill('1000')
  await olga.getByRole('button', { name: 'Next' }).click()
  await olga.getByLabel('The code', { exact: true }).fill('POSTER-31')
  await olga.getByRole('button', { name: 'Next' }).click()

  // 1,000 uses of 3.50: the same as the API says.
  await olga.getByRole('heading', { name: 'The most that it can cost' }).waitFor()
  await olga.getByText('3,500.00').first().waitFor()
  await examine(olga, 'wizard, check')
  const id = new URL(olga.url()).searchParams.get('draft')
  const draft = await asks(olga, 'GET', `/v1/campaigns/${id}`)
  expect(`the draft is ${JSON.stringify(draft)}`, draft.name === 'Poster <b>sale</b>' && draft.creation_status === 'DRAFT' && draft.voucher.discount.amount_limit === 350)
  expect(`customers call it ${draft.display_name}, ${JSON.stringify(draft.display_names)}`, draft.display_name === 'Poster offer' && JSON.stringify(draft.display_names) === '{"de":"Plakataktion"}')
  const zone = (await asks(olga, 'GET', '/v1/project')).time_zone || 'UTC'
  expect(`the last day ends at ${draft.expiration_date}`, new Date(draft.expiration_date).toLocaleString('en-GB', { timeZone: zone }) === '11/10/2031, 00:00:00')
  await olga.getByRole('button', { name: 'Show as API call' }).click()
  await olga.getByRole('dialog').getByText('/v1/campaigns').first().waitFor()
  await olga.keyboard.press('Escape')

  // A draft is there for the next visit, too.
  await olga.goto(`${address}/console/campaigns/${id}`)
  await olga.getByRole('link', { name: 'Go on with the draft' }).click()
  await olga.getByRole('button', { name: 'Start now' }).click()
  await olga.getByText('Running', { exact: true }).first().waitFor()
  expect('the code is not there', (await asks(olga, 'GET', '/v1/vouchers/POSTER-31')).campaign_id === id)

  // Its name for customers can change, and so can that of a campaign which the form cannot say.
  await olga.goto(`${address}/console/campaigns/${id}?tab=settings`)
  await olga.getByLabel('German').fill('')
  await olga.locator('.settings form').getByRole('button').last().click()
  await olga.getByRole('button', { name: 'Save', exact: true }).click()
  await olga.locator('.note.ok').first().waitFor()
  await olga.goto(`${address}/console/campaigns/spokes-club?tab=settings`)
  await olga.getByLabel('Name for customers').fill('Our club')
  await olga.keyboard.press('Enter')
  await olga.locator('.note.ok').waitFor()
  const [poster, club] = await Promise.all([id, 'spokes-club'].map((one) => asks(olga, 'GET', `/v1/campaigns/${one}`)))
  expect(`customers read ${JSON.stringify([poster.display_name, poster.display_names, club.display_name])}`, poster.display_name === 'Poster offer' && !poster.display_names?.de && club.display_name === 'Our club')

  // The next one begins with a former one, which the form may not be able to say, or with one that is nearly ready.
  await olga.goto(`${address}/console/campaigns/new`)
  const former = async (name) => {
    await olga.getByRole('combobox', { name: 'Or with a former campaign' }).click()
    await olga.getByRole('option', { name }).click()
  }
  await former('Poster <b>sale</b>')
  await olga.getByRole('heading', { name: 'Poster <b>sale</b> (copy)' }).waitFor()
  await former('spokes-club')
  await olga.getByText('“spokes-club” gives what this form cannot say.').waitFor()
  await olga.getByRole('button', { name: 'Season sale' }).click()
  await olga.getByRole('heading', { name: 'Season sale' }).waitFor()
  await olga.getByRole('button', { name: 'To say sorry' }).press('Enter')
  await olga.getByRole('heading', { name: 'To say sorry' }).waitFor()
  await examine(olga, 'templates')
  await olga.getByRole('button', { name: /Check$/ }).click()
  await olga.getByRole('heading', { name: 'The most that it can cost' }).waitFor()
  await olga.getByRole('button', { name: 'Start now' }).click()
  await olga.getByText('Running', { exact: true }).first().waitFor()
  const sorry = await asks(olga, 'GET', `/v1/campaigns/${olga.url().split('/').pop()}`)
  expect(`the campaign of a template is ${JSON.stringify(sorry)}`, sorry.name === 'To say sorry' && sorry.active && sorry.voucher.discount.amount_off === 500 && sorry.voucher.redemption.quantity === 1)

  // One code for everybody is one dialog. One that is taken leaves nothing behind, and half a date is no "for ever".
  await olga.getByRole('link', { name: 'Codes', exact: true }).first().click()
  await olga.getByRole('button', { name: 'New code' }).click()
  const box = await opened(olga)
  await box.getByRole('textbox', { name: 'Code' }).fill('poster-31')
  await box.getByLabel('What does it take off?').fill('10')
  await box.getByLabel('Per cent').check()
  await box.getByRole('button', { name: 'Make the code' }).click()
  await box.getByText('There is a code or a campaign of this name already.').waitFor()
  provoked(409)
  expect('a draft stays behind', (await olga.request.get(`${address}/v1/campaigns/poster-31`, { headers: { 'X-Scrip-Console': '1' } })).status() === 404)
  await box.getByRole('textbox', { name: 'Code' }).fill('HELLO')
  await box.getByLabel('Last day').pressSequentially('1010')
  await box.getByRole('button', { name: 'Make the code' }).click()
  await box.getByText('That is half a date.').waitFor()
  await examine(olga, 'new code')
  await box.getByLabel('Last day').fill('2031-10-10')
  await box.getByLabel('Once for each customer').check()
  await box.getByRole('button', { name: 'Make the code' }).click()
  await olga.getByRole('heading', { name: /^HELLO/, level: 1 }).waitFor()
  const hello = await asks(olga, 'POST', '/v1/validations', { redeemables: [{ object: 'voucher', id: 'HELLO' }], customer: { source_id: 'new' }, order: { amount: 5000 } })
  expect(`HELLO gives ${JSON.stringify(hello)}`, hello.valid && hello.order.total_amount === 4500)
  const { expiration_date: end, limits } = await asks(olga, 'GET', '/v1/campaigns/HELLO')
  expect(`HELLO ends at ${end}, with ${JSON.stringify(limits)}`, end?.startsWith('2031-10-1') && limits[0].scope === 'per_customer_per_campaign')

  // A long name without a blank widens no page.
  const long = await asks(olga, 'POST', '/v1/campaigns', { name: 'W'.repeat(190), voucher: { type: 'DISCOUNT_VOUCHER', discount: { type: 'PERCENT', percent_off: 5 } } })
  for (const page of ['campaigns', 'live']) {
    await olga.goto(`${address}/console/${page}/${long.id}`)
    await olga.getByRole('heading', { name: long.name }).first().waitFor()
    expect(`a long name widens ${page}`, await olga.evaluate(() => document.documentElement.scrollWidth <= innerWidth))
    await examine(olga, `${page} with a long name`)
  }
})
