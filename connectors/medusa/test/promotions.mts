import assert from 'node:assert/strict'
import { after, before, it } from 'node:test'
import { CAMPAIGNS, CART, GIFT_CAMPAIGN, SAVINGS } from '../../testing/promotions.mjs'
import { back } from './outages.mts'
import { type Json, postgres, scrip } from './servers.mts'
import {
  agreed,
  Cart,
  cents,
  code,
  edit,
  known,
  lineOf,
  order,
  outstanding,
  post,
  refund,
  returnGoods,
  sent,
  ship,
  staff,
  tenPercent,
  uses,
} from './shop.mts'

/** The redeemed amounts on the admin's order page, by name. */
async function redeemed(id: string): Promise<Record<string, number>> {
  const offers: Json[] = (await sent(id)).codes.filter((offer: Json) => offer.redeemed)

  return Object.fromEntries(offers.map((offer) => [offer.promotion?.name ?? offer.code, cents(offer.amount)]))
}

/** The promotions that a storefront can display. */
async function namesIn(cart: Cart): Promise<Set<string>> {
  const fields = '+items.adjustments.description,+shipping_methods.adjustments.description'
  const { now } = await cart.change('GET', `?fields=${encodeURIComponent(fields)}`)
  const adjustments = [...now.items, ...now.shipping_methods].flatMap((charge) => charge.adjustments)

  return new Set(adjustments.flatMap(({ description }) => description ?? []))
}

export function promotions(): void {
  before(async () => {
    for (const campaign of CAMPAIGNS) await scrip.api('POST', 'campaigns', campaign)
    assert.equal((await Cart.of(CART, { shipping: false })).total, 6352, 'promotions are off by default')

    await post('/test/options', { automaticPromotions: true })
  })

  after(() => post('/test/options', { automaticPromotions: false }))

  it('an order with 40 promotions and a code is paid and partly refunded', async () => {
    const name = await code(tenPercent)
    const cart = await (await Cart.of(CART)).type(name)
    const savings = { ...SAVINGS, 'Free mug': 750 }

    assert.deepEqual([cart.codes, cart.total], [[name], 4832 - 483])
    assert.deepEqual(await namesIn(cart), new Set(Object.keys(savings)))

    const id = await cart.buy()
    await agreed(id)
    assert.deepEqual(await redeemed(id), { ...savings, [name]: 483 })

    const sold = await order(id)
    const due = cents(lineOf(sold, 'TEA').total / 3 + lineOf(sold, 'BOOK').total)
    await ship(id)
    await returnGoods(id, { TEA: 1, BOOK: 1 })
    assert.equal(await outstanding(id), -due)
    await refund(id, due)

    const written = await agreed(id)
    assert.equal(written.total_amount - (written.returned_amount ?? 0), cart.total - due)
    assert.deepEqual([await outstanding(id), await uses(name)], [0, 1])
  })

  it('a cart keeps its prices during an outage, and the order can be edited afterwards', async () => {
    const cart = await Cart.of({ POT: 1, TEA: 3 })

    await scrip.stop('SIGTERM')
    await cart.set('POT', 2)
    assert.equal(cart.total, 3998 - 400 + 1359 - 136 - 385)
    const id = await cart.buy()

    await back()
    await agreed(id, true)
    const sold = await redeemed(id)

    const pots = lineOf(await order(id), 'POT')
    await edit(id, (path) => staff('POST', `${path}/items/item/${pots.id}`, { quantity: 3 }), { carryOver: true })
    await agreed(id)

    // As sold, the pot that was added during the outage keeps its full price.
    assert.deepEqual(await redeemed(id), { ...sold, Pots: 799 })
  })

  it('a gift that is out of stock yields to a discount', async (t) => {
    const manageTea = (on: boolean) =>
      postgres.sql(`update product_variant set manage_inventory = ${on} where sku = 'TEA'`)

    const product = postgres.sql("select product_id from product_variant where sku = 'TEA'")
    const { inventory_item: item } = await staff('POST', 'inventory-items', { sku: 'TEA' })
    const link = { inventory_item_id: item.id, required_quantity: 1 }
    const levels = `inventory-items/${item.id}/location-levels`

    await staff('POST', `products/${product}/variants/${known.variants.TEA}/inventory-items`, link)
    await staff('POST', levels, { location_id: known.location, stocked_quantity: 1 })
    await scrip.api('POST', 'campaigns', GIFT_CAMPAIGN)
    manageTea(true)
    t.after(() => manageTea(false))

    const cart = await Cart.of({ BOOK: 1 })
    assert.ok((await namesIn(cart)).has('Tea with a book'))

    await staff('POST', `${levels}/${known.location}`, { stocked_quantity: 0 })
    await cart.set('BOOK', 2)
    assert.equal(cart.total, 1990 - 398 - 385)
    await cart.pay()
  })

  it('a promotion that ends before payment is replaced, and the customer is notified', async () => {
    const cart = await Cart.of({ POT: 1 })
    await scrip.api('POST', 'campaigns/Pots/disable')

    // The rejected payment reserves the only use, which must not count against the cart itself.
    await scrip.api('POST', 'campaigns', {
      name: 'Last one',
      campaign_type: 'PROMOTION',
      automatic: true,
      limits: [{ scope: 'per_campaign', redemptions: 1 }],
      promotion: { tiers: [{ name: 'Last one', action: { discount: { type: 'AMOUNT', amount_off: 50 } } }] },
    })

    await assert.rejects(cart.pay(), { code: 'scrip_total_changed' })
    assert.equal((await cart.read()).total, 1999 - 200 - 385 - 50)
    await cart.pay()
  })
}
