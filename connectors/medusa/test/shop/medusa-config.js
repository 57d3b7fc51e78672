const { defineConfig } = require('@medusajs/framework/utils')

const stripe = { apiKey: 'stand-in', webhookSecret: 'stand-in', capture: true, asyncPaymentMethodTypes: ['sepa_debit'] }
const providers = [{ resolve: './src/modules/till', id: 'test' }, { resolve: '@medusajs/medusa/payment-stripe', id: 'stripe', options: stripe }]

module.exports = defineConfig({
  projectConfig: {
    databaseUrl: process.env.DATABASE_URL,
    databaseDriverOptions: { connection: { ssl: false } },
    http: { storeCors: '', adminCors: '', authCors: '', jwtSecret: 'of the tests', cookieSecret: 'of the tests' },
    cookieOptions: { secure: false, sameSite: 'lax' },
  },
  modules: [{ resolve: '@medusajs/medusa/payment', options: { providers, webhook_delay: 1 } }],
  // A machine that runs tests may be busy for longer than a shop should wait.
  plugins: [{ resolve: '@scrip/medusa', options: { timeoutMs: 2000, pauseMs: 500, retryMs: 50, automaticPromotions: false } }],
})
