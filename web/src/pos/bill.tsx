import type { CSSProperties } from 'react'
import { saleNumberOf } from '../sale-number'
import { Sign } from './sign'
import type { Format } from './spent'
import { useText } from './text'

/** A bill line. drop removes its code from the sale. */
type Row = { what: string; much: string; drop?: () => void }

export function Rows({ rows }: { rows: Row[] }) {
  const { t } = useText()
  if (rows.length === 0) return null
  return (
    <dl className="rows">
      {rows.map(({ what, much, drop }, i) => (
        <div key={i}>
          <dt>{what}{drop && <button type="button" className="out" aria-label={t.takeOut(what)} title={t.takeOut(what)} onClick={drop}><Sign name="no" size={18} /></button>}</dt>
          <dd>{much}</dd>
        </div>
      ))}
    </dl>
  )
}

/** Labels the button that ends a sale. Cashiers read its amount as the one to collect. */
export function useRedeemLabel(format: Format) {
  const { t } = useText()

  return (due: number | undefined) => {
    if (due === undefined) return t.redeem

    return due > 0 ? t.redeemAndCollect(format.money(due)) : t.redeemNothingDue
  }
}

/** The number for the receipt, by which support finds the order. */
export function SaleNumber({ orderId }: { orderId: string }) {
  const { t } = useText()

  return <dl className="sale-number"><dt>{t.saleNumber}</dt><dd className="mono">{saleNumberOf(orderId)}</dd></dl>
}

export function Bill({ rows = [], toPay, label, currency, format }: { rows?: Row[]; toPay: number | undefined; label?: string; currency?: string | undefined; format: Format }) {
  const { t } = useText()
  if (toPay === undefined) return null
  const amount = format.money(toPay, currency)
  return (
    <div>
      <Rows rows={rows} />
      <div id="to-pay" role="status"><dl className="bill"><dt>{label ?? t.toPay}</dt><dd style={{ '--chars': amount.length } as CSSProperties}>{amount}</dd></dl></div>
    </div>
  )
}
