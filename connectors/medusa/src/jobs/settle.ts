import type { MedusaContainer } from '@medusajs/framework/types'
import { resumeImport } from '../lib/history'
import { theOutbox } from '../lib/outbox'
import { scripOf, disabledReason } from '../lib/plugin'

// The rest of the minute is for orders.
const importMillis = 30_000

/** Deletes expired PINs, finds orders whose events were lost, and drains the outbox. */
export default async function settle(container: MedusaContainer): Promise<void> {
  const { client, tables } = scripOf(container)
  if (await tables.exist()) await tables.deleteExpiredPins(client.now())
  const off = await disabledReason(container)
  if (off) {
    client.log('warn', `The Scrip plugin is disabled. ${off}`)
    return
  }
  await theOutbox().reconcile()
  await theOutbox().drain()
  await resumeImport(container, importMillis)
}

export const config = { name: 'scrip-settle', schedule: '* * * * *' }
