// A marketer backtests a draft on the demo orders, and the approver sees the same result.
import { readFile } from 'node:fs/promises'
import { address, asks, examine, expect, owner, person, test } from './browser.mjs'

async function invite(inviter, role) {
  const { token } = await asks(inviter, 'POST', '/staff/v1/members', { email: `${role}@shop.example`, name: role, role })
  const page = await person()
  await page.goto(`${address}/console/welcome#${token}`)
  await page.getByLabel('New password').fill('another good password')
  await page.keyboard.press('Enter')
  await page.getByRole('navigation', { name: 'Pages' }).first().waitFor()
  return page
}

await test(async () => {
  const approver = await owner()
  const marketer = await invite(approver, 'marketer')
  await (await invite(approver, 'admin')).close() // approvals need a second administrator
  await asks(approver, 'PUT', '/v1/project', { releases: { campaigns: true } })
  const draft = await asks(marketer, 'POST', '/v1/campaigns', {
    name: 'Five off',
    draft: true,
    metadata: { draft: { kind: 'shared', text: 'FIVEOFF' } },
    voucher: { type: 'DISCOUNT_VOUCHER', discount: { type: 'AMOUNT', amount_off: 500 }, redemption: { quantity: null } },
    limits: [{ scope: 'per_campaign', discount_amount: 100000 }],
  })

  await marketer.goto(`${address}/console/campaigns/new?draft=${draft.id}&step=9`)
  const sales = 'Order,Date,SKU,Sales,Quantity\n1,2024-03-02,POT,240.00,3\n2,2024-03-03,TEA,70.00,2\n3,soon,TEA,35.00,1\n'
  await marketer.getByLabel('Order file').setInputFiles({ name: 'orders.csv', mimeType: 'text/csv', buffer: Buffer.from(sales) })
  await marketer.getByText('Select a meaning for the rows').waitFor()
  expect('an unmapped file can be run', await marketer.getByRole('button', { name: 'Run backtest' }).isDisabled())
  await marketer.getByLabel('Meaning of Sales').selectOption('items.amount')
  await marketer.getByRole('button', { name: 'Run backtest' }).click()
  await marketer.getByText('1 of 3 orders are invalid').waitFor()
  expect('two orders do not cost 10.00', /\b10\.00/.test(await marketer.locator('.backtest-figures').innerText()))
  await examine(marketer, 'a backtest of a file')
  if (process.env.PICTURES) await marketer.screenshot({ path: `${process.env.PICTURES}/backtest-file.png`, fullPage: true })

  await marketer.getByRole('button', { name: 'Use stored orders' }).click()
  await marketer.getByRole('button', { name: 'Run backtest' }).click()
  await marketer.getByText('would have run out').waitFor()
  const figures = await marketer.locator('.backtest-figures').innerText()
  expect(`the budget does not cover 200 uses: ${figures}`, /1,000\.00[^]*Uses\s+200\b/.test(figures))
  expect('the chart has no budget line', (await marketer.locator('.plot .budget-line').count()) === 1)
  await marketer.getByText('Backtest options').click()
  await marketer.getByText('Declines and largest discounts').click()
  await examine(marketer, 'a backtest')
  const download = marketer.waitForEvent('download')
  await marketer.getByRole('button', { name: 'Export all orders' }).click()
  const csv = await readFile(await (await download).path(), 'utf8')
  expect('the export differs from the report', csv.match(/,applied/g).length === 200)
  if (process.env.PICTURES) await marketer.screenshot({ path: `${process.env.PICTURES}/backtest.png`, fullPage: true })

  await marketer.getByLabel('Orders from').fill('2099-01-01')
  await marketer.getByRole('button', { name: 'Run backtest' }).click()
  await marketer.getByText('There are no orders in this period').waitFor()

  await marketer.getByRole('button', { name: 'Request approval…', disabled: false }).click()
  await marketer.getByRole('textbox', { name: 'Note for approver' }).press('Enter')
  await marketer.getByRole('link', { name: 'View your requests' }).waitFor()
  await approver.goto(`${address}/console/requests`)
  expect('the approver sees other figures', (await approver.locator('.backtest-figures').innerText()) === figures)
  expect('requesting approval outdated the result', (await approver.getByText('may be out of date').count()) === 0)
  await examine(approver, 'a backtest on the approval page')
  if (process.env.PICTURES) await approver.screenshot({ path: `${process.env.PICTURES}/backtest-approval.png`, fullPage: true })

  // An automatic promotion takes a bottle from the demo's 25%, so 30% costs only 5% more.
  const discount = { type: 'PERCENT', percent_off: 30, effect: 'APPLY_TO_ITEMS', applicable_to: [{ object: 'product', id: (await asks(marketer, 'GET', '/v1/products/bottle')).id }] }
  const bottles = await asks(marketer, 'POST', '/v1/campaigns', { name: 'Bottles', draft: true, campaign_type: 'PROMOTION', automatic: true, promotion: { tiers: [{ name: 'Bottles', action: { discount } }] } })
  await marketer.goto(`${address}/console/campaigns/new?draft=${bottles.id}&step=9`)
  await marketer.getByLabel('Order file').setInputFiles({ name: 'orders.csv', mimeType: 'text/csv', buffer: Buffer.from('Order,Date,SKU,Quantity,Unit price\n1,2024-03-02,bottle,1,20.00\n') })
  await marketer.getByRole('button', { name: 'Use stored orders' }).waitFor()
  await marketer.getByRole('button', { name: 'Run backtest' }).click()
  const costs = await marketer.locator('.backtest-figures').innerText()
  expect(`the live promotions did not compete: ${costs}`, /\$6\.00/.test(costs) && /\$1\.00/.test(costs))
})
