// Home and the screen of a live sale.
import { address, asks, examine, expect, opened, owner, test } from './browser.mjs'

await test(async () => {
  const olga = await owner()
  await asks(olga, 'POST', '/v1/campaigns', { name: 'Sledge hour', limits: [{ scope: 'per_campaign', redemptions: 10 }], voucher: { type: 'DISCOUNT_VOUCHER', discount: { type: 'AMOUNT', amount_off: 500 } } })
  await asks(olga, 'POST', '/v1/campaigns/Sledge%20hour/vouchers/SLEDGE', { redemption: { quantity: null } })
  const redeem = () => asks(olga, 'POST', '/v1/redemptions', { redeemables: [{ object: 'voucher', id: 'SLEDGE' }], order: { amount: 2000 } })
  for (let i = 0; i < 9; i++) await redeem()
  await olga.goto(`${address}/console/home`)
  await olga.getByRole('link', { name: 'Live', exact: true }).click()
  await olga.getByRole('link', { name: 'Sledge hour' }).click()
  const free = olga.locator('.huge b').first()
  await free.and(olga.getByText('1', { exact: true })).waitFor()
  await olga.getByText(/^Used in each five seconds since \d/).waitFor() // the nine came before anybody looked
  await examine(olga, 'live')
  const { redemptions } = await redeem()
  await free.and(olga.getByText('0', { exact: true })).waitFor() // without a reload

  await redeem().then(() => expect('more is redeemed than there is', false), () => undefined)
  await olga.getByRole('list', { name: 'Why it was refused' }).getByRole('listitem').waitFor()
  await olga.getByRole('term').filter({ hasText: /^Refused since / }).waitFor()
  await olga.getByText('The last seconds as a table').click()
  await olga.getByRole('columnheader', { name: 'Redeemed' }).waitFor()
  expect('the chart is empty', await olga.locator('.seconds i').evaluateAll((bars) => bars.some((bar) => bar.style.height === '100%')))
  await examine(olga, 'live, with its table')

  // By keyboard: pause, and see from when on nothing got through.
  await olga.getByRole('button', { name: 'Pause the sale' }).focus()
  await olga.keyboard.press('Enter')
  await (await opened(olga)).getByRole('button', { name: 'Pause the sale' }).press('Enter')
  await olga.getByText(/^Nothing got through after \d/).waitFor()
  await examine(olga, 'live, paused')
  await olga.context().setOffline(true)
  await olga.getByText(/^No answer for/).waitFor()
  await olga.context().setOffline(false)
  await olga.getByText(/^Live/).and(olga.locator('.state')).waitFor()
  const sale = await asks(olga, 'GET', '/v1/campaigns/Sledge%20hour')
  expect('the campaign goes on', sale.active === false)

  // The page of a campaign names the uses that the wall and the list count.
  await asks(olga, 'POST', `/v1/redemptions/${redemptions[0].id}/rollback`, {})
  await olga.goto(`${address}/console/campaigns/${sale.id}`)
  await olga.getByText('9 uses, 1 rolled back').waitFor()

  // A rest that is less than the discount is no budget.
  await asks(olga, 'PUT', `/v1/campaigns/${sale.id}`, { limits: [{ scope: 'per_campaign', discount_amount: 4778 }] })
  await asks(olga, 'POST', `/v1/campaigns/${sale.id}/enable`)
  await olga.goto(`${address}/console/live/${sale.id}`)
  await olga.locator('.huge').getByText('Customers are refused now.').waitFor()
  await examine(olga, 'live, used up')
  await olga.goto(`${address}/console/home`)
  await olga.getByRole('listitem').filter({ hasText: 'Sledge hour is used up' }).getByText(/2\.78 left: too little for one use/).waitFor()
  await olga.getByRole('row', { name: /Sledge hour/ }).waitFor() // what needs nobody has a row only among the busiest of the week
  await examine(olga, 'home')
  await olga.goto(`${address}/console/campaigns`)
  await olga.getByRole('row', { name: /Sledge hour.*The budget is used up/ }).waitFor()

  // An open cart leaves too little, and a code that nobody has touched is refused.
  await asks(olga, 'PUT', `/v1/campaigns/${sale.id}`, { limits: [{ scope: 'per_campaign', discount_amount: 5350 }] })
  await asks(olga, 'POST', `/v1/campaigns/${sale.id}/vouchers/SLEDGE-FREE`, {})
  await asks(olga, 'POST', '/v1/validations', { redeemables: [{ object: 'voucher', id: 'SLEDGE' }], order: { amount: 2000 }, session: { type: 'LOCK', key: 'sledge' } })
  await redeem().then(() => expect('what is reserved is given', false), () => undefined)
  await olga.goto(`${address}/console/live/${sale.id}`)
  await olga.locator('.huge').getByText('Open carts leave too little. Customers are refused now.').waitFor()
  await olga.getByText('Open carts had reserved the rest of the budget or limit').waitFor()
  await examine(olga, 'live, reserved')
  await olga.goto(`${address}/console/home`)
  await olga.getByRole('listitem').filter({ hasText: 'Sledge hour turns customers away' }).getByText(/5\.00 reserved by open carts.*refused now/).waitFor()
  await olga.goto(`${address}/console/try`)
  await olga.getByRole('textbox', { name: /^Code/ }).fill('SLEDGE-FREE')
  await olga.getByLabel('Order amount').fill('50')
  await olga.keyboard.press('Enter')
  await olga.getByRole('heading', { name: /Open carts have reserved the rest of the budget of the campaign/ }).waitFor()
  await olga.getByText('All checks').press('Enter')
  await examine(olga, 'try, reserved')

  // A percentage has a rest that a large order does not fit into. Its code has more uses than the campaign says.
  const part = await asks(olga, 'POST', '/v1/campaigns', { name: 'Thaw', limits: [{ scope: 'per_campaign', discount_amount: 500 }], voucher: { type: 'DISCOUNT_VOUCHER', discount: { type: 'PERCENT', percent_off: 10 }, redemption: { quantity: 1 } } })
  await asks(olga, 'POST', `/v1/campaigns/${part.id}/vouchers/THAW`, { redemption: { quantity: 50 } })
  const thaw = (amount) => asks(olga, 'POST', '/v1/redemptions', { redeemables: [{ object: 'voucher', id: 'THAW' }], order: { amount } })
  await thaw(1000)
  await thaw(9000).then(() => expect('more is given than the budget has', false), () => undefined)
  await asks(olga, 'GET', `/v1/campaigns/${part.id}/report`) // answers once the lists have it
  await olga.goto(`${address}/console/campaigns`)
  await olga.getByRole('row', { name: /Thaw.*4\.00 left, too little for some orders.*1 of 50/ }).waitFor()
  await olga.goto(`${address}/console/home`)
  await olga.getByRole('listitem').filter({ hasText: 'Thaw turns customers away' }).getByRole('link', { name: 'Raise the budget' }).waitFor()

  // All checks of a card that pays a part.
  await asks(olga, 'POST', '/v1/vouchers/THAW-CARD', { type: 'GIFT_VOUCHER', gift: { amount: 3000 } })
  await olga.goto(`${address}/console/try`)
  await olga.getByRole('textbox', { name: /^Code/ }).fill('THAW-CARD')
  await olga.getByLabel('Order amount').fill('80')
  await olga.keyboard.press('Enter')
  await olga.getByText('All checks').press('Enter')
  await olga.getByRole('row', { name: /The balance pays a part/ }).waitFor()
  expect('uses that nobody counts are shown', (await olga.getByText('This customer has uses left').count()) === 0)

  // The shop gets another time zone while a form is open: a typed date counts in the new one, and the other date stays.
  await asks(olga, 'PUT', '/v1/project', { time_zone: 'UTC' })
  await asks(olga, 'PUT', `/v1/campaigns/${part.id}`, { start_date: '2031-01-04T09:00:00Z', expiration_date: '2031-02-01T00:00:00Z' })
  await olga.goto(`${address}/console/campaigns/${part.id}?tab=settings`)
  await olga.getByLabel('Last day', { exact: true }).fill('2031-02-10')
  await olga.getByRole('button', { name: 'Check the change' }).click()
  await olga.getByRole('button', { name: 'Save', exact: true }).click({ trial: true })
  await asks(olga, 'PUT', '/v1/project', { time_zone: 'Asia/Tokyo' })
  await olga.getByRole('button', { name: 'Save', exact: true }).click()
  await olga.getByText(/^The time zone of the shop has just changed/).waitFor()
  await olga.getByRole('button', { name: 'Check the change' }).click()
  await olga.getByRole('button', { name: 'Save', exact: true }).click()
  await olga.locator('.note.ok').waitFor()
  const { start_date: start, expiration_date: end } = await asks(olga, 'GET', `/v1/campaigns/${part.id}`)
  expect(`it runs from ${start} to ${end}`, start.startsWith('2031-01-04T09:00') && end.startsWith('2031-02-10T15:00'))
})
