import { withoutPINs } from './operations'
import { empty, type Basket } from './basket'
import { canValidate } from './amount'

// A sale survives reloads but is private to its window.
const stored = 'scrip-till-basket'

export function loadBasket(project: string): Basket {
  const saved = JSON.parse(sessionStorage.getItem(stored) ?? 'null') as { project: string; basket: Basket } | null
  if (saved?.project !== project) return empty
  return canValidate(saved.basket.sum) ? saved.basket : { ...saved.basket, sum: undefined } // a partial total cannot be validated
}

export const saveBasket = (project: string, basket: Basket) => sessionStorage.setItem(stored, JSON.stringify({ project, basket }, withoutPINs))

export const clearBasket = () => sessionStorage.removeItem(stored)
