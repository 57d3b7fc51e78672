import { SaleNumber } from './bill'
import type { PastSale } from './lookup'
import { Result } from './result'
import type { Format } from './spent'
import { useText } from './text'

/** The sale that a typed or scanned sale number denotes. */
export function FoundSale({ sale, format }: { sale: PastSale; format: Format }) {
  const { t } = useText()
  const isCanceled = sale.status === 'CANCELED'

  return (
    <>
      <Result
        tone="plain"
        title={isCanceled ? t.saleCanceled : t.saleFound}
        worth={format.money(sale.amount, sale.currency)}
      >
        {format.time(sale.created_at)}
        <br />
        {!isCanceled && t.returnInConsole}
      </Result>
      {sale.id && <SaleNumber orderId={sale.id} />}
    </>
  )
}
