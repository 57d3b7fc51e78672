// Promotions that were moved from the shop to Scrip, and are now in both.

import assert from 'node:assert/strict'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { it } from 'node:test'
import { postgres, scrip } from './servers.mts'
import { address, agreed, card, Cart, cents, code, edit, itemsOf, known, order, outstanding, staff, tenPercent, unique, uses } from './shop.mts'

/** Takes 2.00 off. */
async function promotion(name: string): Promise<(status: string) => Promise<unknown>> {
  const application_method = { type: 'fixed', target_type: 'items', allocation: 'across', value: 2, currency_code: 'eur' }
  const made = await staff('POST', 'promotions', { code: name, type: 'standard', status: 'active', is_tax_inclusive: true, application_method })
  return (status) => staff('POST', `promotions/${made.promotion.id}`, { status })
}

/** In Scrip it takes 3.00 off, so that a total tells who gave it. */
async function inBoth(name = unique('MOVED')): Promise<[string, (status: string) => Promise<unknown>]> {
  await scrip.api('POST', `vouchers/${encodeURIComponent(name)}`, { type: 'DISCOUNT_VOUCHER', discount: { type: 'AMOUNT', amount_off: 300 } })
  return [name, await promotion(name)]
}

export function moved(): void {
  it('the query of the manual exports the promotions of the shop, and nothing that stands in', async () => {
    await (await Cart.of({ POT: 1 })).type(await code(tenPercent), await card(500))
    const name = unique('LISTED')
    await promotion(name)
    const manual = readFileSync(new URL('../../../docs/reference/import-formats.md', import.meta.url), 'utf8')
    const [, query = ''] = /### Medusa promotions\s+.*?`(SELECT .*?)`/.exec(manual) ?? []
    const rows = postgres.csv(query)
    assert.deepEqual(rows.trim().split('\n').map((row) => row.split(',')[0]).sort(), [name, 'OWN', 'code'])
    const file = join(process.env.SHOP ?? '', 'promotions.csv')
    writeFileSync(file, rows)
    scrip.command('import', 'file', file)
    assert.equal((await scrip.api('GET', `vouchers/${name}`)).discount.amount_off, 200)
  })

  it('while a promotion is active it counts once, as that of the shop, however it is typed', async () => {
    for (const [name] of [await inBoth(), await inBoth(unique('GRÜN_%'))]) {
      const cart = await Cart.of({ POT: 1 })
      for (const typed of [name.toLowerCase(), name, ` ${name[0]}${name.slice(1).toLowerCase()} `]) {
        await cart.type(typed)
        assert.deepEqual([cart.codes, cart.total], [[name], 2289], typed)
      }
    }
    await assert.rejects((await Cart.of({ POT: 1 })).type('%'), { code: 'scrip_not_found' })
  })

  it('once it is inactive it is a code of Scrip, also in an open cart, a draft and an edit', async () => {
    for (const spelled of [unique('MOVED'), '20261226']) {
      const [name, set] = await inBoth(spelled)
      const open = await (await Cart.of({ POT: 1 })).type(name)
      await set('inactive')
      assert.equal((await open.set('POT', 2)).total, 4488 - 300)
      assert.equal((await open.remove(name)).total, 4488)

      const cart = await (await (await Cart.of({ POT: 1 })).type(name)).type(name.toLowerCase())
      assert.deepEqual([cart.codes.map((shown) => shown.trim()), cart.total], [[name], 2189])
      const id = await cart.buy()
      await agreed(id)
      await edit(id, (path) => staff('POST', `${path}/items`, { items: itemsOf({ MUG: 1 }) }), { carryOver: true })
      assert.deepEqual([(await agreed(id, true)).total_discount_amount, await outstanding(id), await uses(name)], [300, 750, 1])
    }
    const [name, set] = await inBoth()
    await set('draft')
    const draft = { region_id: known.regions.gross, email: 'phone@shop.example', shipping_address: address('de'), items: itemsOf({ POT: 1 }) }
    const path = `draft-orders/${(await staff('POST', 'draft-orders', draft)).draft_order.id}`
    await staff('POST', `${path}/edit`)
    await staff('POST', `${path}/edit/promotions`, { promo_codes: [name] })
    await staff('POST', `${path}/edit/confirm`)
    const { order: { id } } = await staff('POST', `${path}/convert-to-order`)
    assert.deepEqual([(await agreed(id)).total_discount_amount, cents((await order(id)).total)], [300, 1699])
  })

  it('a promotion that is active again takes the place of the code', async () => {
    const [name, set] = await inBoth()
    await set('inactive')
    const cart = await (await Cart.of({ POT: 1 })).type(name)
    await set('active')
    assert.equal((await cart.set('POT', 2)).total, 4488 - 300)
    await cart.type(name)
    assert.deepEqual([cart.codes, cart.total], [[name], 4488 - 200])
  })

  it('an inactive promotion that Scrip does not have is refused, and leaves an open cart with a notice', async () => {
    const name = unique('ENDED')
    const set = await promotion(name)
    const open = await (await Cart.of({ POT: 1 })).type(name)
    await set('inactive')
    await assert.rejects((await Cart.of({ POT: 1 })).type(name), { status: 400, code: 'scrip_not_found' })
    await open.set('POT', 2)
    assert.deepEqual([open.codes, open.total, open.notices.map(({ key }) => key)], [[], 4488, ['not_found']])
  })
}
