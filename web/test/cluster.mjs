// A shop on three servers sends its emails through a real SMTP server, and then loses a server.
import assert from 'node:assert/strict'
import { address, asks, eventually, go, owner, person, test } from './browser.mjs'
import { button, inspect, join, send } from './team.mjs'

/** The mail server's API, and the process ID of the server n3. */
const [mailbox, thirdServer] = process.argv.slice(4)

const fromMailbox = async (path) => (await fetch(`${mailbox}/api/v1/${path}`)).json()

/** Waits for an email, and returns its text. */
async function received(recipient, subject) {
  const { ID, From } = await eventually(`an email to ${recipient}`, async () =>
    (await fromMailbox('messages')).messages.find(
      (one) => one.To[0].Address === recipient && subject.test(one.Subject),
    ),
  )
  assert.equal(From.Address, 'codes@shop.example')

  return (await fromMailbox(`message/${ID}`)).Text
}

const linkIn = (text) => /http:\S+/.exec(text)[0]

async function setPassword(email, password) {
  const page = await person()

  await page.goto(linkIn(email))
  await page.getByLabel('New password').fill(password)
  await button(page, 'Set password and sign in').click()
  await page.getByRole('navigation', { name: 'Pages' }).first().waitFor()

  return page
}

async function invitation(admin) {
  await asks(admin, 'POST', '/staff/v1/members', { email: 'mia@shop.example', name: 'Mía', role: 'marketer' })

  const email = await received('mia@shop.example', /^Your access/)
  assert.match(email, /^Hello Mía,/)

  await (await setPassword(email, 'a first good password')).context().close()
}

/** Returns the page of the member, who is signed in again. */
async function passwordReset() {
  const page = await person()

  await page.goto(`${address}/console/`)
  await button(page, 'Forgot password?').click()
  await page.getByLabel('Email address').fill('mia@shop.example')
  await button(page, 'Send reset link').click()

  return setPassword(await received('mia@shop.example', /^Reset your password/), 'another good password')
}

async function approval(admin, marketer) {
  await join(admin, 'admin')
  await asks(admin, 'PUT', '/v1/project', { releases: { campaigns: true } })

  const voucher = { type: 'DISCOUNT_VOUCHER', discount: { type: 'PERCENT', percent_off: 10 } }
  const { id } = await asks(marketer, 'POST', '/v1/campaigns', { name: 'Spring', draft: true, voucher })
  await send(marketer, `POST /v1/campaigns/${id}/enable`, {}, { 'X-Scrip-Ask': encodeURIComponent('On Monday') })

  await admin.goto(linkIn(await received('olga@shop.example', /approval/i)))
  await admin.getByText('On Monday').waitFor()

  const { data: requests } = await asks(admin, 'GET', '/v1/requests')
  await asks(admin, 'POST', `/v1/requests/${requests[0].id}/decline`, { reason: 'Not this week' })

  await marketer.goto(linkIn(await received('mia@shop.example', /request was reviewed/)))
  await marketer.getByText('Not this week').waitFor()
}

async function portalSignIn(admin) {
  await asks(admin, 'POST', '/v1/customers', { source_id: 'ann', name: 'Ann', email: 'ann@customer.example' })

  const phone = await person({ viewport: { width: 360, height: 760 } })
  await phone.goto(`${address}/my/`)
  await phone.getByRole('textbox').fill('ann@customer.example')
  await phone.keyboard.press('Enter')

  const email = await received('ann@customer.example', /^Your code/)
  await phone.locator('[autocomplete=one-time-code]').fill(/^\d+/m.exec(email)[0])
  await phone.keyboard.press('Enter')
  await phone.getByRole('link', { name: 'Ann' }).waitFor()
}

async function lostServer(admin) {
  const rows = (text) => admin.getByRole('row').filter({ hasText: text })

  await go(admin, 'Servers')
  await admin.getByText('All systems operational').waitFor()
  await rows('Yes, other servers will take over').nth(2).waitFor()
  await inspect(admin, 'three-servers')

  process.kill(Number(thirdServer), 'SIGKILL')

  await rows(/^n3.*Unreachable/).waitFor()
  await admin.getByText('Servers need attention').waitFor()
  await rows(/^n[12].*Accepting requests.*No/)
    .nth(1)
    .waitFor()
  await inspect(admin, 'lost-server')
}

await test(async () => {
  const admin = await owner()

  await invitation(admin)
  await approval(admin, await passwordReset())
  await portalSignIn(admin)
  await lostServer(admin)
})
