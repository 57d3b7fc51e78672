import type { Basket } from './basket'
import type { Operation, Paid } from './operations'

/** The last sale as it was made. It can be undone for a minute. */
export type LastSale = Pick<Operation, 'place' | 'code' | 'plain' | 'also' | 'off' | 'discount' | 'reward' | 'at'> & {
  redemption: string
  /** Absent if a code was redeemed without a total. */
  orderId?: string | undefined
  toPay?: number | undefined
  cards?: Paid[] | undefined
  /** The code bought with points. */
  gives?: string
  /** An earlier attempt had succeeded. */
  already?: boolean
  /** The discount per line. */
  lines?: number[] | undefined
  /** The cart that an undo restores. */
  goods?: Pick<Basket, 'lines' | 'sum' | 'parts'> | undefined
}
