// Vendure has no hook for external codes or for discounts that depend on the whole order. The plugin wraps service methods instead,
// and so runs only on tested versions.
import { AsyncLocalStorage } from 'node:async_hooks'

type Method = (...args: never[]) => unknown

export function around<K extends string, T extends Record<K, Method>>(
  service: T,
  name: K,
  wrapper: (original: T[K], ...args: Parameters<T[K]>) => ReturnType<T[K]>,
): void {
  const original = service[name].bind(service) as T[K]
  service[name] = ((...args: Parameters<T[K]>) => wrapper(original, ...args)) as T[K]
}

/** The context that an outer wrapper passes to nested ones. */
export interface Step {
  /** Scrip's codes, which bypass Vendure's validation. */
  vouched?: readonly string[]
  /** Payment is in progress. */
  paying?: boolean
  /** The order keeps its discounts without a new quote. */
  frozen?: boolean
  /** Codes added to a placed order. A decline aborts the edit. */
  added?: readonly string[]
  /** A placed order is being edited. An outage aborts the edit, since nothing would correct the discount later. */
  editing?: boolean
  /** The cart is about to be merged into another, and gives up its promotions. */
  merging?: boolean
}

const steps = new AsyncLocalStorage<{ step?: Step }>()

export const step = (): Step => steps.getStore()?.step ?? {}

export async function within<T>(more: Step, work: () => Promise<T>): Promise<T> {
  const current: { step?: Step } = { step: { ...step(), ...more } }
  try {
    return await steps.run(current, work)
  } finally {
    // Event subscribers inherit the store but run after the commit, outside this step.
    current.step = undefined
  }
}
