import type { Return } from '../../api/returns'
import { useFormat } from '../../format'
import { Note } from '../../parts'
import { useServerMessage } from '../../server-message'
import { useText } from '../../text'
import { cardSuffix } from './names'

/** What a previewed or recorded return refunds to each payment method. */
export function RefundBreakdown({ refund }: { refund: Return }) {
  const { t } = useText()
  const f = useFormat()
  const serverMessage = useServerMessage()
  const money = (amount: number) => f.money(Math.abs(amount), refund.currency)
  const cards = refund.redemptions.filter((use) => use.gift ?? use.loyalty_card)

  return (
    <section aria-label={t.returns.refund}>
      <b>{t.returns.refund}</b>
      <dl className="sums">
        <div>
          <dt>{t.returns.originalPayment}</dt>
          <dd>{money(refund.amount)}</dd>
        </div>
        {cards.map(({ redemption, voucher_id: id = '', code = '…', gift, loyalty_card: loyalty, notice }) => (
          <div key={redemption}>
            <dt>
              {(gift ? t.returns.giftCard : t.returns.loyaltyCard)(cardSuffix(id, code))}
              {notice && <span className="sub urgent">{serverMessage(notice)}</span>}
            </dt>
            <dd>{gift ? money(gift.amount) : t.desk.points(Math.abs(loyalty?.points ?? 0))}</dd>
          </div>
        ))}
      </dl>

      {cards.length > 0 && <p className="sub">{t.returns.cardsCredited}</p>}
      {refund.spent_card_amount ? <Note tone="plain">{t.desk.cardsSpent(money(refund.spent_card_amount))}</Note> : null}
      {!refund.dry && (
        <Note tone="ok">
          {t.returns.recorded} {refund.amount > 0 && <b>{t.returns.payOut(money(refund.amount))}</b>}
        </Note>
      )}
    </section>
  )
}
