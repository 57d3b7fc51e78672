// From an uploaded Shopify export to a launched campaign, a sale and a return.
import assert from 'node:assert/strict'
import { address, asks, examine, opened, owner, person, test } from './browser.mjs'

// Goods of 237.00 and 200.00 qualify for 8% off. The last order reaches 150.00 only with shipping and tax.
const shopifyExport = `Name,Email,Financial Status,Currency,Subtotal,Shipping,Taxes,Total,Discount Code,Discount Amount,Created at,Lineitem quantity,Lineitem name,Lineitem price,Lineitem sku
#1001,a@example.com,paid,USD,237.00,6.00,0.00,243.00,,0.00,2026-11-02 09:00:00 +0000,1,Kettle,119.00,KETTLE
#1001,a@example.com,,,,,,,,,2026-11-02 09:00:00 +0000,2,Teapot,59.00,POT
#1002,b@example.com,paid,USD,200.00,0.00,16.00,216.00,,0.00,2026-11-03 09:00:00 +0000,10,Tea,20.00,TEA
#1003,c@example.com,paid,USD,140.00,6.00,11.20,157.20,,0.00,2026-11-04 09:00:00 +0000,7,Tea,20.00,TEA
`

const items = [
  { product_id: 'kettle', quantity: 1, price: 11900 },
  { product_id: 'teapot', quantity: 2, price: 5900 },
]

const press = (within, name) => within.getByRole('button', { name, exact: true }).click()
const choose = (within, name) => within.getByRole('radio', { name, exact: true }).check()
const fill = (within, name, text) => within.getByRole('textbox', { name }).fill(text)
const checkout = (codes, order) => ({
  redeemables: codes.map((id) => ({ object: 'voucher', id })),
  customer: { source_id: 'ann' },
  order,
})

async function launchCampaign(page) {
  const next = async (step) => {
    await press(page, 'Next')
    await page.getByRole('form', { name: `Step ${step} of` }).waitFor()
  }

  await page.goto(`${address}/console/campaigns/new`)
  await fill(page, 'Campaign name', 'January')
  await choose(page, 'Shared code')
  await next(2)
  await fill(page, 'Discount value', '8%')
  await choose(page, 'No maximum')
  await next(3)
  await choose(page, 'Customers who meet all conditions')
  await fill(page, 'Minimum purchase amount', '150')
  await choose(page, 'Run until stopped')
  await next(4)
  for (const option of ['Unlimited', 'No customer limit', 'No budget']) await choose(page, option)
  await next(5)
  await fill(page, 'Discount code', 'JAN8')
  await next(6)

  await page
    .getByLabel('Order file')
    .setInputFiles({ name: 'orders_export.csv', mimeType: 'text/csv', buffer: Buffer.from(shopifyExport) })
  await page.getByRole('button', { name: 'Use stored orders' }).waitFor()
  await press(page, 'Run backtest')
  assert.match(await page.locator('.backtest-figures').innerText(), /\$34\.96[^]*Uses\s+2\b/)

  await press(page, 'Start now')
  await page.getByRole('heading', { name: /Active$/, level: 1 }).waitFor()
}

async function beginReturn(page, order) {
  await page.goto(`${address}/console/orders/${order}`)
  await press(page, 'Return items')

  const dialog = await opened(page)
  await fill(dialog, 'Reason', 'Dented')
  return dialog
}

/** Returns the refund of each payment method. */
async function preview(dialog) {
  await press(dialog, 'Preview refund')

  const refund = dialog.getByRole('region', { name: 'Refund by payment method' })
  await refund.waitFor()
  return refund.getByRole('definition').allInnerTexts()
}

async function returnForCash(shop, support) {
  const sale = await asks(
    shop,
    'POST',
    '/v1/redemptions',
    checkout(['JAN8'], { source_id: '1004', status: 'PAID', items }),
  )
  assert.equal(sale.order.total_amount, 21804)

  const dialog = await beginReturn(support, '1004')
  await press(dialog, 'Preview refund')
  await dialog.getByText('Select at least one item').waitFor()
  await fill(dialog, 'Quantity to return: kettle', '2')
  await dialog.getByText('Enter 0 to 1').waitFor()
  await fill(dialog, 'Quantity to return: kettle', '1')

  // The teapots alone are below the minimum, so they would lose their 9.44.
  await choose(dialog, 'Recalculate the discount on the remaining items')
  assert.deepEqual(await preview(dialog), ['US$100.04'])
  await choose(dialog, 'What was paid for these items')
  assert.deepEqual(await preview(dialog), ['US$109.48'])

  await press(dialog, 'Record return')
  await dialog.getByText('Refund US$109.48 through your payment provider.').waitFor()
  await support.getByRole('cell', { name: /^A refund of US\$109\.48 was due/ }).waitFor()
}

/** A gift card pays half. The response to the return is lost, and its retry must not refund again. */
async function returnToCard(shop, support) {
  const balance = async () => (await asks(shop, 'GET', '/v1/vouchers/CARD-4821-7730')).gift.balance
  await asks(shop, 'POST', '/v1/vouchers/CARD-4821-7730', { gift: { amount: 10902 } })
  await asks(
    shop,
    'POST',
    '/v1/redemptions',
    checkout(['JAN8', 'CARD-4821-7730'], { source_id: '1005', status: 'PAID', items }),
  )

  const dialog = await beginReturn(support, '1005')
  await fill(dialog, 'Quantity to return: teapot', '1')
  assert.deepEqual(await preview(dialog), ['US$27.14', 'US$27.14'])
  await dialog.getByText('Gift card •••• 7730').waitFor()
  assert.equal(await balance(), 0)
  await examine(support, 'a return')

  await support.route('**/returns', (route) => route.fetch().then(() => route.abort()), { times: 1 })
  await press(dialog, 'Record return')
  await dialog.getByRole('alert').waitFor()
  await press(dialog, 'Record return')
  await dialog.getByText('Return recorded.').waitFor()
  assert.equal(await balance(), 2714)
}

/** The payment lists two lines of one product in reverse, and splits one of them. */
async function returnRearrangedLines(shop, support) {
  const large = { product_id: 'poster', quantity: 1, price: 6000 }
  const small = { product_id: 'poster', quantity: 1, price: 2000 }
  const order = { source_id: '1007', items: [large, { ...small, quantity: 2 }] }

  await asks(shop, 'POST', '/v1/vouchers/POSTERS', { discount: { type: 'PERCENT', percent_off: 20 } })
  await asks(shop, 'POST', '/v1/redemptions', checkout(['POSTERS'], order))
  await asks(shop, 'PUT', '/v1/orders/1007', { status: 'PAID', items: [small, small, large] })

  const dialog = await beginReturn(support, '1007')
  const quantities = dialog.getByLabel('Quantity to return: poster')

  await quantities.nth(0).fill('1')
  assert.deepEqual(await preview(dialog), ['US$16.00'])
  await quantities.nth(1).fill('1')
  assert.deepEqual(await preview(dialog), ['US$32.00'])
}

/** An added item gets a promotion that started after the sale, as it would in the shop. */
async function addPromotedItem(shop, support) {
  const discount = { type: 'PERCENT', percent_off: 50, effect: 'APPLY_TO_ITEMS', applicable_to: [{ source_id: 'mat' }] }
  await asks(shop, 'POST', '/v1/campaigns', {
    name: 'Mats',
    campaign_type: 'PROMOTION',
    automatic: true,
    promotion: { tiers: [{ name: 'Half price', action: { discount } }] },
  })

  await shop.goto(`${address}/console/orders/1007`)
  await press(shop, 'Edit order')

  const dialog = await opened(shop)
  await fill(dialog, 'New item', 'mat')
  await fill(dialog, 'Price', '10')
  await fill(dialog, 'Reason', 'Ordered by phone')
  await press(dialog, 'Preview total')
  await dialog.getByText('Collect US$4.00 from the customer.').waitFor()
  await examine(shop, 'an edit with promotions')

  await press(dialog, 'Edit order')
  await dialog.getByText('Order updated. Collect US$4.00').waitFor()

  await addItem(shop, support)
}

/** Every role's edit gives an added item its current price. */
async function addItem(shop, support) {
  const order = { source_id: '1008', items: [{ product_id: 'rug', price: 3000, quantity: 1 }] }

  await asks(shop, 'POST', '/v1/redemptions', { order, options: { automatic_promotions: true } })

  await support.goto(`${address}/console/orders/1008`)
  await press(support, 'Edit order')

  const dialog = await opened(support)
  await fill(dialog, 'New item', 'mat')
  await fill(dialog, 'Price', '10')
  await fill(dialog, 'Reason', 'Ordered by phone')
  await press(dialog, 'Preview total')
  await dialog.getByText('Collect US$5.00 from the customer.').waitFor()

  await press(dialog, 'Edit order')
  await dialog.getByText('Order updated. Collect US$5.00').waitFor()
}

async function findDecline(shop, support) {
  const belowMinimum = checkout(['JAN8'], { source_id: '1006', items: items.slice(1) })
  await assert.rejects(asks(shop, 'POST', '/v1/redemptions', belowMinimum), /order_rules_violated/)
  const declines = (page) => page.locator('.sec').first().filter({ hasText: 'Recent declines' })

  await shop.goto(`${address}/console/customers/ann`)
  await declines(shop).getByRole('link', { name: 'JAN8' }).waitFor()

  await support.goto(`${address}/console/customers/ann`)
  await declines(support).getByRole('link', { name: 'January' }).click()
  await support.getByRole('heading', { name: /^January/, level: 1 }).waitFor()
}

await test(async () => {
  const shop = await owner()
  await launchCampaign(shop)

  const support = await person()
  const { token } = await asks(shop, 'POST', '/staff/v1/members', {
    email: 'support@shop.example',
    name: 'Support',
    role: 'support',
  })
  await asks(support, 'POST', '/staff/v1/links', { token, password: 'another good password' })

  await returnForCash(shop, support)
  await returnToCard(shop, support)
  await findDecline(shop, support)
  await returnRearrangedLines(shop, support)
  await addPromotedItem(shop, support)
})
