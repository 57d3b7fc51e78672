// Without this, what staff do to one order in a row ends with other figures in Scrip than in the shop. SCRIP_SEED draws other orders.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { assertEqual, cardsOf, COMPARED, paidBy, sum, withStatus } from './rig/comparison.mjs'
import { A_MUG, askedAgain, cartWith, FREE_SHIPPING, literal, merchant, staff, TEN_EUROS, TEN_PERCENT, VARIANTS } from './rig/people.mjs'
import { scrip, settled } from './rig/world.mjs'

const ORDERS = 6
const STEPS = 6
const CARD_AMOUNTS = [700, 4000, 100_000]
const CODES = {
  'JAN-PERCENT': TEN_PERCENT, 'JAN-ODD': { type: 'PERCENT', percent_off: 33 }, 'JAN-EUROS': TEN_EUROS, 'JAN-SHIPPING': FREE_SHIPPING, 'JAN-GIFT': A_MUG,
}

export function january() {
  it('random orders are returned, refunded, edited and cancelled, while Scrip comes and goes: both sides are equal after each step', async () => {
    await openSale()
    for (let n = 0; n < ORDERS; n++) await lifeOfAnOrder(Number(process.env.SCRIP_SEED ?? 1) * ORDERS + n)
  })
}

export async function openSale() {
  for (const [code, discount] of Object.entries(CODES)) await merchant.code(code, discount)
  const actions = [{ code: 'order_percentage_discount', arguments: [{ name: 'discount', value: '7' }] }]
  await staff.must(`createPromotion(input: { enabled: true, couponCode: "JAN-OWN", conditions: [], actions: ${literal(actions)}, translations: [{ languageCode: en, name: "Own" }] })`)
}

export async function lifeOfAnOrder(seed) {
  const dice = new Dice(seed)
  const net = dice.below(4) === 0
  await staff.channel({ pricesIncludeTax: !net })
  const read = async ({ id }) => withStatus(await staff.ask(`{ order(id: ${id}) { ${COMPARED} } }`))
  const story = [`seed ${seed}`]
  try {
    let order = await read(await sell(dice))
    for (let step = 1; step <= STEPS; step++) {
      scrip.away ||= dice.below(6) === 0
      const act = dice.one(order.state === 'Cancelled' ? [refund] : [ship, cancelItems, cancelItems, cancelItems, refund, refund, edit, edit, edit, cancelOrder])
      story.push(`${act.name}${scrip.away ? ' (away)' : ''} ${JSON.stringify(await act(order, dice))}`)
      order = await read(order)
      if (scrip.away && step < STEPS && dice.below(2) === 0) continue
      await comeBack()
      await assertCardsEqual(order, story.join('\n'))
      await assertEqual(order, story.join('\n'))
    }
  } finally {
    scrip.away = false
    await staff.channel({ pricesIncludeTax: true })
  }
}

async function comeBack() {
  if (scrip.away) {
    scrip.away = false
    await askedAgain()
  }
  await settled()
}

async function assertCardsEqual(order, story) {
  for (const payment of cardsOf(order)) {
    const code = `CARD-${payment.metadata.public.card.slice(1)}`
    assert.equal(await merchant.balance(code), merchant.cards[code] - (order.status === 'CANCELED' ? 0 : paidBy([payment])), story)
  }
}

async function sell(dice) {
  const items = { LAMP: 1 + dice.below(3), ...Object.fromEntries(dice.some(Object.keys(VARIANTS)).map((sku) => [sku, 1 + dice.below(4)])) }
  const shopper = await (await cartWith(items, ...dice.some(['JAN-OWN', ...Object.keys(CODES)]))).toPayment()
  let order
  for (const amount of dice.some(CARD_AMOUNTS)) {
    if (order?.state === 'PaymentSettled') break
    const code = `CARD-J${String(Object.keys(merchant.cards).length).padStart(3, '0')}`
    await merchant.card(code, amount)
    order = await shopper.payByCard(code)
  }
  if (order?.state === 'PaymentSettled') return order
  scrip.away = dice.below(6) === 0
  return shopper.pay()
}

const linesOf = (order) => order.lines.filter(({ quantity }) => quantity > 0)
const someUnits = (order, dice) => dice.some(linesOf(order)).map(({ id, quantity }) => ({ orderLineId: id, quantity: 1 + dice.below(quantity) }))
const paymentsOf = (order) => order.payments.filter(({ state }) => state === 'Settled')

/** What each payment gets of a refund. */
function sharesOf(order, amount, dice) {
  const shares = paymentsOf(order).map((payment) => ({ payment, amount: 0 }))
  for (const first of [true, false]) {
    for (const share of shares) {
      const most = Math.min(paidBy([share.payment]) - share.amount, amount - sum(shares.map((one) => one.amount)))
      share.amount += first ? dice.one([0, most, dice.below(most + 1)]) : most
    }
  }
  return shares.filter((share) => share.amount > 0)
}

async function ship(order) {
  if (order.fulfillments.length === 0) await staff.ship({ lines: linesOf(order) })
}

async function cancelItems(order, dice) {
  const [lines, cancelShipping] = [someUnits(order, dice), dice.below(5) === 0]
  if (lines.length > 0) await staff.must(`cancelOrder(input: ${literal({ orderId: order.id, lines, cancelShipping })})`)
  return { lines, cancelShipping }
}

async function cancelOrder(order) {
  assert.equal((await staff.cancel(order)).state, 'Cancelled')
}

/** What is owed, or any amount; for items or for none. */
async function refund(order, dice, amount = dice.one([paidBy(paymentsOf(order)) - order.totalWithTax, order.shippingWithTax, dice.below(3000)])) {
  const [lines, shares] = [someUnits(order, dice), sharesOf(order, Math.max(amount, 0), dice)]
  for (const share of shares) await staff.refund(share.payment, share.amount, lines)
  return { lines, shares: shares.map((share) => [share.payment.method, share.amount]) }
}

async function edit(unsettled, dice) {
  // Vendure ends an edit only where payments and total agree.
  const owed = paidBy(paymentsOf(unsettled)) - unsettled.totalWithTax
  if (owed < 0 || unsettled.totalWithTax < 0) return undefined
  await refund(unsettled, dice, owed)
  const order = await staff.order(unsettled)
  const line = dice.one(linesOf(order))
  const variant = dice.one(Object.values(VARIANTS))
  const addItems = [{ productVariantId: variant, quantity: 1 + dice.below(3) }]
  const input = dice.one([
    { addItems },
    { adjustOrderLines: [{ orderLineId: line.id, quantity: 1 + dice.below(4) }] },
    { addItems, adjustOrderLines: variant === VARIANTS[line.productVariant.sku] ? [] : [{ orderLineId: line.id, quantity: dice.below(2) }] },
    { couponCodes: dice.some(Object.keys(CODES)) },
    { surcharges: [{ description: 'By hand', price: dice.one([350, -150]), priceIncludesTax: true, taxRate: 19 }] },
    { updateShippingAddress: { city: 'Kiel' } },
  ])
  await staff.move(order, 'Modifying')
  // While Scrip is away, or where a code would take nothing off or lacks its gift, the edit is refused.
  const tried = await staff.modify(order, { ...input, dryRun: true })
  if (tried.totalWithTax >= 0) {
    const refunds = sharesOf(order, Math.max(order.totalWithTax - tried.totalWithTax, 0), dice).map(({ payment, amount }) => ({ paymentId: payment.id, amount }))
    const edited = await staff.modify(order, { ...input, refunds })
    assert.equal(edited.totalWithTax, tried.totalWithTax, edited.message)
    if (input.surcharges || input.updateShippingAddress) assert.deepEqual(scripOff(edited), scripOff(order), 'it moves no discount')
    if (edited.totalWithTax > order.totalWithTax) {
      await staff.move(order, 'ArrangingAdditionalPayment')
      await staff.payByHand(order)
    }
  }
  const back = await staff.change(`transitionOrderToState(id: ${order.id}, state: "${order.state}")`)
  if (back.errorCode) await staff.move(order, 'PaymentSettled')
  return { input, refused: tried.message }
}

const scripOff = (order) => order.lines.map((line) => line.discounts.filter(({ adjustmentSource, amount }) => adjustmentSource.startsWith('SCRIP:') && amount))

/** The same seed gives the same throws: the generator of Park and Miller. */
class Dice {
  constructor(seed) {
    this.state = (seed % 2147483646) + 1
    // Seeds that are close begin alike.
    for (let n = 0; n < 5; n++) this.below(1)
  }

  below(limit) {
    this.state = (this.state * 48271) % 2147483647
    return Math.floor((this.state / 2147483647) * limit)
  }

  one(list) {
    return list[this.below(list.length)]
  }

  some(list) {
    return list.filter(() => this.below(5) < 2)
  }
}
