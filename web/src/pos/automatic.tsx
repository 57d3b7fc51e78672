import { costOf } from './basket'
import { Bill, useRedeemLabel } from './bill'
import type { Valuation } from './lookup'
import { Result } from './result'
import type { Selling } from './sale'
import { promotionRows, type Format } from './spent'
import { useText } from './text'

/** A sale with automatic discounts and no codes. It leaves the focus alone, because more products may follow. */
export function AutomaticDiscounts({ sale, valuation, pending, format }: { sale: Selling; valuation: Valuation; pending: boolean; format: Format }) {
  const { t } = useText()
  const redeemLabel = useRedeemLabel(format)
  const rows = [{ what: t.cart.cart, much: format.money(costOf(sale.basket)) }, ...promotionRows(valuation.promotions, format)]
  const discount = format.money(valuation.off)
  if (pending) return <Result tone="plain" title={t.automatic}>{t.looking}</Result>
  return (
    <>
      <Result tone="shown" sign="yes" title={t.automatic} worth={`−${discount}`}>{t.notYet} {t.automaticHelp}</Result>
      <Bill rows={rows} toPay={valuation.toPay} label={sale.cartLacks ? t.sumSoFar : t.toPay} format={format} />
      <div className="thumb">
        {sale.cartLacks ? <p className="aside" role="status">{sale.cartLacks}</p> : <button type="button" className="big" aria-describedby="to-pay" onClick={sale.redeem}>{redeemLabel(valuation.toPay)}</button>}
        <button type="button" className="big plain quiet" onClick={sale.next}>{t.emptyCart}</button>
      </div>
    </>
  )
}
