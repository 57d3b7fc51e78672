// Shared helpers: access to the module, and whether the plugin is enabled.

import { AsyncLocalStorage } from 'node:async_hooks'
import type { MedusaContainer } from '@medusajs/framework/types'
import { ContainerRegistrationKeys, MedusaError } from '@medusajs/framework/utils'
import type { Asking, Refusal } from '../connector'
import { SCRIP_MODULE } from '../modules/scrip'
import type ScripService from '../modules/scrip/service'

let invalid: string | undefined
let migrated = false

/** The current HTTP request, which Medusa does not pass to workflows. */
export const request = new AsyncLocalStorage<{ language?: string }>()

export function scripOf(container: MedusaContainer): ScripService {
  return container.resolve<ScripService>(SCRIP_MODULE)
}

export function disable(reason: string): void {
  invalid = reason
}

/** Returns why the plugin is disabled, or undefined. */
export async function disabledReason(container: MedusaContainer): Promise<string | undefined> {
  if (invalid) return invalid
  migrated ||= await scripOf(container).tables.exist()
  return migrated ? undefined : 'Its tables are missing. Run npx medusa db:migrate.'
}

export function callOptionsOf(container: MedusaContainer, locale?: string | null): Asking {
  const scope = request.getStore()
  return { scope, language: locale ?? scripOf(container).settings.language ?? scope?.language }
}

/** Medusa responds with 400, and storefronts display the message. */
export function refuse({ key, message }: Pick<Refusal, 'key' | 'message'>): MedusaError {
  return new MedusaError(MedusaError.Types.NOT_ALLOWED, message, `scrip_${key}`)
}

/** Medusa's types do not reflect the selected fields, so the caller supplies the result type. */
export async function find<T>(container: MedusaContainer, entity: string, fields: string[], filters: Record<string, unknown>, pagination?: object): Promise<T[]> {
  const { data } = await container.resolve(ContainerRegistrationKeys.QUERY).graph({ entity, fields, filters, pagination })
  return data as T[]
}
