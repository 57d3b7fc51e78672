// Creates each offer type in the console, redeems it and checks the total. See also programs.mjs.
import assert from 'node:assert/strict'
import { address, asks, issuedCode, listsCurrent, opened, owner, person, provoked, scan, test } from './browser.mjs'
import { serverNow } from './clock.mjs'

const prices = { camera: 40000, lens: 10000, film: 500, strap: 1000, cloth: 200, case: 800 }
let page
let orders = 0

const api = (method, path, body) => asks(page, method, `/v1/${path}`, body)
const press = (name, within = page) => within.getByRole('button', { name, exact: true }).click()
const choose = (name) => page.getByRole('radio', { name, exact: true }).check()
const fill = (name, text, within = page) => within.getByRole('textbox', { name }).fill(text)
const group = (name) => page.getByRole('group', { name, exact: true })
const cart = (quantities) => ({ items: Object.entries(quantities).map(([id, quantity]) => ({ source_id: id, related_object: 'product', quantity, price: prices[id] })) })
const request = (code, order, customer = 'ann') => ({ redeemables: [{ object: 'voucher', id: code }], customer: { source_id: customer }, order: { source_id: `offer-${++orders}`, ...order } })
const total = async (...sale) => (await api('POST', 'redemptions', request(...sale))).order.total_amount
const declineOf = async (body) => (await api('POST', 'validations', body)).redeemables[0].result.error?.key

async function pick(product, within = page) {
  await within.getByRole('combobox', { name: 'Products and collections' }).click()
  await page.getByRole('option', { name: `Test ${product}` }).click()
  await page.keyboard.press('Escape')
}

async function next(step) {
  await press('Next')
  await page.getByRole('form', { name: `Step ${step} of` }).waitFor()
}

async function begin(type, name) {
  await page.getByRole('link', { name: 'Campaigns', exact: true }).first().click()
  await page.getByRole('link', { name: 'New campaign' }).click()
  await choose(type)
  await fill('Campaign name', name)
}

async function launch() {
  await press('Start now')
  await page.getByRole('heading', { name: /Active$/, level: 1 }).waitFor()
}

/** Creates a discount whose shared code is its name, or an automatic one. */
async function create(type, name, { options, value, eligibility, review, automatic = false }) {
  await begin(type, name)
  await choose(automatic ? 'Promotion' : 'Shared code')
  await options?.()
  await next(2)
  await value?.()
  await next(3)
  await eligibility?.()
  await choose('Run until stopped')
  await next(4)
  for (const option of ['Unlimited', 'No customer limit', 'No budget']) await choose(option)
  await next(5)
  if (!automatic) await fill('Discount code', name)
  await next(6)
  await review?.()
  const summary = await page.locator('.head h1 + p').innerText()
  await launch()
  // The form must read the stored campaign back as the same offer.
  await press('Edit')
  await page.locator('.settings').getByText(summary, { exact: true }).waitFor()
}

async function act(action, prepare) {
  await press('Actions')
  await page.getByRole('menuitem', { name: action }).click()
  const dialog = await opened(page)
  await prepare?.(dialog)
  await press(action, dialog)
  await dialog.waitFor({ state: 'detached' })
}

/** A sale, a multibuy code that skips its items and counts per product, and free shipping with that code. */
async function saleWithCode() {
  const check = (name) => page.getByRole('checkbox', { name }).check()

  await create('Amount off products', 'Strap sale', { automatic: true, options: () => check('Treat as a sale price'), value: async () => {
    await fill('Discount value', '$3')
    await pick('strap')
  } })

  await create('Buy X get Y', 'PAIRS', { value: async () => {
    for (const product of ['strap', 'cloth', 'case']) await pick(product)
    await choose('Only the same product')
    await check('Exclude sale items')
  } })

  await create('Free shipping', 'Pairs ship free', { automatic: true, eligibility: async () => {
    await choose('Customers who meet all conditions')
    await page.getByRole('combobox', { name: 'Require a code from' }).fill('PAIRS')
    await page.getByRole('option', { name: 'PAIRS', exact: true }).click()
    await page.locator('.head').getByText('Order uses a code from PAIRS').waitFor()
  } })

  const items = [...cart({ strap: 2, cloth: 1, case: 2 }).items, { product_id: 'prod_5h1pp1ng', quantity: 1, price: 700 }]
  const savings = async (body) => (await api('POST', 'validations', { ...body, options: { automatic_promotions: true } })).order.offers.map((offer) => [offer.name ?? offer.id, offer.amount])
  assert.deepEqual(await savings(request('PAIRS', { items })), [['Strap sale', 600], ['PAIRS', 800], ['Pairs ship free', 700]])
  assert.deepEqual(await savings({ order: { items } }), [['Strap sale', 600]])
}

/** A gift is added to a cart that lacks it, and can be exchanged for another. */
async function gift() {
  const select = async (product) => {
    await page.getByRole('combobox', { name: 'Gift' }).fill(`Test ${product}`)
    await page.getByRole('option', { name: `Test ${product}` }).click()
  }
  const sold = async (quantities) => {
    const { order } = await api('POST', 'redemptions', request('GIFTED', cart(quantities)))

    return [order.amount, order.total_amount]
  }

  await create('Free gift', 'GIFTED', { value: async () => {
    await press('Next')
    await page.getByText('Select a product.').waitFor()
    await select('cloth')
  } })
  await page.locator('.head').getByText('1 × Test cloth free').waitFor()
  assert.deepEqual(await sold({ lens: 1 }), [10200, 10000])
  assert.deepEqual(await sold({ lens: 1, cloth: 1 }), [10200, 10000])

  await select('strap')
  await choose('Add another for free')
  await press('Review changes')
  await press('Save')
  await page.locator('.head').getByText('1 × Test strap free').waitFor()
  assert.deepEqual(await sold({ strap: 1 }), [2000, 1000])
}

async function discounts() {
  await create('Amount off order', 'ORDER', {
    value: async () => {
      await fill('Discount value', '$5')
      await press('Add a value in another currency')
      await fill('Amount in EUR', '4')
    },
    eligibility: async () => {
      await choose('Customers who meet all conditions')
      await fill('Minimum purchase amount', '50')
      await press('Add a minimum in another currency')
      await fill('Amount in EUR', '60')
    },
  })
  assert.equal(await total('ORDER', { amount: 5000 }), 4500)
  assert.equal(await total('ORDER', { amount: 6000, currency: 'EUR' }), 5600)
  assert.equal(await declineOf(request('ORDER', { amount: 5999, currency: 'EUR' })), 'order_rules_violated')

  await create('Free shipping', 'SHIPPING', {})
  assert.equal(await total('SHIPPING', { items: [...cart({ lens: 1 }).items, { product_id: 'prod_5h1pp1ng', quantity: 1, price: 700 }] }), 10000)

  await create('Buy X get Y', 'THREE', { value: async () => {
    await fill('Quantity', '2', group('Customer buys'))
    await pick('film')
  } })
  assert.equal(await total('THREE', cart({ film: 7 })), 2500)
  await choose('Other products')
  await pick('lens', group('Customer gets'))
  await fill('Discount value', '50')
  await page.locator('.settings [type=submit]').click()
  await press('Save')
  await page.locator('.note.ok').waitFor()
  assert.equal(await total('THREE', cart({ film: 3, lens: 2 })), 16500)

  await create('Buy X get Y', 'SETS', { value: async () => {
    for (const product of ['lens', 'strap', 'case', 'film']) await pick(product)
    await choose('The cheaper ones of each set')
  } })
  assert.equal(await total('SETS', cart({ lens: 1, strap: 1, case: 1, film: 1 })), 10800)

  await create('Amount off order', 'EVERY', { value: async () => {
    await fill('Discount value', '$10')
    await fill('Repeat for every', '100')
  } })
  assert.equal(await total('EVERY', cart({ lens: 3, strap: 5 })), 32000)

  await create('Bundle', 'BUNDLE', { value: async () => {
    await fill('Quantity', '3')
    await pick('film')
    await press('Add item')
    await pick('lens', group('Item 2'))
    await fill('Price per bundle', '99')
  } })
  assert.equal(await total('BUNDLE', cart({ film: 7, lens: 2 })), 20300)

  await create('Flash sale', 'FLASH', { value: async () => {
    await fill('Sale price per unit', '60')
    await pick('lens')
    await fill('Units on sale', '3')
    await fill('Units per customer', '2')
  }, review: () => page.getByText(/3 units at up to \S*40\.00 off each/).waitFor() })
  assert.equal(await total('FLASH', cart({ lens: 3 })), 22000)
  assert.equal(await total('FLASH', cart({ lens: 2 }), 'bob'), 16000)

  await create('Subscription discount', 'MONTHLY', { value: async () => {
    await fill('Discount value', '$3')
    await fill('Duration in months', '3')
    await fill('Subscriber limit', '1')
  }, eligibility: async () => {
    await choose('Close on a date')
    await page.getByLabel('Sign-up deadline').first().fill('2027-01-05')
  } })
  const nextMonth = { dry: true, now: new Date(serverNow() + 31 * 86_400_000).toISOString() }
  assert.equal(await declineOf({ ...request('MONTHLY', { amount: 1000 }), ...nextMonth }), 'voucher_expired')
  assert.deepEqual([await total('MONTHLY', { amount: 1000 }), await total('MONTHLY', { amount: 1000 })], [700, 700])
  assert.equal(await declineOf({ ...request('MONTHLY', { amount: 1000 }), ...nextMonth }), undefined)
  assert.equal(await declineOf(request('MONTHLY', { amount: 1000 }, 'bob')), 'quantity_exceeded')
  assert.equal(await declineOf({ ...request('MONTHLY', { amount: 1000 }), dry: true, now: new Date(serverNow() + 100 * 86_400_000).toISOString() }), 'voucher_expired')
}

/** Returns the code of a single card worth 50.00. */
async function giftCards() {
  await begin('Gift cards', 'Batch')
  await next(2)
  await fill('Value per card', '25')
  await next(3)
  await choose('Run until stopped')
  await next(4)
  await next(5)
  await fill('Number of codes', '1')
  await next(6)
  await launch()
  assert.equal(await total(await issuedCode(page, 'Batch'), { amount: 4000 }), 1500)

  await page.getByRole('link', { name: 'Gift cards', exact: true }).click()
  await press('Issue gift card')
  const dialog = await opened(page)
  await fill('Initial value', '50')
  await press('Issue gift card', dialog)
  const code = await dialog.getByRole('textbox', { name: 'Code' }).inputValue()
  await page.keyboard.press('Escape')
  await page.getByRole('row', { name: code }).getByText('50.00').waitFor()
  return code
}

async function pointOfSale(card) {
  await create('Amount off products', 'Cameras', { automatic: true, value: async () => {
    await fill('Discount value', '20%')
    await pick('camera')
    await choose('No maximum')
  } })
  assert.deepEqual((await api('POST', 'till/promotions', { order: cart({ camera: 1 }) })).promotions, [])
  await act('Enable in stores')

  const till = await page.context().newPage()
  const due = (amount) => till.locator('#to-pay').getByText(amount).waitFor()
  await till.goto(`${address}/till/`)
  await press('Continue without a scanner', till)
  await till.locator('form.code input').fill('Test camera')
  await till.keyboard.press('Enter')
  await due('320.00')
  const redeemAndUndo = async (amount) => {
    await press(/^Redeem/, till)
    await till.locator('.result.done').waitFor()
    await due(amount)
    await press(/^Undo/, till)
    await till.getByRole('heading', { name: 'Reversed' }).waitFor()
    await due(amount)
  }
  await redeemAndUndo('320.00')
  await scan(till, card)
  await till.getByRole('heading', { name: 'Valid' }).waitFor()
  await redeemAndUndo('270.00')
  assert.equal((await api('GET', `vouchers/${card}`)).gift.balance, 5000)
  await listsCurrent(page)
  const { redemptions } = await api('GET', 'campaigns/Cameras/summary')
  assert.deepEqual([redemptions.total_succeeded, redemptions.total_rolled_back], [2, 2])
  await till.close()
}

/** A cashier without a store gets the best automatic promotion, other store promotions on top, and no online one. */
async function overlapAtTill() {
  const promotion = (name, discount, automatic) => api('POST', 'campaigns', { name, campaign_type: 'PROMOTION', in_store: true, automatic, promotion: { tiers: [{ name, action: { discount } }] } })
  await promotion('Clearance', { type: 'PERCENT', percent_off: 30, effect: 'APPLY_TO_ITEMS', applicable_to: [{ source_id: 'camera' }] }, true)
  await promotion('Walk-in', { type: 'AMOUNT', amount_off: 500 }, false)

  const { token } = await asks(page, 'POST', '/staff/v1/members', { email: 'cashier@shop.example', name: 'Cashier', role: 'till' })
  const till = await person()
  const due = (amount) => till.locator('#to-pay').getByText(amount).waitFor()
  await till.goto(`${address}/console/welcome#${token}`)
  await till.getByLabel('New password').fill('another good password')
  await press('Set password and sign in', till)
  await press('Continue without a scanner', till)
  await till.locator('form.code input').fill('Test camera')
  await till.keyboard.press('Enter')
  await due('275.00')
  assert.match(await till.locator('.rows').innerText(), /Clearance\s.*120\.00\s+Walk-in\s.*5\.00$/)

  await api('POST', 'campaigns/Clearance/disable')
  await press(/^Redeem/, till)
  await till.getByText('The total has changed').waitFor()
  provoked(409)
  await press(/^Recalculate/, till)
  await due('315.00')
  await press(/^Redeem/, till)
  await till.locator('.result.done').waitFor()
  await till.locator('.lines .off').getByText('80.00').waitFor()
  await press(/^Undo/, till)
  await till.getByRole('heading', { name: 'Reversed' }).waitFor()
  await due('315.00')

  await api('POST', 'campaigns/Walk-in/disable')
  await till.close()
}

async function lifecycle() {
  await act('Rename', (dialog) => fill('Campaign name', 'Old cameras', dialog))
  await act('End now')
  assert.deepEqual((await api('POST', 'till/promotions', { order: cart({ camera: 1 }) })).promotions, [])
  await act('Archive')

  await begin('Free shipping', 'Abandoned')
  await next(2)
  await press('Delete draft')
  await press('Delete draft', await opened(page))
  await page.getByRole('link', { name: 'Archived 1' }).click()
  await page.getByRole('link', { name: 'Old cameras' }).waitFor()
  const listed = (await api('GET', 'overview/campaigns?limit=100')).data.map((row) => row.campaign.name)
  assert.deepEqual(listed.filter((name) => ['Abandoned', 'Old cameras', 'Batch'].includes(name)), ['Batch'])
}

async function approval() {
  const { token } = await asks(page, 'POST', '/staff/v1/members', { email: 'ravi@shop.example', name: 'Ravi', role: 'admin' })
  const approver = await person()
  await approver.goto(`${address}/console/welcome#${token}`)
  await approver.getByLabel('New password').fill('another good password')
  await approver.keyboard.press('Enter')
  await approver.getByRole('navigation', { name: 'Pages' }).first().waitFor()
  await api('PUT', 'project', { releases: { campaigns: true } })
  const voucher = { type: 'DISCOUNT_VOUCHER', discount: { type: 'PERCENT', percent_off: 30 } }
  await api('POST', 'campaigns', { name: 'Pending', draft: true, expiration_date: '2099-01-01T12:00:00Z', voucher })
  await page.request.post(`${address}/v1/campaigns/Pending/enable`, { headers: { 'X-Scrip-Console': '1', 'X-Scrip-Ask': 'Launch' } })
  await approver.goto(`${address}/console/requests`)
  for (const text of ['Immediately', /2099.*\(UTC\)/, /combines with/i]) await approver.getByText(text).waitFor()
}

await test(async () => {
  page = await owner()
  for (const [id, price] of Object.entries(prices)) await api('POST', 'products', { source_id: id, name: `Test ${id}`, price })
  await page.reload()
  await pointOfSale(await giftCards())
  await overlapAtTill()
  await lifecycle()
  await discounts()
  await gift()
  await saleWithCode()
  await approval()
})
