// Carts: at the till, on "Try a code" and in the check of a campaign.
import { address, asks, examine, expect, owner, person, provoked, scan, test } from './browser.mjs'

async function stock(olga) {
  const post = (path, body) => asks(olga, 'POST', `/v1/${path}`, body)
  await post('products', { source_id: 'trail', name: 'Trail boots, dark green', price: 8990, metadata: { ean: '4001234567890' } })
  await post('products', { source_id: 'wellies', name: 'Kids’ wellies', price: 4800 })
  await post('products/wellies/skus', { source_id: 'WEL-31', sku: 'size 31' })
  await post('products', { source_id: 'woolly', name: 'Woolly <b>socks</b>', price: 1290 })
  const shoes = await post('product-collections', { name: 'Autumn shoes', products: [{ id: 'trail' }, { id: 'wellies' }] })
  const applicable_to = [{ object: 'products_collection', id: shoes.id }]
  await post('campaigns', { name: 'Boots 20', voucher: { type: 'DISCOUNT_VOUCHER', discount: { type: 'PERCENT', percent_off: 20, applicable_to }, redemption: { quantity: 1 } } })
  for (const code of ['BOOTS-9HWD', 'BOOTS-SUM1', 'BOOTS-RACE']) await post(`campaigns/Boots 20/vouchers/${code}`, {})
  const from60 = await post('validation-rules', { name: 'Shoes for 60', rules: { 1: { name: 'order.items.any', conditions: { $is: applicable_to }, rules: { 1: { name: 'order.items.aggregated_amount', conditions: { $more_than_or_equal: [6000] } } } } } })
  await post('campaigns', { name: 'Warm feet', validation_rules: [from60.id], voucher: { type: 'DISCOUNT_VOUCHER', discount: { type: 'AMOUNT', amount_off: 1500 }, redemption: { quantity: null } } })
  await post('campaigns/Warm feet/vouchers/WARM-4LXP', {})
  await post('vouchers/CARD-3TVA', { type: 'GIFT_VOUCHER', gift: { amount: 1840 } })
  await post('vouchers/SHIP-FREE', { discount: { type: 'UNIT', unit_off: 1, unit_type: 'prod_5h1pp1ng', effect: 'ADD_MISSING_ITEMS' } })
  await post('customers', { source_id: 'jw', name: 'Juniper Wadeley' })
}

async function till(olga) {
  const { token } = await asks(olga, 'POST', '/staff/v1/members', { email: 'tim@shop.example', name: 'Tim', role: 'till' })
  const tim = await person()
  await tim.goto(`${address}/console/welcome#${token}`)
  await tim.getByLabel('New password').fill('another good password')
  await tim.getByRole('button', { name: 'Set the password and sign in' }).click()
  await tim.getByRole('button', { name: 'I have no scanner' }).click()
  const voucher = (code) => asks(olga, 'GET', `/v1/vouchers/${code}`)
  const button = (name) => tim.getByRole('button', { name })
  const line = (name) => tim.getByRole('listitem').filter({ hasText: name })

  // By barcode, by the number of a variant and by name; then a code and a card, with one press.
  await button('Autumn shoes').waitFor()
  for (const text of ['4001234567890', 'WEL-31', 'WEL-31']) await scan(tim, text)
  await line('size 31').getByText(/96\.00/).waitFor()
  await tim.getByLabel('Article, code or customer').fill('woolly <')
  await button(/^Woolly <b>socks/).press('Enter')
  await scan(tim, 'BOOTS-9HWD')
  await line('Trail boots').getByText(/−.*17\.98/).waitFor()
  await scan(tim, 'CARD-3TVA')
  await button(/^Redeem both, .*55\.58$/).and(tim.locator(':focus')).waitFor()
  await tim.locator('.worth').getByText(/55\.58/).waitFor() // of both codes
  await examine(tim, 'till with a cart')
  await scan(tim, 'CARD-3TVA')
  await button(/^Redeem both/).and(tim.locator(':focus')).waitFor()
  expect('the Enter of a scanner has redeemed', (await voucher('CARD-3TVA')).gift.balance === 1840)
  await tim.keyboard.press('Enter')
  await tim.getByRole('heading', { name: 'Redeemed' }).waitFor()
  await tim.locator('.worth').getByText(/55\.58/).waitFor()
  expect('the card has not paid', (await voucher('CARD-3TVA')).gift.balance === 0)
  expect('the sale is not paid', (await asks(olga, 'GET', '/v1/orders?limit=1')).orders[0].status === 'PAID')
  await tim.getByText('Take one article back').click()
  await button('Take back 1 × Trail boots').click()
  await tim.getByText('Trail boots, dark green is back').waitFor()
  await examine(tim, 'an article is back')
  await button(/^Undo/).click()
  await tim.getByRole('heading', { name: 'Undone' }).waitFor()
  expect('not all is undone', (await voucher('CARD-3TVA')).gift.balance === 1840 && (await voucher('BOOTS-9HWD')).redemption.redeemed_quantity === 0)

  // All or none, also where the project takes what it can: another till is quicker with one of them.
  await asks(olga, 'PUT', '/v1/project', { stacking_rules: { redeemables_application_mode: 'PARTIAL' } })
  for (const text of ['trail', 'BOOTS-RACE', 'CARD-3TVA']) await scan(tim, text)
  await button(/^Redeem both/).waitFor()
  await asks(olga, 'POST', '/v1/redemptions', { redeemables: [{ object: 'voucher', id: 'BOOTS-RACE' }], order: { source_id: 'quicker', items: [{ source_id: 'trail' }] } })
  await button(/^Redeem both/).click()
  await tim.getByRole('alert').getByText('•••• RACE').waitFor()
  provoked(400)
  expect('the card has paid alone', (await voucher('CARD-3TVA')).gift.balance === 1840)
  await button('Go on without it').click()
  await button('Leave the card out').click()

  // Free shipping is not used up for nothing.
  await scan(tim, 'SHIP-FREE')
  await tim.getByText('It is for free shipping, and this sale has none').waitFor()
  await button('Go on without it').click()
  await button('Empty the cart').click()

  // What is missing is an amount, and something without a barcode mends it.
  for (const text of ['WEL-31', 'woolly', 'WARM-4LXP']) await scan(tim, text)
  await tim.getByRole('status').getByText(/12\.00 more/).waitFor()
  await examine(tim, 'not yet')
  await button('Autumn shoes').press('Enter')
  await tim.getByLabel('Autumn shoes: how much?').fill('12')
  await tim.keyboard.press('Enter')
  await button(/^Redeem .*15\.00$/).click()
  await button('Next sale').click()

  // Who has only a sum is asked for the part that counts.
  await scan(tim, 'BOOTS-SUM1')
  await tim.getByLabel('Sum of the sale').fill('129')
  await tim.getByRole('heading', { name: 'For Autumn shoes only' }).waitFor()
  const part = tim.getByLabel(/^How much of .*129\.00 is Autumn shoes/)
  await part.fill('130')
  await tim.getByText('That is more than').waitFor()
  await part.fill('89,90')
  await examine(tim, 'part of a sum')
  await button('Show what it gives').click()
  await button(/^Redeem .*17\.98$/).click()
  await tim.getByRole('heading', { name: 'Redeemed' }).waitFor()
  await tim.getByText(/111\.02/).waitFor()
  await button('Next sale').click()
  await tim.context().setOffline(true)
  await tim.getByText('No code and no gift card can be taken').waitFor()
  await examine(tim, 'no network')
}

/** Puts something into a cart of the console, by keys alone. */
async function put(page, text, name) {
  await page.getByRole('button', { name: 'Add a product or a sum' }).press('Enter')
  await page.getByRole('combobox', { name: 'Product or collection' }).and(page.locator(':focus')).fill(text)
  await page.getByRole('option', { name }).waitFor()
  await page.keyboard.press('ArrowDown')
  await page.keyboard.press('Enter')
  await page.getByLabel('Price of one').and(page.locator(':focus')).waitFor()
  await page.keyboard.press('Enter')
}

async function tryACode(olga) {
  await olga.getByRole('link', { name: 'Try a code' }).click()
  await olga.getByRole('textbox', { name: /^Code/ }).fill('warm-4lxp')
  await olga.getByRole('textbox', { name: 'Customer' }).fill('Juniper')
  await put(olga, 'size 31', 'Kids’ wellies, size 31')
  await put(olga, 'woolly <', 'Woolly <b>socks</b>')
  await olga.getByRole('button', { name: 'Try it' }).press('Enter')
  await olga.getByRole('heading', { name: /^Not yet: it needs .*12\.00 more of Autumn shoes$/ }).waitFor()
  await olga.getByText(/48\.00 of .*60\.00 is in the cart/).waitFor()
  await olga.getByRole('heading', { name: 'What you can do for Juniper Wadeley' }).waitFor()
  await examine(olga, 'try: not yet')
  await olga.getByText('All checks').press('Enter')
  const said = await olga.locator('.try').innerText()
  expect(`names of fields, ids or cents are shown: ${said}`, !/[a-z]_[a-z0-9]|order\.|\b[46][80]00\b/i.test(said))
  await examine(olga, 'try: all checks')
  await olga.getByRole('button', { name: 'One more: Kids’ wellies' }).press('Enter')
  await olga.getByRole('button', { name: 'Add another code' }).press('Enter')
  await olga.getByLabel('Another code of the cart').fill('CARD-3TVA')
  await olga.keyboard.press('Enter')
  await olga.getByRole('heading', { name: /^Valid: they take .*33\.40 off$/ }).waitFor()
  await examine(olga, 'try: valid')
  // What is chosen counts, also if nobody has pressed "Add it".
  await olga.getByRole('button', { name: 'Add a product or a sum' }).click()
  await olga.getByLabel('Price of one').fill('7')
  await olga.getByRole('button', { name: 'Try it again' }).click()
  await olga.getByRole('button', { name: 'One more: Something else' }).waitFor()
}

async function check(olga) {
  const { id } = await asks(olga, 'GET', '/v1/campaigns/Boots 20')
  await olga.goto(`${address}/console/campaigns/${id}?tab=settings`)
  await olga.getByRole('textbox', { name: /name/i }).first().fill('Boots twenty')
  await olga.getByRole('button', { name: 'Check the change' }).click()
  await olga.getByText('Try a cart of your own').press('Enter')
  await put(olga, 'woolly <', 'Woolly <b>socks</b>')
  await olga.locator('.own-cart').getByText('Not yet: it needs an article of Autumn shoes').waitFor()
  await put(olga, 'dark green', 'Trail boots')
  await olga.locator('.own-cart').getByText(/17\.98/).waitFor()
  await examine(olga, 'check with an own cart')
}

await test(async () => {
  const olga = await owner()
  await stock(olga)
  await till(olga)
  await tryACode(olga)
  await check(olga)
})
