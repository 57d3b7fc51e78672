import type { MedusaContainer } from '@medusajs/framework/types'
import { goOnBringing } from '../lib/history'
import { theOutbox } from '../lib/outbox'
import { scripOf, whyOff } from '../lib/plugin'

// The rest of the minute is for orders.
const bringingMillis = 30_000

/** Deletes expired PINs, finds orders whose events were lost, and drains the outbox. */
export default async function settle(container: MedusaContainer): Promise<void> {
  const { client, tables } = scripOf(container)
  if (await tables.exist()) await tables.deleteExpiredPins(client.now())
  const off = await whyOff(container)
  if (off) {
    client.log('warn', `The Scrip plugin is disabled. ${off}`)
    return
  }
  await theOutbox().reconcile()
  await theOutbox().drain()
  await goOnBringing(container, bringingMillis)
}

export const config = { name: 'scrip-settle', schedule: '* * * * *' }
