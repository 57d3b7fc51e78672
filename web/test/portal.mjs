// The page of a shop's customers, as they use it on their phones, and in a frame of the shop.
import { createServer } from 'node:http'
import { address, asks, examine, expect, owner, person, test } from './browser.mjs'

const phone = { viewport: { width: 360, height: 760 }, isMobile: true, hasTouch: true }

await test(async () => {
  const olga = await owner()
  for (const who of ['ann', 'bob']) await asks(olga, 'POST', '/v1/customers', { source_id: who, name: `${who} <b>example</b>` })
  await asks(olga, 'POST', '/v1/campaigns', { name: 'Spring', description: 'Spring for everybody', type: 'AUTO_UPDATE', claimable: true, voucher: { type: 'DISCOUNT_VOUCHER', discount: { type: 'PERCENT', percent_off: 10 } } })
  await asks(olga, 'POST', '/v1/vouchers/ANNS-CARD', { type: 'GIFT_VOUCHER', gift: { amount: 5000 }, holder_id: 'ann' })
  await asks(olga, 'POST', '/v1/vouchers/ANNS-OLD', { type: 'DISCOUNT_VOUCHER', discount: { type: 'AMOUNT', amount_off: 500 }, holder_id: 'ann', expiration_date: '2025-12-24T00:00:00Z' })
  await asks(olga, 'POST', '/v1/vouchers/BOBS-CARD', { type: 'GIFT_VOUCHER', gift: { amount: 7000 }, holder_id: 'bob' })
  await asks(olga, 'POST', '/v1/redemptions', { redeemables: [{ object: 'voucher', id: 'ANNS-CARD' }], order: { amount: 1200 }, customer: { source_id: 'ann' } })
  for (const [code, amount] of [['ANNS-LITTLE', 614], ['ANNS-EMPTY', 300]]) await asks(olga, 'POST', `/v1/vouchers/${code}`, { type: 'GIFT_VOUCHER', gift: { amount }, holder_id: 'ann' })
  await asks(olga, 'POST', '/v1/redemptions', { redeemables: [{ object: 'voucher', id: 'ANNS-EMPTY' }], order: { source_id: '10590', amount: 300 }, customer: { source_id: 'ann' } })
  await asks(olga, 'PUT', '/v1/vouchers/ANNS-LITTLE', { expiration_date: new Date(Date.now() + 20 * 86_400_000).toISOString() })
  const harbour = await asks(olga, 'POST', '/v1/branches', { name: 'Harbour' })
  const rule = await asks(olga, 'POST', '/v1/validation-rules', { name: 'Sixty', rules: { 1: { name: 'order.amount', conditions: { $more_than_or_equal: [6000] } }, logic: '1' } })
  await asks(olga, 'POST', '/v1/campaigns', { name: 'Q1 win-back B', display_name: 'Welcome back', branch_ids: [harbour.id], display_names: { de: 'Wieder da' }, type: 'AUTO_UPDATE', validation_rules: [rule.id],
    expiration_date: new Date(Date.now() + 48 * 3_600_000).toISOString(), voucher: { type: 'DISCOUNT_VOUCHER', discount: { type: 'PERCENT', percent_off: 20, amount_limit: 1500 } } })
  await asks(olga, 'POST', '/v1/publications', { campaign: { name: 'Q1 win-back B' }, customer: { source_id: 'ann' } })
  const club = await asks(olga, 'POST', '/v1/loyalties', { name: 'Club', type: 'AUTO_UPDATE', voucher: { type: 'LOYALTY_CARD', loyalty_card: { points: 273 } } })
  for (const [name, points] of [['A mug', 900], ['A coffee', 100], ['A cake', 500]]) {
    const product = await asks(olga, 'POST', '/v1/products', { source_id: name, name })
    const reward = await asks(olga, 'POST', '/v1/rewards', { name, parameters: { product: { id: product.id } } })
    await asks(olga, 'POST', `/v1/loyalties/${club.id}/rewards`, [{ reward: reward.id, parameters: { loyalty: { points } } }])
  }
  await asks(olga, 'POST', `/v1/loyalties/${club.id}/members`, { customer: { source_id: 'ann' } })
  const link = async (who) => (await asks(olga, 'POST', `/v1/customers/${who}/portal-link`, {})).path

  // Ann comes from the shop. One tap claims, and the code is hers.
  const way = await link('ann')
  const ann = await person(phone)
  await ann.goto(address + way)
  await ann.getByRole('heading', { name: 'Your vouchers' }).waitFor()
  expect('the token stays in the address', !ann.url().includes('#'))
  expect('a name is taken for HTML', (await ann.getByText('ann <b>example</b>').count()) === 1)
  expect("she sees another's card", !(await ann.locator('body').innerText()).includes('70'))
  const wallet = (await ann.locator('main').innerText()).replace(/\s+/g, ' ')
  expect(`money is first, then what ends soon: ${wallet}`, /Money on your cards \S*44\.14 \S*6\.14 Your card of .*, in 20 days · …TTLE \S*38\.00 .* …CARD Ends soon 20% Welcome back At most \S*15\.00 · Only at Harbour · From \S*60\.00 Until \w+day, in 2 days \S*6\.14 .*To claim.* Loyalty card 273 points Enough for: A coffee At 500 you get: A cake Were you given a card\? Empty, used and ended 2$/.test(wallet))
  await ann.getByText('Empty, used and ended').tap()
  await ann.getByText('Ended on 23 Dec 2025').waitFor()
  await ann.getByText(/Last used on .*, order 10590/).waitFor()
  await examine(ann, 'wallet')
  await ann.getByRole('button', { name: 'Claim: 10% off' }).tap()
  await ann.getByText('Show this at the till').waitFor()
  await examine(ann, 'code')
  const claimed = await ann.locator('.ticket p').innerText()
  expect('the code is in the address', !ann.url().includes(claimed))
  const size = await ann.locator('.ticket img').first().boundingBox()
  expect('the QR code is too small for a scanner', size !== null && size.width > 200)

  // Without network, and after the page was closed, the code is still there.
  await ann.waitForFunction(async () => (await (await caches.open('scrip-my')).keys()).length > 3)
  await ann.context().setOffline(true)
  await ann.close()
  const later = await ann.context().newPage()
  await later.goto(`${address}/my/`)
  await later.getByText('No network. As of').waitFor()
  await later.getByText('Spring for everybody').click()
  expect('the code is gone without network', (await later.locator('.ticket p').innerText()) === claimed)
  await examine(later, 'code without network')
  await ann.context().setOffline(false)
  await later.getByText('No network. As of').waitFor({ state: 'detached' })

  await later.getByRole('link', { name: 'Back' }).click()
  await later.getByText('…CARD').click()
  await later.getByText('Paid', { exact: true }).waitFor()
  await later.getByRole('heading', { name: /38\.00$/ }).and(later.locator(':focus')).waitFor()
  await later.getByRole('button', { name: 'Pay with it' }).click()
  await later.getByText('ANNS-CARD').waitFor()
  await examine(later, 'gift card')

  // She pays while the card is open: it says what is left, and for what.
  const paid = await asks(olga, 'POST', '/v1/redemptions', { redeemables: [{ object: 'voucher', id: 'ANNS-CARD' }], order: { source_id: 'B-7', amount: 800 }, customer: { source_id: 'ann' } })
  await later.getByRole('heading', { name: /30\.00$/ }).waitFor()
  await later.getByRole('row', { name: /Paid order B-7 −\S*8\.00/ }).waitFor()
  await asks(olga, 'POST', `/v1/redemptions/${paid.redemptions[0].id}/rollback`, {})
  await later.getByRole('link', { name: 'Back' }).click()
  await later.getByText('273 points').click()
  await later.getByRole('listitem').filter({ hasText: /A coffee.*You have enough/ }).waitFor()
  await later.getByText('show this card at the till').waitFor()
  await examine(later, 'points')
  await later.goto(`${address}/my/you`)
  await later.getByLabel('City').fill('Ulm')
  await later.getByRole('button', { name: 'Save' }).click()
  await later.getByText('Saved').waitFor()
  await later.getByLabel('letters').click()
  await later.locator('input:checked').waitFor() // when the server said so
  const saved = later.waitForEvent('download')
  await later.getByRole('button', { name: 'Download all that is known of you' }).click()
  expect('her data have another name', (await saved).suggestedFilename() === 'my-data.json')
  await examine(later, 'profile')
  await later.getByRole('button', { name: 'Deutsch' }).click()
  await later.getByRole('link', { name: 'Zurück' }).click()
  await later.getByText('Wieder da').waitFor()
  await later.goto(`${address}/my/you`)
  await later.getByRole('button', { name: 'English' }).click()
  const { address: home, metadata } = await asks(olga, 'GET', '/v1/customers/ann')
  expect(`the shop knows ${JSON.stringify([home, metadata])}`, home.city === 'Ulm' && metadata.letters === true)

  // The link was used. In a frame of the shop another one works, without a cookie.
  const eve = await person({ ...phone, locale: 'de-DE' })
  await eve.goto(address + way)
  await eve.getByRole('heading', { name: 'Dieser Link öffnet nicht mehr' }).waitFor()
  await examine(eve, 'used link')
  const frame = { src: address + (await link('bob')) }
  const shop = createServer((_, answer) => answer.setHeader('Content-Type', 'text/html').end(`<!doctype html><title>Shop</title><iframe title="Vouchers" src="${frame.src}" width="360" height="700"></iframe>`))
  await new Promise((done) => shop.listen(0, '127.0.0.1', done))
  shop.unref() // a test that fails ends, too
  const shopAt = `http://localhost:${shop.address().port}` // another site than 127.0.0.1
  const bob = await eve.context().browser().newContext({ locale: 'en-GB' })
  const visit = await bob.newPage()
  const refused = visit.waitForEvent('console', (m) => m.text().includes('frame-ancestors'))
  await visit.goto(shopAt)
  await refused
  await asks(olga, 'PUT', '/v1/project', { public_keys: { origins: [shopAt], allow: [] } })
  await visit.reload()
  const inside = visit.frameLocator('iframe')
  await inside.getByRole('link', { name: /70\.00/ }).waitFor()
  await inside.getByRole('button', { name: 'Claim' }).click()
  await inside.getByText('Show this at the till').waitFor()
  expect('a frame has left a cookie', (await bob.cookies()).length === 0)
  shop.close()

  // Cleo is new. She enters by a code that a mail brings; the demo shows its mails.
  const cleo = await person(phone)
  await cleo.goto(`${address}/my/?project=default`)
  await cleo.getByLabel('E-mail address').fill('cleo@customer.example')
  await examine(cleo, 'entry')
  await cleo.getByRole('button', { name: 'Send me a code' }).click()
  await cleo.getByLabel('Code').fill('000')
  await cleo.getByRole('button', { name: 'Enter' }).click()
  await cleo.getByText('That is not the code.').waitFor()
  const mail = (await asks(olga, 'GET', '/staff/v1/mails')).data.find((m) => m.to === 'cleo@customer.example')
  await cleo.getByLabel('Code').fill(/\b\d{6}\b/.exec(mail.text)[0])
  await cleo.getByRole('button', { name: 'Enter' }).click()
  await cleo.getByRole('heading', { name: 'Your vouchers' }).waitFor()

  // Whoever deletes herself says that she gives up her money.
  await later.getByRole('button', { name: 'Delete all that is known of you' }).click()
  expect('she can lose her card without knowing', await later.getByRole('button', { name: 'Delete me' }).isDisabled())
  await later.getByLabel(/^I lose .*44\.14/).check()
  await later.getByRole('button', { name: 'Delete me' }).click()
  await later.getByRole('heading', { name: 'Open this page from the shop' }).waitFor()
  await examine(later, 'door')
})
