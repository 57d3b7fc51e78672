import type { components } from '../../api/schema'
import type { SheetCell } from '../../sheet'
import type { en } from '../../text/branches'

type Schemas = components['schemas']

/** Localized daily totals, one row per register and no subtotals, so that columns can be summed. */
export function dayRows(day: Schemas['DaySums'], t: (typeof en)['br'], covers: string): SheetCell[][] {
  const head = [t.day, t.branch, t.till, t.currency, t.redemptions, t.discounts, t.paid, t.howMany(t.sold), t.sold, t.howMany(t.undone), t.discountsBack, t.paidBack, t.howMany(t.soldBack), t.soldBack, t.covers, t.cashRefunds]
  return [head, ...day.tills.map((r) => {
    const money = (minor: number) => ({ minor, currency: r.currency })
    return [day.date, r.branch ?? t.webShop, r.till ?? t.withoutTill, r.currency, String(r.redemptions), money(r.discount_amount), money(r.gift_amount), String(r.cards_sold), money(r.sold_amount),
      String(r.rollbacks), money(r.discount_back_amount), money(r.gift_back_amount), String(r.cards_canceled), money(r.canceled_amount), covers, money(r.refund_amount)]
  })]
}
