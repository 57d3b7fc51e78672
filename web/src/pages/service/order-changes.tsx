import { useQuery } from '@tanstack/react-query'
import * as orders from '../../api/orders'
import { useFormat } from '../../format'
import { Failed, Section } from '../../parts'
import { useText } from '../../text'

/** When an order was changed, and who had to pay for that; nothing for most orders. */
export function OrderChanges({ order, currency }: { order: string; currency: string | undefined }) {
  const { t } = useText()
  const f = useFormat()
  const changes = useQuery(orders.changes(order))
  if (changes.error) return <Failed error={changes.error} again={() => void changes.refetch()} />
  if (!changes.data?.data.length) return null
  const due = (amount: number, pays: (sum: string) => string, gets: (sum: string) => string) => amount !== 0 && (amount > 0 ? pays : gets)(f.money(Math.abs(amount), currency))
  return (
    <Section title={t.desk.changes}>
      <table className="stack"><tbody>
        {changes.data.data.toReversed().map((c) => (
          <tr key={c.redemption_id}>
            <td className="a3 nowrap">{f.time(c.date)}</td>
            <td className="a1">{[due(c.difference_due, t.desk.hadToPay, t.desk.wasOwed), due(c.credits_due, t.desk.cardsPaid, t.desk.cardsGot)].filter(Boolean).join(' ') || t.desk.wasEven}</td>
          </tr>
        ))}
      </tbody></table>
    </Section>
  )
}
