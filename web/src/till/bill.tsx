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

export function Bill({ rows = [], toPay, label, currency, format }: { rows?: Row[]; toPay: number | undefined; label?: string; currency?: string | undefined; format: Format }) {
  const { t } = useText()
  if (toPay === undefined) return null
  return (
    <div>
      <Rows rows={rows} />
      <div id="to-pay" role="status"><dl className="bill"><dt>{label ?? t.toPay}</dt><dd>{format.money(toPay, currency)}</dd></dl></div>
    </div>
  )
}
