import type { components } from '../../api/schema'
import type { SheetCell } from '../../sheet'
import type { en } from '../../text/branches'

type Schemas = components['schemas']

/** The sums of a day in the words of who reads the page. Each till has one row and nothing else has, so that a column can be added up. */
export function dayRows(day: Schemas['DaySums'], t: (typeof en)['br'], covers: string): SheetCell[][] {
  const head = [t.day, t.branch, t.till, t.currency, t.redemptions, t.discounts, t.paid, t.howMany(t.sold), t.sold, t.howMany(t.undone), t.discountsBack, t.paidBack, t.howMany(t.soldBack), t.soldBack, t.covers]
  return [head, ...day.tills.map((r) => {
    const money = (minor: number) => ({ minor, currency: r.currency })
    return [day.date, r.branch ?? t.webShop, r.till ?? t.withoutTill, r.currency, String(r.redemptions), money(r.discount_amount), money(r.gift_amount), String(r.cards_sold), money(r.sold_amount),
      String(r.rollbacks), money(r.discount_back_amount), money(r.gift_back_amount), String(r.cards_canceled), money(r.canceled_amount), covers]
  })]
}
