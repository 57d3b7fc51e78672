// The part of the connection check that compares the shop's options with its project.

import type { ApiResponse } from './wire'

export type CatalogFields = Record<string, 'string' | 'string[]' | 'boolean'>

/** An option that is omitted is not checked. */
export interface ShopSettings {
  currencies?: string[]
  automaticPromotions?: boolean
  /** The keys and types of the lines' catalog metadata. */
  catalogFields?: CatalogFields
}

interface Schema {
  allow_defined_only?: boolean
  properties?: Record<string, { type: string; array?: boolean; optional?: boolean; deleted?: boolean }>
}

type Get = (path: string) => Promise<ApiResponse>

/** Returns the texts of the warnings by key. */
export async function optionWarnings(shop: ShopSettings, get: Get, now: number): Promise<Record<string, string>> {
  const warnings: Record<string, string> = {}

  const promotions = shop.automaticPromotions === false ? await countPromotions(get, now) : 0
  if (promotions > 0) {
    warnings.automatic_promotions = `Running promotions that do not apply in this shop: ${promotions}. Remove the option automaticPromotions.`
  }

  const conflicts = shop.catalogFields ? await schemaConflicts(get, shop.catalogFields) : []
  if (conflicts.length > 0) {
    warnings.order_item_schema =
      'The order_item metadata schema rejects the current catalog data, so offers may use outdated products. ' +
      `Define these properties as optional: ${conflicts.join(', ')}.`
  }

  return warnings
}

/** A server without automatic promotions rejects the filter, which counts as none. */
async function countPromotions(get: Get, now: number): Promise<number> {
  const query = new URLSearchParams({
    'filters[automatic][conditions][$is]': 'true',
    'filters[active][conditions][$is]': 'true',
    valid_after: new Date(now).toISOString(),
    valid_before: new Date(now + 1000).toISOString(),
    limit: '1',
  })

  return Number((await get(`/v1/campaigns?${query}`)).body.total ?? 0)
}

/** Any value can be null, so every required property is a conflict. */
async function schemaConflicts(get: Get, fields: CatalogFields): Promise<string[]> {
  const schema = (await get('/v1/metadata-schemas/order_item')).body as Schema
  const properties = new Map(Object.entries(schema.properties ?? {}).filter(([, { deleted }]) => !deleted))

  const rejected = Object.entries(fields).filter(([key, type]) => {
    const property = properties.get(key)
    if (!property) return schema.allow_defined_only

    return !property.optional || type !== property.type + (property.array ? '[]' : '')
  })
  const missing = [...properties].filter(([key, { optional }]) => !optional && !(key in fields))

  return [...rejected.map(([key, type]) => `${key} (${type})`), ...missing.map(([key]) => key)]
}
