import type { Order, Payment, Refund } from '@vendure/core'
import { sum } from './basket'

/**
 * Returns the cash that staff have refunded without naming items, beyond what cancellations and edits have left owing. After
 * a payment of 100.00, cancelled items for 30.00 and such refunds of 40.00, that is 10.00.
 */
export function goodwillOf(order: Order, cardPayments: Payment[]): number {
  const payments = order.payments.filter(({ state }) => state === 'Settled')
  const cash = payments.filter((payment) => !cardPayments.includes(payment))

  const namesItems = (refund: Refund): boolean => refund.lines.length > 0
  const withoutItems = refunded(cash, (refund) => !namesItems(refund))
  const held = sum(payments.map(({ amount }) => amount)) - refunded(payments, namesItems) - withoutItems

  return Math.max(Math.min(withoutItems, order.totalWithTax - held), 0)
}

function refunded(payments: Payment[], counts: (refund: Refund) => boolean): number {
  const refunds = payments.flatMap((payment) => payment.refunds).filter(({ state }) => state === 'Settled')

  return sum(refunds.filter(counts).map(({ total }) => total))
}
