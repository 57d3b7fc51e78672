import { withoutPINs } from './acts'
import { empty, type Basket } from './basket'
import { canAsk } from './sum'

// A sale outlives a reload of its window, and is no other window's.
const stored = 'scrip-till-basket'

export function keptBasket(project: string): Basket {
  const kept = JSON.parse(sessionStorage.getItem(stored) ?? 'null') as { project: string; basket: Basket } | null
  if (kept?.project !== project) return empty
  return canAsk(kept.basket.sum) ? kept.basket : { ...kept.basket, sum: undefined } // nothing could be shown for half a sum
}

export const keepBasket = (project: string, basket: Basket) => sessionStorage.setItem(stored, JSON.stringify({ project, basket }, withoutPINs))

export const forgetBasket = () => sessionStorage.removeItem(stored)
