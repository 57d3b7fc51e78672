// Imports existing customers, products and orders. Staff start the import, and the scheduled job resumes it, even after a restart.

import type { MedusaContainer } from '@medusajs/framework/types'
import { Modules } from '@medusajs/framework/utils'
import { bringAlong, broughtAlong, type History, type Page, type Progress } from '../connector'
import { nothingHeld, numberOf, orderFields, orderOf, type ShopOrder } from './order'
import { find, scripOf } from './plugin'

interface ShopCustomer {
  id: string
  has_account: boolean
  email: string | null
  first_name: string | null
  last_name: string | null
}

interface ShopProduct {
  id: string
  title: string
  handle: string
  type?: { value: string } | null
  collection?: { handle: string } | null
  variants: { id: string; sku: string | null; title: string }[]
}

const pageRows = 100
const begun = 'bring-along-begun'
const lock = 'scrip-bring-along'
// Allows for a page that is still in flight at the time limit.
const lockSeconds = 120

export async function progressOf(container: MedusaContainer): Promise<Progress | undefined> {
  const { tables } = scripOf(container)
  return await tables.readValue(begun) ? broughtAlong(tables) : undefined
}

/** Starts the import, or restarts a finished one. */
export async function startImport(container: MedusaContainer, forMs: number): Promise<void> {
  const again = (await progressOf(container))?.done
  await scripOf(container).tables.writeValue(begun, 'yes')
  await work(container, forMs, again)
}

export async function resumeImport(container: MedusaContainer, forMs: number): Promise<void> {
  if ((await progressOf(container))?.done === false) await work(container, forMs)
}

async function work(container: MedusaContainer, forMs: number, again?: boolean): Promise<void> {
  const { client, tables } = scripOf(container)
  await container.resolve(Modules.LOCKING).execute(lock, () => bringAlong(client, tables, historyOf(container), { forMs, again }), { timeout: lockSeconds })
}

function historyOf(container: MedusaContainer): History {
  async function page<Row extends { id: string }, T>(entity: string, fields: string[], after = '', as: (row: Row) => T, filters = {}): Promise<Page<T>> {
    const rows = await find<Row>(container, entity, fields, { ...filters, id: { $gt: after } }, { take: pageRows, skip: 0, order: { id: 'ASC' } })
    return { items: rows.map(as), next: rows[pageRows - 1]?.id }
  }
  return {
    customers: (cursor) => page('customer', ['id', 'has_account', 'email', 'first_name', 'last_name'], cursor, (customer: ShopCustomer) => ({
      id: customer.has_account ? customer.id : undefined,
      email: customer.email ?? undefined,
      name: [customer.first_name, customer.last_name].filter(Boolean).join(' ') || undefined,
    })),
    products: (cursor) => page('product', ['id', 'title', 'handle', 'type.value', 'collection.handle', 'variants.id', 'variants.sku', 'variants.title'], cursor,
      (product: ShopProduct) => ({
        id: product.id,
        name: product.title,
        metadata: { handle: product.handle, type: product.type?.value, collection: product.collection?.handle },
        skus: product.variants.map((variant) => ({ id: variant.sku || variant.id, name: variant.title })),
      })),
    orders: (cursor, { from, before }) => page('order', orderFields, cursor, (order: ShopOrder) => orderOf(numberOf(container, order), order, nothingHeld),
      { created_at: { $gte: from.toISOString(), $lt: before.toISOString() } }),
  }
}
