import { withoutPINs } from './operations'
import { empty, type Basket } from './basket'
import { canValidate } from './amount'

// A sale outlives a reload of its window, and is no other window's.
const stored = 'scrip-till-basket'

export function loadBasket(project: string): Basket {
  const kept = JSON.parse(sessionStorage.getItem(stored) ?? 'null') as { project: string; basket: Basket } | null
  if (kept?.project !== project) return empty
  return canValidate(kept.basket.sum) ? kept.basket : { ...kept.basket, sum: undefined } // nothing could be shown for half a sum
}

export const saveBasket = (project: string, basket: Basket) => sessionStorage.setItem(stored, JSON.stringify({ project, basket }, withoutPINs))

export const clearBasket = () => sessionStorage.removeItem(stored)
