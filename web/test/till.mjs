// The till, as shop staff use it with a queue in front of them.
import { writeFileSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { encode } from 'uqr'
import { address, asks, examine, expect, listen, owner, person, redeemButton, scan, test, typeThrough } from './browser.mjs'
import { registerClockRate } from './clock.mjs'

/** A film of a QR code, for the browser's camera. */
function film(file, text) {
  const [width, height, frames] = [640, 480, 2]
  const { data, size } = encode(text, { border: 4 })
  const dot = Math.floor(height / size)
  const light = Buffer.alloc(width * height, 235)
  for (let y = 0; y < size * dot; y++) for (let x = 0; x < size * dot; x++) if (data[Math.floor(y / dot)][Math.floor(x / dot)]) light[y * width + x + 60] = 16
  const frame = Buffer.concat([Buffer.from('FRAME\n'), light, Buffer.alloc((width * height) / 2, 128)])
  writeFileSync(file, Buffer.concat([Buffer.from(`YUV4MPEG2 W${width} H${height} F10:1 Ip A1:1 C420jpeg\n`), ...Array(frames).fill(frame)]))
}

const folder = mkdtempSync(join(tmpdir(), 'scrip-till-'))
const camera = join(folder, 'camera.y4m')
film(camera, 'CAMERA-10')

await test(async () => {
  const olga = await owner()
  for (const [code, off] of [['TAKE-5', 500], ['TWICE-5', 500], ['NET-5', 500], ['LEFT-5', 500], ['CAMERA-10', 1000]]) {
    await asks(olga, 'POST', `/v1/vouchers/${code}`, { type: 'DISCOUNT_VOUCHER', discount: { type: 'AMOUNT', amount_off: off }, redemption: { quantity: 1 } })
  }
  await asks(olga, 'POST', '/v1/vouchers/CARD-10', { type: 'GIFT_VOUCHER', gift: { amount: 1000 } })
  await asks(olga, 'POST', '/v1/vouchers/CARD-20', { type: 'GIFT_VOUCHER', gift: { amount: 2000 } })
  await asks(olga, 'POST', '/v1/vouchers/CARD-35', { type: 'GIFT_VOUCHER', gift: { amount: 3500 } })
  await asks(olga, 'POST', '/v1/vouchers/6034567890123456', { type: 'GIFT_VOUCHER', gift: { amount: 5000 } })
  await asks(olga, 'POST', '/v1/products', { source_id: '4001234567890', name: 'Boots', price: 12900 })
  await asks(olga, 'POST', '/v1/campaigns', { name: 'Presents', voucher: { type: 'GIFT_VOUCHER', gift: { amount: 0 } } })
  await asks(olga, 'POST', '/v1/campaigns/Presents/vouchers/PLASTIC-1', {})
  await asks(olga, 'POST', '/v1/products', { source_id: 'present', gift_card: { campaign: 'Presents', min_amount: 1000, max_amount: 9000 } })
  await asks(olga, 'POST', '/v1/customers', { source_id: 'ann', name: 'Ann' })
  await asks(olga, 'POST', '/v1/vouchers/FOR-ANN', { type: 'DISCOUNT_VOUCHER', discount: { type: 'PERCENT', percent_off: 10 }, holder_id: 'ann' })
  await asks(olga, 'POST', '/v1/vouchers/CARD-ANN', { type: 'GIFT_VOUCHER', gift: { amount: 1000 }, holder_id: 'ann' })
  await asks(olga, 'POST', '/v1/campaigns', { name: 'club', voucher: { type: 'LOYALTY_CARD', loyalty_card: { points: 200 } } })
  await asks(olga, 'POST', '/v1/campaigns/club/vouchers/CLUB-ANN', { holder_id: 'ann' })
  const tea = await asks(olga, 'POST', '/v1/campaigns', { name: 'Tea for points', type: 'AUTO_UPDATE', voucher: { type: 'DISCOUNT_VOUCHER', discount: { type: 'AMOUNT', amount_off: 500 } } })
  const reward = await asks(olga, 'POST', '/v1/rewards', { name: 'Tea <b>for free</b>', parameters: { campaign: { id: tea.id } } })
  await asks(olga, 'POST', '/v1/loyalties/club/rewards', [{ reward: reward.id, parameters: { loyalty: { points: 150 } } }])
  const from20 = await asks(olga, 'POST', '/v1/validation-rules', { name: 'From 20', rules: { 1: { name: 'order.amount', conditions: { $more_than_or_equal: [2000] } }, logic: '1' } })
  await asks(olga, 'POST', '/v1/vouchers/FROM-20', { type: 'DISCOUNT_VOUCHER', discount: { type: 'AMOUNT', amount_off: 500 }, validation_rules: [from20.id] })
  const first = await asks(olga, 'POST', '/v1/validation-rules', { name: 'New', rules: { 1: { name: 'customer.first_order', conditions: { $is: [true] } }, logic: '1' } })
  await asks(olga, 'POST', '/v1/vouchers/FIRST-5', { type: 'DISCOUNT_VOUCHER', discount: { type: 'AMOUNT', amount_off: 500 }, redemption: { quantity: null }, validation_rules: [first.id] })
  const { token } = await asks(olga, 'POST', '/staff/v1/members', { email: 'tim@shop.example', name: 'Tim', role: 'till' })
  const uses = async (code) => (await asks(olga, 'GET', `/v1/vouchers/${code}`)).redemption.redeemed_quantity

  // Tim is new. His scanner is set to a German keyboard, and then to his own.
  const tim = await person({ permissions: ['camera'], clockRate: registerClockRate })
  await tim.goto(`${address}/console/welcome#${token}`)
  await tim.getByLabel('New password').fill('another good password')
  await tim.getByRole('button', { name: 'Set password and sign in' }).click()
  await tim.getByRole('heading', { name: 'Test your scanner' }).and(tim.locator(':focus')).waitFor() // his first page is the till
  await examine(tim, 'new till')
  await scan(tim, 'QAYWZMß?1890')
  await tim.getByText('Your scanner sent “QAYWZMß?1890”').waitFor()
  await scan(tim, 'QAZWYM-_1890')
  await tim.getByRole('button', { name: 'Start selling' }).waitFor()

  // His next scan is the first sale. A blank card is sold once the project allows it, for what its product allows.
  await scan(tim, 'PLASTIC-1')
  await tim.getByText('Gift card sales are disabled').waitFor()
  await tim.getByRole('button', { name: 'Not now' }).click()
  await tim.getByRole('heading', { name: 'Scan a code' }).waitFor()
  await examine(tim, 'till')
  await asks(olga, 'PUT', '/v1/project', { card_sales_a_day: 20000 })
  await scan(tim, 'PLASTIC-1')
  await tim.getByLabel('Gift card amount').fill('5')
  await tim.getByLabel('Gift card amount').blur()
  await tim.locator('.wrong').getByText(/^Available amounts: .*10\.00 to .*90\.00/).waitFor()
  expect('too little can be put on a card', (await tim.getByRole('button', { name: /^Activate/ }).count()) === 0)
  await scan(tim, 'TAKE-5') // in place of the press that activates it
  await tim.getByText('wasn’t activated and has no balance').waitFor()
  await tim.getByLabel('Sale total').and(tim.locator(':focus')).waitFor()
  await tim.getByRole('button', { name: 'Not now' }).click()
  await tim.getByRole('heading', { name: 'Scan a code' }).waitFor()
  await scan(tim, 'PLASTIC-1')
  await tim.getByLabel('Gift card amount').fill('25')
  await examine(tim, 'blank card')
  await tim.getByRole('button', { name: /^Activate/ }).click()
  await tim.getByRole('heading', { name: 'Activated', exact: true }).waitFor()
  expect('the card is empty', (await asks(olga, 'GET', '/v1/vouchers/PLASTIC-1')).gift.balance === 2500)

  // A scan shows; a second one of the same code redeems nothing; a press does. The card that was just sold pays for nothing.
  await scan(tim, 'TAKE-5')
  await tim.getByRole('button', { name: 'Redeem', exact: true }).waitFor()
  await tim.getByLabel('Sale total').and(tim.locator(':focus')).waitFor()
  await scan(tim, 'TAKE-5')
  await tim.getByRole('button', { name: 'Redeem' }).waitFor()
  expect('a card that was sold is called blank', (await tim.getByText('wasn’t activated').count()) === 0)
  expect('a scan has redeemed', (await uses('TAKE-5')) === 0)
  await examine(tim, 'valid')
  await tim.getByLabel('Sale total').fill('1.500')
  expect('a sum is called wrong while it is typed', (await tim.locator('.wrong').count()) === 0)
  await tim.getByLabel('Sale total').blur()
  await tim.getByText('This amount is ambiguous.').waitFor()
  await tim.getByLabel('Sale total').fill('20')
  await tim.getByRole('button', { name: 'Redeem and collect US$15.00' }).waitFor()
  await scan(tim, 'TWICE-5') // while the sum has the focus
  await redeemButton(tim, /Both combined/).waitFor()
  expect('the scanner has typed a sum', (await tim.getByLabel('Sale total').inputValue()) === '20')
  await tim.getByRole('button', { name: 'Remove code' }).click()
  await tim.getByText('•••• KE-5').waitFor()
  await tim.getByRole('button', { name: 'Redeem' }).and(tim.locator(':focus')).waitFor()
  await tim.keyboard.press('Enter')
  await tim.getByRole('heading', { name: 'Redeemed' }).waitFor()
  await examine(tim, 'redeemed')
  expect('it is not used', (await uses('TAKE-5')) === 1)
  await scan(tim, 'TAKE-5')
  await tim.getByText('Used on').waitFor()
  await examine(tim, 'refused')
  await tim.getByRole('button', { name: /^Undo/ }).click()
  await tim.getByRole('heading', { name: 'Reversed' }).waitFor()
  expect('it is still used', (await uses('TAKE-5')) === 0)

  // The till of another shop sells for its project, also after it was closed, and has nothing of the first one.
  const outlet = await asks(olga, 'POST', '/management/v1/projects', { name: 'Outlet <b>', currency: 'EUR' })
  await asks(olga, 'POST', '/v1/vouchers/ONLY-OUTLET', { type: 'DISCOUNT_VOUCHER', discount: { type: 'AMOUNT', amount_off: 300 } }, outlet.id)
  const sellFor = async (name) => {
    await tim.getByText('Tim', { exact: true }).click()
    await tim.getByRole('button', { name: `Switch to ${name}` }).click()
  }
  await tim.reload()
  await sellFor('Outlet <b>')
  await tim.locator('header').getByText('Outlet <b>').waitFor()
  await tim.reload()
  await tim.locator('header').getByText('Outlet <b>').waitFor()
  await examine(tim, 'till of another project')
  await scan(tim, 'TAKE-5')
  await tim.getByText('Code not found').waitFor()
  await scan(tim, 'ONLY-OUTLET')
  await tim.getByLabel('Sale total').fill('10')
  await tim.locator('#to-pay').getByText('€7.00').waitFor()
  await tim.getByRole('button', { name: 'Redeem' }).click()
  await tim.getByRole('heading', { name: 'Redeemed' }).waitFor()
  expect('the code of the outlet is not used', (await asks(olga, 'GET', '/v1/vouchers/ONLY-OUTLET', undefined, outlet.id)).redemption.redeemed_quantity === 1)
  await sellFor('default')
  await tim.locator('header').getByText('Point of sale', { exact: true }).waitFor()
  await tim.getByText('−€3.00').waitFor() // the last sale keeps its money, and is undone where it was made
  await tim.getByRole('button', { name: /^Undo/ }).click()
  await tim.getByRole('heading', { name: 'Reversed' }).waitFor()
  expect('the code of the outlet is still used', (await asks(olga, 'GET', '/v1/vouchers/ONLY-OUTLET', undefined, outlet.id)).redemption.redeemed_quantity === 0)

  // The tablet was busy in the middle of a scan, which began in the field for the sum.
  await scan(tim, 'CARD-35')
  await tim.getByLabel('Sale total').fill('15')
  await tim.getByRole('heading', { name: 'Valid' }).waitFor()
  await scan(tim, 'TWICE-5', 0.09)
  await redeemButton(tim, /−\D*15\.00.*Both combined/).waitFor()
  await tim.getByRole('button', { name: 'Remove code' }).click()
  await tim.getByRole('button', { name: 'Not now' }).click()

  // A scan that stalls early leaves no figures in the sum, and takes none that a hand has typed: the shop knows which text is a code.
  for (const [text, pauses, stays] of [['6034567890123456', { 2: 0.3 }, ''], ['6034567890123456', { 1: 1.5 }, ''], ['76034567890123456', { 1: 1.5, 2: 4 }, '7'], ['56034567890123456', { 1: 0.5 }, '5'], ['206034567890123456', { 1: 0.15, 2: 0.6, 4: 0.3 }, '20']]) {
    await scan(tim, 'CARD-35')
    await tim.getByRole('heading', { name: /35\.00 balance/ }).waitFor()
    await tim.getByLabel('Sale total').focus()
    await scan(tim, text, pauses)
    await tim.locator('.result').getByText('•••• 3456').waitFor()
    await tim.getByText(/50\.00 balance/).first().waitFor()
    expect(`${text} has left another sum than "${stays}"`, (await tim.getByLabel('Sale total').inputValue()) === stays)
    if (stays) await tim.getByText('The total is already covered by Gift card •••• D-35.').waitFor()
    if (stays === '20') await examine(tim, 'not needed')
    await tim.getByRole('button', { name: stays ? 'Continue without it' : 'Remove card' }).click()
    await tim.getByRole('button', { name: 'Not now' }).click()
    await tim.getByRole('heading', { name: 'Scan a code' }).waitFor()
  }

  // An unknown card that comes in pieces is not called bad, and leaves the sum as it was.
  await scan(tim, 'CARD-35')
  await tim.getByLabel('Sale total').fill('12')
  await scan(tim, '6034-7712-9981-2205', { 1: 0.3, 4: 0.3, 9: 0.3, 12: 0.3, 18: 0.3 })
  await tim.getByRole('alert').getByText('Incomplete scan').waitFor()
  await redeemButton(tim, /−\D*12\.00/).waitFor()
  await examine(tim, 'cut off')
  await tim.getByRole('button', { name: 'Not now' }).click()

  // Codes that come before the sum all stay, also through a reload, and one is typed as it is read out.
  await scan(tim, 'TWICE-5')
  await tim.getByRole('heading', { name: 'Valid' }).waitFor()
  await tim.getByLabel('Product, code or customer').fill('card 20')
  await tim.getByRole('button', { name: 'Look up', exact: true }).click()
  await tim.getByRole('heading', { name: /20\.00 balance/ }).waitFor()
  await tim.reload()
  await tim.getByText('This sale is still open').waitFor()
  await tim.getByLabel('Sale total').fill('100')
  await tim.getByText('This sale is still open').waitFor({ state: 'detached' })
  await redeemButton(tim, /−\D*25\.00.*Both combined/).waitFor()

  // When the result appears, no button takes a second tap, and Undo is never where Redeem was.
  await tim.setViewportSize({ width: 390, height: 700 })
  await tim.evaluate(() => {
    window.tappable = new Promise((done) => new MutationObserver(() => {
      if (document.querySelector('.result.done')) done([...document.querySelectorAll('.verdict button')].filter((b) => getComputedStyle(b).pointerEvents !== 'none').length)
    }).observe(document.body, { childList: true, subtree: true }))
  })
  const pressed = await redeemButton(tim, /Both combined/).boundingBox()
  await redeemButton(tim, /Both combined/).click()
  expect('a second tap would press a button', (await tim.evaluate(() => window.tappable)) === 0)
  const undo = await tim.getByRole('button', { name: /^Undo/ }).boundingBox()
  expect('Undo is under the finger', undo.y + undo.height + 100 < pressed.y)
  await tim.getByRole('status').filter({ hasText: /^Amount due.*75\.00$/ }).waitFor()
  await tim.locator('.sale-number dd').waitFor()
  await tim.getByRole('button', { name: /^Undo/ }).click()
  await tim.getByText('•••• CE-5 can be used again.').waitFor()
  await tim.getByText(/20\.00 refunded to card •••• D-20/).waitFor()
  await tim.getByRole('status').filter({ hasText: /^Refund.*75\.00$/ }).waitFor()
  await tim.getByRole('button', { name: 'Next sale' }).click()
  await tim.setViewportSize({ width: 1440, height: 900 })

  // A card whose balance somebody asked for a while ago pays for no other customer, and the till says so.
  await scan(tim, 'CARD-20')
  await tim.getByRole('heading', { name: /20\.00 balance/ }).waitFor()
  await tim.evaluate(() => {
    window.realNow = Date.now
    Date.now = () => window.realNow() + 121_000
  })
  await scan(tim, 'TWICE-5')
  await tim.getByText('not included in this sale: •••• D-20').waitFor()
  await tim.evaluate(() => void (Date.now = window.realNow))
  await tim.getByRole('button', { name: 'Not now' }).click()

  // A new customer, identified by email address, can use a first-order code once.
  await scan(tim, 'FIRST-5')
  await tim.getByText('First orders only.').waitFor()
  await examine(tim, 'customer prompt')
  await tim.getByLabel('Sale total').fill('30')
  await scan(tim, '4001234567890') // does not come on top of the sum
  await tim.getByText(/^Boots, \S*129\.00 wasn’t added/).waitFor()
  await tim.getByLabel('Customer email or phone').fill('0151 2345678')
  await tim.getByRole('button', { name: 'Calculate discount' }).click()
  await tim.getByText('a phone number with country code').waitFor()
  await tim.getByLabel('Customer email or phone').fill('new@customer.example')
  await tim.getByRole('button', { name: 'Calculate discount' }).click()
  await tim.getByRole('status').filter({ hasText: /^Amount due\D*25\.00$/ }).waitFor()
  await scan(tim, 'CARD-ANN') // does not make it Ann's first order
  await tim.getByText('This belongs to another customer').waitFor()
  await tim.getByRole('button', { name: 'Continue without it' }).click()
  await redeemButton(tim, /−\D*5\.00/).click()
  await tim.getByRole('heading', { name: 'Redeemed' }).waitFor()
  await scan(tim, 'CARD-ANN')
  await tim.getByRole('button', { name: /^Apply card to the .*25\.00 due on the last sale/ }).click()
  await redeemButton(tim, /−\D*10\.00/).click()
  await tim.getByRole('heading', { name: 'Redeemed' }).waitFor()
  await scan(tim, 'FIRST-5')
  await tim.getByText('First orders only.').waitFor()
  // The focus goes to the sum in the middle of a scan, as when the answer to the one before comes just then: nothing stays there.
  await tim.getByLabel('Product, code or customer').focus()
  await scan(tim, 'NEW@customer.example', { 1: 0.09, 2: 0.4 }, () => tim.getByLabel('Sale total').focus())
  await tim.getByText('Is new@customer.example the customer’s email?').waitFor()
  await tim.getByText('First orders only. This customer has ordered before').waitFor()
  await tim.getByRole('button', { name: 'Next code' }).click()
  await scan(tim, 'FIRST-5')
  await tim.getByLabel('Sale total').fill('30')
  await scan(tim, 'new@customer.example')
  await tim.getByRole('button', { name: 'Next code' }).click() // keeps the sum
  await tim.getByRole('heading', { name: 'Scan a code' }).waitFor()
  await scan(tim, 'FROM-20')
  await tim.getByRole('status').filter({ hasText: /^Amount due\D*25\.00$/ }).waitFor()
  await tim.getByRole('button', { name: 'Remove code' }).click()
  await tim.getByRole('button', { name: 'Clear cart' }).click()

  // By hand, without the mouse: a card pays a part.
  await tim.keyboard.type('CARD-35', { delay: 100 })
  await tim.keyboard.press('Enter')
  await tim.getByLabel('Sale total').and(tim.locator(':focus')).waitFor()
  await tim.keyboard.type('42,50', { delay: 100 }) // as a hand does: quicker keys are a scanner's
  await tim.locator('#to-pay').getByText('7.50').waitFor()
  await tim.getByRole('heading', { name: 'Valid' }).waitFor()
  await tim.getByText('Balance due').waitFor()
  await examine(tim, 'partly')
  await tim.keyboard.press('Enter')
  await tim.getByRole('button', { name: 'Redeem' }).and(tim.locator(':focus')).waitFor()
  await tim.keyboard.press('Enter')
  await tim.getByRole('heading', { name: 'Redeemed' }).waitFor()
  await tim.getByRole('button', { name: 'Next sale' }).click()

  // An offer is for the sum in the field: there is none while that is unclear or begun, and a late answer brings none back.
  const redeem = tim.getByRole('button', { name: 'Redeem' })
  const sum = tim.getByLabel('Sale total')
  await scan(tim, 'CARD-10')
  await sum.and(tim.locator(':focus')).waitFor()
  const [heard, questions] = [await listen(tim), []]
  tim.on('request', (r) => r.url().endsWith('/v1/validations') && questions.push(r))
  await typeThrough(sum, '1.25')
  await redeemButton(tim, /−\D*1\.25/).waitFor()
  expect(`half a sum is asked about or announced: ${questions.length} questions`, questions.length === 1 && !/1\.[02]0/.test(String(await heard())))
  await tim.keyboard.type('0')
  await sum.blur()
  await sum.click() // separates the typed key from the next scan, however soon that follows
  await tim.getByText('This amount is ambiguous.').waitFor()
  expect('a sum from before can be redeemed', (await redeem.count()) === 0 && (await tim.getByText(/(Amount|Balance) due/).count()) === 0)
  await examine(tim, 'unclear sum')
  const rescanned = tim.waitForResponse('**/v1/validations')
  await scan(tim, 'CARD-10') // changes nothing
  await rescanned // otherwise the scan could meet the next sum
  await tim.getByText('This amount is ambiguous.').waitFor()
  expect('another scan has brought the sum back', (await redeem.count()) === 0 && (await sum.inputValue()) === '1.250')
  let answer
  const answered = new Promise((done) => (answer = done))
  await tim.route('**/v1/validations', (route) => answered.then(() => route.continue()))
  const asked = tim.waitForRequest('**/v1/validations')
  await sum.fill('3')
  await asked
  expect('there is an offer before its answer', (await redeem.count()) === 0)
  await sum.fill('3.000')
  await sum.blur()
  await tim.getByText('This amount is ambiguous.').waitFor()
  const late = tim.waitForResponse('**/v1/validations')
  answer()
  await (await late).finished()
  await tim.unroute('**/v1/validations')
  await tim.evaluate(() => new Promise((done) => setTimeout(done))) // the page has read it
  expect('a late answer has brought a sum back', (await redeem.count()) === 0)

  // The field stays while somebody types a sum, and what is too little at its first figure may be good at the next.
  await sum.fill('')
  await sum.focus()
  await tim.keyboard.type('0')
  await tim.getByText('Enter the sale total first.').waitFor()
  await tim.keyboard.type(',50')
  await redeemButton(tim, /−\D*0\.50/).waitFor()
  await tim.getByRole('button', { name: 'Not now' }).click()
  await scan(tim, 'FROM-20')
  await sum.and(tim.locator(':focus')).waitFor()
  await tim.keyboard.type('3')
  await tim.getByRole('heading', { name: 'Not eligible yet' }).waitFor()
  await tim.getByText(/17\.00 more/).waitFor()
  await examine(tim, 'not yet for its sum')
  await tim.keyboard.type('0')
  await tim.locator('#to-pay').getByText('25.00').waitFor()
  await redeem.waitFor()
  await tim.context().setOffline(true)
  await tim.keyboard.type('0')
  await tim.getByRole('heading', { name: 'No connection' }).waitFor()
  await tim.context().setOffline(false)
  await tim.locator('#to-pay').getByText('295.00').waitFor() // it asks again by itself
  await tim.keyboard.press('Backspace')
  await tim.locator('#to-pay').getByText('25.00').waitFor()
  await tim.keyboard.press('Enter')
  await tim.getByRole('button', { name: 'Not now' }).click()

  // An assigned code identifies its holder. The POS cannot search customers by name.
  await scan(tim, 'FOR-ANN')
  await tim.getByRole('heading', { name: 'Valid' }).waitFor()
  await tim.getByRole('button', { name: 'Not now' }).click()

  // Points buy a code, which is good for the same sale.
  await scan(tim, 'CLUB-ANN')
  await tim.getByRole('heading', { name: '200 points' }).waitFor()
  await examine(tim, 'points')
  await tim.getByRole('button', { name: 'Tea <b>for free</b>, 150 points' }).click()
  await tim.getByText('50 points left on the card').waitFor()
  expect('a look has spent points', (await asks(olga, 'GET', '/v1/vouchers/CLUB-ANN')).loyalty_card.balance === 200)
  await tim.getByRole('button', { name: 'Redeem 150 points' }).click()
  await tim.getByRole('heading', { name: 'Redeemed' }).waitFor()
  await examine(tim, 'points spent')
  expect('the points are not spent', (await asks(olga, 'GET', '/v1/vouchers/CLUB-ANN')).loyalty_card.balance === 50)
  await tim.getByRole('button', { name: 'Apply to this sale' }).click()
  await tim.getByRole('heading', { name: 'Valid' }).waitFor()
  await tim.getByRole('button', { name: 'Not now' }).click()

  // The answer is lost on its way: the till asks again with the same key, also after it was closed.
  const keys = []
  let lost = true
  await tim.route('**/v1/redemptions', async (route) => {
    keys.push(route.request().headers()['idempotency-key'])
    if (lost) await route.fetch()
    return lost ? route.abort() : route.continue()
  })
  await scan(tim, 'NET-5')
  await tim.getByRole('button', { name: 'Redeem' }).click()
  await tim.getByText('The redemption isn’t confirmed yet.').waitFor()
  await examine(tim, 'no answer')
  await tim.reload()
  await tim.getByText('The redemption isn’t confirmed yet.').waitFor()
  lost = false
  await tim.getByRole('heading', { name: 'Redeemed' }).waitFor()
  await tim.locator('.worth').getByText(/5\.00 off/).waitFor() // there was no sum to take it off
  expect(`it was asked with other keys: ${keys}`, keys.length > 1 && new Set(keys).size === 1)
  expect('it was used twice or never', (await uses('NET-5')) === 1)

  // The queue does not wait: what was used without an answer is given back.
  lost = true
  await scan(tim, 'LEFT-5')
  await tim.getByRole('button', { name: 'Redeem' }).click()
  await tim.getByRole('button', { name: 'Sell without the code' }).click()
  await tim.getByText('•••• FT-5 was skipped.').waitFor()
  lost = false
  await tim.getByText('•••• FT-5 is resolved').waitFor()
  expect('what was left is used', (await uses('LEFT-5')) === 0)

  // When the network is back, a colleague has the till, who may not give back what Tim has redeemed: it says so until somebody confirms it.
  const signOut = async (name) => {
    await tim.getByText(name, { exact: true }).click()
    await tim.getByRole('button', { name: 'Sign out' }).click()
    await tim.getByRole('button', { name: 'Sign in' }).waitFor()
  }
  const begins = async (name, role) => {
    const { token } = await asks(olga, 'POST', '/staff/v1/members', { email: `${name}@shop.example`, name, role })
    await tim.goto(`${address}/console/welcome#${token}`)
    await tim.getByLabel('New password').fill('another good password')
    await tim.getByRole('button', { name: 'Set password and sign in' }).click()
  }
  lost = true
  for (const [code, shown] of [['TWICE-5', '•••• CE-5'], ['CARD-20', '•••• D-20']]) {
    await scan(tim, code)
    await sum.fill('12')
    await tim.getByRole('button', { name: /^Redeem/ }).click()
    await tim.getByRole('button', { name: 'Sell without the code' }).click()
    await tim.getByText(`${shown} was skipped.`).waitFor()
    await tim.getByRole('button', { name: 'Clear cart' }).click()
  }
  await signOut('Tim')
  await begins('Tina', 'till')
  await tim.getByText('•••• D-20 was skipped.').waitFor()
  lost = false
  const notice = tim.getByRole('alert')
  await notice.getByText('1 more to review').waitFor()
  await notice.getByRole('heading', { name: '•••• CE-5 wasn’t reversed' }).waitFor()
  await notice.getByText('5.00').waitFor()
  await examine(tim, 'not given back')
  await notice.getByRole('button', { name: 'Mark as reported' }).click()
  await notice.getByRole('heading', { name: '•••• D-20 wasn’t reversed' }).waitFor()
  await tim.reload()
  await notice.getByText('12.00').waitFor()
  const id = await notice.locator('.mono').innerText()
  expect('the notice names another redemption', (await asks(olga, 'GET', `/v1/redemptions/${id}`)).voucher.code === 'CARD-20')
  expect('Tina is offered a forbidden action', (await notice.getByRole('button', { name: 'Reverse now' }).count()) === 0)
  await signOut('Tina')
  await begins('Sue', 'support')
  await tim.getByRole('navigation', { name: 'Pages' }).first().waitFor()
  await tim.goto(`${address}/till`)
  await notice.getByRole('button', { name: 'Reverse now' }).click()
  await notice.waitFor({ state: 'detached' })
  expect('the card is still charged', (await asks(olga, 'GET', '/v1/vouchers/CARD-20')).gift.balance === 2000)
  await signOut('Sue')
  await tim.getByLabel('Email address').fill('tim@shop.example')
  await tim.getByLabel('Password').fill('another good password')
  await tim.getByRole('button', { name: 'Sign in' }).click()
  await tim.getByRole('heading', { name: 'Scan a code' }).waitFor()

  // With the camera of a phone, in German.
  await tim.setViewportSize({ width: 360, height: 760 })
  await tim.getByText('Tim', { exact: true }).click()
  await tim.getByRole('button', { name: 'Deutsch' }).click()
  await tim.getByRole('button', { name: 'Mit der Kamera scannen' }).click()
  await tim.getByText('•••• A-10').waitFor()
  await tim.getByRole('button', { name: 'Einlösen' }).click()
  await tim.getByRole('heading', { name: 'Eingelöst' }).waitFor()
  await examine(tim, 'Kasse')

  await tim.getByText('Tim', { exact: true }).click()
  await tim.getByRole('button', { name: 'Abmelden' }).click()
  await tim.getByRole('button', { name: 'Anmelden' }).waitFor()
  await examine(tim, 'till sign-in')
}, ['--use-fake-device-for-media-stream', `--use-file-for-fake-video-capture=${camera}`])
rmSync(folder, { recursive: true })
