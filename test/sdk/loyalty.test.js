import assert from 'node:assert/strict'
import { test } from 'node:test'
import { api, done, eventually, refused, sum, voucherify } from './scrip.js'

const card = (points) => ({ type: 'LOYALTY_CARD', loyalty_card: { points, balance: points } })
const order = { amount: 5000, source_id: 'loyal-1' }

test('points are added, spent, given back, and the ledger sums up to the balance', async () => {
  const made = await voucherify.vouchers.create({ code: 'POINTS-1', ...card(1000) })
  assert.equal(made.type, 'LOYALTY_CARD')
  assert.deepEqual([made.loyalty_card.points, made.loyalty_card.balance], [1000, 1000])

  const added = await voucherify.vouchers.balance.create('POINTS-1', { amount: 250, source_id: 'order-17' })
  assert.deepEqual([added.type, added.balance], ['loyalty_card', 1250])
  const again = await voucherify.vouchers.balance.create('POINTS-1', { amount: 250, source_id: 'order-17' })
  assert.equal(again.balance, 1250)

  const spent = await voucherify.redemptions.redeem('POINTS-1', { order, reward: { points: 400 } })
  assert.equal(spent.loyalty_card.points, 400)
  assert.equal(spent.amount, 400)
  assert.equal(spent.order.total_amount, 5000)
  assert.equal(spent.voucher.loyalty_card.balance, 850)
  assert.equal(spent.voucher.redemption.redeemed_points, 400)
  await refused(voucherify.redemptions.redeem('POINTS-1', { reward: { points: 851 } }), 400, 'loyalty_card_points_exceeded')

  const back = await voucherify.redemptions.rollback(spent.id, 'returned')
  assert.equal(back.voucher.loyalty_card.balance, 1250)

  const ledger = await voucherify.vouchers.listTransactions('POINTS-1', { limit: 100 })
  assert.deepEqual(ledger.data.map((entry) => entry.type).sort(),
    ['POINTS_ADDITION', 'POINTS_ADDITION', 'POINTS_REDEMPTION', 'POINTS_REFUND'])
  assert.equal(sum(ledger.data, (entry) => entry.details.balance.points), 1250)
  assert.equal(ledger.data[0].details.balance.type, 'loyalty_card')
})

test('a validation says what would be spent, in a stack too', async () => {
  await voucherify.vouchers.create({ code: 'POINTS-2', ...card(100) })
  await voucherify.vouchers.create({ code: 'POINTS-OFF', type: 'DISCOUNT_VOUCHER', discount: { type: 'AMOUNT', amount_off: 500 } })
  const redeemables = [{ object: 'voucher', id: 'POINTS-2', reward: { points: 60 } }, { object: 'voucher', id: 'POINTS-OFF' }]
  const valid = await voucherify.validations.validateStackable({ redeemables, order })
  assert.equal(valid.redeemables[0].result.loyalty_card.points, 60)
  assert.equal(valid.order.total_amount, 4500)
  const { redemptions, parent_redemption: parent } = await voucherify.redemptions.redeemStackable({ redeemables, order })
  assert.equal(redemptions[0].loyalty_card.points, 60)
  assert.equal((await voucherify.vouchers.get('POINTS-2')).loyalty_card.balance, 40)
  await voucherify.redemptions.rollbackStackable(parent.id)
  assert.equal((await voucherify.vouchers.get('POINTS-2')).loyalty_card.balance, 100)
})

test('a loyalty program makes cards, and a reward that it has not is refused', async () => {
  const made = await voucherify.campaigns.create({
    name: 'club', campaign_type: 'LOYALTY_PROGRAM', type: 'STATIC', voucher: card(50),
  })
  assert.equal(made.campaign_type, 'LOYALTY_PROGRAM')
  assert.equal((await voucherify.campaigns.addCertainVoucher('club', 'CLUB-ANN')).loyalty_card.balance, 50)
  const { result } = await done(await voucherify.campaigns.importVouchers('club', [{ code: 'CLUB-BOB', ...card(75) }]))
  assert.equal(result.done_count, 1)
  assert.equal((await voucherify.vouchers.get('CLUB-BOB')).loyalty_card.balance, 75)

  await refused(voucherify.redemptions.redeem('CLUB-BOB', { reward: { id: 'rew_1' } }), 400, 'redemption_rules_violated')
  await refused(voucherify.redemptions.redeem('CLUB-BOB'), 400, 'redemption_rules_violated')
  assert.equal((await voucherify.loyalties.listRewardAssignments('club')).total, 0)
})

test('a program and its members have addresses of their own', async () => {
  const program = await voucherify.loyalties.create({
    name: 'sdk club', type: 'AUTO_UPDATE', voucher: { type: 'LOYALTY_CARD', loyalty_card: { points: 10 } }, metadata: { shop: 'Ulm' },
  })
  assert.equal((await voucherify.loyalties.get('sdk club')).id, program.id)
  assert.ok((await voucherify.loyalties.list()).campaigns.some((one) => one.id === program.id))
  assert.equal((await voucherify.loyalties.update({ id: program.id, description: 'tea' })).description, 'tea')

  const card = await voucherify.loyalties.createMember(program.id, { customer: { source_id: 'sdk-mia' } })
  assert.equal(card.loyalty_card.balance, 10)
  const read = await voucherify.loyalties.getMember(null, card.code)
  assert.deepEqual([read.id, read.holder_id], [card.id, card.holder_id])
  assert.ok(read.assets.barcode.url)
  assert.equal((await voucherify.loyalties.getMember(program.id, card.code)).id, card.id)

  assert.equal((await voucherify.loyalties.addPoints(program.id, card.code, { points: 90 })).balance, 100)
  const less = await voucherify.loyalties.addOrRemoveCardBalance(card.code, { points: -30, expiration_type: 'NON_EXPIRING', reason: 'goods came back' })
  assert.deepEqual([less.points, less.balance, less.type], [-30, 70, 'loyalty_card'])
  for (const campaign of [null, program.id]) {
    const ledger = await voucherify.loyalties.listCardTransactions(card.code, campaign, { limit: 100, page: 1 })
    assert.equal(sum(ledger.data, (entry) => entry.details.balance.points), 70)
    assert.equal((await voucherify.loyalties.listMemberActivity(campaign, card.code)).data.length, 4)
    assert.equal((await voucherify.loyalties.exportCardTransactions(card.code, campaign, {})).object, 'export')
  }
  await refused(voucherify.loyalties.getMember('club', card.code), 404, 'not_found')
  await voucherify.loyalties.delete(program.id)
})

test('orders earn points by the rules of a program', async () => {
  const program = await voucherify.loyalties.create({
    name: 'sdk earners', type: 'AUTO_UPDATE', voucher: { type: 'LOYALTY_CARD', loyalty_card: { points: 0 } },
  })
  const { code } = await voucherify.loyalties.createMember(program.id, { customer: { source_id: 'sdk-eve' } })
  const [rule] = await voucherify.loyalties.createEarningRule(program.id, [{
    event: 'order.paid', source: { banner: 'a point for each euro' },
    loyalty: { type: 'PROPORTIONAL', calculation_type: 'ORDER_AMOUNT', order: { amount: { every: 100, points: 1 } } },
  }])
  assert.deepEqual([rule.object, rule.source.object_id, rule.automation_id.length > 0], ['earning_rule', program.id, true])
  assert.equal((await voucherify.loyalties.listEarningRules(program.id)).total, 1)
  assert.equal((await voucherify.loyalties.getEarningRule(program.id, rule.id)).source.banner, 'a point for each euro')
  assert.equal((await voucherify.loyalties.disableEarningRule(program.id, rule.id)).active, false)
  assert.equal((await voucherify.loyalties.enableEarningRule(program.id, rule.id)).active, true)

  const order = await voucherify.orders.create({ source_id: 'sdk-eve-1', status: 'PAID', amount: 4200, customer: { source_id: 'sdk-eve' } })
  const balance = async () => (await voucherify.loyalties.getMember(null, code)).loyalty_card.balance
  await eventually(async () => await balance() === 42)
  const [entry] = (await voucherify.loyalties.listCardTransactions(code, null)).data
  assert.deepEqual([entry.type, entry.details.order.id, entry.details.balance.points], ['POINTS_ACCRUAL', order.id, 42])
  await voucherify.orders.update({ id: order.id, status: 'CANCELED' })
  await eventually(async () => await balance() === 0)
  await voucherify.loyalties.deleteEarningRule(program.id, rule.id)
})

test('members get rewards for points', async () => {
  const give = await voucherify.campaigns.create({
    name: 'sdk tea off', type: 'AUTO_UPDATE', voucher: { type: 'DISCOUNT_VOUCHER', discount: { type: 'AMOUNT', amount_off: 500 } },
  })
  const program = await voucherify.loyalties.create({
    name: 'sdk rewarded', type: 'AUTO_UPDATE', voucher: { type: 'LOYALTY_CARD', loyalty_card: { points: 100 } },
  })
  const { code } = await voucherify.loyalties.createMember(program.id, { customer: { source_id: 'sdk-rob' } })
  const made = await voucherify.rewards.create({ name: '5.00 off', parameters: { campaign: { id: give.id } }, attributes: { description: 'tea' } })
  assert.deepEqual([made.type, made.parameters.campaign.type], ['CAMPAIGN', 'DISCOUNT_COUPONS'])
  const reward = await voucherify.rewards.update({ id: made.id, name: '5 euros off' })
  assert.equal((await voucherify.rewards.get(reward.id)).name, '5 euros off')
  assert.ok((await voucherify.rewards.list()).data.some((one) => one.id === reward.id))

  const [price] = await voucherify.loyalties.createRewardAssignments(program.id, [{ reward: reward.id, parameters: { loyalty: { points: 80 } } }])
  await refused(voucherify.rewards.createAssignment(reward.id, { campaign: program.id, parameters: { loyalty: { points: 1 } } }), 409, 'duplicate_found')
  assert.equal((await voucherify.loyalties.updateRewardAssignment(program.id, { id: price.id, parameters: { loyalty: { points: 60 } } })).parameters.loyalty.points, 60)
  assert.equal((await voucherify.rewards.listAssignments(reward.id)).data[0].id, price.id)
  assert.equal((await voucherify.loyalties.getRewardDetails(program.id, price.id)).id, reward.id)
  assert.equal((await voucherify.loyalties.listMemberRewards(code, { affordable_only: true })).data[0].reward.id, reward.id)

  const redemption = await voucherify.loyalties.redeemReward(program.id, code, { reward: { id: reward.id } })
  assert.deepEqual([redemption.amount, redemption.reward.id, redemption.reward.assignment_id], [60, reward.id, price.id])
  assert.equal(redemption.reward.voucher.discount.amount_off, 500)
  assert.equal(redemption.voucher.loyalty_card.balance, 40)
  assert.equal((await voucherify.loyalties.listMemberRewards(code, { affordable_only: true })).total, 0)
  await refused(voucherify.loyalties.redeemReward(program.id, code, { reward: { id: reward.id } }), 400, 'loyalty_card_points_exceeded')

  await voucherify.redemptions.rollback(redemption.id)
  assert.equal((await voucherify.loyalties.getMember(null, code)).loyalty_card.balance, 100)
  await eventually(async () => !(await voucherify.vouchers.get(redemption.reward.voucher.code)).active)
  await voucherify.loyalties.deleteRewardAssignment(program.id, price.id)
  await voucherify.rewards.delete(reward.id)
  await refused(voucherify.rewards.get(reward.id), 404, 'not_found')
})

test('a member rises to a tier, and earns there what the estimate says', async () => {
  const program = await voucherify.loyalties.create({ name: 'sdk riders', type: 'AUTO_UPDATE', voucher: { type: 'LOYALTY_CARD', loyalty_card: { points: 0 } } })
  const [rule] = await voucherify.loyalties.createEarningRule(program.id, [{ event: 'order.paid', loyalty: { type: 'FIXED', points: 10 } }])
  const [, gold] = await voucherify.loyalties.createTiers(program.id, [
    { name: 'Silver', points: { from: 0, to: 499 } },
    { name: 'Gold', points: { from: 500 }, earning_rules: { [rule.id]: { type: 'MULTIPLY', multiplier: 1.5 } } },
  ])
  assert.equal((await voucherify.loyalties.listTiers(program.id)).total, 2)
  assert.equal((await voucherify.loyalties.getTier(program.id, gold.id)).name, 'Gold')
  assert.equal((await voucherify.loyalties.listLoyaltyTierEarningRules(program.id, gold.id)).data[0].loyalty.points, 15)

  const customer = { source_id: 'sdk-rider' }
  const { code } = await voucherify.loyalties.createMember(program.id, { customer })
  const tier = async () => (await voucherify.loyalties.listMemberLoyaltyTiers(code)).data[0].name
  assert.equal(await tier(), 'Silver')
  await voucherify.loyalties.addOrRemoveCardBalance(code, { points: 500 })
  assert.equal(await tier(), 'Gold')
  assert.match(JSON.stringify(await api('POST', `/v1/loyalties/${program.id}/qualifications`, { customer, order: { amount: 100 } })), /"points_estimation":15\b/)
  await voucherify.orders.create({ source_id: 'sdk-ride-1', status: 'PAID', amount: 100, customer })
  await eventually(async () => (await voucherify.customers.get(customer.source_id)).loyalty.campaigns['sdk riders']?.points === 515)
})

test('points pay for an order', async () => {
  const program = await voucherify.loyalties.create({ name: 'sdk payers', type: 'AUTO_UPDATE', voucher: { type: 'LOYALTY_CARD', loyalty_card: { points: 100 } } })
  const { code } = await voucherify.loyalties.createMember(program.id, { customer: { source_id: 'sdk-payer' } })
  const coin = await voucherify.rewards.create({ name: 'sdk coins', parameters: { coin: { exchange_ratio: 20, points_ratio: 100 } } })
  await voucherify.rewards.createAssignment(coin.id, { campaign: program.id })
  const balance = async () => (await voucherify.loyalties.getMember(null, code)).loyalty_card.balance

  const paid = await voucherify.loyalties.redeemReward(program.id, code, { reward: { id: coin.id, points: 30 }, order: { amount: 2500 } })
  assert.deepEqual([paid.amount, paid.order.total_amount, await balance()], [30, 1900, 70])
  await voucherify.redemptions.rollback(paid.id)
  assert.equal(await balance(), 100)
})
