// Gift cards that are sold, and what happens by itself, as the owner of a shop sets them up.
import { address, asks, examine, expect, opened, owner, test } from './browser.mjs'
import { serverNow } from './clock.mjs'

await test(async () => {
  const olga = await owner()
  const presents = await asks(olga, 'POST', '/v1/campaigns', { name: 'Presents', voucher: { type: 'GIFT_VOUCHER', gift: { amount: 0 } } })
  const treats = await asks(olga, 'POST', '/v1/campaigns', { name: 'Treats', type: 'AUTO_UPDATE', voucher: { type: 'DISCOUNT_VOUCHER', discount: { type: 'PERCENT', percent_off: 10 } } })
  const project = await asks(olga, 'GET', '/v1/project')
  await asks(olga, 'POST', `/management/v1/projects/${project.id}/metadata-schemas`, { related_object: 'customer', properties: { offers: { type: 'boolean', optional: true } } })
  const pick = async (label, option) => {
    await olga.getByRole('combobox', { name: label }).click()
    await olga.getByRole('option', { name: option }).click()
  }

  await olga.goto(`${address}/console/products`)
  await olga.getByRole('button', { name: 'New product' }).click()
  await opened(olga)
  // An id that is taken changes no product, also if the list does not show that one yet.
  await asks(olga, 'POST', '/v1/products', { source_id: 'wool/1', name: 'Wool gloves' })
  await olga.getByLabel('Product ID').fill('wool/1 ')
  await olga.getByRole('button', { name: 'Save' }).click()
  await olga.getByText('“Wool gloves” already uses this ID.').waitFor()
  expect('a new product has overwritten another', (await asks(olga, 'GET', '/v1/products/wool%2F1')).name === 'Wool gloves')
  await olga.getByLabel('Product ID').fill('present')
  await pick('Gift card product', 'Yes, from Presents')
  await olga.getByLabel('Minimum value').fill('10')
  await olga.getByLabel('Maximum value').fill('250')
  await examine(olga, 'a product that is a gift card')
  await olga.getByRole('button', { name: 'Save' }).click()
  await olga.getByRole('link', { name: 'present' }).waitFor()
  const { gift_card: card } = await asks(olga, 'GET', '/v1/products/present')
  expect('the product is another card', card.campaign === presents.id && card.min_amount === 1000 && card.max_amount === 25000)

  const wish = { email: 'ann@customer.example', to: 'Ann', from: 'Bob', message: 'Merry <b>Christmas</b>', deliver_at: new Date(serverNow() + 86_400_000).toISOString() }
  await asks(olga, 'POST', '/v1/orders', { source_id: 'order-24', status: 'PAID', customer: { source_id: 'bob' }, items: [{ source_id: 'present', quantity: 1, price: 5000, metadata: { gift_card: wish } }] })
  await olga.goto(`${address}/console/orders/order-24`)
  await olga.getByText('Scheduled').waitFor()
  await examine(olga, 'an order with a gift card')
  await olga.getByRole('button', { name: 'Send now' }).click()
  await olga.getByRole('dialog').getByRole('button', { name: 'Send now' }).click()
  await olga.getByText('Delivered').waitFor()
  await olga.goto(new URL(await olga.getByRole('link', { name: 'Print' }).getAttribute('href'), address).href)
  await olga.getByText('Merry <b>Christmas</b>').waitFor()

  await olga.goto(`${address}/console/automations`)
  await pick('Marketing consent', 'offers')
  await olga.getByRole('switch', { name: 'Post-purchase code' }).check()
  await pick('Source campaign', 'Treats')
  await olga.getByLabel('Days after payment').fill('3')
  await examine(olga, 'automations')
  await olga.getByRole('button', { name: 'Save' }).click()
  await olga.getByText('Saved.').waitFor()
  const all = await asks(olga, 'GET', '/v1/automations')
  expect('something else is on', all.after_order.campaign === treats.id && all.after_order.days === 3 && all.birthday === null && all.consent === 'offers')
})
