import assert from 'node:assert/strict'
import { test, type TestContext } from 'node:test'
import { type Cart, type Line, type Quote, type ShopSettings, totals, withQuotedCatalog } from '../src'
import { withCatalog } from '../src/catalog'
import type { Server } from './server'
import { openShop, paidOrder } from './shop'

const mug = { id: '1', productId: 'mug', skuId: 'small', quantity: 1, amount: 750 }
const cart: Cart = { id: 'cart', currency: 'USD', lines: [mug], codes: ['HALF'] }
const closed = { allow_defined_only: true, properties: { note: { type: 'string', optional: true } } }

const described = (plain: Cart, metadata: Line['metadata'], last?: Quote) =>
  withCatalog(plain, { enabled: true, last }, async () => () => metadata)

async function putSchema(server: Server, schema: object): Promise<() => Promise<unknown>> {
  const path = `/management/v1/projects/${(await server.api('/v1/project')).id}/metadata-schemas`
  const { id } = await server.api(path, { related_object: 'order_item', ...schema })

  return () => server.api(`${path}/${id}`, undefined, 'DELETE')
}

/** HALF takes 50% off everything but the collection premium. */
async function shopWithCode(t: TestContext) {
  const shop = await openShop(t)
  const filter = { 'metadata.collection': { conditions: { $is: ['premium'] } } }

  const { id } = await shop.server.api('/v1/product-collections', { name: 'Premium', type: 'AUTO_UPDATE', filter })
  const excluded = [{ object: 'products_collection', id }]
  const rule = await shop.server.api('/v1/validation-rules', { name: 'Not premium', applicable_to: { excluded } })

  await shop.server.api('/v1/vouchers/HALF', {
    discount: { type: 'PERCENT', percent_off: 50, effect: 'APPLY_TO_ITEMS' },
    redemption: { quantity: null },
    validation_rules: [rule.id],
  })

  return shop
}

test('null overrides the imported product, and the order keeps the quoted values', async (t) => {
  const { server, scrip, settle } = await shopWithCode(t)
  await server.api('/v1/products', { source_id: 'mug', name: 'Mug', metadata: { collection: 'premium' } })

  const quote = await scrip.quote(await described(cart, { collection: null }))
  assert.equal(totals(quote.discounts).amount, 375)
  await settle(withQuotedCatalog(paidOrder('17', cart, quote), quote))

  const edits = {
    'an added item': [mug, { id: '2', productId: 'pot', quantity: 1, amount: 2000 }],
    'another size': [{ ...mug, skuId: 'large' }],
  }

  for (const [name, lines] of Object.entries(edits)) {
    const edit = await described({ ...cart, lines, placed: true, orderId: '17' }, { collection: 'premium' }, quote)

    assert.deepEqual(totals((await scrip.quote(edit)).discounts).lines, { 1: 375 }, name)
  }
})

test('an order that was quoted without the catalog is edited without it', async (t) => {
  const { scrip } = await shopWithCode(t)
  const edit = { ...cart, placed: true }

  assert.deepEqual(await described(edit, { collection: 'premium' }, await scrip.quote(cart)), edit)
})

test('a closed schema fails no quote, sale or edit', async (t) => {
  const { server, scrip, settle } = await shopWithCode(t)
  await putSchema(server, closed)

  const basket = await described(cart, { collection: 'basic' })
  const quote = await scrip.quote({ ...basket, automaticPromotions: true })
  const edited = { ...basket, lines: basket.lines.map((line) => ({ ...line, quantity: 2, amount: 1500 })) }

  assert.equal((await settle(paidOrder('17', basket, quote))).total_amount, 375)
  assert.equal((await settle(paidOrder('18', basket, { discounts: [] }))).total_amount, 750)

  const requote = await scrip.quote({ ...edited, placed: true, orderId: '17' })
  assert.equal((await settle(paidOrder('17', edited, requote))).total_amount, 750)
})

test('the size of the metadata fails no report', async (t) => {
  const { scrip, settle } = await shopWithCode(t)

  const sizes = [
    { count: 1, bytes: 5000 },
    { count: 500, bytes: 3000 },
  ]

  for (const { count, bytes } of sizes) {
    const lines = Array.from({ length: count }, (_, at) => ({ ...mug, id: String(at) }))
    const quote = await scrip.quote({ ...cart, lines })
    const basket = await described({ ...cart, lines }, { tags: ['x'.repeat(bytes)] })

    assert.equal((await settle(paidOrder(`order-${count}`, basket, quote))).total_amount, count * 375)
  }
})

test('the check compares the options with the project', async (t) => {
  const { server, scrip } = await openShop(t)
  const keys = async (shop?: ShopSettings) => (await scrip.check(shop)).findings.map(({ key }) => key)

  const promotion = { tiers: [{ name: 'Ten', action: { discount: { type: 'PERCENT', percent_off: 10 } } }] }
  const promote = (name: string, fields = {}) =>
    server.api('/v1/campaigns', { name, campaign_type: 'PROMOTION', automatic: true, promotion, ...fields })

  await promote('Manual', { automatic: false })
  await promote('Future', { start_date: '2099-01-01T00:00:00Z' })
  await promote('Ended', { expiration_date: '2020-01-01T00:00:00Z' })
  await promote('Disabled', { active: false })

  const catalogFields = { tags: 'string[]' } as const
  const strict = { automaticPromotions: false, catalogFields }
  assert.deepEqual(await keys(strict), [])

  await promote('Running')
  assert.deepEqual(await keys(strict), ['automatic_promotions'])
  assert.deepEqual(await keys(), [])

  const tags = { type: 'string', array: true, optional: true }
  const schemas: [string, object, string[]][] = [
    ['closed', closed, ['order_item_schema']],
    ['open', { properties: closed.properties }, []],
    ['complete', { ...closed, properties: { tags } }, []],
    ['another type', { properties: { tags: { ...tags, array: false } } }, ['order_item_schema']],
    ['a required property', { properties: { note: { type: 'string' } } }, ['order_item_schema']],
  ]

  for (const [name, schema, expected] of schemas) {
    const remove = await putSchema(server, schema)
    assert.deepEqual(await keys({ catalogFields }), expected, name)
    await remove()
  }
})
