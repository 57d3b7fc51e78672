// Vendure has no hook for a code that is in none of its tables, or for a discount that needs the whole order. So the plugin
// wraps methods of its services, and therefore runs only on versions that it was tried with.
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

/** What an outer wrapper tells those that Vendure calls inside it. */
export interface Step {
  /** Codes that Scrip decides on, and that Vendure's own check must let pass. */
  vouched?: readonly string[]
  /** The customer is on her way to pay. */
  paying?: boolean
  /** The order keeps its discounts, and Scrip is not asked. */
  frozen?: boolean
  /** Codes that staff add to a placed order. If one is refused, the edit ends. */
  added?: readonly string[]
  /** Staff edit a placed order. If Scrip is asked and gives no answer, the edit ends: nothing would correct the discount later. */
  editing?: boolean
}

const steps = new AsyncLocalStorage<{ step?: Step }>()

export const step = (): Step => steps.getStore()?.step ?? {}

export async function within<T>(more: Step, work: () => Promise<T>): Promise<T> {
  const current: { step?: Step } = { step: { ...step(), ...more } }
  try {
    return await steps.run(current, work)
  } finally {
    // Subscribers of events inherit the store, and run after the commit. What they do is no part of this step.
    current.step = undefined
  }
}
