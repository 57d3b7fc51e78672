// A merchandiser's week: a plan is approved, sells, is edited, ended and undone.
import assert from 'node:assert/strict'
import { readFile } from 'node:fs/promises'
import { address, asks, examine, go, opened, owner, person, test } from './browser.mjs'

const prices = { TEA: 500, MINT: 400, MUG: 900 }
const plan = `id,name,type,value,quantity,products,Buyer
P-101,Tea week,percent_off,20,,TEA|MINT,Mia
P-102,Mug price,unit_price,6.00,,MUG,Mia
P-103,Three teas,bundle_price,10.00,3,TEA,Mia
`

let approver
let marketer

const press = (name, within = marketer) => within.getByRole('button', { name, exact: true }).click()
const follow = (name, page = marketer) => page.locator('main').getByRole('link', { name, exact: true }).first().click()
const row = (text, page = marketer) => page.getByRole('row').filter({ hasText: text }).first().waitFor()
const rowAt = (table, index, text, page = marketer) =>
  page.getByRole('table', { name: table }).getByRole('row').nth(index).filter({ hasText: text }).waitFor()
const figures = (text, page = marketer) => page.locator('.figs').filter({ hasText: text }).waitFor()

const cart = (quantities) => ({
  options: { automatic_promotions: true },
  order: {
    source_id: crypto.randomUUID(),
    items: Object.entries(quantities).map(([id, quantity]) => ({ product_id: id, quantity, price: prices[id] })),
  },
})
const total = async (quantities) =>
  (await asks(approver, 'POST', '/v1/validations', cart(quantities))).order.total_amount

async function download(button) {
  const [file] = await Promise.all([marketer.waitForEvent('download'), press(button)])

  return readFile(await file.path(), 'utf8')
}

async function join(name, role) {
  const { token } = await asks(approver, 'POST', '/staff/v1/members', { email: `${role}@shop.example`, name, role })
  const page = await person()
  await asks(page, 'POST', '/staff/v1/links', { token, password: 'another good password' })

  return page
}

async function requestApproval() {
  await press('Request approval')
  await marketer.getByText('Approval requested.').waitFor()
  await approver.goto(`${address}/console/requests`)
}

async function approve() {
  await press('Approve', approver)
  await approver.getByText(/^Approved: /).waitFor()
}

const upload = (csv) =>
  marketer
    .getByLabel('Drop a file here or browse')
    .setInputFiles({ name: 'week.csv', mimeType: 'text/csv', buffer: Buffer.from(csv) })

/** The template loads as it is, and a row that gives a product away is listed first. */
async function previewPrices() {
  await marketer.goto(`${address}/console/promotions/import`)
  const template = await download('Download template')
  await examine(marketer, 'plan import')

  await upload(`${template}P-9,Slip,amount_off,50,MUG,no,no,,\n`)
  await marketer.getByText(/^Rows that make their products free: 2 \(MUG-.*, P-9\)/).waitFor()
  await rowAt('Promotions', 1, /Together with Slip \(P-9\).*US\$9\.00 Free7 days.*Online and in stores/)
  await rowAt('Promotions', 2, /^Slip.*Free.*Online onlyIn the cart/)
  await examine(marketer, 'plan with a free product')
}

/** Returns the URL of the plan's job, which leads to its page. */
async function importPlan() {
  await marketer.goto(`${address}/console/promotions`)
  await follow('Import plan')

  await upload('id,name,type,value,products\nP-100,Typo,percent_off,20,TAE\n')
  assert.match(await download('Download errors'), /2,P-100,Products,.*TAE/)
  assert.equal(await marketer.getByRole('button', { name: 'Apply plan' }).count(), 0)

  await press('Change file')
  await upload(plan)
  await marketer.getByLabel('Meaning of Buyer').selectOption('ignore')
  await figures('New3Changed0')
  await row(/^TEA.*Three teas \(P-103\): applies to 3 units, online only/)
  await examine(marketer, 'plan preview')
  const changes = await marketer.getByRole('table', { name: 'Promotions' }).textContent()

  await marketer.getByLabel('Plan name').fill('Week 2')
  await press('Apply plan')
  await requestApproval()
  assert.equal(await approver.getByRole('table', { name: 'Promotions' }).textContent(), changes)
  await row(/^TEA.*applies to 3 units/, approver)
  assert.equal(await total({ TEA: 1, MUG: 1 }), 1400)

  await rowAt('Promotions', 1, /^Mug price.*US\$9\.00 US\$6\.00−33%/, approver)
  await examine(approver, 'request for a plan')

  await follow('Week 2', approver)
  await approver.getByText('Awaiting approval', { exact: true }).waitFor()
  await examine(approver, 'waiting plan')
  await press('Approve', approver)
  await figures('Uses0', approver)

  await go(approver, 'Home')
  await row(/^Tea week \(P-101\)/, approver)

  const { data: requests } = await asks(approver, 'GET', '/v1/requests')

  return `${address}/console/jobs/${requests[0].result_id}`
}

async function sellAndReadResults() {
  const sale = await asks(approver, 'POST', '/v1/redemptions', cart({ TEA: 2, MUG: 1 }))
  assert.equal(sale.order.total_amount, 1400)

  await marketer.goto(`${address}/console/campaigns`)
  await marketer.locator('.choose select').selectOption('PROMOTION')
  await follow('Week 2')
  await figures('Uses2Units3Item salesUS$19.00CostUS$5.00')
  await rowAt('Promotions', 1, /^Mug price/)
  await marketer.getByLabel('Sort by').selectOption('-units')
  await rowAt('Promotions', 1, /^Tea week/)
  await examine(marketer, 'applied plan')

  await follow('Promotions')
  await row(/^Total of this page23US\$19\.00US\$5\.00/)
  await examine(marketer, 'promotions')
  await row(/^Tea week.*12US\$10\.00US\$2\.00/)
  await press('Export plan')
  const exported = await download('Download')

  await follow('Import plan')
  await upload(exported)
  await figures('New0Changed0Ended0Unchanged3')

  await go(marketer, 'Products')
  await follow('MINT')
  await row(/^Tea week.*20% off.*Discounted/)
  await follow('Tea week (P-101)')
  await figures('Uses1Units2Item salesUS$10.00CostUS$2.00')
}

async function raiseDiscount() {
  await press('Edit')
  await press('Edit discount: Tea week')
  const dialog = await opened(marketer)
  await dialog.getByRole('textbox', { name: 'Discount value' }).fill('25%')

  // The owner's concurrent edit is shown, and survives.
  const { promotion } = await asks(approver, 'GET', '/v1/campaigns/Tea week (P-101)')
  const tier = `/v1/promotions/tiers/${promotion.tiers[0].id}`
  await asks(approver, 'PUT', tier, { name: 'Tea time' })
  await press('Save', dialog)
  await dialog.getByText(/^Tea time: 20%/).waitFor()
  await press('Save my version', dialog)

  await requestApproval()
  await approver.getByText(/20% off TEA and MINT\s+25% off TEA and MINT/).waitFor()
  assert.equal(await total({ TEA: 1 }), 400)

  await approve()
  assert.equal(await total({ TEA: 1 }), 375)
  assert.equal((await asks(approver, 'GET', tier)).name, 'Tea time')
}

async function undo() {
  await press('Undo')
  await press('Undo', await opened(marketer))
}

async function undoPlan(job) {
  await marketer.goto(job)
  await undo()

  await figures('Ended2')
  await marketer.getByRole('table', { name: 'Skipped' }).getByText('P-101').waitFor()
  assert.equal(await total({ TEA: 3, MUG: 1 }), 2025)
}

async function endAndUndo() {
  await follow('View promotions')
  await follow('Expired 2')
  await row(/^Mug price/)

  // A bulk change must not reach promotions that the filters hide.
  await marketer.getByLabel('From', { exact: true }).fill('2090-01-01')
  await follow('All 1')
  await row(/^Tea week/)
  await press('End or disable')
  await (await opened(marketer)).getByText('The promotion on this page').waitFor()
  await marketer.keyboard.press('Escape')

  await marketer.getByRole('checkbox', { name: 'Select Tea week' }).check()
  await press('End or disable')
  await press('Preview')
  await press('End 1 promotion')
  await marketer.waitForURL(/\/plans\//)
  assert.equal(await total({ TEA: 1 }), 500)

  await undo()
  await requestApproval()
  await approve()
  assert.equal(await total({ TEA: 1 }), 375)
}

/** The rule of an ended promotion can be edited freely, so each way to reopen it must show the rule. */
async function reopen() {
  const rules = { 1: { name: 'order.amount', conditions: { $more_than_or_equal: [1234] } } }
  const rule = await asks(approver, 'POST', '/v1/validation-rules', { name: 'Minimum', rules })
  const campaign = '/v1/campaigns/Mug price (P-102)'
  await asks(marketer, 'PUT', campaign, { validation_rules: [rule.id] })

  await marketer.goto(`${address}/console/promotions`)
  await follow('Import plan')
  await upload('id,start_date,expiration_date\nP-102,,2090-01-01\n')
  await press('Apply plan')
  await requestApproval()

  await marketer.request.put(address + campaign, {
    headers: { 'X-Scrip-Console': '1', 'X-Scrip-Ask': 'again' },
    data: { expiration_date: '2091-01-01' },
  })
  await approver.reload()

  await approver.getByText('Campaign to start').nth(1).waitFor()
  await approver
    .getByText(/US\$12\.34/)
    .nth(1)
    .waitFor()
  await examine(approver, 'requests to reopen')
}

await test(async () => {
  approver = await owner()
  marketer = await join('Mia', 'marketer')
  await join('Ravi', 'admin') // approvals need two approvers

  await asks(approver, 'PUT', '/v1/project', { releases: { campaigns: true } })
  for (const [id, price] of Object.entries(prices))
    await asks(approver, 'POST', '/v1/products', { source_id: id, name: id, price })

  await previewPrices()

  const job = await importPlan()
  await sellAndReadResults()
  await raiseDiscount()
  await undoPlan(job)
  await endAndUndo()
  await reopen()
})
