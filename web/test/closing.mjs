// An accountant closes a day: the file by card has the sum of the page, and a card says in words what happened to it.
import { readFile } from 'node:fs/promises'
import { address, asks, examine, expect, owner, person, test } from './browser.mjs'

await test(async () => {
  const olga = await owner()
  const card = await asks(olga, 'POST', '/v1/vouchers/CLOSING-CARD-7KQM', { type: 'GIFT_VOUCHER', gift: { amount: 10000 } })
  const pay = (credits) => ({ redeemables: [{ object: 'voucher', id: card.code, gift: { credits } }], order: { source_id: `order-${credits}`, amount: credits } })
  const { redemptions } = await asks(olga, 'POST', '/v1/redemptions', pay(6490))
  await asks(olga, 'POST', `/v1/redemptions/${redemptions[0].id}/rollback`, { amount: 2490, reason: 'One pair of socks came back' })
  for (const _ of [1, 2]) await asks(olga, 'POST', '/v1/redemptions', pay(9000)).then(() => expect('a card has paid more than it holds', false), () => {})
  await asks(olga, 'POST', `/v1/vouchers/${card.code}/balance`, { amount: 500, reason: 'The parcel was late' })

  await olga.goto(`${address}/console/codes/${card.id}`)
  await olga.getByRole('row', { name: /The parcel was late.*by olga@shop\.example.*\+US\$5\.00.*65\.00/ }).waitFor()
  await olga.getByRole('listitem').filter({ hasText: /Money put on the card.*by olga@shop\.example.*\+US\$5\.00/ }).waitFor()
  await olga.getByRole('listitem').filter({ hasText: /Redeemed.*−US\$64\.90/ }).waitFor()
  await olga.getByText('Refused 2 times').waitFor()
  expect('a card speaks in names of events', !/voucher\.|redemption\./.test(await olga.getByRole('main').innerText()))
  await examine(olga, 'the life of a card')

  const { token } = await asks(olga, 'POST', '/staff/v1/members', { email: 'fritz@shop.example', name: 'Fritz', role: 'finance' })
  const fritz = await person()
  await fritz.goto(`${address}/console/welcome#${token}`)
  await fritz.getByLabel('New password').fill('correct horse battery')
  await fritz.getByRole('button', { name: 'Set the password and sign in' }).click()
  await fritz.getByRole('link', { name: 'Gift cards' }).click()
  await fritz.getByRole('row', { name: /^…7KQM.*65\.00/ }).waitFor()
  await examine(fritz, 'cards with money')
  const saved = fritz.waitForEvent('download')
  await fritz.getByRole('button', { name: 'File by card' }).press('Enter')
  const rows = (await readFile(await (await saved).path(), 'utf8')).trim().split(/\r?\n/).slice(1)
  expect('an accountant gets whole codes', rows.every((row) => /^'?…/.test(row)))
  const sum = rows.reduce((cents, row) => cents + Number(row.split(',').at(-1).replace('.', '')), 0)
  const shown = await fritz.locator('.figs.owed dd').innerText()
  expect(`the page says ${shown}, and the file of ${rows.length} cards ${sum}`, rows.length > 1 && Number(shown.replace(/\D/g, '')) === sum)
})
