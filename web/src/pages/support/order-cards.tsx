import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import * as orders from '../../api/orders'
import { ActionButton } from '../../confirm'
import { useFormat } from '../../format'
import { Failed, Section } from '../../parts'
import { usePermission } from '../../session'
import { useText } from '../../text'
import { CodeName } from './parts'

/** Gift cards sold in an order, if any. */
export function SoldCards({ order }: { order: string }) {
  const { t } = useText()
  const f = useFormat()
  const may = usePermission()
  const cards = useQuery(orders.cards(order))
  if (cards.error) return <Failed error={cards.error} again={() => void cards.refetch()} />
  if (!cards.data?.data.length) return null
  return (
    <Section title={t.sold.title}>
      <table className="stack">
        <thead><tr><th>{t.sold.card}</th><th>{t.sold.state}</th><th className="num">{t.amount}</th></tr></thead>
        <tbody>
          {cards.data.data.map((card) => (
            <tr key={card.number}>
              <td className="a1">{card.voucher_id ? <Link to="/codes/$id" params={{ id: card.voucher_id }}><CodeName id={card.voucher_id} code={card.code} /></Link> : card.number}<span className="sub">{[t.sold.channels[card.channel], f.time(card.deliver_at)].filter(Boolean).join(' · ')}</span></td>
              <td className="a3">
                {t.sold.states[card.status]}
                <span className="sub">{card.taken_back === undefined ? card.error : t.sold.takenBack(f.money(card.taken_back, card.currency))}</span>
                <div className="acts">
                  {card.page_url && <a href={card.page_url} target="_blank" rel="noreferrer">{t.sold.print}</a>}
                  {may('hand_out', 'change') && card.channel !== 'page' && (card.status === 'SCHEDULED' || card.status === 'DELIVERED') &&
                    <ActionButton label={card.status === 'SCHEDULED' ? t.sold.sendNow : t.sold.sendAgain} question={t.sold.sendSure} change={orders.sendCard(order, card.number)} />}
                </div>
              </td>
              <td className="num a2">{f.money(card.amount, card.currency)}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </Section>
  )
}
