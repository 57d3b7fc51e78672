// Buys and returns in examples/storefront.
import { address, examine, person, test } from './browser.mjs'

await test(async () => {
  const page = await person()
  const click = (name) => page.getByRole('button', { name, exact: true }).click()
  const shows = (text) => page.getByText(text).waitFor()

  const apply = async (code) => {
    await page.getByLabel('Code').fill(code)
    await click('Apply')
  }

  await page.goto(address)
  await shows('$100.00 $70.00')
  await click('Add Sneaker')
  await shows('Pay $70.00')
  await click('Add Cap')
  await shows('Pay $90.00')

  await apply('<b>typo')
  await shows(/^<B>TYPO: [A-Z]/)
  await shows('$90.00')
  await click('Remove')
  await shows('Pay $90.00')

  await apply('ten')
  await shows('Pay $81.00')
  await apply('CARD-25')
  await shows('Pay $56.00')
  await examine(page, 'the cart')

  await click('Pay with a declined card')
  await shows('The payment failed')
  await click('Pay $56.00')
  await shows('Your order is web-1001')

  // The cap cost 18.00, of which the card paid 25/81.
  await click('Return Cap')
  await shows('We have refunded $12.44')
  await click('Return Sneaker')
  await shows('Paid $56.00, refunded $56.00')
})
