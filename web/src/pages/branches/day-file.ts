import type { components } from '../../api/schema'
import { guarded } from '../../csv'
import { decimal } from '../../formats'
import type { en } from '../../text/branches'

type Schemas = components['schemas']

/**
 * The sums of a day for the spreadsheet of who reads the page: in her words, and with her sign for decimals. Each till has
 * one row and nothing else has, so that a column can be added up.
 */
export function dayFile(day: Schemas['DaySums'], t: (typeof en)['br'], locale: string): string {
  const comma = new Intl.NumberFormat(locale).format(0.5).includes(',')
  const text = (cell: string) => (/[",;\r\n]/.test(cell) ? `"${guarded(cell).replaceAll('"', '""')}"` : guarded(cell))
  const head = [t.day, t.branch, t.till, t.currency, t.redemptions, t.discounts, t.paid, t.howMany(t.sold), t.sold, t.howMany(t.undone), t.discountsBack, t.paidBack, t.howMany(t.soldBack), t.soldBack]
  const rows = day.tills.map((r) => {
    const money = (minor: number) => decimal(minor, r.currency).replace('.', comma ? ',' : '.')
    return [day.date, text(r.branch ?? t.noBranch), text(r.till ?? t.withoutTill), r.currency, r.redemptions, money(r.discount_amount), money(r.gift_amount), r.cards_sold, money(r.sold_amount),
      r.rollbacks, money(r.discount_back_amount), money(r.gift_back_amount), r.cards_canceled, money(r.canceled_amount)]
  })
  return [head.map(text), ...rows].map((row) => `${row.join(comma ? ';' : ',')}\r\n`).join('')
}
