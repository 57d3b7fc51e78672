// Editing a program must preserve the settings that only the API can make.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { runnerImport } from 'vite'

const load = async (path) => (await runnerImport(path, { logLevel: 'error' })).module
const { maximumCost, programChanges, programFormOf } = await load('./src/pages/programs/form.ts')
const f = (await load('./src/formats.ts')).formats('en-US', { currency: 'USD' })

const daily = { scope: 'per_campaign', period: 'day', redemptions: 10 }
const referral = {
  name: 'Invite',
  campaign_type: 'REFERRAL_PROGRAM',
  expiration_date: '2031-01-01T10:20:30.000Z',
  limits: [{ scope: 'per_campaign', discount_amount: 30000 }, daily],
  voucher: {
    type: 'DISCOUNT_VOUCHER',
    discount: { type: 'AMOUNT', amount_off: 500 },
    redemption: { quantity: null, per_customer: 3 },
  },
}

const expiry = { period_type: 'MONTH', period_value: 12, rounding_type: 'END_OF_YEAR' }
const loyalty = {
  name: 'Club',
  campaign_type: 'LOYALTY_PROGRAM',
  voucher: { type: 'LOYALTY_CARD', loyalty_card: { points: 50, expiration_rules: expiry } },
}

const edited = (program, edits) => ({ ...programFormOf(program, f), ...edits })
const changes = (program, edits) => programChanges(program, edited(program, edits), f)

test('an untouched form changes nothing', () => {
  assert.deepEqual([changes(referral, {}), changes(loyalty, {})], [{}, {}])
})

test('an edit preserves its neighbors', () => {
  assert.deepEqual(changes(referral, { friendBudget: '' }), { limits: [daily] })
  assert.deepEqual(changes(referral, { usesPerMember: '5' }).voucher, {
    type: 'DISCOUNT_VOUCHER',
    redemption: { quantity: 5 },
  })
  assert.deepEqual(changes(loyalty, { expiryMonths: '6' }).voucher.loyalty_card, {
    expiration_rules: { ...expiry, period_value: 6 },
  })
})

test('the maximum cost follows the tightest limit', () => {
  const cost = (edits) => maximumCost(edited(referral, { reward: '7', ...edits }), f)

  assert.deepEqual(cost({}), { discounts: 30000, rewards: undefined })
  assert.deepEqual(cost({ programUses: '10' }), { discounts: 5000, rewards: 7000 })
  assert.deepEqual(cost({ programUses: '10', off: '10%', friendBudget: '' }), { discounts: undefined, rewards: 7000 })
})
