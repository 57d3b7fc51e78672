import type { MedusaContainer } from '@medusajs/framework/types'
import { goOnBringing } from '../lib/history'
import { theOutbox } from '../lib/outbox'
import { scripOf, whyOff } from '../lib/plugin'

// The rest of the minute is for orders.
const bringingMillis = 30_000

/** Finds the orders whose events were lost, and sends what waits. */
export default async function settle(container: MedusaContainer): Promise<void> {
  const off = await whyOff(container)
  if (off) {
    scripOf(container).client.log('warn', `The plugin for Scrip is switched off. ${off}`)
    return
  }
  await theOutbox().reconcile()
  await theOutbox().drain()
  await goOnBringing(container, bringingMillis)
}

export const config = { name: 'scrip-settle', schedule: '* * * * *' }
