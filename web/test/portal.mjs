// The page of a shop's customers, as they use it on their phones, and in a frame of the shop.
import { createServer } from 'node:http'
import { address, asks, eventually, examine, expect, owner, patience, person, provoked, test } from './browser.mjs'
import { followServerClock, serverNow } from './clock.mjs'

const phone = { viewport: { width: 360, height: 760 }, isMobile: true, hasTouch: true, timezoneId: 'Asia/Tokyo' } // the shop is on UTC
/** Noon in the customer's time zone, the given number of days from today. */
const noonIn = (days) => `${new Date(serverNow() + (9 + 24 * days) * 3_600_000).toISOString().slice(0, 10)}T12:00:00+09:00`

/** Runs in the page, and reports whether the service worker has cached its scripts and styles. */
async function isCached() {
  const assets = document.querySelectorAll('script[src], link[rel=modulepreload], link[rel=stylesheet]')
  const cached = await Promise.all([...assets].map((asset) => caches.match(asset.src ?? asset.href)))

  return cached.every(Boolean)
}

await test(async () => {
  const olga = await owner()
  for (const who of ['ann', 'bob']) await asks(olga, 'POST', '/v1/customers', { source_id: who, name: `${who} <b>example</b>` })
  await asks(olga, 'POST', '/v1/campaigns', { name: 'Spring', description: 'Spring for everybody', type: 'AUTO_UPDATE', claimable: true, activity_duration_after_publishing: 'P7D', voucher: { type: 'DISCOUNT_VOUCHER', discount: { type: 'PERCENT', percent_off: 10 } } })
  await asks(olga, 'POST', '/v1/vouchers/ANNS-CARD', { type: 'GIFT_VOUCHER', gift: { amount: 5000 }, holder_id: 'ann' })
  await asks(olga, 'POST', '/v1/vouchers/ANNS-OLD', { type: 'DISCOUNT_VOUCHER', discount: { type: 'AMOUNT', amount_off: 500 }, holder_id: 'ann', expiration_date: '2025-12-24T00:00:00Z' })
  await asks(olga, 'POST', '/v1/vouchers/BOBS-CARD', { type: 'GIFT_VOUCHER', gift: { amount: 7000 }, holder_id: 'bob' })
  await asks(olga, 'POST', '/v1/redemptions', { redeemables: [{ object: 'voucher', id: 'ANNS-CARD' }], order: { amount: 1200 }, customer: { source_id: 'ann' } })
  for (const [code, amount] of [['ANNS-LITTLE', 614], ['ANNS-EMPTY', 300]]) await asks(olga, 'POST', `/v1/vouchers/${code}`, { type: 'GIFT_VOUCHER', gift: { amount }, holder_id: 'ann' })
  await asks(olga, 'POST', '/v1/redemptions', { redeemables: [{ object: 'voucher', id: 'ANNS-EMPTY' }], order: { source_id: '10590', amount: 300 }, customer: { source_id: 'ann' } })
  await asks(olga, 'PUT', '/v1/vouchers/ANNS-LITTLE', { expiration_date: noonIn(20) })
  const harbour = await asks(olga, 'POST', '/v1/branches', { name: 'Harbour' })
  const rule = await asks(olga, 'POST', '/v1/validation-rules', { name: 'Sixty', rules: { 1: { name: 'order.amount', conditions: { $more_than_or_equal: [6000] } }, logic: '1' } })
  await asks(olga, 'POST', '/v1/campaigns', { name: 'Q1 win-back B', display_name: 'Welcome back', branch_ids: [harbour.id], display_names: { de: 'Wieder da' }, type: 'AUTO_UPDATE', validation_rules: [rule.id],
    expiration_date: noonIn(2), voucher: { type: 'DISCOUNT_VOUCHER', discount: { type: 'PERCENT', percent_off: 20, amount_limit: 1500 } } })
  await asks(olga, 'POST', '/v1/publications', { campaign: { name: 'Q1 win-back B' }, customer: { source_id: 'ann' } })
  const club = await asks(olga, 'POST', '/v1/loyalties', { name: 'Club', type: 'AUTO_UPDATE', voucher: { type: 'LOYALTY_CARD', loyalty_card: { points: 273 } } })
  for (const [name, points] of [['A mug', 900], ['A coffee', 100], ['A cake', 500]]) {
    const product = await asks(olga, 'POST', '/v1/products', { source_id: name, name })
    const reward = await asks(olga, 'POST', '/v1/rewards', { name, parameters: { product: { id: product.id } } })
    await asks(olga, 'POST', `/v1/loyalties/${club.id}/rewards`, [{ reward: reward.id, parameters: { loyalty: { points } } }])
  }
  const member = await asks(olga, 'POST', `/v1/loyalties/${club.id}/members`, { customer: { source_id: 'ann' } })
  const link = async (who) => (await asks(olga, 'POST', `/v1/customers/${who}/portal-link`, {})).path

  // Ann arrives from the shop and claims a code with one tap.
  const way = await link('ann')
  const ann = await person(phone)
  await ann.goto(address + way)
  await ann.getByRole('heading', { name: 'Your vouchers' }).waitFor()
  expect('the token stays in the address', !ann.url().includes('#'))
  expect('a name is taken for HTML', (await ann.getByText('ann <b>example</b>').count()) === 1)
  expect("another customer's card is visible", !(await ann.locator('body').innerText()).includes('70'))
  const wallet = (await ann.locator('main').innerText()).replace(/\s+/g, ' ')
  expect(`money is first, then what ends soon: ${wallet}`, /Gift card balance \S*44\.14 \S*6\.14 Gift card issued .*, in 20 days · …TTLE \S*38\.00 .* Never expires · …CARD Also expiring soon 20% Welcome back Up to \S*15\.00 · Only at Harbour · Minimum purchase of \S*60\.00 Expires \w+day at 12:00, in 2 days Available offers .* Valid for 7 days after you claim it Claim Loyalty card 273 points Available reward: A coffee Next reward at 500: A cake Received a gift card\? Used and expired 2$/.test(wallet))
  await ann.getByText('Used and expired').tap()
  await ann.getByText('Expired on 24 Dec 2025 at 09:00').waitFor()
  await ann.getByText(/Last used on .*, order 10590/).waitFor()
  // Back restores the list as it was.
  const empty = ann.getByRole('link', { name: /Gift card, no balance/ })
  await empty.scrollIntoViewIfNeeded()
  await ann.evaluate(() => addEventListener('click', () => { window.leftAt = scrollY }, { capture: true, once: true }))
  await empty.tap()
  await ann.getByRole('link', { name: 'Back' }).tap()
  await empty.and(ann.locator(':focus')).waitFor()
  await ann.waitForFunction(() => scrollY > 0 && scrollY === window.leftAt)
  await asks(olga, 'POST', '/v1/vouchers/FROM-GRAN', { type: 'GIFT_VOUCHER', gift: { amount: 2500 }, pin: '4711' })
  await ann.getByText('Received a gift card?').tap()
  await ann.getByLabel('Gift card code').fill('from gran')
  await ann.getByLabel('Gift card PIN').fill('0815')
  await ann.getByRole('button', { name: 'Add card' }).tap()
  await ann.getByText('We couldn’t add this card.').waitFor()
  provoked(400)
  await examine(ann, 'wallet')
  await ann.getByLabel('Gift card PIN').fill('47 11')
  await ann.getByRole('button', { name: 'Add card' }).tap()
  await ann.getByRole('heading', { name: /25\.00/ }).waitFor()
  await ann.getByText('Card added').waitFor()
  await ann.goBack()
  await ann.route('**/portal/v1/claims', (route) => route.abort(), { times: 1 })
  await ann.getByRole('button', { name: 'Claim: 10% off' }).tap()
  await ann.getByText('We couldn’t confirm your claim').waitFor() // the page cannot know
  await ann.getByRole('button', { name: 'Claim: 10% off' }).tap()
  await ann.getByText('Show this at the register').waitFor()
  await examine(ann, 'code')
  const claimed = await ann.locator('.ticket p').innerText()
  expect('the code is in the address', !ann.url().includes(claimed))
  const size = await ann.locator('.ticket img').first().boundingBox()
  expect('the QR code is too small for a scanner', size !== null && size.width > 200)

  // Without network, and after the page was closed, the code is still there.
  await eventually('the offline cache', () => ann.evaluate(isCached))
  await ann.context().setOffline(true)
  await ann.close()
  const later = await ann.context().newPage()
  await later.goto(`${address}/my/`)
  await later.getByText('You’re offline. Last updated').waitFor()
  await later.getByText('Spring for everybody').click()
  expect('the code is gone without network', (await later.locator('.ticket p').innerText()) === claimed)
  await later.reload()
  await later.locator('.ticket').getByText(claimed).waitFor()
  await examine(later, 'code without network')
  await ann.context().setOffline(false)
  await later.getByText('You’re offline. Last updated').waitFor({ state: 'detached' })

  await asks(olga, 'POST', '/v1/validations', { redeemables: [{ object: 'voucher', id: 'ANNS-CARD' }], order: { amount: 500 }, customer: { source_id: 'ann' }, session: { type: 'LOCK' } })
  await later.getByRole('link', { name: 'Back' }).click()
  await later.getByText('…CARD').click()
  await later.getByText(/Reserved for a pending order until .*\d\d:\d\d: \S*5\.00\. Available: \S*33\.00/).waitFor()
  await later.getByText('Paid', { exact: true }).waitFor()
  await later.getByRole('heading', { name: /38\.00$/ }).and(later.locator(':focus')).waitFor()
  await later.getByRole('button', { name: 'Pay with this card' }).click()
  await later.getByText('ANNS-CARD').waitFor()
  await examine(later, 'gift card')

  // An open card shows the new balance and the transaction after a payment.
  const paid = await asks(olga, 'POST', '/v1/redemptions', { redeemables: [{ object: 'voucher', id: 'ANNS-CARD' }], order: { source_id: 'B-7', amount: 800 }, customer: { source_id: 'ann' } })
  await later.getByRole('heading', { name: /30\.00$/ }).waitFor()
  await later.getByRole('row', { name: /Paid order B-7 −\S*8\.00/ }).waitFor()
  await asks(olga, 'POST', `/v1/redemptions/${paid.redemptions[0].id}/rollback`, {})
  await later.getByRole('link', { name: 'Back' }).click()
  await later.getByText('273 points').click()
  await later.getByRole('listitem').filter({ hasText: /A coffee.*Available/ }).waitFor()
  // A reward says its conditions, one that is paused is not promised, and points that can pay say how much.
  const first = await asks(olga, 'POST', '/v1/validation-rules', { name: 'First', rules: { 1: { name: 'customer.first_order', conditions: { $is: [true] } } } })
  for (const [name, more] of [['Five off', { validation_rules: [rule.id] }], ['Paused', {}], ['Newcomer', { validation_rules: [first.id] }], ['In spring', { start_date: noonIn(60) }]]) {
    const gives = await asks(olga, 'POST', '/v1/campaigns', { name, type: 'AUTO_UPDATE', voucher: { type: 'DISCOUNT_VOUCHER', discount: { type: 'AMOUNT', amount_off: 500 } }, ...more })
    const reward = await asks(olga, 'POST', '/v1/rewards', { name, parameters: { campaign: { id: gives.id } } })
    await asks(olga, 'POST', `/v1/loyalties/${club.id}/rewards`, [{ reward: reward.id, parameters: { loyalty: { points: 50 } } }])
  }
  await asks(olga, 'POST', '/v1/campaigns/Paused/disable', {})
  const coin = await asks(olga, 'POST', '/v1/rewards', { name: 'Pay', parameters: { coin: { exchange_ratio: 2, points_ratio: 100 } } })
  await asks(olga, 'POST', `/v1/loyalties/${club.id}/rewards`, [{ reward: coin.id }])
  await later.reload()
  await later.getByRole('listitem').filter({ hasText: /Five off50 points · Minimum purchase of \S*60\.00/ }).waitFor()
  await later.getByRole('listitem').filter({ hasText: /Newcomer.*you’ve ordered before$/ }).waitFor()
  await later.getByRole('listitem').filter({ hasText: /In spring50 points · Valid from/ }).waitFor()
  await later.getByText(/Your points are worth \S*5\.46/).waitFor()
  expect('a reward that cannot be had is promised', (await later.getByText('Paused').count()) === 0)
  await later.getByText('show this card at the register').waitFor()
  await examine(later, 'points')
  // A tier on the way halves a price, and the program has a minimum.
  const mug = (await asks(olga, 'GET', '/v1/rewards?limit=100')).data.find((r) => r.name === 'A mug')
  await asks(olga, 'POST', `/v1/loyalties/${club.id}/tiers`, [{ name: 'Silver', points: { from: 0, to: 459 } }, { name: 'Gold', points: { from: 460 }, rewards: { [mug.id]: { type: 'MULTIPLY', multiplier: 0.5 } } }])
  await asks(olga, 'PUT', `/v1/campaigns/${club.id}`, { validation_rules: [rule.id] })
  await later.goto(`${address}/my/`)
  const points = later.getByRole('link', { name: /^273 points · Silver tier/ })
  await points.getByText(/are worth \S*5\.46 toward an order of \S*60\.00 or more/).waitFor()
  await points.getByText('450 points in the Gold tier (187 to go): A mug').waitFor()
  // Points that an open order holds are not lost.
  await asks(olga, 'POST', '/v1/validations', { redeemables: [{ object: 'voucher', id: member.code, reward: { id: coin.id, points: 200 } }], order: { amount: 6000 }, customer: { source_id: 'ann' }, session: { type: 'LOCK', key: 'open' } })
  await later.reload()
  await points.getByText(/Reserved for a pending order until .*: 200 points\. Available: 73 points/).waitFor()
  await asks(olga, 'DELETE', `/v1/vouchers/${member.code}/sessions/open`)
  // A card that the till would refuse says why, and promises nothing. It goes on collecting.
  const vip = await asks(olga, 'POST', '/v1/validation-rules', { name: 'VIP', rules: { 1: { name: 'customer.metadata', property: 'vip', conditions: { $is: [true] } }, logic: '1' } })
  const farDay = (new Date(serverNow()).getUTCDay() + 3) % 7
  for (const [change, why] of [[{ validity_day_of_week: [farDay] }, /Not valid right now\. Valid again from \w+day.*Only \w+days/], [{ validation_rules: [vip.id] }, /You’re still earning points\. To redeem points: For eligible customers only\. Contact the store\./]]) {
    await asks(olga, 'PUT', `/v1/campaigns/${club.id}`, change)
    await later.reload()
    await points.filter({ hasText: why }).waitFor()
    expect('a card that is refused promises something', !/Available reward|are worth|Gold/.test(await points.innerText()))
  }
  await points.click()
  await later.getByRole('listitem').filter({ hasText: /A mug450 points in the Gold tier \(187 to go\)187 more/ }).waitFor()
  expect('the customer is sent to the till in vain', !/Available(?!:)|are worth|To redeem a reward/.test(await later.locator('main').innerText()))
  await later.getByText('Points can be used toward orders').waitFor()
  await later.locator('.ticket').getByText(member.code).waitFor()
  // A long statement goes on.
  for (let n = 0; n < 50; n++) await asks(olga, 'POST', `/v1/vouchers/${member.code}/balance`, { amount: 1 })
  await later.reload()
  await later.getByRole('heading', { name: /323 points/ }).waitFor()
  await later.getByRole('button', { name: 'Show older transactions' }).click()
  await later.getByRole('row', { name: /\+273/ }).waitFor()
  await asks(olga, 'POST', '/v1/vouchers/ANNS-LITTLE/replacement', { reason: 'lost' })
  await asks(olga, 'POST', '/v1/campaigns', { name: 'Lock week', voucher: { type: 'DISCOUNT_VOUCHER', discount: { type: 'FIXED', fixed_amount: 6900 } } })
  await asks(olga, 'POST', '/v1/campaigns/Lock week/vouchers/ANNS-LOCK', { holder_id: (await asks(olga, 'GET', '/v1/vouchers/ANNS-LITTLE')).holder_id })
  await later.goto(`${address}/my/`)
  await later.getByRole('link', { name: /^Only \S*69\.00 Lock week/ }).waitFor() // a price, not a saving
  await later.getByText('Used and expired').click()
  await later.getByRole('link', { name: /…TTLE This card was replaced\. Its balance moved to your card …/ }).waitFor()
  await later.goto(`${address}/my/you`)
  await later.getByLabel('City').fill('Ulm')
  await later.getByRole('button', { name: 'Save' }).click()
  await later.getByText('Saved', { exact: true }).waitFor()
  await later.getByLabel('The shop may send me offers').click()
  await later.locator('input:checked').waitFor() // when the server said so
  const saved = later.waitForEvent('download')
  await later.getByRole('button', { name: 'Download my data' }).click()
  expect('the data export has the wrong file name', (await saved).suggestedFilename() === 'my-data.json')
  await examine(later, 'profile')
  await later.getByRole('button', { name: 'Deutsch' }).click()
  await later.getByLabel('Der Laden darf mir Angebote').waitFor()
  await later.getByRole('link', { name: 'Zurück' }).click()
  await later.getByText('Wieder da').waitFor()
  await later.goto(`${address}/my/you`)
  await later.getByRole('button', { name: 'English' }).click()
  const { address: home, metadata } = await asks(olga, 'GET', '/v1/customers/ann')
  expect(`the shop knows ${JSON.stringify([home, metadata])}`, home.city === 'Ulm' && metadata.letters === true)

  // The link was used. In a frame of the shop another one works, without a cookie.
  const eve = await person({ ...phone, locale: 'de-DE' })
  await eve.goto(address + way)
  await eve.getByRole('heading', { name: 'Dieser Link ist nicht mehr gültig' }).waitFor()
  await examine(eve, 'used link')
  const frame = { src: address + (await link('bob')) }
  const shop = createServer((_, answer) => answer.setHeader('Content-Type', 'text/html').end(`<!doctype html><title>Shop</title><iframe title="Vouchers" src="${frame.src}" width="360" height="700"></iframe>`))
  await new Promise((done) => shop.listen(0, '127.0.0.1', done))
  shop.unref() // a test that fails ends, too
  const shopAt = `http://localhost:${shop.address().port}` // another site than 127.0.0.1
  const bob = await eve.context().browser().newContext({ locale: 'en-GB' })
  bob.setDefaultTimeout(patience)
  await followServerClock(bob)
  const visit = await bob.newPage()
  const refused = visit.waitForEvent('console', (m) => m.text().includes('frame-ancestors'))
  await visit.goto(shopAt)
  await refused
  await asks(olga, 'PUT', '/v1/project', { public_keys: { origins: [shopAt], allow: [] } })
  await visit.reload()
  const inside = visit.frameLocator('iframe')
  await inside.getByRole('link', { name: /70\.00/ }).waitFor()
  await inside.getByRole('button', { name: 'Claim' }).click()
  await inside.getByText('Show this at the register').waitFor()
  expect('a frame has left a cookie', (await bob.cookies()).length === 0)
  shop.close()

  // A new customer signs in with an emailed code, which the demo displays.
  const cleo = await person(phone)
  await cleo.goto(`${address}/my/?project=default`)
  await cleo.getByLabel('Email address').fill('cleo@customer.example')
  await examine(cleo, 'entry')
  await cleo.getByRole('button', { name: 'Send code' }).click()
  await cleo.getByLabel('Code').fill('000')
  await cleo.getByRole('button', { name: 'Sign in' }).click()
  await cleo.getByText('Incorrect code. Try again.').waitFor()
  const mail = (await asks(olga, 'GET', '/staff/v1/mails')).data.find((m) => m.to === 'cleo@customer.example')
  await cleo.getByLabel('Code').fill(/\b\d{6}\b/.exec(mail.text)[0])
  await cleo.getByRole('button', { name: 'Sign in' }).click()
  await cleo.getByRole('heading', { name: 'Your vouchers' }).waitFor()

  // The link of somebody else, in a tab that shows the page.
  await cleo.goto(`${address}/my/`)
  await cleo.getByRole('heading', { name: 'Your vouchers' }).waitFor()
  await cleo.goto(address + await link('ann'))
  await cleo.getByText('Spring for everybody').first().waitFor()
  await cleo.getByText(/69\.14/).first().waitFor()

  // On a shared phone, a failed link never shows the previous customer. Their own used link still works.
  const annsBalance = cleo.getByText(/69\.14/).first()
  await cleo.goto(address + way)
  await cleo.waitForURL(`${address}/my/`)
  await annsBalance.waitFor()

  const usedByBob = await link('bob')
  const bobsPhone = await person(phone)
  await bobsPhone.goto(address + usedByBob)
  await bobsPhone.getByRole('heading', { name: 'Your vouchers' }).waitFor()
  for (const failed of [usedByBob, '/my/#undefined']) {
    await cleo.goto(address + failed)
    await cleo.getByRole('heading', { name: 'This link is no longer valid' }).waitFor()
    await cleo.reload()
    await cleo.getByRole('heading', { name: 'Sign in through the store' }).waitFor()
    await cleo.goto(address + await link('ann'))
    await annsBalance.waitFor()
  }

  await cleo.route('**/portal/v1/session', (route) => (route.request().method() === 'POST' ? route.abort() : route.continue()))
  await cleo.goto(address + await link('bob'))
  await cleo.getByRole('button', { name: 'Try again' }).waitFor()
  expect("an unanswered link shows the previous customer's wallet", (await annsBalance.count()) === 0)
  await cleo.unroute('**/portal/v1/session')
  await cleo.getByText(/70\.00/).first().waitFor()

  // Deleting an account requires confirming that its balances are forfeited.
  await later.getByRole('button', { name: 'Delete my data' }).click()
  expect('a card can be forfeited without confirmation', await later.getByRole('button', { name: 'Delete permanently' }).isDisabled())
  await later.getByLabel(/^I understand I’ll lose .*69\.14/).check()
  await later.getByRole('button', { name: 'Delete permanently' }).click()
  await later.getByRole('heading', { name: 'Sign in through the store' }).waitFor()
  await examine(later, 'door')
})
