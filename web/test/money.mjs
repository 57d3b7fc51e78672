// A card has the same money on each page as on the server, and pays as much, in whatever browser.
import { address, asks, expect, owner, person, test } from './browser.mjs'
import { otherDigits } from './unit/other-digits.mjs'

// 5,000 on a card, and 1,234 of it at the till: in the smallest unit, and on the pages.
const cards = [
  ['HUF', 500_000, 376_600, '5,000.00', '3,766.00'],
  ['ISK', 5_000, 3_766, '5,000', '3,766'],
  ['JPY', 5_000, 3_766, '5,000', '3,766'],
  ['KWD', 5_000_000, 3_766_000, '5,000.000', '3,766.000'],
  ['UGX', 5_000, 3_766, '5,000', '3,766'],
]

await test(async () => {
  const olga = await owner()
  await olga.context().addInitScript(otherDigits)
  await olga.goto(`${address}/till`)
  await olga.getByRole('button', { name: 'Continue without a scanner' }).click()
  for (const [currency, full, left, shown, rest] of cards) {
    const { id } = await asks(olga, 'POST', '/management/v1/projects', { name: `Shop ${currency}`, currency })
    await asks(olga, 'POST', '/v1/customers', { source_id: 'ann' }, id)
    await asks(olga, 'POST', `/v1/vouchers/CARD-${currency}`, { type: 'GIFT_VOUCHER', gift: { amount: full }, holder_id: 'ann' }, id)
    /** Reads the page when it is there. */
    const says = async (sum, there, page = olga) => {
      await there.first().waitFor()
      const text = await page.locator('main').first().innerText()
      expect(`${currency} ${sum} is right, and ${page.url()} says: ${text}`, (text.match(/\d[\d.,]*/g) ?? []).includes(sum))
    }

    await olga.goto(`${address}/till`)
    await olga.getByText('Olga', { exact: true }).press('Enter')
    await olga.getByRole('button', { name: `Switch to Shop ${currency}` }).press('Enter')
    await olga.locator('header').getByText(`Shop ${currency}`).waitFor()
    await olga.getByRole('textbox', { name: 'Code' }).fill(`CARD-${currency}`)
    await olga.keyboard.press('Enter')
    await says(shown, olga.getByLabel('Sale total'))
    await olga.getByLabel('Sale total').fill('1234')
    await olga.getByRole('heading', { name: 'Valid' }).waitFor()
    await olga.getByRole('button', { name: /^Redeem/ }).click()
    await olga.getByRole('heading', { name: 'Redeemed' }).waitFor()
    const { gift } = await asks(olga, 'GET', `/v1/vouchers/CARD-${currency}`, undefined, id)
    expect(`${currency} ${gift.balance} is left, and ${left} is right`, gift.balance === left)

    await olga.goto(`${address}/console/p/${id}/codes/CARD-${currency}`)
    await olga.getByRole('tab', { name: 'Transactions' }).click()
    await says(rest, olga.getByRole('columnheader', { name: 'Balance' }))
    await olga.goto(`${address}/console/p/${id}/gift-cards?tab=report`)
    await says(rest, olga.getByRole('rowheader', { name: 'Closing balance' }))
    const paid = full - left
    const campaign = await asks(olga, 'POST', '/v1/campaigns', { name: 'Sale', voucher: { type: 'DISCOUNT_VOUCHER', discount: { type: 'AMOUNT', amount_off: paid } }, limits: [{ scope: 'per_campaign', discount_amount: full }] }, id)
    await asks(olga, 'POST', '/v1/campaigns/Sale/vouchers/OFF', {}, id)
    const sale = await asks(olga, 'POST', '/v1/redemptions', { redeemables: [{ object: 'voucher', id: 'OFF' }], customer: { source_id: 'ann' }, order: { source_id: 'o-1', amount: full } }, id)
    const off = shown.replace('5,000', '1,234')
    for (const [page, sum] of [[`orders/${sale.order.id}`, rest], ['orders', rest], [`redemptions/${sale.redemptions[0].id}`, off], ['redemptions', off],
      [`customers/${sale.redemptions[0].customer_id}`, off], [`campaigns/${campaign.id}`, off], [`live/${campaign.id}`, off]]) {
      await olga.goto(`${address}/console/p/${id}/${page}`)
      await says(sum, olga.locator('main').getByText(sum))
    }
    const { path } = await asks(olga, 'POST', '/v1/customers/ann/portal-link', {}, id)
    const ann = await person()
    await ann.context().addInitScript(otherDigits)
    await ann.goto(address + path)
    await says(rest, ann.getByText('Gift card issued'), ann)
  }
})
