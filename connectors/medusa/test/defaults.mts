import assert from 'node:assert/strict'
import { it } from 'node:test'
import { DEFAULTS, OTHER_DEFAULTS, switchTo } from '../../testing/defaults.cjs'
import { scrip } from './servers.mts'
import { agreed, balance, card, Cart, code, sent, staff, tenPercent, uses } from './shop.mts'

export function defaults(): void {
  it(`an order is paid and cancelled under the defaults ${OTHER_DEFAULTS}`, async (t) => {
    await scrip.api('PUT', 'project', switchTo(OTHER_DEFAULTS))
    t.after(() => scrip.api('PUT', 'project', switchTo(DEFAULTS)))

    const [name, number] = [await code(tenPercent), await card(500)]
    const cart = await (await Cart.of({ POT: 1 })).type(name, number)
    await assert.rejects(cart.type('TYPO'), { code: 'scrip_not_found' })

    const id = await cart.buy()
    assert.deepEqual([(await agreed(id)).status, await uses(name), await balance(number)], ['PAID', 1, 0])

    await staff('POST', `orders/${id}/cancel`)
    assert.deepEqual([(await sent(id)).problem, await uses(name), await balance(number)], [null, 0, 500])
  })
}
