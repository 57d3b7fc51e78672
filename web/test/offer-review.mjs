// A promotion's review shows what checkout gives, and its approver sees all of its terms.
import assert from 'node:assert/strict'
import { address, asks, examine, owner, person, test } from './browser.mjs'

const promotion = (name, percent, tier = {}) => ({
  name,
  campaign_type: 'PROMOTION',
  automatic: true,
  promotion: { tiers: [{ name, action: { discount: { type: 'PERCENT', percent_off: percent } }, ...tier }] },
})

async function reviewInWizard(page) {
  const choose = (name) => page.getByRole('radio', { name, exact: true }).check()
  const fill = (name, text) => page.getByRole('textbox', { name }).fill(text)
  const next = async (step) => {
    await page.getByRole('button', { name: 'Next', exact: true }).click()
    await page.getByRole('form', { name: `Step ${step} of` }).waitFor()
  }

  await page.goto(`${address}/console/campaigns`)
  await page.getByRole('link', { name: 'New campaign' }).click()
  await choose('Amount off order')
  await fill('Campaign name', 'Dead stock')
  await choose('Promotion')
  await next(2)

  await fill('Discount value', '20%')
  await choose('No maximum')
  await next(3)

  await choose('Run until stopped')
  await next(4)

  for (const option of ['Unlimited', 'No customer limit', 'No budget']) await choose(option)
  await next(5)
  await next(6)
}

async function losingDraft(page) {
  await asks(page, 'POST', '/v1/campaigns', { ...promotion('Closing down', 90), exclusive: true })

  await reviewInWizard(page)

  await page.getByText('It can’t be combined with the applied discounts').first().waitFor()
  assert.match(await page.locator('.tried .why').first().innerText(), /Closing down/)
  assert.equal(await page.getByText('Combines with').count(), 0)
  await examine(page, 'losing-draft')

  const draft = await asks(page, 'GET', '/v1/campaigns/Dead stock')
  assert.equal(draft.promotion.tiers[0].banner, '')
}

async function germanAdmin(page) {
  const member = { email: 'ravi@shop.example', name: 'Ravi', role: 'admin' }
  const { token } = await asks(page, 'POST', '/staff/v1/members', member)

  const admin = await person({ locale: 'de-DE' })
  await admin.goto(`${address}/console/welcome#${token}`)
  await admin.getByLabel('Neues Passwort').fill('another good password')
  await admin.keyboard.press('Enter')
  await admin.getByRole('navigation', { name: 'Seiten' }).first().waitFor()

  return admin
}

async function requestedTerms(page) {
  const german = await germanAdmin(page)
  const rule = await asks(page, 'POST', '/v1/validation-rules', {
    name: 'Large',
    rules: { 1: { name: 'order.amount', conditions: { $more_than_or_equal: [20000] } } },
  })

  await asks(page, 'PUT', '/v1/project', { releases: { campaigns: true } })

  for (const [requester, reader, texts] of [
    [german, page, [/^Value: 87%/, /^Conditions: .*200\.00/]],
    [page, german, [/^Wert: 87\s%/, /^Bedingungen: .*200,00/]],
  ]) {
    await requester.request.post(`${address}/v1/campaigns`, {
      headers: { 'X-Scrip-Console': '1', 'X-Scrip-Ask': 'Launch' },
      data: promotion('Small thanks', 87, { validation_rules: [rule.id] }),
    })

    await reader.goto(`${address}/console/requests`)
    for (const text of texts) await reader.getByText(text).waitFor()
  }

  await examine(german, 'requested-terms')
  await requestedProducts(page, german)
}

/** The approver can reach every product of a collection edit. */
async function requestedProducts(page, requester) {
  const products = []
  for (let i = 0; i < 26; i++) {
    const { id, object } = await asks(page, 'POST', '/v1/products', { source_id: `tea-${i}`, name: `Tea ${i}` })
    products.push({ id, object })
  }

  const teas = await asks(page, 'POST', '/v1/product-collections', { name: 'Teas', products: products.slice(0, 1) })
  const targets = [{ object: 'products_collection', id: teas.id }]
  const action = { discount: { type: 'PERCENT', percent_off: 5, effect: 'APPLY_TO_ITEMS', applicable_to: targets } }

  const launch = await requester.request.post(`${address}/v1/campaigns`, {
    headers: { 'X-Scrip-Console': '1', 'X-Scrip-Ask': 'Launch' },
    data: promotion('Tea week', 5, { action }),
  })
  await asks(page, 'POST', `/v1/requests/${(await launch.json()).resource_id}/release`)

  await requester.request.put(`${address}/v1/product-collections/Teas`, {
    headers: { 'X-Scrip-Console': '1', 'X-Scrip-Ask': 'New range' },
    data: { products: products.slice(1) },
  })

  await page.goto(`${address}/console/requests`)
  await page.getByRole('table', { name: 'Removed products' }).getByText('Tea 0').waitFor()
  await examine(page, 'requested-products')

  const added = page.getByRole('table', { name: 'Added products' })
  await page.getByRole('button', { name: /^Next/ }).click()
  await added.getByText('Tea 25').waitFor()

  await page.getByRole('searchbox', { name: 'Search products' }).fill('tea-7')
  await added.getByText('Tea 7').waitFor()
  assert.equal(await added.locator('tbody tr').count(), 1)
}

async function longReservations(page) {
  const warning = page.getByText('This also applies to public keys')
  const minutes = page.getByRole('textbox', { name: 'Longest reservation' })

  await page.goto(`${address}/console/settings`)
  await minutes.fill('60')
  await warning.waitFor()

  await minutes.fill('15')
  await warning.waitFor({ state: 'detached' })
}

await test(async () => {
  const page = await owner()
  await losingDraft(page)
  await requestedTerms(page)
  await longReservations(page)
})
