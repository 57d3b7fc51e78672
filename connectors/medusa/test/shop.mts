// What shoppers and staff do, by Medusa's own API, and whether Scrip agrees with it.

import assert from 'node:assert/strict'
import { call, type Json, medusa, postgres, scrip, success, until } from './servers.mts'

const login = { email: 'staff@shop.example', password: 'of the tests' }
export const known = { token: '', key: '', shipping: '', location: '', regions: {} as Record<string, string>, variants: {} as Record<string, string> }

export async function staff(method: string, path: string, body?: unknown): Promise<Json> {
  return success(await call(method, `${medusa.url}/admin/${path}`, { authorization: `Bearer ${known.token}` }, body))
}

export async function post(path: string, body: unknown, headers = {}): Promise<Json> {
  return success(await call('POST', medusa.url + path, headers, body))
}

export async function openShop(): Promise<void> {
  known.token = (await post('/auth/user/emailpass', login)).token
  known.key = postgres.sql("select token from api_key where title = 'Web'")
  known.shipping = postgres.sql('select id from shipping_option')
  known.location = postgres.sql('select id from stock_location')
  known.regions = JSON.parse(postgres.sql('select json_object_agg(name, id) from region'))
  known.variants = JSON.parse(postgres.sql('select json_object_agg(sku, id) from product_variant'))
}

/** As a payment provider rounds. */
export const cents = (units: number) => Math.round(Number((units * 100).toFixed(6))) + 0

let names = 0
export const unique = (name: string) => `${name}-${1000 + ++names}`

export async function code(discount: object, more: object = {}): Promise<string> {
  return (await scrip.api('POST', `vouchers/${unique('CODE')}`, { type: 'DISCOUNT_VOUCHER', discount, ...more })).code
}

export const tenPercent = { type: 'PERCENT', percent_off: 10 }
export const freeShipping = { type: 'UNIT', unit_off: 1, unit_type: 'prod_5h1pp1ng', effect: 'ADD_MISSING_ITEMS' }
export const once = { redemption: { quantity: 1 } }

export async function ruled(rule: object): Promise<object> {
  return { validation_rules: [(await scrip.api('POST', 'validation-rules', { name: unique('rule'), rules: { 1: rule } })).id] }
}

export async function card(amount: number, more: object = {}): Promise<string> {
  return (await scrip.api('POST', `vouchers/${unique('CARD')}`, { type: 'GIFT_VOUCHER', gift: { amount }, ...more })).code
}

export const uses = async (name: string) => (await scrip.api('GET', `vouchers/${name}`)).redemption.redeemed_quantity
export const balance = async (name: string) => (await scrip.api('GET', `vouchers/${name}`)).gift.balance

export const address = (country_code: string) => ({ first_name: 'A', last_name: 'Shopper', address_1: 'Street 1', city: 'Town', postal_code: '12345', country_code })

/** Prices: BOOK 9.95 (7 % tax in Germany), POT 19.99, TEA 4.53, MUG 7.50, shipping 4.90. */
export type Goods = Record<string, number>

export const itemsOf = (goods: Goods) => Object.entries(goods).map(([sku, quantity]) => ({ variant_id: known.variants[sku], quantity }))

interface Shopper {
  region?: 'gross' | 'net' | 'dollars'
  country?: string
  email?: string | null
  headers?: Record<string, string>
  shipping?: boolean
}

export class Cart {
  /** As the shop answered last. */
  now: Json
  headers: Record<string, string> = {}

  static async of(goods: Goods, { region = 'gross', country = 'de', email = `${unique('shopper')}@shop.example`, headers = {}, shipping = true }: Shopper = {}): Promise<Cart> {
    const cart = new Cart()
    cart.headers = headers
    const body = { region_id: known.regions[region], email: email ?? undefined, items: itemsOf(goods), shipping_address: address(country) }
    cart.now = (await cart.store('POST', 'carts', body)).cart
    return shipping ? cart.ship() : cart
  }

  get total(): number {
    return cents(this.now.total)
  }

  get codes(): string[] {
    return this.now.promotions.map((promotion: Json) => promotion.code).sort()
  }

  get notices(): Json[] {
    return this.now.metadata?.scrip_notices ?? []
  }

  line(sku: string): Json {
    return this.now.items.find((item: Json) => item.variant_sku === sku)
  }

  read = () => this.change('GET', '')
  update = (body: object) => this.change('POST', '', body)
  type = (...codes: string[]) => this.change('POST', '/promotions', { promo_codes: codes })
  remove = (name: string) => this.change('DELETE', '/promotions', { promo_codes: [name] })
  add = (sku: string, more: object = {}) => this.change('POST', '/line-items', { ...itemsOf({ [sku]: 1 })[0], ...more })
  set = (sku: string, quantity: number) => this.change('POST', `/line-items/${this.line(sku).id}`, { quantity })
  ship = () => this.change('POST', '/shipping-methods', { option_id: known.shipping })

  /** Opens the payment page, and returns its session. */
  async pay(outcome = 'captured', provider = 'pp_till_test'): Promise<Json> {
    const { payment_collection: { id } } = await this.store('POST', 'payment-collections', { cart_id: this.now.id })
    const answer = await this.store('POST', `payment-collections/${id}/payment-sessions?fields=*payment_sessions`, { provider_id: provider, data: { outcome } })
    return answer.payment_collection.payment_sessions[0]
  }

  complete(): Promise<Json> {
    return this.store('POST', `carts/${this.now.id}/complete`)
  }

  /** Returns the order's id. */
  async buy(): Promise<string> {
    if (this.total > 0) await this.pay()
    const { order, error } = await this.complete()
    assert.ok(order, error?.message)
    assert.equal(cents(order.total), this.total, 'the order costs what the cart did')
    return order.id
  }

  async change(method: string, path: string, body?: object): Promise<this> {
    this.now = (await this.store(method, `carts/${this.now.id}${path}`, body)).cart
    return this
  }

  private async store(method: string, path: string, body?: object): Promise<Json> {
    return success(await call(method, `${medusa.url}/store/${path}`, { 'x-publishable-api-key': known.key, ...this.headers }, body))
  }
}

/** The headers of a customer who has signed in. */
export async function account(): Promise<Record<string, string>> {
  const credentials = { email: `${unique('member')}@shop.example`, password: 'of the tests' }
  const { token } = await post('/auth/customer/emailpass/register', credentials)
  await post('/store/customers', { email: credentials.email }, { authorization: `Bearer ${token}`, 'x-publishable-api-key': known.key })
  return { authorization: `Bearer ${(await post('/auth/customer/emailpass', credentials)).token}` }
}

export async function order(id: string): Promise<Json> {
  return (await staff('GET', `orders/${id}?fields=+currency_code,*credit_lines`)).order
}

export const lineOf = (read: Json, sku: string): Json => read.items.find((item: Json) => item.variant_sku === sku)

/** What the order still shows as outstanding. Below zero the customer gets it. */
export const outstanding = async (id: string) => cents((await order(id)).summary.pending_difference)

/** In Medusa 2.21 a line that an edit has added requires no shipping, and needs a fulfillment of its own. */
export async function ship(id: string): Promise<void> {
  for (const lines of Map.groupBy<boolean, Json>((await order(id)).items, (item) => item.requires_shipping).values()) {
    const items = lines.map((item) => ({ id: item.id, quantity: item.quantity }))
    await staff('POST', `orders/${id}/fulfillments`, { items, location_id: known.location })
    const fulfillment = (await staff('GET', `orders/${id}?fields=*fulfillments`)).order.fulfillments.find((one: Json) => !one.shipped_at)
    await staff('POST', `orders/${id}/fulfillments/${fulfillment.id}/shipments`, { items })
  }
}

export async function returnGoods(id: string, goods: Goods): Promise<void> {
  const read = await order(id)
  const items = Object.entries(goods).map(([sku, quantity]) => ({ id: lineOf(read, sku).id, quantity }))
  const { return: back } = await staff('POST', 'returns', { order_id: id, location_id: known.location })
  await staff('POST', `returns/${back.id}/request-items`, { items })
  await staff('POST', `returns/${back.id}/request`, {})
  await receive(back.id, items)
}

export async function receive(returnId: string, items: object[]): Promise<void> {
  await staff('POST', `returns/${returnId}/receive`, {})
  await staff('POST', `returns/${returnId}/receive-items`, { items })
  await staff('POST', `returns/${returnId}/receive/confirm`, {})
}

export async function refund(id: string, amount: number): Promise<void> {
  const [payment] = (await order(id)).payment_collections[0].payments
  await staff('POST', `payments/${payment.id}/refund`, { amount: amount / 100 })
}

/** Edits a placed order: `work` gets the path of the edit. */
export async function edit(id: string, work: (path: string) => Promise<unknown>, { carryOver = false } = {}): Promise<void> {
  const { order_change: change } = await staff('POST', 'order-edits', { order_id: id })
  if (carryOver) await staff('POST', `order-changes/${change.id}`, { carry_over_promotions: true })
  await work(`order-edits/${id}`)
  await staff('POST', `order-edits/${id}/request`, {})
  await staff('POST', `order-edits/${id}/confirm`, {})
}

/** Waits until nothing of the order is left to send. With `hurry` it presses "Send now" meanwhile. */
export async function sent(id: string, hurry = false): Promise<Json> {
  let view: Json
  const done = async () => {
    if (hurry) await staff('POST', 'scrip/send')
    view = await staff('GET', `scrip/orders/${id}`)
    return view.state === 'settled' || view.state === 'attention'
  }
  await until(`order ${id}`, done).catch((error: Error) => assert.fail(`${error.message}: ${JSON.stringify(view)}`))
  return view
}

/** What is left to pay in money, and what codes and cards took off, by the shop's own totals and by Scrip's. */
export async function figures(id: string): Promise<{ shop: object; scrip: object; written: Json }> {
  const read = await order(id)
  const written = await scrip.api('GET', `orders/${read.display_id}`)
  const credits = (ofCards: boolean) => read.credit_lines
    .filter((line: Json) => (line.reference === 'scrip_gift_card') === ofCards).reduce((sum: number, line: Json) => sum + line.amount, 0)
  const goodwill = read.status === 'canceled' ? 0 : cents(credits(false))
  const off = [...read.items, ...read.shipping_methods].map((charge: Json) => {
    const own = (charge.adjustments ?? []).filter((one: Json) => one.code === 'OWN').reduce((sum: number, one: Json) => sum + one.amount, 0)
    return cents((charge.is_tax_inclusive ? charge.discount_total : charge.discount_subtotal) - own)
  })
  return {
    shop: { currency: read.currency_code.toUpperCase(), money: cents(read.total + credits(false)) - goodwill, off: off.reduce((a, b) => a + b) + cents(credits(true)) + goodwill },
    scrip: { currency: written.currency ?? 'EUR', money: written.total_amount - (written.returned_amount ?? 0), off: written.total_discount_amount ?? 0 },
    written,
  }
}

/** The orders that `agreed` has seen. The last test looks at all of them again. */
export const compared = new Set<string>()

/** Each cent is the same on both sides. Returns Scrip's order. */
export async function agreed(id: string, hurry = false): Promise<Json> {
  assert.equal((await sent(id, hurry)).problem, null)
  const both = await figures(id)
  assert.deepEqual(both.scrip, both.shop)
  compared.add(id)
  return both.written
}

/** Nobody hears of what the shop does meanwhile. */
export async function withoutEvents<T>(work: () => Promise<T>): Promise<T> {
  await post('/test/events', { lost: true })
  try {
    return await work()
  } finally {
    await post('/test/events', { lost: false })
  }
}
