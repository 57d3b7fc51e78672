// One table of each role's work. Its description, its buttons and the server must all agree with it.
import assert from 'node:assert/strict'
import { readFile } from 'node:fs/promises'
import { address, asks, owner, scan, settler, test } from './browser.mjs'
import { button, join, send } from './team.mjs'

const roles = ['admin', 'support', 'till', 'marketer', 'finance', 'analyst', 'auditor']
const voucher = { type: 'DISCOUNT_VOUCHER', discount: { type: 'PERCENT', percent_off: 10 } }

/**
 * Owners and admins have every duty. words occur in the description of the other roles that have it. desk is its page
 * and button in the console, and register its button for a cashier. Each role gets its own ORDER and CUSTOMER, and
 * NAME is its name.
 */
const duties = [
  {
    roles: ['support', 'till'],
    words: /record returns/,
    desk: ['orders/ORDER', 'Return items'],
    register: 'Return 1 × sock',
    request: ['POST /v1/orders/ORDER/returns', { items: [{ line: 0 }] }],
  },
  {
    roles: ['support', 'till'],
    words: /edit and cancel orders|exchanges/,
    desk: ['orders/ORDER', 'Edit order'],
    register: 'Return 1 × boot',
    request: ['POST /v1/orders/ORDER/changes', { returned_items: [{ line: 1 }] }],
  },
  {
    roles: ['support'],
    words: /goodwill refunds/,
    desk: ['orders/ORDER', 'Goodwill refund'],
    request: ['POST /v1/orders/ORDER/returns', { amount: 100, reason: 'Late' }],
  },
  {
    roles: ['support'],
    words: /cancel orders/,
    desk: ['orders/ORDER', 'Cancel order'],
    request: ['POST /v1/orders/ORDER/cancellation', {}],
  },
  {
    roles: ['till'],
    words: /top up gift cards/,
    register: 'Top up this card',
    request: ['POST /v1/vouchers/IN-USE/top-ups', { amount: 500, source_id: 'receipt-NAME' }],
  },
  {
    roles: ['support'],
    words: /assign codes/,
    desk: ['customers/CUSTOMER', 'Assign code'],
    request: ['POST /v1/publications', { campaign: 'Welcome', customer: { id: 'CUSTOMER' } }],
  },
  { roles: [], desk: ['customers/CUSTOMER', 'Export data'], request: ['GET /v1/customers/CUSTOMER/export'] },
  {
    roles: [],
    desk: ['customers/CUSTOMER', 'Erase personal data'],
    request: ['POST /v1/customers/CUSTOMER/permanent-deletion', {}],
  },
  {
    roles: ['marketer'],
    words: /manage campaigns/,
    desk: ['campaigns', 'New campaign'],
    request: ['POST /v1/campaigns', { name: 'Of NAME', voucher }],
  },
  {
    roles: ['marketer'],
    words: /manage campaigns, codes/,
    desk: ['codes/SHARED', 'Edit'],
    request: ['PUT /v1/vouchers/SHARED', { additional_info: 'NAME' }],
  },
  {
    roles: ['marketer'],
    words: /rules and products/,
    desk: ['products', 'New product'],
    request: ['POST /v1/products', { source_id: 'NAME' }],
  },
  { roles: [], desk: ['settings', 'Save'], request: ['PUT /v1/project', { display_name: 'NAME' }] },
  { roles: [], desk: ['keys', 'New API key'], request: ['POST /v1/keys', { name: 'NAME', role: 'SHOP' }] },
  {
    roles: [],
    desk: ['team', 'Invite'],
    request: ['POST /staff/v1/members', { email: 'of-NAME@shop.example', role: 'analyst' }],
  },
]

const hasFullAccess = (role) => role === 'owner' || role === 'admin'
const hasDuty = (role, duty) => hasFullAccess(role) || duty.roles.includes(role)

const actionsOn = (page) =>
  page
    .locator('main')
    .locator('button, a')
    .evaluateAll((all) => all.map((one) => one.ariaLabel ?? one.innerText))

/** Returns the duties whose button a role gets in the console. */
async function offeredAtDesk(page, fill) {
  const settled = settler(page)
  const offered = []

  const byPage = Map.groupBy(
    duties.filter((duty) => duty.desk),
    (duty) => duty.desk[0],
  )

  for (const [path, ofPage] of byPage) {
    await page.goto(`${address}/console/${fill(path)}`)
    await settled()

    const actions = await actionsOn(page)
    offered.push(...ofPage.filter((duty) => actions.includes(duty.desk[1])))
  }

  return offered
}

/** Returns the duties whose button the register has for a sale and a gift card. */
async function offeredAtRegister(page, fill) {
  await page.goto(`${address}/till`)
  await button(page, 'Continue without a scanner').click()
  await page.getByRole('heading', { name: 'Scan a code' }).waitFor()

  await scan(page, fill('ORDER').slice('ord_'.length).toUpperCase())
  await button(page, 'Return 1 × sock').waitFor()
  const actions = await actionsOn(page)

  await scan(page, 'IN-USE')
  await button(page, 'Top up this card').waitFor()
  actions.push(...(await actionsOn(page)))

  return duties.filter((duty) => actions.includes(duty.register))
}

/** Creates a role's own records, and returns a function that puts their IDs into a text. */
async function recordsFor(admin, role, shared) {
  const items = [
    { product_id: 'sock', price: 1000, quantity: 2 },
    { product_id: 'boot', price: 5000 },
  ]
  const order = await asks(admin, 'POST', '/v1/orders', { status: 'PAID', items, customer: { source_id: role } })
  const values = { ORDER: order.id, CUSTOMER: order.customer_id, SHARED: shared.id, NAME: role }

  return (text) => text.replace(/ORDER|CUSTOMER|SHARED|NAME/g, (name) => values[name])
}

async function checkRole(page, role, description, fill) {
  const isCashier = role === 'till'
  const offered = await (isCashier ? offeredAtRegister : offeredAtDesk)(page, fill)

  for (const duty of duties) {
    const [request, body] = duty.request
    const response = await send(page, fill(request), body && JSON.parse(fill(JSON.stringify(body))))

    const may = hasDuty(role, duty)
    const found = {
      described: hasFullAccess(role) ? description.startsWith('Full access') : Boolean(duty.words?.test(description)),
      offered: offered.includes(duty),
      status: response.ok() ? 'done' : response.status(),
    }

    const want = { described: may, offered: may && (isCashier || 'desk' in duty), status: may ? 'done' : 403 }
    assert.deepEqual(found, want, `${role}, ${request}: ${JSON.stringify(found)}`)
  }
}

await test(async () => {
  const admin = await owner()
  const cards = { campaign: 'Cards', min_amount: 500, max_amount: 9000 }

  await asks(admin, 'PUT', '/v1/project', { goodwill_a_day: 1000, card_sales_a_day: 1000 })
  await asks(admin, 'POST', '/v1/campaigns', { name: 'Welcome', type: 'AUTO_UPDATE', voucher })
  await asks(admin, 'POST', '/v1/campaigns', {
    name: 'Cards',
    voucher: { type: 'GIFT_VOUCHER', gift: { amount: 1000 } },
  })
  await asks(admin, 'POST', '/v1/products', { source_id: 'present', gift_card: cards })
  await asks(admin, 'POST', '/v1/campaigns/Cards/vouchers/IN-USE', {})

  const shared = await asks(admin, 'POST', '/v1/vouchers/FOR-ALL', voucher)
  const { console: texts } = JSON.parse(await readFile(new URL('../dist/words.json', import.meta.url), 'utf8'))

  await checkRole(admin, 'owner', texts.roleMay.owner, await recordsFor(admin, 'owner', shared))

  for (const role of roles) {
    const page = await join(admin, role)

    await checkRole(page, role, texts.roleMay[role], await recordsFor(admin, role, shared))
    await page.context().close()
  }
})
