// Medusa lists and removes only codes that are promotions, so each accepted code gets a placeholder promotion. It discounts nothing,
// even after the plugin is removed.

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
  /** Scrip's codes, spelled so that their placeholders do not collide with the shop's promotions. */
  foreign: string[]
}

/**
 * A migrated code exists in both systems but must count in one. It belongs to the shop while its promotion is active, ignoring case
 * as Scrip does, and to Scrip afterwards. Codes in `had` are already classified.
 */
export async function classifyCodes(container: MedusaContainer, texts: string[], had: string[]): Promise<Sorted> {
  const named = (await promotions(container, [...texts, ...texts.map((text) => text.trim())])).filter((promotion) => !isPlaceholder(promotion))
  const sorted: Sorted = { own: [], foreign: [] }
  for (const text of texts) {
    const code = text.trim()
    const exact = named.find((promotion) => promotion.code === text && isOwn(promotion))
    const own = exact ?? (had.includes(text) ? undefined : await ownLike(container, code))
    if (own) sorted.own.push(own.code)
    // Medusa requires unique codes, and Scrip ignores spaces.
    else sorted.foreign.push(named.some((promotion) => promotion.code === code) ? `${code} ` : code)
  }
  return sorted
}

async function ownLike(container: MedusaContainer, code: string): Promise<Promotion | undefined> {
  // In some databases, ILIKE folds only ASCII letters.
  const alike = [{ code: { $ilike: code.replace(/[\\%_]/g, '\\$&') } }, { code: [code.toUpperCase(), code.toLowerCase()] }]
  return (await list(container, { $or: alike })).find((promotion) => isOwn(promotion) && sameCode(promotion.code, code))
}

/** Carts also list automatic promotions, which are not migrated. */
function isOwn(promotion: Promotion): boolean {
  return !isPlaceholder(promotion) && (promotion.status === PromotionStatus.ACTIVE || promotion.is_automatic)
}

export function isPlaceholder(promotion: Pick<Promotion, 'metadata'>): boolean {
  return promotion.metadata?.scrip === true
}

/** Returns placeholder IDs by code, creating any that are missing. */
export async function placeholders(container: MedusaContainer, codes: string[]): Promise<Map<string, string>> {
  const ids = new Map((await promotions(container, codes)).map(({ code, id }) => [code, id]))
  for (const code of codes) {
    if (!ids.has(code)) ids.set(code, await create(container, code))
  }
  return ids
}

/** A gift card's placeholder is masked, because all staff can read promotions. */
export function cardLabel(code: string): string {
  return `****${code.slice(-Math.min(4, Math.ceil(code.length / 2))).toUpperCase()}`
}

async function create(container: MedusaContainer, code: string): Promise<string> {
  // A percentage cannot be 0, and only per-item fixed amounts carry over to an edited order.
  const nothing = { type: 'fixed', value: 0, target_type: 'items', allocation: 'each', max_quantity: 1 } as const
  const placeholder = { code, type: 'standard', status: 'active', application_method: nothing, metadata: { scrip: true } } as const
  try {
    return (await container.resolve(Modules.PROMOTION).createPromotions(placeholder)).id
  } catch (error) {
    // Another cart may have created it concurrently.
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
