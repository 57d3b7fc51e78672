// Four roles visit every page and complete a task using only the keyboard.
import { readFile } from 'node:fs/promises'
import { address, asks, expect, opened, owner, person, provoked, settler, test } from './browser.mjs'
import { inside } from './keyboard/inside.mjs'
import { heard, tabTo, walk } from './keyboard/walk.mjs'

/** Tabs to a control, and then presses a key or types a text. */
function hands(page) {
  const to = (role, name, within = page) => tabTo(page, within.getByRole(role, { name, exact: true }).first())
  return {
    to,
    press: (role, name, within) => to(role, name, within).then(() => page.keyboard.press(role === 'radio' ? 'Space' : 'Enter')),
    write: (name, text, within = page) => tabTo(page, within.getByLabel(name).and(page.locator('input:not([type=radio])')).first()).then(() => page.keyboard.type(text)),
    /** Goes with the arrows to an answer of a question. */
    async choose(question, answer) {
      const group = page.getByRole('radiogroup', { name: question })
      const chosen = group.getByRole('radio', { checked: true })
      await tabTo(page, (await chosen.count()) ? chosen : group.getByRole('radio').first())
      await page.keyboard.press('Space')
      for (let n = 0; n < 4 && !(await group.getByRole('radio', { name: answer, exact: true }).isChecked()); n++) await page.keyboard.press('ArrowDown')
      return group
    },
    async pick(name) {
      await page.getByRole('option', { name }).waitFor()
      await page.keyboard.press('ArrowDown')
      await page.keyboard.press('Enter')
    },
    focused: (role, name) => page.getByRole(role, { name }).and(page.locator(':focus')).waitFor(),
  }
}

async function invites(olga) {
  const { press, write, focused } = hands(olga)
  await press('link', 'Settings')
  await focused('heading', /^Settings$/)
  await press('link', 'Team')
  await focused('heading', 'Team')
  await press('button', 'Invite')
  const box = await opened(olga)
  await write('Email address', 'finance@shop.example', box)
  await olga.keyboard.press('Enter')
  await heard(olga, 'A team member with the email address finance@shop.example already exists')
  provoked(409)
  await olga.keyboard.press('Control+A')
  await olga.keyboard.type('nia@shop.example')
  await tabTo(olga, box.getByRole('combobox', { name: 'Role' }))
  await olga.keyboard.type('Fin')
  await heard(olga, 'gift card liability')
  await press('button', 'Invite', box)
  await olga.getByRole('dialog', { name: /nia@shop.example/ }).and(olga.locator(':focus-within')).waitFor()
  await heard(olga, 'Done.')
  await olga.keyboard.press('Escape')
  await focused('button', 'Invite')
  const { data } = await asks(olga, 'GET', '/staff/v1/members')
  expect(`the team is ${JSON.stringify(data)}`, data.some((m) => m.email === 'nia@shop.example' && m.role === 'finance'))
}

async function plans(mia) {
  const { press, write, choose, pick, focused } = hands(mia)
  const step = async (n) => {
    await press('button', 'Next')
    await mia.getByRole('form', { name: `Step ${n} of 6` }).and(mia.locator(':focus-within')).waitFor()
    await heard(mia, `Step ${n} of 6`)
  }
  await press('link', 'Campaigns')
  await press('link', 'New campaign')
  await focused('radio', 'Amount off order')
  await mia.keyboard.press('Enter')
  await focused('textbox', 'Campaign name')
  await heard(mia, 'Enter a campaign name.')
  await mia.keyboard.type('Winter shoes')
  await step(2)
  await mia.keyboard.type('20 %')
  await choose('Applies to', 'Specific products')
  await press('button', 'New collection')
  const box = await opened(mia)
  await mia.keyboard.type('For snow')
  await mia.keyboard.press('Tab')
  await mia.keyboard.type('Snow boot')
  await pick('Snow boot')
  await press('button', 'Save', box)
  await focused('button', 'New collection')
  await choose('Maximum discount', 'No maximum')
  await step(3)
  const begins = await choose('Campaign start', 'Schedule a start')
  await write('Start date', '10102031', begins)
  await write('Start time', '930', begins)
  await write('End date', '11112031', await choose('Campaign end', 'Schedule an end'))
  await mia.keyboard.press('Tab')
  await mia.getByText(/from 10 Oct 2031 09:30 to 11 Nov 2031/).first().waitFor()

  // A reload keeps the entered values and adds none.
  await mia.reload()
  await mia.getByText(/from 10 Oct 2031 09:30 to 11 Nov 2031/).first().waitFor()
  await step(4)
  expect('questions have answered themselves', (await mia.getByRole('radio', { checked: true }).count()) === 0)
  await press('button', 'Next')
  await focused('radio', 'Once')
  await heard(mia, 'Select an option: Usage limit per code')
  await choose('Usage limit per code', 'Once')
  await choose('Usage limit per customer', 'No customer limit')
  await write('Stop when discounts reach', '5,000', await choose('Campaign budget', 'Stop when discounts reach'))
  await step(5)
  await mia.keyboard.type('3')
  await write('Prefix', 'SCHUH-')
  await step(6)
  await press('button', /^Schedule for/)
  await mia.getByText('Scheduled', { exact: true }).first().waitFor()
  await focused('heading', 'Winter shoes')
  await heard(mia, 'Winter shoes is scheduled.')
  const c = await asks(mia, 'GET', '/v1/campaigns/Winter shoes')
  const zone = (await asks(mia, 'GET', '/v1/project')).time_zone || 'UTC'
  const made = [...[c.start_date, c.expiration_date].map((at) => new Date(at).toLocaleString('en-GB', { timeZone: zone })), c.limits[0].discount_amount, c.voucher.code_config.pattern, c.voucher.discount.applicable_to[0].object].join('; ')
  expect(`the campaign is ${made}`, made === '10/10/2031, 09:30:00; 12/11/2031, 00:00:00; 500000; SCHUH-##########; products_collection')
}

async function rollsBack(sam) {
  const { press, focused } = hands(sam)
  const [{ id }] = (await asks(sam, 'GET', '/v1/redemptions?limit=1&campaign=bell-week&status=SUCCEEDED')).redemptions
  await sam.keyboard.press('/')
  await opened(sam)
  await sam.keyboard.type(id)
  await heard(sam, 'result')
  await sam.getByRole('option', { name: /^Redemption/, selected: true }).first().waitFor()
  await sam.keyboard.press('Enter')
  await sam.locator('main h1:focus').waitFor()
  await press('button', 'Roll back')
  await focused('textbox', 'Reason')
  await sam.keyboard.type('sent twice\n')
  await heard(sam, 'Done.')
  await sam.locator('main :focus').waitFor()
  expect('the redemption stands', (await asks(sam, 'GET', `/v1/redemptions/${id}`)).status === 'ROLLED_BACK')
}

async function closesAPeriod(fritz) {
  const { press, write, focused } = hands(fritz)
  await press('link', 'Gift cards')
  await focused('heading', /^Gift cards$/)
  await write('From', '01012025')
  await write(/^To$/, '12122031')
  await fritz.keyboard.press('Enter')
  await fritz.waitForURL(/from=2025-01-01&until=2031-12-12/)
  const saved = fritz.waitForEvent('download')
  await press('button', 'Export by card')
  const rows = (await readFile(await (await saved).path(), 'utf8')).trim().split(/\r?\n/)
  expect(`the file by card has ${rows.length} rows`, rows.length > 1)
  await focused('button', 'Export by card')
}

await test(async () => {
  const olga = await owner()
  await asks(olga, 'POST', '/v1/products', { source_id: 'snow-boot', name: 'Snow boot', price: 12900 })
  // Whether a campaign of the demo needs somebody depends on the hour. This one always does.
  await asks(olga, 'POST', '/v1/campaigns', { name: 'spent', limits: [{ scope: 'per_campaign', redemptions: 1 }], voucher: { type: 'DISCOUNT_VOUCHER', discount: { type: 'AMOUNT', amount_off: 100 } } })
  await asks(olga, 'POST', '/v1/campaigns/spent/vouchers/SPENT-ONCE', {})
  await asks(olga, 'POST', '/v1/vouchers/SPENT-ONCE/redemption', { order: { amount: 5000 } })
  const people = [[olga, 'owner', invites]]
  for (const [role, work] of Object.entries({ marketer: plans, support: rollsBack, finance: closesAPeriod })) {
    const page = await person()
    const { token } = await asks(olga, 'POST', '/staff/v1/members', { email: `${role}@shop.example`, name: role, role })
    await asks(page, 'POST', '/staff/v1/links', { token, password: 'another good password' })
    people.push([page, role, work])
  }
  await Promise.all(people.map(async ([page, role, work]) => {
    const settled = settler(page)
    const begin = () => page.goto(`${address}/console/account`).then(settled)
    await page.addInitScript(inside)
    await begin()
    const stuck = (e) => expect(`${role} is stuck at ${page.url()}: ${e.stack}`, false) // the others go on
    await work(page).catch(stuck)
    await begin()
    await walk(page, role, settled).then((pages) => expect(`${role} has seen only ${pages} pages`, pages > (role === 'owner' ? 22 : 12)), stuck)
  }))
})
