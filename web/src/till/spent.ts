import { cartWords } from '../cart/words'
import type { formats } from '../formats'
import type { Act } from './acts'
import { useText } from './text'

export type Format = ReturnType<typeof formats>

/** What a redemption took off, or the points that it cost; without a sum, what its code gives. */
export function useSpent(format: Format) {
  const { t } = useText()
  return ({ place, off, reward, discount }: Pick<Act, 'place' | 'off' | 'reward' | 'discount'>) =>
    (reward ? `−${t.points(format.count(reward.points))}` : off > 0 ? `−${format.money(off, place?.currency)}` : cartWords(t.cart, format).gives(discount) || undefined)
}

/** A code as the till shows it: others look at the screen, too. */
export const tail = (code: string) => `•••• ${code.slice(-4)}`
