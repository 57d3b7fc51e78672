// Three regions, four products, shipping, a promotion of the shop's own, an order from just before the plugin, and somebody of the staff.
const flows = require('@medusajs/medusa/core-flows')
const { ContainerRegistrationKeys, Modules, ProductStatus } = require('@medusajs/framework/utils')

exports.default = async function seed({ container }) {
  const run = async (workflow, input) => (await workflow(container).run({ input })).result
  const [channel] = await run(flows.createSalesChannelsWorkflow, { salesChannelsData: [{ name: 'Web' }] })
  const [store] = await container.resolve(Modules.STORE).listStores()
  await run(flows.updateStoresWorkflow, {
    selector: { id: store.id },
    update: {
      supported_currencies: [{ currency_code: 'eur', is_default: true, is_tax_inclusive: true }, { currency_code: 'usd' }],
      default_sales_channel_id: channel.id,
    },
  })
  const region = (name, currency_code, countries, is_tax_inclusive) => ({ name, currency_code, countries, is_tax_inclusive, payment_providers: ['pp_till_test'] })
  const [, net] = await run(flows.createRegionsWorkflow, {
    regions: [region('gross', 'eur', ['de', 'at'], true), region('net', 'eur', ['se', 'lu'], false), region('dollars', 'usd', ['us'], false)],
  })
  const prices = (amount) => [{ amount, currency_code: 'eur' }, { amount, currency_code: 'usd' }, { amount, currency_code: 'eur', rules: { region_id: net.id } }]
  const profile = await shipping(container, run, channel, net)

  const product = (title, amount) => ({
    title, status: ProductStatus.PUBLISHED, shipping_profile_id: profile.id, sales_channels: [{ id: channel.id }],
    options: [{ title: 'Size', values: ['One'] }],
    variants: [{ title: 'One', sku: title.toUpperCase(), options: { Size: 'One' }, manage_inventory: false, prices: prices(amount) }],
  })
  const [book] = await run(flows.createProductsWorkflow, { products: [product('Book', 9.95), product('Pot', 19.99), product('Tea', 4.53), product('Mug', 7.5)] })
  const taxes = await run(flows.createTaxRegionsWorkflow, Object.entries({ de: 19, at: 20, se: 25, lu: 17, us: 8.875 }).map(([country_code, rate]) => (
    { country_code, provider_id: 'tp_system', default_tax_rate: { name: 'VAT', code: 'vat', rate } })))
  await run(flows.createTaxRatesWorkflow, [
    { tax_region_id: taxes[0].id, name: 'Books', code: 'books', rate: 7, rules: [{ reference: 'product', reference_id: book.id }] },
  ])
  await container.resolve(Modules.PROMOTION).createPromotions({
    code: 'OWN', type: 'standard', status: 'active', is_tax_inclusive: true,
    application_method: { type: 'fixed', target_type: 'items', allocation: 'across', value: 2, currency_code: 'eur' },
  })

  const customer = await container.resolve(Modules.CUSTOMER).createCustomers({ email: 'old@shop.example', first_name: 'Old', last_name: 'Customer' })
  const old = await container.resolve(Modules.ORDER).createOrders({
    email: customer.email, customer_id: customer.id, currency_code: 'eur', status: 'completed',
    items: [{ title: 'Book', product_id: book.id, variant_sku: 'BOOK', quantity: 2, unit_price: 9.95, is_tax_inclusive: true }],
  })
  const db = container.resolve(ContainerRegistrationKeys.PG_CONNECTION)
  const installed = await db('mikro_orm_migrations').where({ name: 'Migration20261226000000' }).first('executed_at')
  const justBefore = new Date(installed.executed_at - 30_000)
  await db('order').where({ id: old.id }).update({ created_at: justBefore, updated_at: justBefore })

  const [key] = await run(flows.createApiKeysWorkflow, { api_keys: [{ title: 'Web', type: 'publishable', created_by: '' }] })
  await run(flows.linkSalesChannelsToApiKeyWorkflow, { id: key.id, add: [channel.id] })
  const staff = { email: 'staff@shop.example', password: 'of the tests' }
  const { authIdentity } = await container.resolve(Modules.AUTH).register('emailpass', { body: staff })
  await run(flows.createUserAccountWorkflow, { authIdentityId: authIdentity.id, userData: { email: staff.email } })
}

async function shipping(container, run, channel, net) {
  const link = container.resolve(ContainerRegistrationKeys.LINK)
  const fulfillment = container.resolve(Modules.FULFILLMENT)
  const [place] = await run(flows.createStockLocationsWorkflow, {
    locations: [{ name: 'Warehouse', address: { city: 'Berlin', country_code: 'DE', address_1: '' } }],
  })
  await run(flows.linkSalesChannelsToStockLocationWorkflow, { id: place.id, add: [channel.id] })
  const profiles = await fulfillment.listShippingProfiles({ type: 'default' })
  const profile = profiles[0] ?? (await fulfillment.createShippingProfiles({ name: 'Default', type: 'default' }))
  const geo_zones = ['de', 'at', 'se', 'lu', 'us'].map((country_code) => ({ country_code, type: 'country' }))
  const set = await fulfillment.createFulfillmentSets({ name: 'Warehouse', type: 'shipping', service_zones: [{ name: 'World', geo_zones }] })
  for (const to of [{ fulfillment_provider_id: 'manual_manual' }, { fulfillment_set_id: set.id }]) {
    await link.create({ [Modules.STOCK_LOCATION]: { stock_location_id: place.id }, [Modules.FULFILLMENT]: to })
  }
  await run(flows.createShippingOptionsWorkflow, [{
    name: 'Standard', price_type: 'flat', provider_id: 'manual_manual', service_zone_id: set.service_zones[0].id,
    shipping_profile_id: profile.id, type: { label: 'Standard', description: 'Standard', code: 'standard' },
    prices: [{ currency_code: 'eur', amount: 4.9 }, { currency_code: 'usd', amount: 4.9 }, { region_id: net.id, amount: 4.9 }],
    rules: [{ attribute: 'enabled_in_store', value: 'true', operator: 'eq' }, { attribute: 'is_return', value: 'false', operator: 'eq' }],
  }])
  return profile
}
