// Carts: at the till, on "Try a code" and in the check of a campaign.
import { address, asks, examine, expect, go, listsCurrent, nextCaller, owner, person, provoked, redeemButton, scan, test } from './browser.mjs'
import { registerClockRate } from './clock.mjs'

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
  const first = await post('validation-rules', { name: 'New', rules: { 1: { name: 'customer.first_order', conditions: { $is: [true] } } } })
  await post('vouchers/BOOTS-NEW', { discount: { type: 'PERCENT', percent_off: 20, applicable_to }, validation_rules: [first.id] })
  await post('orders', { amount: 1000, status: 'PAID', customer: { source_id: 'hugo', email: 'hugo@customer.example' } })
  await post('vouchers/CARD-3TVA', { type: 'GIFT_VOUCHER', gift: { amount: 1840 } })
  await post('vouchers/SHIP-FREE', { discount: { type: 'UNIT', unit_off: 1, unit_type: 'prod_5h1pp1ng', effect: 'ADD_MISSING_ITEMS' } })
  await post('vouchers/CARD-LATE', { type: 'GIFT_VOUCHER', gift: { amount: 1000 } })
  await post('vouchers/LONG-OVER', { discount: { type: 'PERCENT', percent_off: 5 }, expiration_date: '2020-01-01T00:00:00Z' })
  await post('customers', { source_id: 'jw', name: 'Juniper Wadeley' })
}

async function till(olga) {
  const { token } = await asks(olga, 'POST', '/staff/v1/members', { email: 'tim@shop.example', name: 'Tim', role: 'till' })
  const tim = await person({ clockRate: registerClockRate })
  await tim.goto(`${address}/console/welcome#${token}`)
  await tim.getByLabel('New password').fill('another good password')
  await tim.getByRole('button', { name: 'Set password and sign in' }).click()
  await tim.getByRole('button', { name: 'Continue without a scanner' }).click()
  const voucher = (code) => asks(olga, 'GET', `/v1/vouchers/${code}`)
  const button = (name) => tim.getByRole('button', { name })
  const line = (name) => tim.getByRole('listitem').filter({ hasText: name })

  // By barcode, by the number of a variant and by name; then a code and a card, with one press.
  await button('Autumn shoes').waitFor()
  for (const text of ['4001234567890', 'WEL-31', 'WEL-31']) await scan(tim, text)
  await line('size 31').getByText(/96\.00/).waitFor()
  await tim.getByLabel('Product, code or customer').fill('woolly <')
  await button('Look up').press('Enter')
  await button(/Woolly <b>socks/).and(tim.locator('.lines button')).first().waitFor() // Enter adds the only match
  await scan(tim, 'BOOTS-9HWD')
  await line('Trail boots').getByText(/−.*17\.98/).waitFor()
  await scan(tim, 'CARD-3TVA')
  await redeemButton(tim, /−\D*55\.58.*Both combined/).and(tim.locator(':focus')).waitFor()
  await tim.locator('.worth').getByText(/55\.58/).waitFor() // of both codes
  await examine(tim, 'till with a cart')
  await scan(tim, 'CARD-3TVA')
  await redeemButton(tim, /Both combined/).and(tim.locator(':focus')).waitFor()
  expect('the Enter of a scanner has redeemed', (await voucher('CARD-3TVA')).gift.balance === 1840)
  await tim.keyboard.press('Enter')
  await tim.getByRole('heading', { name: 'Redeemed' }).waitFor()
  await tim.locator('.worth').getByText(/55\.58/).waitFor()
  expect('the card has not paid', (await voucher('CARD-3TVA')).gift.balance === 0)
  await listsCurrent(olga)
  expect('the sale is not paid', (await asks(olga, 'GET', '/v1/orders?limit=1')).orders[0].status === 'PAID')
  await button('Return an item').click()
  await button('Return 1 × Trail boots').click()
  await button(/^Record return and refund .*63\.73$/).click()
  await tim.getByRole('status').filter({ hasText: /^Refund.*63\.73$/ }).waitFor()
  await tim.getByText(/8\.19 refunded to card •••• 3TVA/).waitFor()
  await examine(tim, 'an article is back')
  await button('Next sale').click()
  await button(/^Undo/).click()
  await tim.getByRole('heading', { name: 'Reversed' }).waitFor()
  expect('not all is undone', (await voucher('CARD-3TVA')).gift.balance === 1840 && (await voucher('BOOTS-9HWD')).redemption.redeemed_quantity === 0)
  await tim.getByRole('status').filter({ hasText: /^Refund.*79\.49$/ }).waitFor()
  await tim.getByText(/10\.21 refunded to card •••• 3TVA/).waitFor()
  await button('Next sale').click()

  // A slow scanner types an article and a code into the field for the sum.
  for (const [text, shown] of [['4001234567890', button(/^Add it to the .*50\.00$/)], ['BOOTS-9HWD', tim.getByLabel(/^How much of .*50\.00 is/)]]) {
    await scan(tim, 'CARD-3TVA')
    await tim.getByLabel('Sale total').fill('50')
    await tim.getByText('Balance due').waitFor()
    await tim.getByLabel('Sale total').click()
    await scan(tim, text, Array(text.length + 1).fill(0.065))
    await shown.waitFor()
    if (text === '4001234567890') {
      await shown.click()
      await tim.getByRole('status').filter({ hasText: /^Balance due.*121\.50$/ }).waitFor()
    }
    await tim.reload()
    await button('Start new sale').click()
  }

  // All or none, also where the project takes what it can: another till is quicker with one of them.
  await asks(olga, 'PUT', '/v1/project', { stacking_rules: { redeemables_application_mode: 'PARTIAL' } })
  for (const text of ['trail', 'BOOTS-RACE', 'CARD-3TVA']) await scan(tim, text)
  await redeemButton(tim, /Both combined/).waitFor()
  await asks(olga, 'POST', '/v1/redemptions', { redeemables: [{ object: 'voucher', id: 'BOOTS-RACE' }], order: { source_id: 'quicker', items: [{ source_id: 'trail' }] } })
  await redeemButton(tim, /Both combined/).click()
  await tim.getByRole('alert').getByText('•••• RACE').waitFor()
  provoked(400)
  expect('the card has paid alone', (await voucher('CARD-3TVA')).gift.balance === 1840)
  await button('Continue without it').click()
  await button('Remove card').click()

  // Free shipping is not used up for nothing.
  await scan(tim, 'SHIP-FREE')
  await tim.getByText('This free shipping code needs a sale with shipping').waitFor()
  await button('Continue without it').and(tim.locator(':focus')).waitFor()
  const isLookup = (url) => url.searchParams.get('identifier') === 'SHIP-FREE' // a stalled scan also starts a search
  const asked = new Promise((done) => tim.route(isLookup, done, { times: 1 }))
  await scan(tim, 'SHIP-FREE')
  const held = await asked
  await tim.getByRole('heading', { name: 'Checking…' }).waitFor()
  expect('a refused code is called unused', (await tim.getByText('Not redeemed yet').count()) === 0)
  await held.continue()
  await button('Continue without it').click()
  await button('Clear cart').click()

  // What is missing is an amount, and something without a barcode mends it.
  for (const text of ['WEL-31', 'woolly', 'WARM-4LXP']) await scan(tim, text)
  await tim.getByRole('status').getByText(/12\.00 more/).waitFor()
  await examine(tim, 'not yet')
  await scan(tim, 'LONG-OVER') // is refused though the other code waits
  await button('Continue without it').click()
  await tim.getByRole('status').getByText(/12\.00 more/).waitFor()
  await button('Autumn shoes').press('Enter')
  await tim.getByLabel('Price for Autumn shoes').fill('12')
  await tim.keyboard.press('Enter')
  await redeemButton(tim, /−\D*15\.00/).click()
  await tim.getByRole('heading', { name: 'Redeemed' }).waitFor()
  await scan(tim, 'CARD-LATE')
  await button(/^Apply card to the .*57\.90 due on the last sale/).click()
  await redeemButton(tim, /−\D*10\.00/).click()
  await button('Next sale').click()

  // A scan is no part of an address, and leaves it in its field. Who has ordered before is not told that his boots are wrong.
  await scan(tim, 'BOOTS-NEW')
  await tim.getByText('First orders only.').waitFor()
  await scan(tim, 'K-100734')
  await tim.getByText('Customer IDs aren’t accepted').waitFor()
  await button('Continue without it').click()
  await tim.getByText('First orders only.').waitFor()
  await tim.getByLabel('Sale total').fill('129')
  const who = tim.getByLabel('Customer email or phone')
  await who.focus()
  await scan(tim, 'hugo@customer.exampleCARD-3TVA', Array(22).fill(0.15))
  await button('Remove Gift card •••• 3TVA').waitFor()
  expect('a scan has changed the address', (await who.inputValue()) === 'hugo@customer.example')
  await button('Calculate discount').click()
  await tim.getByText('First orders only. This customer has ordered before').waitFor()
  await button('Continue without it').click()
  await tim.getByRole('heading', { name: 'Valid' }).waitFor()
  await button('Not now').click()

  // Who has only a sum is asked for the part that counts.
  await scan(tim, 'BOOTS-SUM1')
  await tim.getByLabel('Sale total').fill('129')
  await tim.getByRole('heading', { name: 'For Autumn shoes only' }).waitFor()
  const part = tim.getByLabel(/^How much of .*129\.00 is for Autumn shoes/)
  await scan(tim, '4001234567890', 0.35) // is whole though it stalls, and does not come on top of the sum
  await tim.getByText(/^Trail boots, dark green, \S*89\.90 wasn’t added/).waitFor()
  await part.fill('130')
  await part.blur()
  await tim.getByText(/^Enter \S*129\.00 or less/).waitFor()
  await part.fill('89,9')
  await scan(tim, '0CARD-3TVA', { 1: 1.5, 2: 4 }) // a hand's last figure, and a scan that stalls
  await button('Remove Gift card •••• 3TVA').waitFor()
  expect('a scan has changed the part', (await part.inputValue()) === '89,90')
  await button('Remove Gift card •••• 3TVA').click()
  await button('Not now').waitFor()
  await part.waitFor()
  await examine(tim, 'part of a sum')
  const desk = tim.viewportSize()
  await tim.setViewportSize({ width: 390, height: 844 })
  await tim.getByRole('region', { name: 'Cart' }).waitFor({ state: 'hidden' })
  await tim.locator('form.sum').getByText(/129\.00/).waitFor()
  const sumAt = await tim.getByLabel('Sale total').boundingBox()
  const askedAt = await tim.locator('.result').boundingBox()
  expect(`on a phone the sum is at ${sumAt.y}, and not the first row`, sumAt.y < askedAt.y && sumAt.y < 100)
  await tim.setViewportSize(desk)
  await button('Calculate discount').click()
  await redeemButton(tim, /−\D*17\.98/).click()
  await tim.getByRole('heading', { name: 'Redeemed' }).waitFor()
  await tim.getByText(/111\.02/).waitFor()
  await button(/^Undo/).click()
  await tim.getByText('The sale is still open').waitFor()
  await tim.getByLabel('Product, code or customer').fill('BOOTS-SUN1')
  await button('Look up').click()
  await tim.getByText('Code not found').waitFor()
  await examine(tim, 'misheard')
  expect('a misheard code has left the field', (await tim.getByLabel('Product, code or customer').inputValue()) === 'BOOTS-SUN1')
  await button('Continue without it').click()
  await scan(tim, 'BOOTS-SUM1')
  await redeemButton(tim, /−\D*17\.98/).click() // sum and part are still there
  await button('Next sale').click()
  await tim.context().setOffline(true)
  await tim.getByText('Codes and gift cards are unavailable').waitFor()
  await examine(tim, 'no network')
  await tim.context().setOffline(false)
  await asks(olga, 'POST', '/v1/vouchers/ALWAYS-5', { discount: { type: 'AMOUNT', amount_off: 500 }, redemption: { quantity: null } })
  await nothingIsLeftOut(tim)
}

/** A sale is never redeemed with fewer goods than were scanned or priced. */
async function nothingIsLeftOut(tim) {
  const button = (name) => tim.getByRole('button', { name })
  const bill = (text) => tim.locator('.bill').filter({ hasText: text }).waitFor()
  const away = () => tim.route('**/v1/**', (route) => route.abort())
  const back = async () => {
    await tim.unrouteAll()
    await tim.evaluate(() => dispatchEvent(new Event('online')))
  }
  for (const text of ['woolly', 'ALWAYS-5']) await scan(tim, text)
  await bill(/Amount due.*7\.90/)
  await away()
  for (const text of ['4001234567890', 'WEL-31', 'WEL-31']) await scan(tim, text)
  await tim.getByText('not in the total: 3.').waitFor()
  await bill(/Subtotal \(incomplete\).*12\.90/)
  await examine(tim, 'scans that were not read')
  await back()
  await bill(/Amount due.*193\.80/)

  // Entering an item's price does not add the item again.
  await away()
  await scan(tim, 'WEL-31')
  await tim.getByText('If you scanned a product').waitFor()
  await button('Autumn shoes').click()
  await tim.getByLabel('Price for Autumn shoes').fill('48')
  await button('Add to cart').click()
  await bill(/Subtotal \(incomplete\).*246\.80/)
  await back()
  await tim.getByText('Retry or remove the pending scans').waitFor()
  await button(/^Remove .*L-31/).click()
  await bill(/Amount due.*241\.80/)

  await button(/^Other/).click()
  await tim.getByText('Add a price for').waitFor()
  expect('it can be redeemed without the price', (await button(/^Redeem/).count()) === 0)
  await button('Cancel').click()

  // A text that was refused is mended from where the focus is.
  await tim.getByLabel('Product, code or customer').fill('woollyx')
  await tim.keyboard.press('Enter')
  await button('Continue without it').and(tim.locator(':focus')).press('Backspace')
  await tim.keyboard.press('Enter')
  await bill(/Amount due.*254\.70/)

  await away()
  await button(/^Redeem/).click()
  await button('Sell without the code').click()
  await bill(/Amount due.*259\.70/)
  await tim.close()
}

/** Puts something into a cart of the console, by keys alone. */
async function put(page, text, name) {
  await page.getByRole('button', { name: 'Add product or amount' }).press('Enter')
  await page.getByRole('combobox', { name: 'Product or collection' }).and(page.locator(':focus')).fill(text)
  await page.getByRole('option', { name }).waitFor()
  await page.locator('[aria-live]', { hasText: 'Press Enter to select' }).waitFor({ state: 'attached' })
  await page.keyboard.press('Enter')
  await page.getByLabel('Unit price').and(page.locator(':focus')).waitFor()
  await page.keyboard.press('Enter')
}

async function tryACode(olga) {
  await go(olga, 'Try a code')
  await olga.getByRole('textbox', { name: /^Code/ }).fill('warm-4lxp')
  await olga.getByRole('textbox', { name: 'Customer' }).fill('Juniper')
  await put(olga, 'size 31', 'Kids’ wellies, size 31')
  await put(olga, 'woolly <', 'Woolly <b>socks</b>')
  await olga.locator('[aria-live]').getByText('Woolly <b>socks</b>: 1 in the cart').waitFor()
  await olga.getByRole('button', { name: 'Check code' }).press('Enter')
  await olga.getByRole('heading', { name: /^Not eligible yet: requires .*12\.00 more from Autumn shoes$/ }).waitFor()
  await olga.getByText(/48\.00 of .*60\.00 in the cart/).waitFor()
  await olga.getByRole('heading', { name: 'Ways to help Juniper Wadeley' }).waitFor()
  await examine(olga, 'try: not yet')
  await olga.getByText('All checks').press('Enter')
  const said = await olga.locator('.try').innerText()
  expect(`names of fields, ids or cents are shown: ${said}`, !/[a-z]_[a-z0-9]|order\.|\b[46][80]00\b/i.test(said))
  await examine(olga, 'try: all checks')
  await olga.getByRole('button', { name: 'Increase quantity: Kids’ wellies' }).press('Enter')
  await olga.getByRole('button', { name: 'Add another code' }).press('Enter')
  await olga.getByLabel('Additional code').fill('CARD-3TVA')
  await olga.keyboard.press('Enter')
  await olga.getByRole('heading', { name: /^Valid: .*33\.40 off combined$/ }).waitFor()
  await examine(olga, 'try: valid')
  // What is chosen counts, also if nobody has pressed "Add it".
  await olga.getByRole('button', { name: 'Add product or amount' }).click()
  await olga.getByLabel('Unit price').fill('7')
  await olga.getByRole('button', { name: 'Check again' }).click()
  await olga.getByRole('button', { name: 'Increase quantity: Other item' }).waitFor()

  // The caller need not read it all out again.
  await olga.getByRole('link', { name: 'Customers' }).click()
  await olga.getByRole('heading', { name: 'Customers', level: 1 }).waitFor()
  for (const step of ['goBack', 'reload']) {
    await olga[step]()
    await olga.getByRole('button', { name: 'Increase quantity: Other item' }).waitFor()
    expect(`the code is gone after ${step}`, (await olga.getByRole('textbox', { name: /^Code/ }).inputValue()) === 'warm-4lxp')
  }
}

/** The demo's two item promotions overlap on the bottle. */
async function tryPromotions(olga) {
  const row = (list, text) => olga.getByRole('list', { name: list }).getByRole('listitem').filter({ hasText: text }).waitFor()
  const check = () => olga.getByRole('button', { name: /^Check (cart|code)$/ }).click()

  await olga.goto(`${address}/console/promotions`)
  await olga.getByRole('link', { name: 'Try with a cart' }).click()
  await check()
  await olga.getByText('Enter an amount or add a product.').waitFor()

  await put(olga, 'Steel', 'Steel bottle')
  await check()
  await olga.getByRole('heading', { name: /4\.75 off automatically$/ }).waitFor()
  await row('Not applied', /^holiday-gear.*Applied instead: stay-hydrated/)
  await row('Not applied', /^big-tour.*requires .*\d more/)

  await put(olga, 'Waterproof', 'Waterproof pannier')
  await olga.getByRole('textbox', { name: /^Code/ }).fill('CARD-3TVA')
  await check()
  await row('Discounts by item', /^Steel bottle.*stay-hydrated.*4\.75.*not applied here: holiday-gear/)
  await row('Discounts by item', /^Waterproof pannier.*holiday-gear.*9\.90/)
  await row('Discounts by item', /^Payment.*CARD-3TVA.*18\.40/)
  await examine(olga, 'try: automatic discounts')
  if (process.env.PICTURES) await olga.screenshot({ path: `${process.env.PICTURES}/promotions.png`, fullPage: true })
}

/** One of two customers with the same name asks about a scheduled, once-per-customer campaign. */
async function tooEarly(olga) {
  const post = (path, body) => asks(olga, 'POST', `/v1/${path}`, body)
  await post('customers', { source_id: 'jw2', name: 'Juniper Wadeley', email: 'juniper@customer.example' })
  await post('vouchers/CARD-NONE', { type: 'GIFT_VOUCHER', gift: { amount: 1 } })
  for (const voucher of ['CARD-3TVA', 'CARD-NONE']) await post('publications', { voucher, customer: { source_id: 'jw2' } })
  await post('campaigns', { name: 'Thaw', start_date: '2090-01-04', limits: [{ scope: 'per_customer_per_campaign', redemptions: 1 }], voucher: { type: 'DISCOUNT_VOUCHER', discount: { type: 'AMOUNT', amount_off: 500 }, redemption: { quantity: 300 } } })
  await post('campaigns/Thaw/vouchers/THAW15', {})
  await nextCaller(olga)
  await olga.getByRole('textbox', { name: /^Code/ }).fill('thaw15')
  await olga.getByRole('textbox', { name: 'Customer' }).fill('Juniper Wadeley')
  await olga.getByLabel('Order amount').fill('1.500')
  expect('an amount is called wrong while it is typed', (await olga.locator('[aria-invalid=true]').count()) === 0)
  await olga.getByLabel('Order amount').fill('139')
  await olga.keyboard.press('Enter')
  await olga.getByRole('button', { name: /juniper@customer\.example/ }).press('Enter')
  await olga.getByText('can’t be used. This code isn’t valid until 4 Jan 2090.').waitFor()
  await olga.getByRole('button', { name: 'Add store credit: Gift card •••• 3TVA' }).waitFor()
  await olga.getByText('All checks').press('Enter')
  await olga.getByRole('row', { name: /for this customer in the campaign only once/ }).waitFor()
  await olga.getByRole('row', { name: /up to 300 times/ }).waitFor()
  expect('a code with limits is called unlimited', (await olga.getByText('unlimited').count()) === 0)
}

/** A budget has a rest, which is too little for a large order. Its code is read out, and then only its end. */
async function tooLarge(olga) {
  await asks(olga, 'POST', '/v1/campaigns', { name: 'Rest', limits: [{ scope: 'per_campaign', discount_amount: 5000 }], voucher: { type: 'DISCOUNT_VOUCHER', discount: { type: 'PERCENT', percent_off: 20 } } })
  await asks(olga, 'POST', '/v1/campaigns/Rest/vouchers/REST-8QWE', {})
  await nextCaller(olga)
  await olga.getByLabel('Order amount').fill('300')
  for (const [typed, said] of [['rest 8qwe', /^Declined: The remaining budget of \S*50\.00 doesn’t cover/], ['8qwe', /To look it up by the last four characters/]]) {
    await olga.getByRole('textbox', { name: /^Code/ }).fill(typed)
    await olga.keyboard.press('Enter')
    await olga.getByText(said).waitFor()
    expect('the customer is asked to type again what cannot work', (await olga.getByText('Please enter it').count()) === 0)
  }
}

/** A card has paid for goods, and some came back. */
async function cameBack(olga) {
  const { redemptions: [paid] } = await asks(olga, 'POST', '/v1/redemptions', { redeemables: [{ object: 'voucher', id: 'CARD-3TVA' }], customer: { source_id: 'jw2' }, order: { source_id: '10590', items: [{ source_id: 'woolly', related_object: 'product' }] } })
  await asks(olga, 'POST', `/v1/redemptions/${paid.id}/returns`, { items: [{ line: 0 }], reason: 'They itch' })
  await listsCurrent(olga)
  await olga.keyboard.press('Control+k')
  await olga.getByRole('dialog').getByRole('combobox').fill('3TVA')
  await olga.getByRole('option', { name: /^Order 10590 US\$12\.90/ }).waitFor()
  await olga.getByRole('option', { name: /^Code •••• 3TVA/ }).click()
  await olga.getByRole('listitem').filter({ hasText: /Returned: 1 × Woolly <b>socks<.b>.*They itch/ }).waitFor()
  const size = olga.viewportSize()
  await olga.setViewportSize({ width: 390, height: 844 })
  await olga.locator('.head + .left').waitFor()
  expect('on a phone the parts of a card are out of order', /\d (balance|left of).*Timeline.*Transactions/s.test(await olga.getByRole('main').innerText()))
  await olga.getByRole('button', { name: 'More', expanded: false }).click()
  await olga.getByRole('button', { name: 'Report lost card' }).waitFor()
  await olga.setViewportSize(size)
}

/** No sum is needed to know that a rest is too little. */
async function spentBudget(olga) {
  await asks(olga, 'POST', '/v1/campaigns', { name: 'Radio', limits: [{ scope: 'per_campaign', discount_amount: 1500 }], voucher: { type: 'DISCOUNT_VOUCHER', discount: { type: 'AMOUNT', amount_off: 1000 }, redemption: { quantity: null } } })
  await asks(olga, 'POST', '/v1/campaigns/Radio/vouchers/RADIO-TEN', {})
  await asks(olga, 'POST', '/v1/redemptions', { redeemables: [{ object: 'voucher', id: 'RADIO-TEN' }], order: { amount: 5000 } })
  await nextCaller(olga)
  await olga.getByRole('textbox', { name: /^Code/ }).fill('RADIO-TEN')
  await olga.keyboard.press('Enter')
  await olga.getByRole('heading', { name: 'Declined: Budget exhausted' }).waitFor()
}

/** The last use of a code for everybody may be anybody's. */
async function herLimit(olga) {
  await asks(olga, 'POST', '/v1/vouchers/ONE-EACH', { discount: { type: 'PERCENT', percent_off: 5 }, redemption: { quantity: null, per_customer: 1 } })
  await asks(olga, 'POST', '/v1/redemptions', { redeemables: [{ object: 'voucher', id: 'ONE-EACH' }], customer: { source_id: 'hugo' }, order: { amount: 1000 } })
  await olga.goto(`${address}/till/`)
  await olga.getByRole('button', { name: 'Continue without a scanner' }).click()
  await olga.getByRole('button', { name: 'Autumn shoes' }).waitFor()
  for (const text of ['WEL-31', 'hugo@customer.example', 'ONE-EACH']) await scan(olga, text)
  await olga.getByText('This customer has reached their limit').waitFor()
}

async function check(olga) {
  const { id } = await asks(olga, 'GET', '/v1/campaigns/Boots 20')
  await olga.goto(`${address}/console/campaigns/${id}?tab=settings`)
  await olga.getByRole('textbox', { name: /name/i }).first().fill('Boots twenty')
  await olga.getByRole('button', { name: 'Review changes' }).click()
  await olga.getByText('Try a custom cart').press('Enter')
  await put(olga, 'woolly <', 'Woolly <b>socks</b>')
  await olga.locator('.own-cart').getByText('Not eligible yet: requires an item from Autumn shoes').waitFor()
  await put(olga, 'dark green', 'Trail boots')
  await olga.locator('.own-cart').getByText(/17\.98/).waitFor()
  await examine(olga, 'check with an own cart')
}

await test(async () => {
  const olga = await owner()
  await stock(olga)
  await till(olga)
  await tryPromotions(olga)
  await go(olga, 'Home')
  await tryACode(olga)
  await tooEarly(olga)
  await tooLarge(olga)
  await cameBack(olga)
  await spentBudget(olga)
  await herLimit(olga)
  await check(olga)
})
