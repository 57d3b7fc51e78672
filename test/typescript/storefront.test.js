import assert from 'node:assert/strict'
import { test } from 'node:test'
import { createOffers } from '../../examples/storefront/catalog.mjs'
import { checkOut, returnUnit } from '../../examples/storefront/checkout.mjs'
import { connect } from '../../examples/storefront/scrip.mjs'

const api = connect({
  url: process.env.SCRIP_URL,
  appId: process.env.SCRIP_APP_ID,
  appToken: process.env.SCRIP_APP_TOKEN,
})

test('the storefront records a late payment as quoted', async () => {
  await createOffers(api)

  const items = [
    { product_id: 'sneaker', quantity: 1, price: 10000 },
    { product_id: 'cap', quantity: 1, price: 2000 },
  ]
  const cart = { number: 'late', customer: 'ann', items, codes: ['TEN', 'CARD-25'] }

  const payLate = async () => {
    await api('/v1/sessions/late', { method: 'DELETE' })
    await api('/v1/vouchers/TEN/disable', {})

    return true
  }

  assert.equal(await checkOut(api, cart, 5600, payLate), 'paid')

  const order = await api('/v1/orders/late', { method: 'GET' })
  assert.deepEqual([order.status, order.total_amount], ['PAID', 5600])
  assert.deepEqual([await returnUnit(api, 'late', 'cap'), await returnUnit(api, 'late', 'sneaker')], [1244, 4356])
})
