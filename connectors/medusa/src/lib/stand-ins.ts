// Medusa lists and removes only codes that are promotions. So each code that Scrip has accepted gets one that stands in for it.
// It takes nothing off, also when the plugin is gone.

import type { MedusaContainer } from '@medusajs/framework/types'
import { Modules } from '@medusajs/framework/utils'

export interface Promotion {
  id: string
  code: string
  metadata?: Record<string, unknown> | null
}

/** The codes that are no promotions of the shop's own. */
export async function foreignCodes(container: MedusaContainer, codes: string[]): Promise<string[]> {
  const own = (await promotions(container, codes)).filter((promotion) => !isStandIn(promotion))
  return codes.filter((code) => !own.some((promotion) => promotion.code === code))
}

export function isStandIn(promotion: Pick<Promotion, 'metadata'>): boolean {
  return promotion.metadata?.scrip === true
}

/** Their ids by code. Makes those that are missing. */
export async function standIns(container: MedusaContainer, codes: string[]): Promise<Map<string, string>> {
  const ids = new Map((await promotions(container, codes)).map(({ code, id }) => [code, id]))
  for (const code of codes) {
    if (!ids.has(code)) ids.set(code, await create(container, code))
  }
  return ids
}

/** What stands in for a gift card. Its code is money, and all staff can read promotions. */
export function cardLabel(code: string): string {
  return `****${code.slice(-Math.min(4, Math.ceil(code.length / 2))).toUpperCase()}`
}

async function create(container: MedusaContainer, code: string): Promise<string> {
  // A percentage cannot be 0, and of fixed amounts only those for each item can be carried over to an edited order.
  const nothing = { type: 'fixed', value: 0, target_type: 'items', allocation: 'each', max_quantity: 1 } as const
  const standIn = { code, type: 'standard', status: 'active', application_method: nothing, metadata: { scrip: true } } as const
  try {
    return (await container.resolve(Modules.PROMOTION).createPromotions(standIn)).id
  } catch (error) {
    // Another cart may have made it at the same moment.
    const [made] = await promotions(container, [code])
    if (!made) throw error
    return made.id
  }
}

export async function promotions(container: MedusaContainer, codes: string[]): Promise<Promotion[]> {
  if (codes.length === 0) return []
  return await container.resolve(Modules.PROMOTION).listPromotions({ code: codes }, { select: ['id', 'code', 'metadata'] }) as Promotion[]
}
