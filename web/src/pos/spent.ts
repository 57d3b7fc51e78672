import { cartLabels } from '../cart/labels'
import type { formats } from '../formats'
import type { Operation, Paid } from './operations'
import { useText } from './text'

export type Format = ReturnType<typeof formats>

/** Describes a redemption's amount or points, or its benefit if there was no total. */
export function useSpent(format: Format) {
  const { t } = useText()
  return ({ place, off, reward, discount }: Pick<Operation, 'place' | 'off' | 'reward' | 'discount'>) =>
    (reward ? `−${t.points(format.count(reward.points))}` : off > 0 ? `−${format.money(off, place?.currency)}` : cartLabels(t.cart, format).gives(discount) || undefined)
}

/** Describes each gift card's remaining balance. */
export function useCardsLeft(format: Format) {
  const { t } = useText()
  return (cards: Paid[] = [], currency?: string) =>
    cards.flatMap(({ code, left }) => (left === undefined ? [] : [left > 0 ? t.leftOn(format.money(left, currency), tail(code)) : t.noneLeftOn(tail(code))])).join(' ')
}

export const promotionRows = (promotions: { name: string; off: number }[], format: Format) => promotions.map(({ name, off }) => ({ what: name, much: `−${format.money(off)}` }))

/** Masks a code against onlookers. */
export const tail = (code: string) => `•••• ${code.slice(-4)}`
