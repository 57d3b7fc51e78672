// One shop for all tests, since its start takes longer than a checkout. So they run in this order, and each has codes of its own.
import { after, before, describe } from 'node:test'
import { audit } from './audit.mjs'
import { cards } from './cards.mjs'
import { carts } from './carts.mjs'
import { catalog } from './catalog.mjs'
import { faults } from './faults.mjs'
import { installation } from './installation.mjs'
import { january } from './january.mjs'
import { orders } from './orders.mjs'
import { payments } from './payments.mjs'
import { promotions } from './promotions.mjs'
import { close, open } from './rig/world.mjs'

describe('a Vendure shop with Scrip', () => {
  before(open)
  after(close)
  for (const part of [installation, carts, cards, payments, orders, january, catalog, promotions, faults, audit]) describe(part.name, { timeout: 600_000 }, part)
})
