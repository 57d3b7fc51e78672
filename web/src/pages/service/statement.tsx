import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { useState } from 'react'
import { statement } from '../../api/codes'
import { useFormat } from '../../format'
import { Failed } from '../../parts'
import { useText } from '../../text'
import { useWho } from './life'
import './money.css'
import { More } from './parts'

/** Every change of a card's balance, who made it by hand, and what the balance was afterwards. */
export function Statement({ id: code, currency, points }: { id: string; currency?: string | undefined; points: boolean }) {
  const { t } = useText()
  const f = useFormat()
  const did = useWho()
  const [cursor, setCursor] = useState('')
  const list = useQuery(statement(code, cursor))
  const worth = (n: number) => (points ? t.desk.points(n) : f.money(n, currency))
  return (
    <>
      {list.error && <Failed error={list.error} again={() => void list.refetch()} />}
      <table className="ledger" aria-label={t.desk.statement}>
        <thead><tr><th>{t.desk.entry}</th><th className="num">{t.amount}</th><th className="num">{t.balance}</th></tr></thead>
        <tbody>
          {list.data?.data.map((e) => (
            <tr key={e.id}>
              <td>{t.desk.entries[e.type] ?? e.type}
                <span className="sub links">
                  <span>{f.day(e.created_at)}</span>
                  {e.details.order && <span><Link to="/orders/$id" params={{ id: e.details.order.id }}>{t.closing.order(e.details.order.source_id || e.details.order.id)}</Link></span>}
                  {e.reason && <span>{e.reason}</span>}
                  {e.by && <span>{did(e.by)}</span>}
                </span></td>
              <td className="num">{e.details.balance.amount > 0 && '+'}{worth(e.details.balance.amount)}</td>
              <td className="num">{worth(e.details.balance.balance)}</td>
            </tr>
          ))}
        </tbody>
      </table>
      <More cursor={cursor} next={list.data?.next_cursor} go={setCursor} />
    </>
  )
}
