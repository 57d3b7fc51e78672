// Creates, limits, edits and measures a loyalty program and a referral program.
import assert from 'node:assert/strict'
import { address, asks, examine, issuedCode, opened, owner, test } from './browser.mjs'

let page
let orders = 0

const api = (method, path, body) => asks(page, method, `/v1/${path}`, body)
const press = (name) => page.getByRole('button', { name, exact: true }).click()
const fill = (name, text) => page.getByRole('textbox', { name }).fill(text)
const figure = (text) => page.locator('dl > div').filter({ hasText: text }).waitFor()

const sale = (code, amount, customer) => ({
  redeemables: [{ object: 'voucher', id: code }],
  customer: { source_id: customer },
  order: { source_id: `program-${++orders}`, amount },
})
const total = async (...args) => (await api('POST', 'redemptions', sale(...args))).order.total_amount
const declineOf = async (...args) => (await api('POST', 'validations', sale(...args))).redeemables[0].result.error?.key
const pay = (customer, amount) =>
  api('POST', 'orders', { source_id: `program-${++orders}`, customer: { source_id: customer }, amount, status: 'PAID' })

async function next(step) {
  await press('Next')
  await page.getByRole('form', { name: `Step ${step} of 4` }).waitFor()
}

async function begin(type, name) {
  await page.goto(`${address}/console/campaigns/new`)
  await page.getByRole('radio', { name: type }).check()
  await fill('Campaign name', name)
}

async function launch() {
  await press('Start now')
  await page.getByRole('heading', { name: /Active$/, level: 1 }).waitFor()
}

async function save(name) {
  await press(name)
  const button = page.getByRole('button', { name, exact: true })
  await page.locator('form', { has: button }).locator('.note.ok').waitFor()
}

async function buyReward(card) {
  const { data } = await api('GET', `loyalties/members/${card}/rewards`)
  return api('POST', `loyalties/members/${card}/redemption`, { reward: { id: data[0].reward.id } })
}

async function loyalty() {
  await begin('Loyalty program', 'Club')
  await examine(page, 'offer types')
  await next(2)
  await fill('Points per reward', '100')
  await fill('Reward value', '5')
  await next(3)
  await fill('Months until points expire', '12')
  await fill('Rewards per member', '1')
  await fill('Rewards in total', '200')
  await next(4)
  await page.getByText('Rewards are worth 5% of what members spend.').waitFor()
  await figure(/^RewardsUS\$1,000\.00$/)
  await launch()

  await pay('cat', 22000)
  const card = await issuedCode(page, 'Club', (v) => v.loyalty_card.balance === 220)
  assert.equal((await api('GET', `vouchers/${card}`)).loyalty_card.next_expiration_points, 220)
  const first = await buyReward(card)
  assert.deepEqual([first.amount, await total(first.reward.voucher.code, 2000, 'cat')], [100, 1500])
  await assert.rejects(buyReward(card), /quantity_exceeded/)
  await issuedCode(page, 'Club', (v) => v.loyalty_card.balance === 135) // the discounted order earns too

  await press('Edit')
  await fill('Months until points expire', '')
  await fill('Rewards per member', '')
  await save('Save')
  await fill('Points per US$1.00 spent', '2')
  await fill('Points per reward', '120')
  await fill('Reward value', '6')
  await save('Save rewards')
  await page.getByRole('group', { name: 'US$6.00 off' }).waitFor()
  await examine(page, 'loyalty settings')

  const second = await buyReward(card)
  assert.deepEqual([second.amount, second.reward.voucher.discount.amount_off], [120, 600])
  assert.equal((await api('GET', 'campaigns/Club')).voucher.loyalty_card.expiration_rules, undefined)
  await pay('cat', 1000)
  await issuedCode(page, 'Club', (v) => v.loyalty_card.balance === 35)

  await page.goto(`${address}/console/campaigns/Club`)
  for (const text of [/^Members1$/, /^Points issued255$/, /^Points spent220$/, /^Points outstanding35$/])
    await figure(text)
}

async function adjustPoints(action, points) {
  await page.getByRole('radio', { name: action }).check()
  await fill('Points', points)
  await fill('Reason', 'Missing receipt')
  await press(action)
}

async function adjustments() {
  await page.getByRole('tab', { name: 'Codes' }).click()
  const member = page.getByRole('row', { name: /35 points$/ })
  await member.waitFor()
  await examine(page, 'member balances')
  await member.getByRole('link').first().click()

  await press('Adjust points')
  await adjustPoints('Deduct points', '36')
  await page.getByText('You can’t deduct more than the balance.').waitFor()
  await examine(page, 'adjusting points')
  await adjustPoints('Deduct points', '35')
  await page.locator('.left').getByText('0 points', { exact: true }).waitFor()

  await press('Adjust points')
  await adjustPoints('Add points', '500')
  await page.locator('.left').getByText('500 points').waitFor()
  await page
    .getByRole('listitem')
    .filter({ hasText: /Missing receipt.*by Olga.*\+500 points/ })
    .waitFor()
  await examine(page, 'a loyalty card')
}

async function addedRewards() {
  const dialog = page.getByRole('dialog')
  const add = async (points, name) => {
    await dialog.getByLabel('Points per reward').fill(points)
    await dialog.getByRole('button', { name: 'Add reward' }).click()
    await dialog.waitFor({ state: 'detached' })
    await page.getByRole('group', { name }).waitFor()
  }

  await page.goto(`${address}/console/campaigns/Club?tab=settings`)
  await press('Add reward')
  await opened(page)
  await dialog.getByLabel('Reward value').fill('20')
  await examine(page, 'adding a reward')
  await add('300', 'US$20.00 off')

  await press('Add reward')
  await dialog.getByRole('radio', { name: 'Product' }).check()
  await dialog.getByRole('combobox', { name: 'Product' }).fill('Brass')
  await page.getByRole('option', { name: 'Brass bell' }).click()
  await add('200', 'Brass bell')

  const member = `loyalties/members/${await issuedCode(page, 'Club')}`
  const { data } = await api('GET', `${member}/rewards`)
  const buy = (name) =>
    api('POST', `${member}/redemption`, { reward: { id: data.find(({ reward }) => reward.name === name).reward.id } })

  assert.equal((await buy('Brass bell')).amount, 200)
  const discount = await buy('US$20.00 off')
  assert.deepEqual([discount.amount, await total(discount.reward.voucher.code, 5000, 'cat')], [300, 3000])
}

/** An existing customer gets a referral code in the portal. */
async function claimReferralCode(customer) {
  const portal = await page.context().newPage()
  await portal.goto(address + (await api('POST', `customers/${customer}/portal-link`, {})).path)
  await portal.getByText(/^For each friend, you get: .*7\.00 off$/).waitFor()
  await portal.getByRole('button', { name: 'Get code: Invite friends' }).click()
  await portal.getByRole('heading', { name: 'Invite friends' }).waitFor()

  const terms = await portal.locator('.terms').innerText()
  assert.match(terms, /Your friends get: 10% off[^]*7\.00 off[^]*First order only/)
  assert.doesNotMatch(terms, /left/)

  const code = await portal.locator('.ticket p').innerText()
  await portal.close()
  return code
}

async function referral() {
  await begin('Referral program', 'Invite')
  await next(2)
  await fill('Discount value', '10%')
  await fill('Reward value', '7')
  await next(3)
  await fill('Friend’s minimum order', '20')
  await fill('Budget for friends’ discounts', '300')
  await fill('Referrals in total', 'many')
  await press('Next')
  await page.getByRole('form').getByText('Enter a whole number of 1 or more.').waitFor()
  await fill('Referrals in total', '100')
  await next(4)
  await figure(/^Friends’ discountsUS\$300\.00$/)
  await figure(/^RewardsUS\$700\.00$/)
  await examine(page, 'referral review')
  await launch()

  const code = await claimReferralCode('cat')
  assert.equal(await declineOf(code, 2000, 'C-1001'), 'customer_rules_violated')
  assert.equal(await declineOf(code, 1999, 'dan'), 'order_rules_violated')
  assert.equal(await total(code, 2000, 'dan'), 1800)
  assert.equal(await total(await issuedCode(page, 'Invite (rewards)'), 2000, 'cat'), 1300)

  await press('Edit')
  await page.getByRole('checkbox', { name: 'New customers only', checked: true }).click()
  await fill('Discount value', '$4')
  await fill('Referrals per referrer', '2')
  await save('Save')
  assert.equal(await declineOf(code, 1999, 'C-1001'), 'order_rules_violated')
  assert.equal(await total(code, 2000, 'C-1001'), 1600)
  assert.equal(await declineOf(code, 2000, 'eve'), 'quantity_exceeded')

  await page.getByRole('tab', { name: 'Overview' }).click()
  await figure(/^Reward costUS\$7\.00$/)
}

await test(async () => {
  page = await owner()
  await loyalty()
  await adjustments()
  await addedRewards()
  await referral()
})
