import assert from 'node:assert/strict'
import { after, before, it } from 'node:test'
import { HALF_PRICE, itemRule, startSale } from '../../testing/catalog.mjs'
import { cartWith, literal, merchant, offOf, Shopper, staff, TEN_PERCENT, VARIANTS } from './rig/people.mjs'
import { configure, scrip, settled, world } from './rig/world.mjs'

const create = (path, body) => scrip.api(path, body)
const named = (name, more = '') => `translations: [{ languageCode: en, name: "${name}" ${more} }]`
const findings = async () =>
  (await staff.ask('{ scripConnection { findings { key } } }')).findings.map(({ key }) => key)

// Each product has one variant, with the same ID.
const updateProduct = (sku, fields) =>
  staff.ask(`mutation { updateProduct(input: ${literal({ id: VARIANTS[sku], ...fields })}) { id } }`)
const updateVariant = (sku, fields) =>
  staff.ask(`mutation { updateProductVariants(input: [${literal({ id: VARIANTS[sku], ...fields })}]) { id } }`)

async function salePrices(skus, shopper = new Shopper()) {
  const ids = literal(skus.map((sku) => VARIANTS[sku]))
  const { items } = await shopper.ask(
    `{ scripPrices(productVariantIds: ${ids}) { items { salePrice salePriceWithTax } } }`,
  )

  return items.map(({ salePrice, salePriceWithTax }) => `${salePrice}/${salePriceWithTax}`)
}

export function catalog() {
  before(() => configure({ catalogMetadata: true }))
  after(() => configure({ catalogMetadata: false, automaticPromotions: false }))

  it('a product gains and loses a facet value after the import, and its order keeps the quoted one', async () => {
    const input = `code: "range", isPrivate: true, ${named('Range')}, values: [{ code: "premium", ${named('Premium')} }]`
    const { values } = await staff.ask(`mutation { createFacet(input: { ${input} }) { values { id } } }`)
    const premium = { facetValueIds: [values[0].id] }
    const importBook = (range) =>
      create('products', { source_id: String(VARIANTS.BOOK), name: 'Book', metadata: { range } })
    await merchant.code('NOT-PREMIUM', HALF_PRICE, await itemRule(create, 'excluded', 'range', 'premium'))

    await importBook(['basic'])
    await updateProduct('BOOK', premium)
    const shopper = await cartWith({ BOOK: 2, MUG: 1 })
    assert.deepEqual(offOf(await shopper.type('NOT-PREMIUM')), { 'NOT-PREMIUM': 350 })

    await importBook(['premium'])
    await updateProduct('BOOK', { facetValueIds: [] })
    const order = await shopper.checkOut()
    assert.deepEqual(offOf(order), { 'NOT-PREMIUM': 350 + 995 })
    await settled()

    for (const sku of ['BOOK', 'TEA']) await updateVariant(sku, premium)
    const edited = await staff.edit(order, { addItems: [{ productVariantId: VARIANTS.TEA, quantity: 1 }] })
    assert.deepEqual(offOf(edited), offOf(order))

    const { items } = await merchant.order(order)
    const rangeOf = (name) => items.find(({ product }) => product?.name === name).metadata.range
    assert.deepEqual([rangeOf('Book'), rangeOf('Green tea')], [null, ['premium']])
  })

  it('offers can use collections, but only with the option', async (t) => {
    const filter = { code: 'variant-id-filter', arguments: [{ name: 'variantIds', value: `[${VARIANTS.MUG}]` }] }
    const input = `filters: [${literal(filter)}], ${named('Gifts', 'slug: "gifts", description: ""')}`
    const { id } = await staff.ask(`mutation { createCollection(input: { ${input} }) { id } }`)

    // The worker would apply the filter.
    await world.database.sql('INSERT INTO collection_product_variants_product_variant VALUES ($1, $2)', [
      id,
      VARIANTS.MUG,
    ])
    await merchant.code('GIFT-IDEAS', HALF_PRICE, await itemRule(create, 'included', 'collections', 'gifts'))

    const shopper = await cartWith({ MUG: 1, POT: 1 })
    assert.deepEqual(offOf(await shopper.type('GIFT-IDEAS')), { 'GIFT-IDEAS': 350 })

    await configure({ catalogMetadata: false })
    t.after(() => configure({ catalogMetadata: true }))
    assert.deepEqual(offOf(await (await shopper.add({ POT: 1 })).cart()), {})
  })

  it('an offer can exclude the items that Vendure has reduced', async (t) => {
    const args = [
      { name: 'discount', value: '20' },
      { name: 'productVariantIds', value: `[${VARIANTS.BOOK}]` },
    ]
    const action = literal({ code: 'products_percentage_discount', arguments: args })
    const input = `enabled: true, couponCode: "READ", conditions: [], actions: [${action}], ${named('Read')}`
    const { id } = await staff.ask(`mutation { createPromotion(input: { ${input} }) { ... on Promotion { id } } }`)
    t.after(() => staff.ask(`mutation { deletePromotion(id: ${id}) { result } }`))

    await merchant.code('FULL-PRICE', TEN_PERCENT, await itemRule(create, 'excluded', 'sale', true))
    const shopper = await cartWith({ BOOK: 1, MUG: 1 }, 'READ', 'FULL-PRICE')

    assert.deepEqual(offOf(await (await shopper.toPayment()).cart()), { Read: 199, 'FULL-PRICE': 70 })
  })

  it('a product page gets the price of the cart, and the check warns while sales are off', async (t) => {
    await startSale(create, 'kind', 'kitchen')
    t.after(() => create('campaigns/Sale/disable', {}))

    assert.ok((await findings()).includes('automatic_promotions'))
    assert.deepEqual(await salePrices(['POT']), ['1680/1999'])

    const member = new Shopper()
    await member.register()
    await configure({ automaticPromotions: true })

    assert.ok(!(await findings()).includes('automatic_promotions'))
    assert.deepEqual(await salePrices(['BOOK', 'POT'], await member.signIn()), ['995/995', '1176/1399'])
    assert.equal((await (await member.add({ POT: 1 })).cart()).totalWithTax, 1399)

    await updateProduct('POT', { enabled: false })
    t.after(() => updateProduct('POT', { enabled: true }))
    assert.deepEqual(await salePrices(['POT']), [])
  })

  it('a price query takes up to 200 variants', async () => {
    assert.equal((await salePrices(Array(200).fill('POT'))).length, 200)
    await assert.rejects(salePrices(Array(201).fill('POT')), /at most 200/)
  })

  it('the check warns about a closed schema', async (t) => {
    const project = await scrip.api('project')
    const schemas = `../management/v1/projects/${project.id}/metadata-schemas`
    const schema = await create(schemas, { related_object: 'order_item', allow_defined_only: true, properties: {} })
    t.after(() => scrip.api(`${schemas}/${schema.id}`, undefined, 'DELETE'))

    const keys = await findings()
    assert.ok(keys.includes('order_item_schema'), String(keys))
  })
}
