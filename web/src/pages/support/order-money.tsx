import { useFormat } from '../../format'
import { Section } from '../../parts'
import { paymentRows, priceRows, type Receipt, type ReceiptRow } from '../../receipt'
import { useText } from '../../text'

/** An order's price, and the cash that the shop has collected and refunded. An unpaid order has none. */
export function OrderMoney({ receipt }: { receipt: Receipt }) {
  const { t } = useText()
  const payment = paymentRows(receipt, t.returns.receipt)
  const isAsPaid =
    receipt.state !== 'PAID' || (receipt.refundable_amount ?? receipt.total_amount) === receipt.total_amount

  return (
    <>
      <Section title={t.desk.sum}>
        <Sums rows={priceRows(receipt, t.returns.receipt)} currency={receipt.currency} />
        {!isAsPaid && <p className="sub pad">{t.returns.notAsPaid}</p>}
      </Section>
      {payment.length > 0 && (
        <Section title={t.returns.payment}>
          <Sums rows={payment} currency={receipt.currency} />
          <p className="sub pad">{t.returns.withoutCards}</p>
        </Section>
      )}
    </>
  )
}

function Sums({ rows, currency }: { rows: ReceiptRow[]; currency: string | undefined }) {
  const f = useFormat()

  return (
    <dl className="sums">
      {rows.map(({ label, amount, isTotal }) => (
        <div key={label} className={isTotal ? 'total' : undefined}>
          <dt>{label}</dt>
          <dd>{f.money(amount, currency)}</dd>
        </div>
      ))}
    </dl>
  )
}
