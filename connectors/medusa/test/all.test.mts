// One shop for all tests, since it takes half a minute to start.

import assert from 'node:assert/strict'
import { after, afterEach, before, describe, it } from 'node:test'
import { carts } from './carts.mts'
import { catalog } from './catalog.mts'
import { moved } from './moved.mts'
import { orders } from './orders.mts'
import { outages } from './outages.mts'
import { pages } from './pages.mts'
import { payments } from './payments.mts'
import { promotions } from './promotions.mts'
import { scrip, startServers, stopServers, until } from './servers.mts'
import { agreed, compared, figures, openShop, order, staff } from './shop.mts'
import { situations } from './situations.mts'

before(async () => {
  await startServers()
  await openShop()
})
afterEach(() => scrip.start())
after(stopServers)

describe('situations', situations)
describe('carts', carts)
describe('moved promotions', moved)
describe('orders', orders)
describe('payments', payments)
describe('current catalog', catalog)
describe('automatic promotions', promotions)
describe('outages', outages)
describe('pages', pages)

it('in the end nothing waits, and both sides are still equal', async () => {
  await staff('POST', 'scrip/send')
  for (const id of compared) {
    if ((await order(id)).status !== 'canceled') {
      await agreed(id)
      continue
    }
    const { written } = await figures(id)
    assert.deepEqual([written.status, written.total_discount_amount ?? 0], ['CANCELED', 0])
  }
  // The scheduled job may have marked them again just now.
  await until('an empty outbox', async () => (await staff('GET', 'scrip')).outbox.waiting === 0, 150)
})
