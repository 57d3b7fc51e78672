// The cart and orders of one shopper. A real shop keeps them in its database.
import { products } from './catalog.mjs'
import { checkOut, price, returnUnit, salePrices } from './checkout.mjs'
import { money, renderPage } from './page.mjs'

/** @typedef {{ number: string, items: import('./checkout.mjs').Line[], paid: number, refunded: number }} Order */

const codesMax = 5

export class Shop {
  /** @type {Order[]} */
  #orders = []
  #cart = this.#newCart()
  #notice = ''
  #api

  /** @param {import('./scrip.mjs').Api} api */
  constructor(api) {
    this.#api = api
  }

  /** @returns {import('./checkout.mjs').Cart} */
  #newCart() {
    return { number: `web-${1001 + this.#orders.length}`, customer: 'customer-42', items: [], codes: [] }
  }

  /** @returns {Promise<string>} */
  async render() {
    const catalog = [...products].map(([id, product]) => ({ product_id: id, quantity: 1, price: product.price }))

    return renderPage({
      salePrices: await salePrices(this.#api, catalog),
      quote: this.#cart.items.length > 0 ? await price(this.#api, this.#cart) : undefined,
      orders: this.#orders,
      notice: this.#notice,
    })
  }

  /**
   * @param {string} action
   * @param {Record<string, string>} form
   * @returns {Promise<void>}
   */
  async submit(action, { product = '', code = '', number = '', total, card }) {
    this.#notice = ''

    switch (action) {
      case '/add':
        return this.#add(product)
      case '/add-code':
        return this.#setCodes([...this.#cart.codes, code.trim().toUpperCase()])
      case '/remove-code':
        return this.#setCodes(this.#cart.codes.filter((other) => other !== code))
      case '/pay':
        return this.#pay(Number(total), card === 'valid')
      case '/return':
        return this.#return(number, product)
    }
  }

  /** @param {string} id */
  #add(id) {
    const product = products.get(id)
    const line = this.#cart.items.find((item) => item.product_id === id)

    if (line) line.quantity++
    else if (product) this.#cart.items.push({ product_id: id, quantity: 1, price: product.price })
  }

  /** @param {string[]} codes */
  #setCodes(codes) {
    this.#cart.codes = [...new Set(codes)].filter(Boolean).slice(-codesMax)
  }

  /**
   * @param {number} total
   * @param {boolean} isCardValid replaces the call to a payment provider
   */
  async #pay(total, isCardValid) {
    const { number, items } = this.#cart
    if (items.length === 0) return // the form was sent twice

    const result = await checkOut(this.#api, this.#cart, total, async () => isCardValid)

    if (result === 'paid') {
      this.#orders.unshift({ number, items, paid: total, refunded: 0 })
      this.#cart = this.#newCart()
    }

    this.#notice = {
      paid: `Thank you. Your order is ${number}.`,
      changed: 'Your total has changed. Check it before you pay.',
      failed: 'The payment failed. Your codes are unused.',
    }[result]
  }

  /**
   * @param {string} number
   * @param {string} product
   */
  async #return(number, product) {
    const order = this.#orders.find((other) => other.number === number)
    const line = order?.items.find((item) => item.product_id === product && item.quantity > 0)
    if (!order || !line) return

    const refund = await returnUnit(this.#api, number, product)

    line.quantity--
    order.refunded += refund
    this.#notice = `We have refunded ${money(refund)}.`
  }
}
