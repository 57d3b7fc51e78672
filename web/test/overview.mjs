// Lists answer the question that people come with: how campaigns are going, what needs somebody, and which code was read out.
import { address, asks, examine, expect, opened, owner, provoked, test } from './browser.mjs'

await test(async () => {
  const olga = await owner()
  const long = 'Schlittenstunde'.repeat(10)
  const made = await asks(olga, 'POST', '/v1/campaigns', { name: long, limits: [{ scope: 'per_campaign', redemptions: 1 }], voucher: { type: 'DISCOUNT_VOUCHER', discount: { type: 'AMOUNT', amount_off: 500 } } })
  await asks(olga, 'POST', `/v1/campaigns/${made.id}/vouchers/RIDE-DC28-36EK`, {})
  await asks(olga, 'POST', '/v1/redemptions', { redeemables: [{ object: 'voucher', id: 'RIDE-DC28-36EK' }], order: { amount: 2000 } })
  await asks(olga, 'GET', `/v1/campaigns/${made.id}/report`) // answers once the lists have it

  // Home: the most urgent first, and the week of the server.
  await olga.goto(`${address}/console/home`)
  const needs = olga.getByRole('list', { name: 'Needs attention' })
  await needs.getByRole('listitem').first().getByRole('heading', { name: `${long} has reached its limit` }).waitFor()
  await needs.getByText(/^Budget runs out around .* days early/).waitFor()
  const week = await asks(olga, 'GET', '/v1/overview/week')
  const figures = (title) => olga.locator('.sec').filter({ hasText: title }).locator('.figs dd')
  const redeemed = week.recent_days.reduce((sum, day) => sum + day.redeemed_count, 0)
  await figures('Last 30 days').first().filter({ hasText: new RegExp(`^${redeemed}$`) }).waitFor()
  expect('the chart lacks days', (await olga.locator('.plot > div').count()) === 30)
  await figures('This week vs last week').first().filter({ hasText: new RegExp(`^${week.this_week.redeemed_count}was \\d+$`) }).waitFor()
  expect('small counts have percentages', (await figures('This week vs last week').filter({ hasText: '%' }).count()) === 0)
  await examine(olga, 'home')
  await needs.getByRole('link', { name: 'View declines' }).press('Enter')
  await olga.getByText(/^15% off Safety, for first orders\./).waitFor()
  await olga.getByText('Currently valid only for first orders.').waitFor()
  await olga.getByText('Valid on first orders only').first().waitFor()
  await olga.getByRole('link', { name: '…TART' }).first().waitFor()
  await olga.getByRole('tab', { name: 'Overview' }).click()
  await olga.getByText(/^Declined \d+ times in 7 days/).waitFor()
  await olga.locator('.plot').getByText('Today').waitFor()
  await examine(olga, 'a campaign that is refused')

  // A budget that was raised too little still needs somebody. The sum that is proposed lasts.
  for (const typed of ['1300', undefined]) {
    await olga.goto(`${address}/console/home`)
    await needs.getByRole('link', { name: 'Increase budget' }).press('Enter')
    const raise = await opened(olga)
    if (typed) {
      await raise.getByRole('textbox').fill(typed)
      await raise.getByText('It would still run out early.').waitFor()
      await examine(olga, 'raising a budget')
    }
    await raise.getByRole('button', { name: 'Save' }).press('Enter')
    await raise.waitFor({ state: 'hidden' })
  }
  await olga.getByRole('heading', { name: 'Recent changes' }).waitFor()
  const [winter] = (await asks(olga, 'GET', '/v1/overview/campaigns?search=winter-wear')).data
  expect(`winter-wear has ${JSON.stringify(winter.budget)}`, !winter.attention && winter.uses.limit === 500)

  for (const page of ['campaigns', 'live']) {
    await olga.goto(`${address}/console/${page}/${made.id}`)
    await olga.getByRole('heading', { name: long }).waitFor()
    await examine(olga, `${page}, with a long name`)
  }
  expect('the wall has a menu', (await olga.getByRole('navigation').count()) === 0)

  // The list, by keyboard. It asks nothing for a row.
  const asked = []
  await olga.goto(`${address}/console/campaigns`) // the wall asks until it is left
  olga.on('request', (r) => asked.push(new URL(r.url()).pathname))
  await olga.reload()
  await olga.getByRole('row').nth(1).getByText('Usage limit reached').waitFor()
  await olga.getByRole('row', { name: /spring-check.*Draft/ }).waitFor()
  expect('a row asks the server', !asked.some((path) => path.startsWith('/v1/campaigns/')))
  expect('what has ended has a row', (await olga.getByRole('link', { name: 'bell-week' }).count()) === 0)
  await examine(olga, 'campaigns')
  await olga.getByRole('button', { name: 'Show expired' }).press('Enter')
  await olga.getByRole('row', { name: /bell-week.*Expired/ }).waitFor()
  const chips = olga.getByRole('group', { name: 'Status' })
  expect('another chip is chosen', (await chips.locator('[aria-current]').allInnerTexts()).join() === 'Expired 5')
  await chips.getByRole('link', { name: /^Active/ }).press('Enter')
  await olga.getByLabel('Type').selectOption('Gift cards')
  await chips.getByRole('link', { name: 'All 1', exact: true }).waitFor()
  await olga.reload()
  await olga.getByRole('link', { name: 'gift-cards' }).waitFor()
  expect('the address has no filters', (await olga.getByRole('row').count()) === 2)
  await olga.getByRole('searchbox').fill('no such')
  await olga.getByRole('link', { name: 'Show all campaigns' }).press('Enter')
  await olga.getByRole('link', { name: 'winter-wear' }).waitFor()
  const isPausedList = (url) => url.pathname === '/v1/overview/campaigns' && url.searchParams.get('state') === 'paused'
  await olga.route(isPausedList, (route) => route.fulfill({ status: 400, json: { key: 'invalid_query_params', message: 'Invalid query', outcome: 'not_done' } }), { times: 1 })
  await chips.getByRole('link', { name: /^Paused/ }).press('Enter')
  await olga.getByRole('alert').getByRole('button').press('Enter')
  await olga.getByRole('link', { name: 'courier-crew' }).waitFor()
  provoked(400)

  // A shop without campaigns is shown the ways in.
  const empty = await asks(olga, 'POST', '/management/v1/projects', { name: 'Unopened', currency: 'EUR' })
  await olga.goto(`${address}/console/p/${empty.id}/home`)
  await olga.getByRole('list', { name: 'Get started' }).getByRole('link', { name: 'Import', exact: true }).waitFor()
  await examine(olga, 'an empty home')
  await olga.goto(`${address}/console/home`)
  await needs.waitFor()

  // A code as it is read out: in the box, among all codes, and among those of its campaign.
  await olga.keyboard.press('Control+k')
  const box = await opened(olga)
  await box.getByRole('combobox').fill('ride dc28 36ex')
  await box.getByText(/^No matching code/).waitFor()
  await box.getByRole('combobox').fill('ride dc28 36ek')
  await box.getByRole('option', { name: /RIDE-DC28-36EK/ }).waitFor()
  for (const page of ['codes', `campaigns/${made.id}?tab=codes`]) {
    await olga.goto(`${address}/console/${page}`)
    await olga.getByRole('searchbox').fill('ridedc2836ex')
    await olga.getByRole('heading', { name: 'Code not found' }).waitFor()
    await olga.getByRole('searchbox').fill('ridedc28 36ek')
    await olga.getByRole('link', { name: 'RIDE-DC28-36EK' }).waitFor()
  }
})
