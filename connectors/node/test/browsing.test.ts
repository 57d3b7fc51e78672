import assert from 'node:assert/strict'
import { after, before, test } from 'node:test'
import { type Cart, type Quote, Scrip } from '../src'
import { httpTransport, noResponse } from '../src/http'
import type { ApiResponse } from '../src/wire'
import { patientMs, Server } from './server'

interface Validation {
  session?: object
  options: { unavailable_gifts?: string[] }
}

let server: Server

const cartOf = (id: string, productId = 'pot'): Cart => ({
  id,
  currency: 'USD',
  lines: [{ id: '1', productId, quantity: 1, amount: 2000 }],
  codes: [],
  automaticPromotions: true,
})

const names = ({ discounts }: Quote) => discounts.map(({ promotion }) => promotion?.name)
const soldOut = async () => false

/** Records the validations. `intercept` can edit one, or respond in place of the server. */
function client(intercept?: (body: Validation) => ApiResponse | undefined) {
  const send = httpTransport(server.shop)
  const sent: Validation[] = []

  const scrip = new Scrip({
    ...server.shop,
    timeoutMs: patientMs,
    now: () => 0,
    log: () => undefined,
    transport: async (request, timeoutMs) => {
      if (request.path !== '/v1/validations') return send(request, timeoutMs)

      sent.push(request.body as Validation)

      return intercept?.(request.body as Validation) ?? send(request, timeoutMs)
    },
  })

  return { scrip, sent }
}

async function promote(name: string, discount: object, fields?: object): Promise<void> {
  const promotion = { tiers: [{ name, action: { discount } }] }

  await server.api('/v1/campaigns', { name, campaign_type: 'PROMOTION', automatic: true, promotion, ...fields })
}

before(async () => {
  server = await Server.open()

  const sale = { type: 'PERCENT', percent_off: 20, effect: 'APPLY_TO_ITEMS' }
  const display = { display_name: 'Pot week', display_names: { de: 'Topfwoche' } }
  await promote('Dead stock', { ...sale, applicable_to: [{ source_id: 'pot' }, { source_id: 'pan' }] }, display)

  for (const [name, price] of Object.entries({ mug: 700, cup: 600 })) {
    const buy = { quantity: 1, of: [{ source_id: 'pot' }] }

    await server.api('/v1/products', { source_id: name, name, price })
    await promote(name, { type: 'UNIT', unit_off: 1, unit_type: name, effect: 'ADD_NEW_ITEMS', buy })
  }
})

after(() => server.close())

test('a promotion has its translated display name, and keeps it in an edit', async () => {
  const { scrip } = client()
  const cart = cartOf('names', 'pan')

  const last = await scrip.quote(cart, { language: 'de' })
  assert.deepEqual([names(await scrip.quote(cart)), names(last)], [['Pot week'], ['Topfwoche']])

  const order = { source_id: 'names', items: [{ product_id: 'pan', quantity: 1, amount: 2000 }] }
  await server.api('/v1/redemptions', { options: { automatic_promotions: true }, order })

  const edit = await scrip.quote({ ...cart, placed: true, orderId: 'names' }, { last, language: 'en' })
  assert.deepEqual([edit.source, names(edit)], ['scrip', ['Topfwoche']])
})

test('unavailable gifts yield to the next best offer until they are restocked', async () => {
  const { scrip, sent } = client()
  const cart = cartOf('gifts')

  const last = await scrip.quote(cart, { giftAvailable: soldOut })
  assert.deepEqual([names(last), last.gifts, sent.length], [['Pot week'], [], 3])

  await scrip.quote(cart, { last, giftAvailable: soldOut })
  assert.equal(sent.length, 4, 'the quote remembers them')

  const restocked = { last, giftAvailable: async () => true }
  assert.deepEqual(names(await scrip.quote(cart, restocked)), ['mug'])
  assert.deepEqual(names(await scrip.quote({ ...cart, paying: true }, restocked)), ['Pot week'])
  assert.deepEqual(names(await scrip.quote({ ...cart, unavailableGifts: ['mug'] })), ['cup'])
})

test('a failed stock check keeps the gift', async () => {
  const quote = await client().scrip.quote(cartOf('failed'), { giftAvailable: () => Promise.reject(new Error('down')) })

  assert.deepEqual([quote.source, names(quote)], ['scrip', ['mug']])
})

test('promotions apply on servers that ignore or reject unavailable gifts', async () => {
  const rejection = { status: 400, body: { key: 'not_supported', field: 'options.unavailable_gifts' } }
  const rejecting = client(({ options }) => options.unavailable_gifts && rejection)
  const ignoring = client(({ options }) => void delete options.unavailable_gifts)

  for (const { scrip } of [rejecting, ignoring]) {
    const quote = await scrip.quote(cartOf('older'), { giftAvailable: soldOut })

    assert.deepEqual([quote.source, names(quote)], ['scrip', ['mug']])
  }
})

test('a cart has a session only to reserve or release', async () => {
  const { scrip, sent } = client()
  let last: Quote | undefined

  for (const changes of [{}, { paying: true }, {}, {}, { codes: ['TYPO'] }, {}]) {
    last = await scrip.quote({ ...cartOf('sessions'), ...changes }, { last })
  }

  const hasSession = sent.map(({ session }) => session !== undefined)
  assert.deepEqual(hasSession, [false, true, true, false, true, false])
})

test('a cart releases what an unanswered payment may have reserved', async () => {
  const away = client(() => noResponse('No response.')).scrip
  const cart = cartOf('lost')
  const last = await away.quote(cart, { last: await away.quote({ ...cart, paying: true }) })

  const { scrip, sent } = client()
  await scrip.quote(cart, { last })

  assert.ok(sent[0]?.session)
})

test('slow browsing pauses only browsing', async () => {
  const { scrip, sent } = client(({ session }) => (session ? undefined : noResponse('No response.')))
  const scope = {}

  for (const callOptions of [{ scope }, {}, {}, {}]) await scrip.quote(cartOf('slow'), callOptions)
  assert.equal(sent.length, 3)

  const checkout = await scrip.quote({ ...cartOf('slow'), paying: true }, { scope })
  assert.equal(checkout.source, 'scrip')
})

test('an edit keeps the gift of a deleted promotion', async () => {
  const { scrip } = client()
  const last = await scrip.quote(cartOf('deleted'))

  const order = { source_id: 'deleted', items: [{ product_id: 'pot', quantity: 1, amount: 2000 }] }
  await server.api('/v1/redemptions', { options: { automatic_promotions: true }, order })
  await server.api('/v1/campaigns/mug', undefined, 'DELETE')

  const edit = await scrip.quote({ ...cartOf('deleted'), placed: true, orderId: 'deleted' })
  assert.deepEqual([edit.source, names(edit), edit.gifts], ['scrip', ['mug'], last.gifts])
})
