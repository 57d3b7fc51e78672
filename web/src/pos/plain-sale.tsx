import { costOf } from './basket'
import type { Selling } from './sale'
import type { Format } from './spent'
import { useText } from './text'

/** Records a cart without codes or promotions. It is disabled until promotions have been checked. */
export function RecordSale({ sale, pending, format }: { sale: Selling; pending: boolean; format: Format }) {
  const { t } = useText()
  const due = costOf(sale.basket)
  if (due === undefined || sale.cartLacks) return null

  return (
    <button type="button" className="big" disabled={pending} onClick={sale.recordPlain}>
      {due > 0 ? t.recordAndCollect(format.money(due)) : t.recordNothingDue}
    </button>
  )
}
