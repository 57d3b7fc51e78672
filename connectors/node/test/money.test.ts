// Without this a cent is made or lost for some amount that no example has. A failure prints its seed.

import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { type CardPayment, cardShares, type Cart, keptQuote, type Order, type Quote, rescale, split, toMajor, toMinor, totals } from '../src'
import { basisOf } from '../src/fallback'
import { sum } from '../src/money'
import { saleOf, soldOf } from '../src/sale'
import { seed } from './seed'

const currency = fc.constantFrom('EUR', 'JPY', 'KWD', 'CLF')
const amount = fc.oneof(fc.nat(20), fc.nat(1e6), fc.integer({ min: 0, max: 1e14 }))
const small = fc.oneof(fc.nat(20), fc.nat(1e6))
const check = <T>(property: fc.Property<T>) => fc.assert(property, { numRuns: 2000, seed })

test('an amount is the same after the way to units and back', () => {
  check(fc.property(amount, currency, fc.boolean(), (minor, code, negative) => {
    const signed = negative ? 0 - minor : minor
    assert.equal(toMinor(toMajor(signed, code), code), signed)
  }))
})

test('a half goes away from zero, and nothing is rounded twice', () => {
  check(fc.property(fc.nat(1e9), fc.nat(9999), (cents, rest) => {
    const text = `${Math.floor(cents / 100)}.${String(cents % 100).padStart(2, '0')}${String(rest).padStart(4, '0')}`
    const want = cents + (rest >= 5000 ? 1 : 0)
    assert.equal(toMinor(text, 'EUR'), want)
    assert.equal(toMinor(Number(text), 'EUR'), want)
    assert.equal(toMinor(`-${text}`, 'EUR'), 0 - want)
    assert.equal(rescale(cents * 10_000 + rest, 6, 2), want)
  }))
})

test('shares add up, and each is less than a cent from its exact part', () => {
  check(fc.property(amount, fc.array(amount, { minLength: 1, maxLength: 8 }), (all, weights) => {
    const shares = split(all, weights)
    assert.equal(sum(shares), all)
    const whole = BigInt(sum(weights))
    weights.forEach((weight, at) => {
      const off = BigInt(shares[at] ?? NaN) * whole - BigInt(all) * BigInt(weight)
      assert.ok(whole === 0n || (off < whole && -off < whole))
    })
  }))
})

test('after refunds of everything, in any parts, each card has what it paid', () => {
  check(fc.property(fc.array(small, { maxLength: 3 }), small, fc.array(small, { minLength: 1, maxLength: 5 }), (paid, money, weights) => {
    const cards = paid.map((a, at): CardPayment & { refunded: number } => ({ id: `${at}`, code: `C${at}`, amount: a, refunded: 0 }))
    const total = sum(paid) + money
    let inMoney = 0
    for (const refund of split(total, weights)) {
      const shares = cardShares({ total, cards }, refund, inMoney)
      for (const card of cards) card.refunded += shares[card.id] ?? NaN
      inMoney += refund - sum(Object.values(shares))
      assert.ok(inMoney <= money && cards.every((card) => card.refunded <= card.amount))
    }
    assert.deepEqual([cards.map((card) => card.refunded), inMoney], [paid, money])
  }))
})

// A line with the shares of two codes, and what is left to pay of it.
const lines = fc.array(fc.record({ quantity: fc.integer({ min: 1, max: 7 }), a: small, b: small, left: small, other: fc.nat(9), price: small }), { minLength: 1, maxLength: 4 })
type Drawn = typeof lines extends fc.Arbitrary<infer T> ? T : never

function cartOf(drawn: Drawn): { cart: Cart; quote: Quote } {
  const cart = { id: 'c', currency: 'EUR', codes: ['a', 'b'], lines: drawn.map((l, at) => ({ id: `${at}`, productId: 'p', quantity: l.quantity, amount: l.a + l.b + l.left })) }
  const discounts = (['a', 'b'] as const).map((code) => (
    { code, amount: sum(drawn.map((l) => l[code])), shipping: 0, lines: Object.fromEntries(drawn.map((l, at) => [`${at}`, l[code]] as const).filter(([, share]) => share > 0)) }))
  return { cart, quote: { source: 'scrip', discounts, gifts: [], refused: [], basis: basisOf(cart, 0) } }
}

test('without Scrip no line gets more than it had or than it costs, and the old cart has its old discount again', () => {
  check(fc.property(lines, (drawn) => {
    const { cart, quote } = cartOf(drawn)
    const other = { ...cart, lines: cart.lines.map((line, at) => ({ ...line, quantity: drawn[at]?.other ?? NaN, amount: drawn[at]?.price ?? NaN })) }
    const kept = keptQuote(other, quote)
    for (const line of other.lines) {
      assert.ok((totals(kept.discounts).lines[line.id] ?? 0) <= Math.min(line.amount, totals(quote.discounts).lines[line.id] ?? 0))
    }
    assert.deepEqual(keptQuote(cart, kept).discounts, quote.discounts)
  }))
})

test('a sale leaves the total of the shop to pay, and after returns no line has more off than it costs', () => {
  check(fc.property(lines, small, (drawn, fees) => {
    const { cart, quote } = cartOf(drawn)
    const returned = cart.lines.map((line, at) => ({ ...line, returned: Math.min(line.quantity, drawn[at]?.other ?? NaN) }))
    const order: Order = { ...cart, status: 'paid', lines: returned, discounts: quote.discounts, total: sum(drawn.map((l) => l.left)) + fees }
    const [sold, left] = [soldOf(order), saleOf(order)]
    assert.equal(sold.amount - sum(sold.given.map((g) => g.amount)), order.total)
    assert.equal(left.amount, sum(left.items.map((item) => item.amount ?? NaN)) + fees)
    left.items.forEach((item, at) => assert.ok(sum(left.given.map((g) => g.items[at] ?? NaN)) <= (item.amount ?? NaN)))
  }))
})
