import assert from 'node:assert/strict'
import { after, before, it } from 'node:test'
import { HALF_PRICE, itemRule, startSale } from '../../testing/catalog.mjs'
import { call, type Json, medusa, postgres, scrip, success } from './servers.mts'
import { account, agreed, card, Cart, cents, code, edit, itemsOf, known, post, staff, tenPercent } from './shop.mts'

const create = (path: string, body: object) => scrip.api('POST', path, body)
const productOf = (sku: string) => postgres.sql(`select product_id from product_variant where sku = '${sku}'`)
const update = (sku: string, fields: object) => staff('POST', `products/${productOf(sku)}`, fields)
const discountOf = (cart: Cart) => cents(cart.now.discount_total)
const findings = async (): Promise<string[]> =>
  (await staff('GET', 'scrip')).connection.findings.map(({ key }: Json) => key)

async function salePrices(skus: string[], headers = {}, region = known.regions.gross): Promise<number[]> {
  const url = `${medusa.url}/store/scrip/prices?region_id=${region}&variant_ids=${skus.map((sku) => known.variants[sku] ?? sku)}`
  const { prices } = success(await call('GET', url, { 'x-publishable-api-key': known.key, ...headers }))

  return prices.map((price: Json) => price.sale_price)
}

export function catalog(): void {
  before(() => post('/test/options', { catalogMetadata: true }))
  after(() => post('/test/options', { catalogMetadata: false, automaticPromotions: false }))

  it('a product joins and leaves a collection after the import, and its order keeps the quoted one', async () => {
    const name = await code(HALF_PRICE, await itemRule(create, 'excluded', 'collection', 'premium'))
    const { collection } = await staff('POST', 'collections', { title: 'Premium', handle: 'premium' })
    const importMug = (handle: string) =>
      create('products', { source_id: productOf('MUG'), name: 'Mug', metadata: { collection: handle } })

    await importMug('basic')
    await update('MUG', { collection_id: collection.id })
    const cart = await (await Cart.of({ POT: 2 })).add('MUG', { metadata: { collection: 'basic' } })
    assert.equal(discountOf(await cart.type(name)), 1999, "the shopper's metadata is ignored")

    await importMug('premium')
    await update('MUG', { collection_id: null })
    assert.equal(discountOf(await cart.set('POT', 0)), 375)

    const id = await (await cart.type(await card(100))).buy()
    await agreed(id)

    for (const sku of ['MUG', 'TEA']) await update(sku, { collection_id: collection.id })
    await edit(id, (path) => staff('POST', `${path}/items`, { items: itemsOf({ TEA: 1 }) }), { carryOver: true })

    const { items, total_discount_amount: discount } = await agreed(id)
    const collectionOf = (handle: string) =>
      items.find((item: Json) => item.metadata?.handle === handle).metadata.collection
    assert.deepEqual([discount, collectionOf('mug'), collectionOf('tea')], [375 + 100, null, 'premium'])
  })

  it('offers can use categories and tags, but only with the option', async (t) => {
    const { product_category: category } = await staff('POST', 'product-categories', { name: 'Kitchen' })
    const { product_tag: tag } = await staff('POST', 'product-tags', { value: 'new' })
    await update('MUG', { categories: [{ id: category.id }], tags: [{ id: tag.id }] })

    const byCategory = await code(HALF_PRICE, await itemRule(create, 'included', 'categories', 'kitchen'))
    const byTag = await code(HALF_PRICE, await itemRule(create, 'included', 'tags', 'new'))
    const cart = await Cart.of({ MUG: 2, POT: 1 }, { shipping: false })
    assert.equal(discountOf(await cart.type(byCategory, byTag)), 750 + 375)

    await post('/test/options', { catalogMetadata: false })
    t.after(() => post('/test/options', { catalogMetadata: true }))
    assert.equal(discountOf(await cart.set('POT', 2)), 0)
  })

  it('an offer can exclude the items of a sale price list', async (t) => {
    const prices = [{ variant_id: known.variants.BOOK, currency_code: 'eur', amount: 5 }]
    const fields = { title: 'Books', description: 'Books', type: 'sale', status: 'active', prices }
    const { price_list: list } = await staff('POST', 'price-lists', fields)
    t.after(() => staff('DELETE', `price-lists/${list.id}`))

    const name = await code(tenPercent, await itemRule(create, 'excluded', 'sale', true))
    const cart = await Cart.of({ BOOK: 1, MUG: 1 }, { shipping: false })

    assert.equal((await cart.type(name)).total, 500 + 750 - 75)
  })

  it('a product page gets the price of the cart, and the check warns while sales are off', async (t) => {
    await startSale(create, 'handle', 'pot')
    t.after(() => create('campaigns/Sale/disable', {}))

    assert.ok((await findings()).includes('automatic_promotions'))
    assert.deepEqual(await salePrices(['POT']), [19.99])

    await post('/test/options', { automaticPromotions: true })
    assert.ok(!(await findings()).includes('automatic_promotions'))
    assert.deepEqual(await salePrices(['POT', 'UNKNOWN', 'BOOK'], await account()), [13.99, 9.95])
    assert.equal((await Cart.of({ POT: 1 }, { shipping: false })).total, 1399)

    t.after(() => update('POT', { discountable: true, status: 'published' }))
    await update('POT', { discountable: false })
    assert.deepEqual(await salePrices(['POT']), [19.99])

    await update('POT', { status: 'draft' })
    assert.deepEqual(await salePrices(['POT']), [])
  })

  it('a price request is validated', async () => {
    assert.equal((await salePrices(Array(200).fill('POT'))).length, 200)

    await assert.rejects(salePrices(Array(201).fill('POT')), { status: 400, message: /variant_ids/ })
    await assert.rejects(salePrices(['POT'], {}, 'nowhere'), { status: 400, message: /region_id/ })
  })

  it('the check warns about a closed schema', async (t) => {
    const project = await scrip.api('GET', 'project')
    const schemas = `../management/v1/projects/${project.id}/metadata-schemas`
    const schema = await create(schemas, { related_object: 'order_item', allow_defined_only: true, properties: {} })
    t.after(() => scrip.api('DELETE', `${schemas}/${schema.id}`))

    const keys = await findings()
    assert.ok(keys.includes('order_item_schema'), String(keys))
  })
}
