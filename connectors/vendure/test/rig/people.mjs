// A shopper, the staff and the merchant, each through the API that they have in life.
import assert from 'node:assert/strict'
import { until } from './processes.mjs'
import { scrip, settled, world } from './world.mjs'

export const ORDER = `id code state couponCodes currencyCode totalWithTax shippingWithTax subTotalWithTax
  discounts { adjustmentSource description amount amountWithTax }
  lines { id quantity proratedLinePriceWithTax proratedUnitPriceWithTax productVariant { sku } discounts { adjustmentSource amount amountWithTax } }
  payments { id method state amount metadata refunds { total } }`
const RESULT = `... on Order { ${ORDER} } ... on ErrorResult { errorCode message }`
export const VARIANTS = { POT: 1, TEA: 2, BOOK: 3, LAMP: 4, MUG: 5 }

class Client {
  query = ''

  constructor(path) {
    this.path = path
  }

  /** The answer to the only field. */
  async ask(query, variables) {
    const headers = { 'Content-Type': 'application/json', ...(this.token && { Authorization: `Bearer ${this.token}` }) }
    const answer = await fetch(`http://127.0.0.1:${world.port}/${this.path}?${this.query}`, { method: 'POST', headers, body: JSON.stringify({ query, variables }) })
    this.token = answer.headers.get('vendure-auth-token') ?? this.token
    const { data, errors } = await answer.json()
    if (errors) throw new Error(errors[0].message)
    return Object.values(data)[0]
  }

  change(call, more = '') {
    return this.ask(`mutation { ${call} { ${RESULT} ${more} } }`)
  }

  /** Asks for as little as it can: the tests' time goes into Vendure's answers. */
  async must(call) {
    const result = await this.ask(`mutation { ${call} { ... on ErrorResult { errorCode message } } }`)
    assert.deepEqual(result, {}, call)
  }
}

/** A value as GraphQL writes it. */
export const literal = (value) => JSON.stringify(value).replace(/"(\w+)":/g, '$1:')

let shoppers = 0

export class Shopper extends Client {
  constructor(email = `shopper${++shoppers}@example.com`) {
    super('shop-api')
    this.email = email
  }

  async add(items) {
    const inputs = Object.entries(items).map(([sku, quantity]) => ({ productVariantId: VARIANTS[sku], quantity }))
    assert.deepEqual(await this.ask(`mutation { addItemsToOrder(inputs: ${literal(inputs)}) { errorResults { __typename } } }`), { errorResults: [] })
    return this
  }

  type(code) {
    return this.change(`applyCouponCode(couponCode: ${literal(code)})`)
  }

  cart() {
    return this.ask(`{ activeOrder { ${ORDER} scripNotices { code key message } } }`)
  }

  name() {
    return this.must(`setCustomerForOrder(input: ${literal({ emailAddress: this.email, firstName: 'A', lastName: 'Shopper' })})`)
  }

  shipTo(countryCode) {
    return this.must(`setOrderShippingAddress(input: ${literal({ streetLine1: 'Street 1', countryCode })})`)
  }

  async signIn() {
    await this.must(`login(username: "${this.email}", password: "a-long-password")`)
    this.signedIn = true
    return this
  }

  register() {
    return this.must(`registerCustomerAccount(input: ${literal({ emailAddress: this.email, password: 'a-long-password' })})`)
  }

  /** All that comes before the payment page. */
  async prepare() {
    if (!this.signedIn) await this.name()
    await this.must('setOrderShippingMethod(shippingMethodId: [1])')
    return this
  }

  go(state) {
    return this.change(`transitionOrderToState(state: "${state}")`, '... on OrderStateTransitionError { transitionError }')
  }

  async toPayment() {
    await this.prepare()
    await this.must('transitionOrderToState(state: "ArrangingPayment")')
    return this
  }

  pay(metadata = {}, method = 'provider') {
    return this.change(`addPaymentToOrder(input: ${literal({ method, metadata })})`, '... on PaymentDeclinedError { paymentErrorMessage }')
  }

  payByCard(code, pin) {
    return this.pay({ code, pin }, 'gift-card')
  }

  async checkOut(...cards) {
    await this.toPayment()
    let order
    for (const card of cards) order = await this.payByCard(card)
    if (order?.state !== 'PaymentSettled') order = await this.pay()
    assert.equal(order.state, 'PaymentSettled', order.message)
    return order
  }
}

export async function cartWith(items, ...codes) {
  const shopper = await new Shopper().add(items)
  for (const code of codes) await shopper.must(`applyCouponCode(couponCode: "${code}")`)
  return shopper
}

export const orderWith = async (items, ...codes) => (await cartWith(items, ...codes)).checkOut()

/** After failures the shop does not ask for a while. */
export async function askedAgain() {
  const shopper = await cartWith({ TEA: 1 })
  await until('the end of the pause', async () => (await shopper.type('HELLO')).state)
}

class Staff extends Client {
  signIn() {
    return this.must('login(username: "admin", password: "for-tests-only")')
  }

  order({ id }) {
    return this.ask(`{ order(id: ${id}) { ${ORDER} } }`)
  }

  channel(input) {
    return this.must(`updateChannel(input: ${literal({ id: 1, ...input }).replace(/"([A-Z]{3})"/g, '$1')})`)
  }

  move({ id }, state) {
    return this.must(`transitionOrderToState(id: ${id}, state: "${state}")`)
  }

  modify({ id }, input) {
    return this.change(`modifyOrder(input: ${literal({ orderId: id, dryRun: false, ...input })})`)
  }

  /** Modifies, and takes or refunds the difference. */
  async edit(order, input) {
    await this.move(order, 'Modifying')
    const edited = await this.modify(order, { refunds: [{ paymentId: order.payments.at(-1).id }], ...input })
    assert.equal(edited.state, 'Modifying', edited.message)
    if (edited.totalWithTax > order.totalWithTax) {
      await this.move(order, 'ArrangingAdditionalPayment')
      await this.payByHand(order)
    }
    await this.move(order, 'PaymentSettled')
    return this.order(order)
  }

  payByHand({ id }) {
    return this.must(`addManualPaymentToOrder(input: ${literal({ orderId: id, method: 'provider', transactionId: 'by hand', metadata: {} })})`)
  }

  async ship(order) {
    const lines = order.lines.map(({ id, quantity }) => ({ orderLineId: id, quantity }))
    const handler = { code: 'manual-fulfillment', arguments: [{ name: 'method', value: 'post' }, { name: 'trackingCode', value: '1' }] }
    const { id } = await this.ask(`mutation { addFulfillmentToOrder(input: ${literal({ lines, handler })}) { ... on Fulfillment { id } } }`)
    const { state } = await this.ask(`mutation { transitionFulfillmentToState(id: ${id}, state: "Shipped") { ... on Fulfillment { state } } }`)
    assert.equal(state, 'Shipped')
  }

  cancel({ id }, lines) {
    return this.change(`cancelOrder(input: ${literal({ orderId: id, lines, cancelShipping: !lines })})`)
  }

  refund(payment, amount, lines = []) {
    return this.must(`refundOrder(input: ${literal({ paymentId: payment.id, amount, lines, shipping: 0, adjustment: 0 })})`)
  }
}

export const staff = new Staff('admin-api')

export const unitsOf = (order, sku, quantity) => [{ orderLineId: order.lines.find((line) => line.productVariant.sku === sku).id, quantity }]
export const offOf = (order) => Object.fromEntries(order.discounts.map((discount) => [discount.description, -discount.amountWithTax]))

export const TEN_PERCENT = { type: 'PERCENT', percent_off: 10 }
export const TEN_EUROS = { type: 'AMOUNT', amount_off: 1000 }
export const FREE_SHIPPING = { type: 'UNIT', unit_off: 1, unit_type: 'prod_5h1pp1ng', effect: 'ADD_MISSING_ITEMS' }
export const A_MUG = { type: 'UNIT', unit_off: 1, unit_type: 'MUG', effect: 'ADD_NEW_ITEMS' }
export const SURCHARGE = { description: 'Wrapping', price: 499, priceIncludesTax: true, taxRate: 19 }
export const ONCE = { redemption: { quantity: 1 } }

export const merchant = {
  codes: [],
  /** By code, what it was issued with. */
  cards: {},

  async code(code, discount, more = {}) {
    await scrip.api(`vouchers/${code}`, { type: 'DISCOUNT_VOUCHER', discount, redemption: { quantity: null }, ...more })
    this.codes.push(code)
  },

  async card(code, amount, more = {}) {
    await scrip.api(`vouchers/${code}`, { type: 'GIFT_VOUCHER', gift: { amount }, ...more })
    this.cards[code] = amount
  },

  async rule(rule) {
    return { validation_rules: [(await scrip.api('validation-rules', { name: JSON.stringify(rule), rules: { 1: rule } })).id] }
  },

  /** As if the time of the cart's reservations were over. */
  lapse: ({ code }) => scrip.api(`sessions/${code}`, undefined, 'DELETE'),

  async uses(code) {
    await settled()
    return (await scrip.api(`vouchers/${code}`)).redemption.redeemed_quantity
  },

  async balance(code) {
    await settled()
    return (await scrip.api(`vouchers/${code}`)).gift.balance
  },

  async order({ code }) {
    await settled()
    return scrip.api(`orders/${code}`)
  },
}
