import { useQuery } from '@tanstack/react-query'
import * as orders from '../../api/orders'
import type { components } from '../../api/schema'
import { useFormat } from '../../format'
import { Failed, Section } from '../../parts'
import { useText } from '../../text'
import { nameOf } from '../../order-lines'
import { useReason } from './names'

/** An order's changes and returns with their amounts, if any. */
export function OrderChanges({ order, currency }: { order: string; currency: string | undefined }) {
  const { t } = useText()
  const f = useFormat()
  const reasonOf = useReason()
  const changes = useQuery(orders.changes(order))
  if (changes.error) return <Failed error={changes.error} again={() => void changes.refetch()} />
  if (!changes.data?.data.length) return null
  const due = (amount: number, pays: (sum: string) => string, gets: (sum: string) => string) => amount !== 0 && (amount > 0 ? pays : gets)(f.money(Math.abs(amount), currency))
  const worded = (money: number, credits: number) => [due(money, t.desk.hadToPay, t.desk.wasOwed), due(credits, t.desk.cardsPaid, t.desk.cardsGot)].filter(Boolean).join(' ') || t.desk.wasEven
  return (
    <Section title={t.desk.changes}>
      <table className="stack"><tbody>
        {changes.data.data.toReversed().map((c) => (
          <tr key={c.redemption_id}>
            <td className="a3 nowrap">{f.time(c.date)}</td>
            <td className="a1">{worded(c.difference_due, c.credits_due)}<ChangedItems change={c} />{c.reason && <span className="sub">{reasonOf(c.reason)}</span>}</td>
          </tr>
        ))}
      </tbody></table>
    </Section>
  )
}

/** The items that a change removed and added. */
function ChangedItems({ change: { items_before: before, items = [] } }: { change: components['schemas']['OrderChanged'] }) {
  const { t } = useText()
  const f = useFormat()
  if (!before) return null
  const more = new Map<string, number>()
  for (const [lines, sign] of [[before, -1], [items, 1]] as const) {
    for (const line of lines) {
      const name = nameOf(line, t.desk.shipping) ?? t.desk.item
      more.set(name, (more.get(name) ?? 0) + sign * (line.quantity ?? 1))
    }
  }
  const list = (sign: number) => [...more].filter(([, n]) => n * sign > 0).map(([name, n]) => `${f.count(n * sign)} × ${name}`).join(', ')
  return <>{list(-1) && <span className="sub">{t.desk.goodsBack(list(-1))}</span>}{list(1) && <span className="sub">{t.desk.goodsNew(list(1))}</span>}</>
}
