import assert from 'node:assert/strict'
import { it } from 'node:test'
import { DEFAULTS, OTHER_DEFAULTS, switchTo } from '../../testing/defaults.cjs'
import { cartWith, merchant, staff, TEN_PERCENT } from './rig/people.mjs'
import { scrip } from './rig/world.mjs'

export function defaults() {
  it(`an order is paid and cancelled under the defaults ${OTHER_DEFAULTS}`, async (t) => {
    await scrip.api('project', switchTo(OTHER_DEFAULTS), 'PUT')
    t.after(() => scrip.api('project', switchTo(DEFAULTS), 'PUT'))

    await merchant.code('DEFAULTS', TEN_PERCENT)
    await merchant.card('CARD-2701', 500)

    const shopper = await cartWith({ POT: 1 }, 'DEFAULTS')
    assert.equal((await shopper.type('TYPO')).errorCode, 'COUPON_CODE_INVALID_ERROR')

    const order = await shopper.checkOut('CARD-2701')
    const books = async () => [
      (await merchant.order(order)).status,
      await merchant.uses('DEFAULTS'),
      await merchant.balance('CARD-2701'),
    ]
    assert.deepEqual(await books(), ['PAID', 1, 0])

    await staff.cancel(order)
    assert.deepEqual(await books(), ['CANCELED', 0, 500])
  })
}
