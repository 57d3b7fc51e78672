// Work goes from hand to hand: a file of codes that is asked for and kept, changes that a second person releases, and what support hands out.
import { readFileSync } from 'node:fs'
import { address, asks, examine, expect, opened, owner, person, test } from './browser.mjs'

const shot = async (page, name) => {
  if (!process.env.PICTURES) return
  await page.screenshot({ path: `${process.env.PICTURES}/${name}.png` })
  await page.setViewportSize({ width: 390, height: 900 })
  await page.screenshot({ path: `${process.env.PICTURES}/${name}-phone.png` })
  await page.setViewportSize({ width: 1440, height: 900 })
}

async function colleague(olga, name, role, options) {
  const { token } = await asks(olga, 'POST', '/staff/v1/members', { email: `${role}@shop.example`, name, role })
  const page = await person(options)
  await page.goto(`${address}/console/welcome#${token}`)
  await page.getByLabel(/New password|Neues Passwort/).fill('another good password')
  await page.keyboard.press('Enter')
  await page.getByRole('navigation', { name: /Pages|Seiten/ }).first().waitFor()
  return page
}

const tenOff = { type: 'DISCOUNT_VOUCHER', discount: { type: 'PERCENT', percent_off: 10, amount_limit: 1500 }, redemption: { quantity: 1 } }

async function campaign(olga, name, codes, more = {}) {
  const made = await asks(olga, 'POST', '/v1/campaigns', { name, voucher: tenOff, ...more })
  for (const code of codes) await asks(olga, 'POST', `/v1/campaigns/${made.id}/vouchers/${code}`, {})
  return made.id
}

await test(async () => {
  const olga = await owner()
  const club = await campaign(olga, 'Trail club', ['TRAIL-0001', 'TRAIL-0002', 'TRAIL-0003'], { join_once: true, limits: [{ scope: 'per_campaign', discount_amount: 3600000 }] })
  await asks(olga, 'POST', `/v1/campaigns/${club}/vouchers/TRAIL-TEAM`, { redemption: { quantity: 50 } }) // stays out of a file
  const draft = await campaign(olga, 'Spring draft', ['SPRING-0001'], { draft: true, metadata: { draft: { count: '1' } } })
  const posters = await campaign(olga, 'Posters', ['POSTER-0001', 'POSTER-0002'])
  const knives = await campaign(olga, 'Knives', ['KNIVES10'], { voucher: { ...tenOff, redemption: { quantity: null } }, limits: [{ scope: 'per_customer_per_campaign', redemptions: 1 }] })
  await campaign(olga, 'Next year', ['LATER-0001'], { start_date: '2099-01-02' })
  const rule = await asks(olga, 'POST', '/v1/validation-rules', { name: 'New ones', rules: { 1: { name: 'customer.first_order', conditions: { $is: [true] } }, logic: '1' } })
  await campaign(olga, 'Welcome', ['WELCOME-0001'], { validation_rules: [rule.id] })
  const bea = await asks(olga, 'POST', '/v1/customers', { source_id: 'bea', name: 'Bea' })
  await asks(olga, 'POST', '/v1/publications', { customer: { id: bea.id }, voucher: { code: 'TRAIL-0002' } })
  await asks(olga, 'POST', '/v1/vouchers/TRAIL-0002/redemption', { customer: { id: bea.id }, order: { amount: 5000, status: 'PAID' } })

  // Releases take two people.
  await olga.goto(`${address}/console/settings`)
  await olga.getByText('This takes two owners or admins').waitFor()
  await asks(olga, 'POST', '/staff/v1/members', { email: 'jens@shop.example', name: 'Jens', role: 'admin' })
  await olga.reload()
  await olga.getByText('Jens has to accept the invitation first.').waitFor()
  await olga.getByText('budgets have their own box').waitFor()
  const [ravi, ivo, sam] = [await colleague(olga, 'Ravi', 'admin', { locale: 'de-DE' }), await colleague(olga, 'Ivo', 'marketer'), await colleague(olga, 'Sam', 'support')]
  await olga.reload()
  await olga.getByText('Another owner or admin').waitFor()
  await olga.getByRole('checkbox', { name: 'A campaign that starts' }).press('Space')
  await olga.getByRole('checkbox', { name: 'A budget above a sum' }).press('Space')
  await olga.getByRole('textbox', { name: 'Budgets above' }).fill('10000')
  await olga.getByRole('checkbox', { name: 'A gift card above a sum' }).press('Space')
  await olga.getByRole('textbox', { name: 'Cards above' }).fill('250')
  await olga.keyboard.press('Enter')
  await olga.getByRole('status').filter({ hasText: 'Saved' }).waitFor()
  await shot(olga, 'settings')

  // A marketer asks where she misses the file, by keys alone.
  await ivo.goto(`${address}/console/campaigns/${club}?tab=codes`)
  await ivo.getByRole('checkbox', { name: 'Keep the 2 free codes for this file' }).waitFor()
  await ivo.getByRole('textbox', { name: 'What is it for?' }).fill('January issue, printed on Monday')
  await ivo.getByRole('checkbox', { name: 'Also codes that work more than once', checked: false }).waitFor()
  await shot(ivo, 'ask')
  await examine(ivo, 'asking for a file')
  await ivo.keyboard.press('Enter')
  await ivo.getByRole('heading', { name: /You asked Olga and Ravi/ }).waitFor()

  // Every form offers to ask.
  await ivo.goto(`${address}/console/campaigns/new?draft=${draft}&step=9`)
  await ivo.getByRole('button', { name: 'Ask for release…' }).press('Enter')
  await ivo.getByRole('textbox', { name: 'Why is it needed?' }).and(ivo.locator(':focus')).waitFor()
  await ivo.keyboard.type('The flyer is out')
  await shot(ivo, 'wizard')
  await ivo.keyboard.press('Enter')
  await ivo.getByRole('link', { name: 'See your requests' }).press('Enter')
  await ivo.getByRole('heading', { name: 'Yours, waiting for Olga or Ravi' }).waitFor()
  const asking = (page, method, path, data) => page.request.fetch(address + path, { method, data, headers: { 'X-Scrip-Console': '1', 'X-Scrip-Ask': 'The%20shop%20window%20says%20until%20Sunday.' } })
  await asking(ivo, 'PUT', `/v1/campaigns/${club}`, { limits: [{ scope: 'per_campaign', discount_amount: 4000000 }] })
  await asking(olga, 'POST', '/v1/vouchers', { type: 'GIFT_VOUCHER', gift: { amount: 50000 } })

  await olga.goto(`${address}/console/home`)
  await olga.getByRole('link', { name: /^Requests ?, 3 wait for you/ }).press('Enter')
  await olga.getByRole('heading', { name: '3 requests wait for you' }).waitFor()
  await olga.getByText('You asked, so you cannot release it.').waitFor()
  await olga.getByText(/39,995\.00/).waitFor() // what is free afterwards
  await olga.getByText(/30\.00$/).waitFor() // the most that the file can cost
  expect('another decider is named for each request', (await olga.getByText('Ravi can answer, too').count()) === 3)
  await shot(olga, 'requests')
  await examine(olga, 'requests')
  // What came of a decision takes the focus: a key that is pressed just then goes there.
  const told = (what) => olga.locator(':focus').filter({ hasText: what }).waitFor()
  await olga.getByRole('button', { name: 'Give Ivo the file' }).press('Enter')
  await told(/^Released: File of codes/)
  await olga.getByRole('button', { name: /^Release .*4,000\.00 more/ }).press('Enter')
  await told(/^Released: More budget/)
  await olga.getByRole('heading', { name: 'One request waits for you' }).waitFor()
  await olga.getByRole('button', { name: 'Release', exact: true }).press('Enter')
  await olga.getByText('Released: Start of Spring draft').waitFor()
  expect('what was released has not started', (await asks(olga, 'GET', `/v1/campaigns/${draft}`)).active)

  // A change and a start of one person go together. What another change outdates stands on her first page.
  await asks(olga, 'POST', `/v1/campaigns/${draft}/disable`)
  await asking(ivo, 'PUT', `/v1/campaigns/${draft}`, { limits: [{ scope: 'per_campaign', discount_amount: 2000000 }] })
  await ivo.goto(`${address}/console/campaigns/${draft}`)
  await ivo.getByText('Waits for a second person: Budget for Spring draft.').waitFor()
  await ivo.getByRole('button', { name: 'Ask to go on…' }).press('Enter')
  await ivo.getByText('A second person has to release this.').waitFor()
  expect('the question leaves the title no room', (await ivo.getByRole('heading', { level: 1 }).boundingBox()).width > 100)
  await shot(ivo, 'second')
  await ivo.getByRole('button', { name: 'Ask for release' }).press('Enter')
  await ivo.getByRole('link', { name: 'See your requests' }).waitFor()
  await olga.reload()
  const warned = olga.getByRole('listitem').filter({ hasText: 'Asked for with it: Going on with Spring draft.' })
  await warned.waitFor()
  await shot(olga, 'rivals')
  await warned.getByRole('button', { name: 'Release', exact: true }).press('Enter')
  await olga.getByText('Released: Budget for Spring draft').waitFor()
  await olga.getByRole('listitem').filter({ hasText: /^Going on with Spring draft.*20,000\.00/ }).getByRole('button', { name: 'Release', exact: true }).waitFor()
  await shot(olga, 'again')
  await asks(olga, 'PUT', `/v1/campaigns/${draft}`, { description: 'For the flyer' })
  await ivo.goto(`${address}/console/home`)
  await ivo.getByRole('heading', { name: 'Outdated: Going on with Spring draft.' }).waitFor()
  await shot(ivo, 'outdated')

  // A new code that may not start yet is kept.
  await ivo.goto(`${address}/console/codes`)
  await ivo.getByRole('button', { name: 'New code' }).press('Enter')
  await (await opened(ivo)).getByRole('textbox', { name: 'Code' }).fill('EVE 10')
  await ivo.getByText('This code has a blank.').waitFor()
  await shot(ivo, 'blank')
  await ivo.getByRole('dialog').getByRole('textbox', { name: 'Code' }).fill('EVE')
  await ivo.getByLabel('What does it take off?').fill('10 %')
  await ivo.keyboard.press('Enter')
  await ivo.getByText('The code EVE is kept as a draft.').waitFor()
  await shot(ivo, 'kept')


  // One code for everybody is in no file, and she learns why she sees only its end. A guest who has it is asked to sign in.
  await ivo.goto(`${address}/console/campaigns/${knives}?tab=codes`)
  await ivo.getByText('Your role sees only the end of a code').waitFor()
  expect('a file of one shared code is offered', (await ivo.getByRole('button', { name: 'Ask for the file' }).count()) === 0)
  await shot(ivo, 'shared')
  await ivo.getByRole('link', { name: 'Try a code' }).click()
  await ivo.getByRole('textbox', { name: /^Code/ }).fill('KNIVES10')
  await ivo.getByLabel('Order amount').fill('50')
  await ivo.keyboard.press('Enter')
  await ivo.getByText('Please sign in, and enter it again.').waitFor()
  await shot(ivo, 'guest')

  // A dropdown follows typed letters.
  await olga.goto(`${address}/console/redemptions`)
  await olga.getByRole('combobox', { name: 'Result' }).pressSequentially('ref')
  await olga.waitForURL(/result=refused/)
  await olga.goto(`${address}/console/audit`)
  await olga.getByRole('row', { name: /Spring draft.*budget in all.*20,000\.00.*released by Olga.*Ivo/ }).waitFor()
  await shot(olga, 'changes')
  const log = await olga.locator('main tbody').innerText()
  expect(`Changes speak of inner fields: ${log}`, !/^(bytes|rows|free of|issued|at \d|by \d)|\b[A-Za-z]+_\w+|\d(,\d{3}){3}/m.test(log))
  await olga.getByRole('textbox', { name: 'Who' }).fill('Ivo')
  await olga.keyboard.press('Enter')
  await olga.waitForURL(/by=Ivo/)
  await olga.goto(`${address}/console/team`)
  await olga.getByRole('link', { name: /^Requests ?, 1 of yours waits/ }).waitFor()
  await shot(olga, 'team')
  await olga.getByRole('row', { name: /^Ravi/ }).getByRole('button', { name: 'Disable' }).press('Enter')
  await (await opened(olga)).getByText('Nobody else can release your changes then.').waitFor()

  await ravi.goto(`${address}/console/requests`)
  await ravi.getByRole('button', { name: 'Ablehnen…' }).press('Enter')
  await opened(ravi)
  await ravi.keyboard.type('Zu viel')
  await ravi.keyboard.press('Enter')
  await ravi.getByText('Ravi: „Zu viel“').waitFor()
  await shot(ravi, 'answered')

  await ivo.goto(`${address}/console/campaigns/${club}?tab=codes`)
  const [download] = await Promise.all([ivo.waitForEvent('download'), ivo.getByRole('button', { name: 'Load the file' }).press('Enter')])
  const file = readFileSync(await download.path(), 'utf8')
  expect(`the file is ${file}`, file.includes('TRAIL-0001') && file.includes('TRAIL-0003') && !file.includes('TRAIL-0002') && !file.includes('TRAIL-TEAM'))
  expect('the file is not named after its purpose', download.suggestedFilename().includes('January issue'))
  await ivo.getByRole('row', { name: /0003.*In a file.*January issue/ }).waitFor()
  await asks(olga, 'POST', '/v1/vouchers/TRAIL-0001/redemption', { order: { amount: 5000 } })
  await ivo.evaluate(() => dispatchEvent(new Event('focus'))) // she comes back to the tab
  await ivo.getByRole('cell', { name: /^2 ?1 used/ }).waitFor()
  await shot(ivo, 'files')

  // Who makes a file is asked, and can undo it.
  await olga.goto(`${address}/console/codes?campaign=${posters}`)
  await olga.getByRole('button', { name: 'Make a file of all' }).press('Enter')
  await olga.getByRole('radiogroup', { name: 'Keep these 2 for this file?' }).getByRole('radio', { name: /^Yes/ }).press('Space')
  await olga.getByRole('textbox', { name: 'What is it for?' }).fill('Harbour shop')
  await shot(olga, 'keep')
  await examine(olga, 'keeping codes')
  await olga.keyboard.press('Enter')
  await olga.waitForURL(/\/jobs/)

  // Support sees what a customer had, and is offered only what can be used.
  await sam.goto(`${address}/console/customers/${bea.id}`)
  await sam.getByText(/Trail club · Used on/).waitFor()
  await sam.getByText(/The code works from 2 Jan 2099/).waitFor()
  await shot(sam, 'customer')
  await sam.getByRole('button', { name: 'Hand out a code' }).press('Enter')
  const box = await opened(sam)
  const pick = async (name) => {
    await box.getByRole('combobox', { name: 'Campaign' }).fill(name)
    await sam.getByRole('option', { name }).waitFor()
    await sam.waitForFunction(() => document.querySelectorAll('[role=option]').length <= 2)
    await sam.getByRole('option', { name }).click()
  }
  await sam.keyboard.press('ArrowDown')
  await sam.getByRole('option', { name: 'Next year' }).waitFor()
  expect('support is offered codes that a file keeps', (await sam.getByRole('option', { name: 'Posters' }).count()) === 0)
  await pick('Trail club')
  await box.getByText(/Has had the code of this campaign, and used it on \d/).waitFor()
  expect('a code that is used can be handed out', await box.getByRole('button', { name: 'Hand out a code' }).isDisabled())
  await shot(sam, 'hand-out')
  await pick('Welcome')
  await box.getByText('For first orders only').waitFor()
  await examine(sam, 'handing out')

  await olga.goto(`${address}/console/campaigns/${posters}?tab=codes`)
  await olga.getByRole('row', { name: /^Harbour shop/ }).getByRole('button', { name: 'Stop keeping' }).press('Enter')
  await (await opened(olga)).getByRole('button', { name: 'Stop keeping' }).press('Enter')
  await olga.getByRole('row', { name: /^Harbour shop/ }).waitFor({ state: 'detached' })
  expect('the codes are still kept', (await asks(olga, 'GET', `/v1/campaigns/${posters}/kept-codes`)).free_count === 2)
})
