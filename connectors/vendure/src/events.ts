import { VendureEvent } from '@vendure/core'
import type { BeyondLimit } from './connector'

/** An order received more than a code or gift card allowed. `sale.orderId` is the order's code. */
export class ScripBeyondLimitEvent extends VendureEvent {
  constructor(readonly sale: BeyondLimit) {
    super()
  }
}
