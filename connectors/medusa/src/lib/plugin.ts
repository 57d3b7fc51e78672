// What all parts of the plugin share: the module, and whether the plugin is on.

import { AsyncLocalStorage } from 'node:async_hooks'
import type { MedusaContainer } from '@medusajs/framework/types'
import { ContainerRegistrationKeys, MedusaError } from '@medusajs/framework/utils'
import type { Asking, Refusal } from '../connector'
import { SCRIP_MODULE } from '../modules/scrip'
import type ScripService from '../modules/scrip/service'

let unfit: string | undefined
let migrated = false

/** The HTTP request that is being answered. Workflows are not told about it. */
export const request = new AsyncLocalStorage<{ language?: string }>()

export function scripOf(container: MedusaContainer): ScripService {
  return container.resolve<ScripService>(SCRIP_MODULE)
}

export function switchOff(reason: string): void {
  unfit = reason
}

/** Why the plugin does nothing, or undefined if it works. */
export async function whyOff(container: MedusaContainer): Promise<string | undefined> {
  if (unfit) return unfit
  migrated ||= await scripOf(container).tables.exist()
  return migrated ? undefined : 'Its tables are missing. Run npx medusa db:migrate.'
}

export function askingOf(container: MedusaContainer, locale?: string | null): Asking {
  const scope = request.getStore()
  return { scope, language: locale ?? scripOf(container).settings.language ?? scope?.language }
}

/** Medusa answers it with 400, and storefronts show its message. */
export function refuse({ key, message }: Pick<Refusal, 'key' | 'message'>): MedusaError {
  return new MedusaError(MedusaError.Types.NOT_ALLOWED, message, `scrip_${key}`)
}

/** Medusa's types do not know which fields a query names, so the caller says what it gets. */
export async function find<T>(container: MedusaContainer, entity: string, fields: string[], filters: Record<string, unknown>, pagination?: object): Promise<T[]> {
  const { data } = await container.resolve(ContainerRegistrationKeys.QUERY).graph({ entity, fields, filters, pagination })
  return data as T[]
}
