// The shop of the tests. It is copied into a folder in which the packed plugin is installed.
//   first   makes tables and products, and claims to be a version of Vendure that the plugin does not know
//   server  runs the migrations and serves, as a shop of @vendure/create does
//   worker  works off jobs
const role = process.argv[2]
if (role === 'first') require('@vendure/core/dist/version').VENDURE_VERSION = '3.99.0'

const core = require('@vendure/core')
const { MolliePlugin } = require('@vendure/payments-plugin/package/mollie')
const { StripePlugin } = require('@vendure/payments-plugin/package/stripe')
const { ScripBeyondLimitEvent, ScripPlugin } = require('@scrip/vendure-plugin')

process.on('disconnect', () => process.exit(1))

// It echoes the shopper's metadata, as Vendure's own dummy does.
const provider = new core.PaymentMethodHandler({
  code: 'provider',
  description: [{ languageCode: 'en', value: 'A payment provider' }],
  args: {},
  createPayment: (_ctx, _order, amount, _args, metadata) => ({ amount, state: metadata.state ?? 'Settled', transactionId: 'provider', metadata }),
  settlePayment: () => ({ success: true }),
  createRefund: () => ({ state: 'Settled' }),
})

const config = {
  logger: new core.DefaultLogger({ level: core.LogLevel.Warn }),
  apiOptions: { hostname: '127.0.0.1', port: Number(process.env.PORT) },
  authOptions: { tokenMethod: 'bearer', requireVerification: false, superadminCredentials: { identifier: 'admin', password: 'for-tests-only' } },
  dbConnectionOptions: {
    type: 'postgres', host: '127.0.0.1', port: Number(process.env.PGPORT), username: 'shop', database: 'postgres', synchronize: role === 'first', logging: false,
  },
  paymentOptions: { paymentMethodHandlers: [provider] },
  plugins: [
    core.DefaultJobQueuePlugin.init({ pollInterval: 500 }),
    // A busy machine must not pass for a slow Scrip, and the tests are not to wait half a minute after each fault.
    ScripPlugin.init({ timeoutMs: 2000, pauseMs: 1000, retryMs: 20, leaseMs: 3000, automaticPromotions: false }),
    StripePlugin.init({}),
    // The shop has no Mollie payment method, so the plugin never creates an API client.
    MolliePlugin.init({ vendureHost: 'http://127.0.0.1' }),
  ],
}

const initial = {
  defaultLanguage: 'en',
  defaultZone: 'Europe',
  countries: [{ code: 'DE', name: 'Germany', zone: 'Europe' }, { code: 'CH', name: 'Switzerland', zone: 'Europe' }],
  taxRates: [{ name: 'Standard', percentage: 19 }, { name: 'Reduced', percentage: 7 }, { name: 'Zero', percentage: 0 }, { name: 'High', percentage: 25 }],
  shippingMethods: [{ name: 'Parcel', price: 490, taxRate: 19 }],
  paymentMethods: [
    { name: 'Provider', handler: { code: 'provider', arguments: [] } },
    { name: 'Gift card', handler: { code: 'scrip-gift-card', arguments: [] } },
    { name: 'Stripe', handler: { code: 'stripe', arguments: ['apiKey', 'webhookSecret'].map((name) => ({ name, value: 'stand-in' })) } },
  ],
  collections: [],
}

const outcome = (result) => result.state ?? result.errorCode

/** What the plugin of a payment provider does at a webhook. */
async function webhook(app, { orderId, cancel, fail }) {
  const orders = app.get(core.OrderService)
  const outer = await app.get(core.RequestContextService).create({ apiType: 'admin' })
  return app.get(core.TransactionalConnection).withTransaction(outer, async (ctx) => {
    if (cancel) return outcome(await orders.cancelOrder(ctx, { orderId, cancelShipping: true }))
    if ((await orders.findOne(ctx, orderId)).state === 'AddingItems') await orders.transitionToState(ctx, orderId, 'ArrangingPayment')
    const order = await orders.addPaymentToOrder(ctx, orderId, { method: 'provider', metadata: {} })
    if (fail) throw new Error('The shop cannot close the order.')
    return outcome(order)
  })
}

/** Changes the plugin's options, which saves a restart. */
async function configure(options) {
  Object.assign(ScripPlugin.options, options)
  return 'configured'
}

async function main() {
  if (role === 'worker') return (await core.bootstrapWorker(config)).startJobQueue()
  if (role === 'first') return require('@vendure/core/cli').populate(() => core.bootstrap(config), initial, 'products.csv')
  await core.runMigrations(config)
  const app = await core.bootstrap(config)
  app.get(core.EventBus).ofType(ScripBeyondLimitEvent).subscribe(({ sale }) => console.log('event', sale.orderId, sale.code, sale.amount, sale.key))
  const handle = (call) => (call.options ? configure(call.options) : webhook(app, call))
  process.on('message', (call) => handle(call).catch((error) => error.message).then((said) => process.send(said)))
}

main().then(() => process.send('ready'), (error) => {
  console.error(error)
  process.exit(1)
})
