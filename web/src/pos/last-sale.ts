import type { components } from '../api/schema'
import { totalOf } from '../cart/lines'
import type { Operation } from './operations'
import type { Basket } from './basket'

export type Return = components['schemas']['Return']

/** The last sale, which can be undone for a minute. Its amounts reflect returns. */
export type LastSale = Pick<Operation, 'place' | 'code' | 'plain' | 'also' | 'off' | 'discount' | 'cards' | 'cost' | 'reward' | 'at'> & {
  redemption: string
  /** Absent if a code was redeemed without a total. */
  orderId?: string | undefined
  toPay?: number | undefined
  /** The code bought with points. */
  gives?: string
  /** An earlier attempt had succeeded. */
  already?: boolean
  /** The discount per line. */
  lines?: number[] | undefined
  /** Fully returned lines stay in place, because the server identifies lines by index. */
  goods?: Pick<Basket, 'lines' | 'sum' | 'parts'>
  /** The amount due before each return. */
  asked?: number[]
}

export function afterReturn(last: LastSale, back: Return): LastSale {
  const { goods = { lines: [], parts: [] }, toPay: before } = last
  const lines = goods.lines.map((l, i) => ({ ...l, quantity: back.items.find((it) => it.line === i)?.left_quantity ?? l.quantity }))
  const offs = lines.map((l, i) => {
    const [off, had] = [last.lines?.[i] ?? 0, goods.lines[i]?.quantity]
    return had ? off - Math.round((off * (had - l.quantity)) / had) : 0
  })
  const cards = last.cards?.map((c) => {
    const got = back.redemptions.find((r) => r.code === c.code)?.gift?.amount ?? 0
    return { ...c, amount: c.amount - got, left: c.left === undefined ? undefined : c.left + got }
  })
  const [cost, toPay] = [totalOf(lines), back.refundable_amount]
  return { ...last, goods: { ...goods, lines }, lines: offs, cards, cost, toPay, off: Math.max(0, cost - toPay), asked: [...(last.asked ?? []), before ?? toPay + back.amount] }
}

/** Returns both possible refunds: the customer may have paid initially or just before the latest return. */
export const refundsOf = ({ asked = [], toPay = 0 }: LastSale) => [...new Set([...asked.slice(0, 1), ...asked.slice(-1)])].filter((paid) => paid > toPay).map((paid) => ({ paid, back: paid - toPay }))
