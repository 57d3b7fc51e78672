import assert from 'node:assert/strict'
import { after, before, it } from 'node:test'
import { CAMPAIGNS, CART, GIFT_CAMPAIGN, SAVINGS } from '../../testing/promotions.mjs'
import { assertEqual, COMPARED, withStatus } from './rig/comparison.mjs'
import { askedAgain, cartWith, merchant, offOf, Shopper, staff, TEN_PERCENT, unitsOf, VARIANTS } from './rig/people.mjs'
import { configure, scrip, settled } from './rig/world.mjs'

const lineOf = (order, sku) => order.lines.find((line) => line.productVariant.sku === sku)

async function assertAgreed({ id }) {
  await settled()
  await assertEqual(await withStatus(await staff.ask(`{ order(id: ${id}) { ${COMPARED} } }`)))
}

export function promotions() {
  before(async () => {
    for (const campaign of CAMPAIGNS) await scrip.api('campaigns', campaign)
    assert.deepEqual(offOf(await (await cartWith(CART)).cart()), {}, 'promotions are off by default')

    await configure({ automaticPromotions: null }) // the default
  })

  after(() => configure({ automaticPromotions: false }))

  it('an order with 40 promotions and a code is paid and partly refunded', async () => {
    await merchant.code('ON-TOP', TEN_PERCENT)
    const order = await (await cartWith(CART, 'ON-TOP')).checkOut()

    assert.deepEqual(offOf(order), { ...SAVINGS, 'Free mug': 700, 'ON-TOP': 483 })
    assert.deepEqual([order.couponCodes, order.payments[0].amount], [['ON-TOP'], 4832 - 483])
    await assertAgreed(order)

    const [pots, book] = ['POT', 'BOOK'].map((sku) => lineOf(order, sku).proratedLinePriceWithTax)
    const refund = Math.floor(pots / 2) + book
    await staff.cancel(order, [...unitsOf(order, 'POT', 1), ...unitsOf(order, 'BOOK', 1)])
    await staff.refund(order.payments[0], refund)

    const kept = await staff.order(order)
    assert.deepEqual([kept.totalWithTax, offOf(kept).Pots], [order.totalWithTax - refund, 400])
    await assertAgreed(order)
    assert.equal(await merchant.uses('ON-TOP'), 1)
  })

  it('a cart keeps its prices during an outage, and the order can be edited afterwards', async () => {
    const shopper = await (await cartWith({ POT: 1, TEA: 3 })).prepare()
    const shown = await shopper.cart()

    scrip.away = true
    const order = await shopper
      .add({ LAMP: 1 })
      .then(() => shopper.checkOut())
      .finally(() => (scrip.away = false))

    assert.deepEqual([offOf(order), order.totalWithTax], [offOf(shown), shown.totalWithTax + 3333])
    await askedAgain()
    await assertAgreed(order)

    const edited = await staff.edit(order, { adjustOrderLines: unitsOf(order, 'POT', 2) })
    assert.deepEqual(offOf(edited), { ...offOf(order), Pots: 800 })
    await assertAgreed(order)
  })

  it("a guest's gift does not become a paid item at sign-in", async () => {
    const member = new Shopper()
    await member.register()
    await (await member.signIn()).add({ TEA: 1 })

    const guest = await new Shopper(member.email).add({ POT: 1 })
    const merged = await (await guest.signIn()).cart()

    assert.deepEqual([lineOf(merged, 'MUG').quantity, merged.totalWithTax], [1, 453 - 45 + 1999 - 400 - 385])
  })

  it('a gift that is out of stock yields to a discount, which an edit keeps after it has ended', async (t) => {
    const stockTea = (fields) =>
      staff.ask(`mutation { updateProductVariants(input: [{ id: ${VARIANTS.TEA}, ${fields} }]) { id } }`)

    await scrip.api('campaigns', GIFT_CAMPAIGN)
    t.after(() => stockTea('trackInventory: FALSE, stockOnHand: 1000'))

    const shopper = await cartWith({ BOOK: 1 })
    assert.equal(offOf(await shopper.cart())['Tea with a book'], 453)

    await stockTea('trackInventory: TRUE, stockOnHand: 0')
    const order = await (await shopper.add({ LAMP: 1 })).checkOut()
    assert.deepEqual([offOf(order).Books, lineOf(order, 'TEA')], [199, undefined])

    await settled()
    await scrip.api('campaigns/Books/disable', {})

    const edited = await staff.edit(order, { adjustOrderLines: unitsOf(order, 'LAMP', 2) })
    assert.deepEqual(offOf(edited), offOf(order))
    await assertAgreed(order)
  })

  it('a promotion that ends before payment is replaced, and the customer is notified', async () => {
    const shopper = await (await cartWith({ POT: 1 })).prepare()
    await scrip.api('campaigns/Pots/disable', {})

    assert.match((await shopper.go('ArrangingPayment')).transitionError, /total has changed/)

    const { Pots, Kitchen } = offOf(await shopper.go('ArrangingPayment'))
    assert.deepEqual([Pots, Kitchen], [undefined, 200])
  })
}
