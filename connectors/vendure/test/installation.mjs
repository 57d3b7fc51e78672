import assert from 'node:assert/strict'
import { it } from 'node:test'
import { cartWith, merchant, offOf, Shopper, staff, TEN_PERCENT } from './rig/people.mjs'
import { killShop, scrip, startShop, world } from './rig/world.mjs'

/** An order from before Scrip. */
export const history = { order: undefined, email: 'regular@example.com' }

const CONNECTION = '{ scripConnection { ok project { currency } findings { level key text } } }'

async function stock() {
  await staff.channel({ defaultCurrencyCode: 'EUR', availableCurrencyCodes: ['EUR', 'USD', 'JPY'], pricesIncludeTax: true })
  // The products were made in dollars.
  await world.database.sql(`
    DELETE FROM product_variant_price WHERE "currencyCode" <> 'EUR' AND "variantId" IN (SELECT "variantId" FROM product_variant_price WHERE "currencyCode" = 'EUR');
    UPDATE product_variant_price SET "currencyCode" = 'EUR';
    INSERT INTO product_variant_price ("currencyCode", "channelId", price, "variantId") VALUES ('USD', 1, 2500, 1), ('JPY', 1, 333300, 1)`)
}

export function installation() {
  it('on an unknown version of Vendure it is off, says so, and the shop sells', async () => {
    await startShop('first')
    await staff.signIn()
    await stock()
    await merchant.code('HELLO', TEN_PERCENT)
    assert.match(world.server.said, /Scrip plugin is disabled.*the shop runs 3\.99\.0/)
    assert.match((await staff.ask(CONNECTION)).findings[0].text, /disabled.*3\.99\.0/)
    const shopper = await new Shopper(history.email).add({ POT: 1 })
    assert.equal((await shopper.type('HELLO')).errorCode, 'COUPON_CODE_INVALID_ERROR')
    await shopper.toPayment()
    assert.match((await shopper.payByCard('CARD')).paymentErrorMessage, /cannot be checked/)
    history.order = await shopper.pay()
    assert.equal(history.order.state, 'PaymentSettled')
    assert.deepEqual(scrip.asked, [])
  })

  it('its migration makes the tables that its entities want', async () => {
    await killShop('server')
    await world.database.sql(`DROP TABLE scrip_cart, scrip_outbox, scrip_value;
      UPDATE "order" SET "orderPlacedAt" = "orderPlacedAt" - interval '30 days', "updatedAt" = "updatedAt" - interval '30 days'`)
    await startShop('server')
    assert.match(world.server.said, /Successfully ran migration: ScripTables/)
    assert.doesNotMatch(world.server.said, /does not match|plugin is disabled/)
  })

  it('the page says that the connection works, to staff only', async () => {
    const connection = await staff.ask(CONNECTION)
    assert.deepEqual([connection.ok, connection.project], [true, { currency: 'EUR' }], JSON.stringify(connection.findings))
    assert.match(connection.findings.find(({ key }) => key === 'currency').text, /currency is EUR, but the shop sells in USD, JPY/)
    await assert.rejects(Object.assign(new Shopper(), { path: 'admin-api' }).ask(CONNECTION), /not currently authorized/)
  })

  it('a code takes 10 % off, with one question, and is redeemed', async () => {
    const shopper = await cartWith({ POT: 2, TEA: 3, BOOK: 1 })
    scrip.asked.length = 0
    assert.deepEqual(offOf(await shopper.type('HELLO')), { HELLO: 635 })
    assert.deepEqual(scrip.asked, ['POST /v1/validations'])
    const order = await shopper.checkOut()
    assert.equal(order.subTotalWithTax, 6352 - 635)
    assert.equal(await merchant.uses('HELLO'), 1)
    assert.equal((await merchant.order(order)).status, 'PAID')
  })
}
