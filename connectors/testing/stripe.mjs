// A stand-in for the part of Stripe's PaymentIntents API that the shops' own Stripe plugins use.
import { createHmac } from 'node:crypto'
import { once } from 'node:events'
import { createServer } from 'node:http'
import { text } from 'node:stream/consumers'

/** @typedef {{ id: string, amount: number, status: string, [field: string]: unknown }} Intent */

export class StripeStandIn {
  /** @type {Intent[]} */
  intents = []
  /** While set, every request fails. */
  unavailable = false
  /** @type {Map<unknown, Intent>} */
  #byIdempotencyKey = new Map()

  /** Returns the environment that points a shop at the stand-in. */
  async start() {
    const server = createServer(async (request, response) => {
      const [status, body] = this.#handle(request, new URLSearchParams(await text(request)))
      response.writeHead(status, { 'Content-Type': 'application/json', 'Stripe-Should-Retry': 'false' }).end(JSON.stringify(body))
    }).listen(0, '127.0.0.1').unref()
    await once(server, 'listening')
    const { port } = /** @type {import('node:net').AddressInfo} */ (server.address())
    return { STRIPE_PORT: String(port), NODE_OPTIONS: `--require "${import.meta.dirname}/stripe-loopback.cjs"` }
  }

  /** @param {string} clientSecret */
  intent(clientSecret) {
    const intent = this.intents.find((one) => one.client_secret === clientSecret)
    if (!intent) throw new Error(`No payment intent has the secret ${clientSecret}.`)
    return intent
  }

  /**
   * Pays, as the customer does in the browser.
   * @param {Intent} intent
   */
  confirm(intent) {
    return Object.assign(intent, { status: 'succeeded', amount_received: intent.amount })
  }

  /**
   * Delivers the signed webhook of a successful payment.
   * @param {Intent} intent
   * @param {string} url
   */
  async notify(intent, url) {
    const body = JSON.stringify({ id: `evt_${intent.id}`, object: 'event', type: 'payment_intent.succeeded', data: { object: intent } })
    const time = Math.floor(Date.now() / 1000)
    const signature = createHmac('sha256', 'stand-in').update(`${time}.${body}`).digest('hex')
    const response = await fetch(url, { method: 'POST', body, headers: { 'Content-Type': 'application/json', 'Stripe-Signature': `t=${time},v1=${signature}` } })
    if (!response.ok) throw new Error(`The webhook failed: ${await response.text()}`)
  }

  /**
   * @param {import('node:http').IncomingMessage} request
   * @param {URLSearchParams} form
   * @returns {[number, object]}
   */
  #handle({ url = '', headers }, form) {
    if (this.unavailable) return [503, { error: { type: 'api_error', message: 'Unavailable.' } }]
    if (url === '/v1/payment_intents') return this.#create(form, headers['idempotency-key'])
    const [, id, action] = /^\/v1\/payment_intents\/(\w+)(?:\/(cancel|capture))?/.exec(url) ?? []
    const intent = this.intents.find((one) => one.id === id)
    if (!intent) return [404, { error: { type: 'invalid_request_error', message: `Unknown path ${url}.` } }]
    if (action && intent.status === 'succeeded') {
      return [400, { error: { type: 'invalid_request_error', code: 'payment_intent_unexpected_state', message: 'Already succeeded.', payment_intent: intent } }]
    }
    if (action === 'cancel') intent.status = 'canceled'
    return [200, action === 'capture' ? this.confirm(intent) : intent]
  }

  /**
   * @param {URLSearchParams} form
   * @param {unknown} key
   * @returns {[number, object]}
   */
  #create(form, key) {
    const amount = Number(form.get('amount'))
    const earlier = this.#byIdempotencyKey.get(key)
    if (earlier) return earlier.amount === amount ? [200, earlier] : [400, { error: { type: 'idempotency_error', message: 'The key was used with another amount.' } }]
    const id = `pi_${this.intents.length + 1}`
    const metadata = Object.fromEntries([...form].filter(([name]) => name.startsWith('metadata[')).map(([name, value]) => [name.slice('metadata['.length, -1), value]))
    const intent = { id, object: 'payment_intent', client_secret: `${id}_secret`, status: 'requires_payment_method', amount, currency: form.get('currency'), metadata }
    this.intents.push(intent)
    if (key) this.#byIdempotencyKey.set(key, intent)
    return [200, intent]
  }
}
