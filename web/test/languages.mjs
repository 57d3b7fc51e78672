// A language that a shop has added by a file (languages/fr.json), on all three pages.
import { address, asks, expect, owner, person, provoked, test } from './browser.mjs'
import { serverNow } from './clock.mjs'

await test(async () => {
  const olga = await owner()
  await olga.getByRole('button', { name: /Olga/ }).click()
  const told = olga.waitForResponse(async (r) => r.url().endsWith('/staff/v1/language') && (await asks(olga, 'GET', '/staff/v1/session')).member.language === 'fr')
  await olga.getByRole('menuitem', { name: 'Français' }).click()
  await told // emails use the selected language
  await olga.getByRole('link', { name: 'Campagnes' }).waitFor()
  await olga.getByText('Heures de UTC').waitFor()
  await olga.getByRole('link', { name: 'Settings' }).waitFor() // what the file lacks is English
  expect('the page says its language', (await olga.locator('html').getAttribute('lang')) === 'fr')

  // A choice that the server has not heard of is not kept quiet.
  await olga.route('**/staff/v1/language', (route) => route.fulfill({ status: 503, json: { code: 503, key: 'unavailable', message: 'Unavailable', outcome: 'not_done' } }))
  await olga.getByRole('button', { name: /Olga/ }).click()
  await olga.getByRole('menuitem', { name: 'English' }).click()
  await olga.getByText('Your email language wasn’t changed.').waitFor()
  for (let tries = 0; tries < 3; tries++) provoked(503)

  const noon = new Date(serverNow()).setUTCHours(12) // an end in the small hours counts for the day before
  const customer = await asks(olga, 'POST', '/v1/customers', { source_id: 'anne', name: 'Anne' })
  await asks(olga, 'POST', '/v1/vouchers/BIENTOT', { type: 'DISCOUNT_VOUCHER', discount: { type: 'PERCENT', percent_off: 10 }, expiration_date: new Date(noon + 48 * 3_600_000).toISOString() })
  await asks(olga, 'POST', '/v1/publications', { voucher: 'BIENTOT', customer: { id: customer.id } })
  const anne = await person({ locale: 'fr-CA' })
  await anne.goto(address + (await asks(olga, 'POST', `/v1/customers/${customer.id}/portal-link`)).path)
  await anne.getByRole('heading', { name: 'Vos bons </script><b>' }).waitFor()
  await anne.getByText(/Jusqu’au .*encore 2 jours/).waitFor()

  await anne.goto(`${address}/till/`)
  await anne.getByRole('button', { name: 'Se connecter' }).waitFor()
  await anne.getByRole('button', { name: 'English' }).click()
  await anne.getByRole('button', { name: 'Français' }).waitFor()

  const refused = await olga.request.post(`${address}/v1/validations`, { headers: { 'X-Scrip-Console': '1', 'Accept-Language': 'fr-CH, en;q=0.5' }, data: { redeemables: [{ object: 'voucher', id: 'AUCUN' }], order: { amount: 100 } } })
  expect('a shopper is refused in French', (await refused.text()).includes('"shopper_message":"Ce code n’est pas valable."'))
  const texts = await asks(olga, 'GET', '/staff/v1/mail-texts')
  expect('a mail is in French, too', texts.data.some((m) => m.id === 'sign_in_code.fr' && m.subject === 'Votre code pour {shop}' && !m.own))
})
