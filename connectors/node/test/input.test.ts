import assert from 'node:assert/strict'
import { test } from 'node:test'
import { type Options, Scrip } from '../src'
import { noResponse } from '../src/http'

const cart = { id: 'cart', currency: 'USD', lines: [{ id: '1', productId: 'pot', quantity: 1, amount: 3000 }] }

function offlineShop(options: Partial<Options> = {}) {
  const paths: string[] = []
  const errors: string[] = []

  const scrip = new Scrip({
    url: '',
    appId: '',
    token: '',
    log: (level, text) => level === 'error' && errors.push(text),
    transport: async ({ path }) => {
      paths.push(path)

      return noResponse('No response.')
    },
    ...options,
  })

  return { scrip, paths, errors }
}

test('codes are optional', async () => {
  const { scrip, paths, errors } = offlineShop({ automaticPromotions: false })

  assert.equal((await scrip.quote(cart)).source, 'scrip')
  await scrip.release({ id: cart.id })

  assert.deepEqual([paths, errors], [['/v1/sessions/cart'], []])
})

test('carts get automatic promotions by default, but orders that were sold without any do not', async () => {
  const { scrip, paths } = offlineShop()

  await scrip.quote({ ...cart, automaticPromotions: false })
  await scrip.quote({ ...cart, placed: true, orderId: '17' })
  assert.deepEqual(paths, [])

  const quote = await scrip.quote(cart)
  await scrip.release({ id: cart.id, codes: [] })

  const discounts = [{ code: 'tier', promotion: { name: 'Sale' }, amount: 1, lines: { 1: 1 }, shipping: 0 }]
  await scrip.quote({ ...cart, placed: true, orderId: '17' }, { last: { ...quote, discounts } })

  assert.deepEqual(paths, ['/v1/validations', '/v1/sessions/cart', '/v1/orders/17/changes'])
})

const invalidCalls: Record<string, (scrip: Scrip) => Promise<unknown>> = {
  'a quote without a cart': (scrip) => scrip.quote(undefined as never),
  'a code that is no string': (scrip) => scrip.quote({ ...cart, codes: [7 as never] }),
  'codes that are no list': (scrip) => scrip.quote({ ...cart, codes: 'TEN' as never }),
  'a release without a cart': (scrip) => scrip.release(undefined as never),
  'a hold without a card': (scrip) => scrip.holdCard(cart, undefined as never),
  'a release without a payment': (scrip) => scrip.releaseCard(undefined as never),
  'prices with null options': (scrip) => scrip.prices(undefined as never, null as never),
}

for (const [name, call] of Object.entries(invalidCalls)) {
  test(`${name} is logged, not thrown`, async () => {
    const { scrip, paths, errors } = offlineShop()

    await call(scrip)

    assert.deepEqual([paths, errors.length], [[], 1])
  })
}
