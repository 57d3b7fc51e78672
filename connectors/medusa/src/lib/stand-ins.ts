// Medusa lists and removes only codes that are promotions. So each code that Scrip has accepted gets one that stands in for it.
// It takes nothing off, also when the plugin is gone.

import type { MedusaContainer } from '@medusajs/framework/types'
import { Modules, PromotionStatus } from '@medusajs/framework/utils'
import { sameCode } from '../connector'

export interface Promotion {
  id: string
  code: string
  status: string
  is_automatic: boolean
  metadata?: Record<string, unknown> | null
}

export interface Sorted {
  /** As the shop's promotions spell them. */
  own: string[]
  /** For Scrip, spelled so that no promotion of the shop has the name of their stand-in. */
  foreign: string[]
}

/**
 * A code that was moved is in both systems, and must count in one. While the shop's promotion is active it is the shop's, in
 * whatever capitals, since Scrip would take any. Afterwards it is Scrip's. The codes in `had` were sorted before.
 */
export async function sortCodes(container: MedusaContainer, texts: string[], had: string[]): Promise<Sorted> {
  const named = (await promotions(container, [...texts, ...texts.map((text) => text.trim())])).filter((promotion) => !isStandIn(promotion))
  const sorted: Sorted = { own: [], foreign: [] }
  for (const text of texts) {
    const code = text.trim()
    const exact = named.find((promotion) => promotion.code === text && isOwn(promotion))
    const own = exact ?? (had.includes(text) ? undefined : await ownLike(container, code))
    if (own) sorted.own.push(own.code)
    // Medusa has each name once, and Scrip reads past blanks.
    else sorted.foreign.push(named.some((promotion) => promotion.code === code) ? `${code} ` : code)
  }
  return sorted
}

async function ownLike(container: MedusaContainer, code: string): Promise<Promotion | undefined> {
  // In some databases ILIKE knows the capitals of English only.
  const alike = [{ code: { $ilike: code.replace(/[\\%_]/g, '\\$&') } }, { code: [code.toUpperCase(), code.toLowerCase()] }]
  return (await list(container, { $or: alike })).find((promotion) => isOwn(promotion) && sameCode(promotion.code, code))
}

/** Carts list the promotions that apply by themselves, too. Those do not move. */
function isOwn(promotion: Promotion): boolean {
  return !isStandIn(promotion) && (promotion.status === PromotionStatus.ACTIVE || promotion.is_automatic)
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
  return codes.length > 0 ? list(container, { code: codes }) : []
}

async function list(container: MedusaContainer, filters: object): Promise<Promotion[]> {
  return await container.resolve(Modules.PROMOTION).listPromotions(filters, { select: ['id', 'code', 'status', 'is_automatic', 'metadata'] }) as Promotion[]
}
