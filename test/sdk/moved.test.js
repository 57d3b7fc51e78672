// A program that was written for Voucherify, in a project with its defaults. It says no more than it said there.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { eventually, movedProject, refused } from './scrip.js'

const { voucherify, api, headers } = await movedProject('moved')

const tenOff = { type: 'DISCOUNT_VOUCHER', discount: { type: 'AMOUNT', amount_off: 1000 } }
const order = { amount: 20000 }
const named = (...codes) => codes.map((id) => ({ object: 'voucher', id }))
const campaign = (name, more = {}) => voucherify.campaigns.create({ name, type: 'AUTO_UPDATE', voucher: tenOff, ...more })
const codeOf = async (made) => (await voucherify.campaigns.addVoucher(made.name)).code

test('five of thirty codes count, and the others are named as skipped', async () => {
  const many = await campaign('many')
  const codes = await Promise.all(Array.from({ length: 30 }, () => codeOf(many)))
  const all = await voucherify.redemptions.redeemStackable({ redeemables: named(...codes), order })
  assert.deepEqual([all.redemptions.length, all.skipped_redeemables.length, all.inapplicable_redeemables, all.order.total_amount], [5, 25, [], 15000])
  assert.equal((await voucherify.vouchers.get(codes[5])).redemption.redeemed_quantity, 0)
})

test('a code without a limit serves one customer after another', async () => {
  const spring = await campaign('spring')
  await voucherify.campaigns.addCertainVoucher(spring.name, 'SPRING')
  for (const source_id of ['first', 'second', 'third']) {
    await voucherify.redemptions.redeem('SPRING', { customer: { source_id }, order })
  }
  const { redemption, categories } = await voucherify.vouchers.get('SPRING')
  assert.deepEqual([redemption.quantity, redemption.redeemed_quantity, categories], [null, 3, []])
  await eventually(async () => (await api('GET', `/v1/campaigns/${spring.id}/summary`)).redemptions === 3)
})

test('a code that a mailing tool has published is redeemed by whoever has it', async () => {
  await campaign('mailed')
  const { voucher: { code } } = await api('POST', '/v1/vouchers/publish', { campaign: 'mailed', customer: 'reader-1', channel: 'Braze' })
  assert.equal((await voucherify.vouchers.get(code)).holder_id, (await voucherify.customers.get('reader-1')).id)
  assert.equal((await voucherify.redemptions.redeem(code, { order })).order.total_amount, 19000)
  assert.equal((await voucherify.redemptions.redeem(code, { customer: { source_id: 'friend' }, order })).result, 'SUCCESS')
})

test('a validation names its customer, and lists the codes that do not apply', async () => {
  const code = await codeOf(await campaign('checked'))
  const customer = await voucherify.customers.create({ source_id: 'checker' })
  const good = await voucherify.validations.validateStackable({ redeemables: named(code), customer: { source_id: 'checker' }, order })
  assert.deepEqual([good.valid, good.tracking_id, good.order.customer], [true, 'checker', { id: customer.id, object: 'customer' }])

  const bad = await voucherify.validations.validateStackable({ redeemables: named('nope'), order })
  assert.deepEqual([bad.valid, bad.inapplicable_redeemables.map((one) => [one.id, one.status])], [false, [['nope', 'INAPPLICABLE']]])
})

test('a rule says which product is discounted, and an order without it uses the code up for nothing', async () => {
  const tea = await voucherify.products.create({ name: 'tea', source_id: 'tea', price: 600 })
  const rule = await voucherify.validationRules.create({ name: 'tea only', type: 'basic', applicable_to: { included: [{ object: 'product', id: tea.id }] } })
  assert.deepEqual([rule.applicable_to.included[0].id, rule.bundle_rules], [tea.id, null])
  const code = await codeOf(await campaign('for tea', { validation_rules: [rule.id] }))

  const items = [{ product_id: tea.id, quantity: 1, price: 600 }, { product_id: 'pot', quantity: 1, price: 3000 }]
  assert.equal((await voucherify.redemptions.redeem(code, { order: { items } })).order.total_amount, 3000)
  assert.equal((await voucherify.redemptions.redeem(code, { order })).order.total_amount, order.amount)
  assert.equal((await voucherify.vouchers.get(code)).redemption.redeemed_quantity, 2)
})

test('a rule of the type basic refuses a small order', async () => {
  const rule = await voucherify.validationRules.create({
    name: 'large', type: 'basic', rules: { 1: { name: 'order.amount', conditions: { $more_than: [500000] }, rules: {} } },
  })
  await refused(voucherify.redemptions.redeem(await codeOf(await campaign('large', { validation_rules: [rule.id] })), { order }), 400, 'order_rules_violated')
})

test('qualifications have the codes for everybody, and those of a customer who is named by her id', async () => {
  await voucherify.vouchers.create({ code: 'FOR-ALL', ...tenOff })
  await campaign('hers')
  const { voucher, customer_id } = await voucherify.distributions.publications.create({ campaign: { name: 'hers' }, customer: { source_id: 'holder' } })
  const offered = async (customer) => (await voucherify.qualifications.checkEligibility({
    customer, scenario: 'AUDIENCE_ONLY', options: { filters: { resource_type: { conditions: { $in: ['voucher'] } } } },
  })).redeemables.data.map((one) => one.id).sort()
  assert.deepEqual(await offered(), ['FOR-ALL'])
  assert.deepEqual(await offered({ source_id: customer_id }), ['FOR-ALL', voucher.code].sort())
})

test('what a customer did has the described types', async () => {
  const customer = { source_id: 'active' }
  const made = await campaign('active')
  const { voucher } = await voucherify.distributions.publications.create({ campaign: { name: 'active' }, customer })
  await voucherify.redemptions.redeem(voucher.code, { customer, order })
  const types = async (filter) => (await voucherify.customers.listActivity('active', filter)).data.map((one) => one.type)
  await eventually(async () => (await types()).includes('customer.redemption.succeeded')) // lists follow the log
  const all = await types()
  assert.ok(all.includes('customer.publication.succeeded') && all.includes('customer.redemption.succeeded'), all.join())
  assert.deepEqual(all.filter((type) => !type.startsWith('customer.')), [])
  assert.deepEqual(await types({ campaign_type: 'LOYALTY_PROGRAM' }), [])

  const listed = await api('GET', `/v1/vouchers?filters[campaign_ids][conditions][$in][0]=${made.id}`)
  assert.deepEqual(listed.vouchers.map((one) => one.code), [voucher.code])
})

test('a token is asked for by the headers of a key, and opens until it is ended', async () => {
  const form = (path, fields) => fetch(process.env.SCRIP_URL + path, { method: 'POST', headers, body: new URLSearchParams(fields) })
  const { access_token } = await (await form('/v1/oauth/token', { grant_type: 'client_credentials', scope: 'api' })).json()
  const opens = async () => (await fetch(`${process.env.SCRIP_URL}/v1/campaigns`, { headers: { Authorization: `Bearer ${access_token}` } })).status
  assert.deepEqual([await opens(), (await (await form('/v1/oauth/introspect', { access_token })).json()).active], [200, true])
  assert.equal((await form('/v1/oauth/token/revoke', { access_token })).status, 204)
  assert.equal(await opens(), 401)
})

test('what is new has nothing that says nothing, and its codes have eight characters', async () => {
  const rule = await voucherify.validationRules.create({ name: 'plain', rules: { 1: { name: 'order.amount', conditions: { $more_than: [1] } } } })
  const made = await campaign('plain', { validation_rules: [rule.id] })
  const customer = await voucherify.customers.create({ source_id: 'plain' })
  const sold = await voucherify.orders.create({ amount: 10000, customer: { id: customer.id } })
  const nothing = [rule.applicable_to, made.metadata, made.voucher.discount.effect, customer.assets, sold.total_discount_amount, (await voucherify.orders.get(sold.id)).metadata]
  assert.deepEqual(nothing, nothing.map(() => undefined))

  const { voucher } = await voucherify.distributions.publications.create({ campaign: { name: 'plain' }, customer: { id: customer.id } })
  assert.deepEqual([voucher.code.length, typeof voucher.assets.qr.url], [8, 'string'])
  assert.deepEqual((await voucherify.vouchers.get(voucher.code)).validation_rules_assignments.data.map((one) => one.rule_id), [rule.id])
})
