// Without these a cashier blames the cart for a code that this customer gets with no cart, or takes an address with a code behind it.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { runnerImport } from 'vite'

const load = async (file) => (await runnerImport(file, { logLevel: 'error' })).module
const { decisive, customMessage } = await load('./src/pos/decisive.ts')
const { readCustomer } = await load('./src/pos/customer.ts')

const fails = (name, key = name) => ({ name, key, passed: false })
const cart = fails('order_rules_violated')
const rule = (passed, ...conditions) => [{ name: 'validation_rule val_1', key: cart.key, passed }, ...conditions.map((name, i) => ({ ...fails(`rule ${i + 1}: ${name}`, cart.key), need: { kind: 'other' } }))]

test('of several conditions the till says one that no other cart mends', () => {
  const f = (checks, want, firstOnly = false) => assert.equal(decisive([cart, ...checks], firstOnly)?.error.key, want)
  f([], undefined)
  f(rule(false, 'order.amount', 'product.metadata'), undefined)
  f(rule(false, 'order.amount', 'customer.first_order'), 'ordered_before', true)
  f(rule(false, 'customer.first_order'), 'customer_rules_violated') // it is for those who have ordered
  f(rule(false, 'order.amount', 'customer.segment'), 'customer_rules_violated', true)
  f(rule(false, 'order.amount', 'redemption.metadata'), 'redemption_rules_violated')
  f(rule(true, 'customer.segment'), undefined)
  f([fails('quantity_exceeded_per_customer_per_campaign', 'quantity_exceeded')], 'quantity_exceeded')
  f([fails('missing_customer'), fails('quantity_exceeded_per_campaign', 'quantity_exceeded')], 'budget_exceeded')
  f([fails('budget_exceeded_per_branch_week', 'budget_exceeded')], 'branch_spent')
  f([fails('locked_by_session_per_branch_week', 'locked_by_session')], 'rest_reserved')
  f([fails('locked_by_session_per_campaign', 'locked_by_session')], 'rest_reserved')
  f([fails('locked_by_session_per_code', 'locked_by_session')], 'locked_by_session')
  f([fails('not_the_holder', 'customer_rules_violated')], 'anothers')
  assert.equal(decisive([cart, fails('branch', 'redemption_rules_violated')], false).error.field, 'branch')
})

test('of sentences for shoppers a cashier reads only those of the shop', () => {
  assert.equal(customMessage({ validation_rule_id: 'val_1', details: 'For members', shopper_message: 'For members' }), 'For members')
  assert.equal(customMessage({ validation_rule_id: 'val_1', details: 'customer.segment', shopper_message: 'This offer is not available to you.' }), undefined)
})

test('an address with a code behind it is nobody', () => {
  for (const text of ['hugo@example.comGIFT-NZYN', 'hugo@example.com6034567890123456', '+49 151 23456784001234567890']) assert.equal(readCustomer(text), undefined, text)
  for (const text of ['Hugo@my-shop.example', 'a@пример.рф', 'a@example.xn--p1ai', '+49 (0)151 2345678']) assert.ok(readCustomer(text), text)
})
