import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { useState } from 'react'
import * as codes from '../../api/codes'
import type { components } from '../../api/schema'
import { useFormat } from '../../format'
import { Failed } from '../../parts'
import { useMay } from '../../session'
import { useText } from '../../text'
import './money.css'
import { useOrderName, useWho } from './names'
import { More } from './parts'

/** Why money has moved, in a few words; nothing where the ledger does not say. */
export function useCause() {
  const { t } = useText()
  return (cause: components['schemas']['TransactionDetails']['cause'], amount: number) => cause && t.story.causes[cause === 'REPLACEMENT' && amount < 0 ? 'LOST' : cause]
}

/** The way to an order, where the viewer may go. */
export function useOrderLink() {
  const { t } = useText()
  const may = useMay()
  const nameOf = useOrderName()
  return (order: { id?: string | undefined; source_id?: string | null | undefined } | null | undefined) => {
    const id = order?.id || order?.source_id
    return id && may('redemptions') && <Link to="/orders/$id" params={{ id }}>{order.source_id === nameOf(order) ? t.closing.order(order.source_id) : t.desk.order}</Link>
  }
}

/** Every change of a card's balance, what it was for, who made it by hand, and what the balance was afterwards. */
export function Statement({ id: code, currency, points }: { id: string; currency?: string | undefined; points: boolean }) {
  const { t } = useText()
  const f = useFormat()
  const did = useWho()
  const cause = useCause()
  const order = useOrderLink()
  const [cursor, setCursor] = useState('')
  const list = useQuery(codes.statement(code, cursor))
  const uses = useQuery(codes.uses(code)).data?.redemption_entries ?? []
  const worth = (n: number) => (points ? t.desk.points(n) : f.money(n, currency))
  return (
    <>
      {list.error && <Failed error={list.error} again={() => void list.refetch()} />}
      <table className="ledger" aria-label={t.desk.statement}>
        <thead><tr><th>{t.desk.entry}</th><th className="num">{t.amount}</th><th className="num">{t.balance}</th></tr></thead>
        <tbody>
          {list.data?.data.map(({ id, type, created_at, reason, by, details: d }) => (
            <tr key={id}>
              <td>{cause(d.cause, d.balance.amount) ?? t.desk.entries[type] ?? type}
                <span className="sub links">
                  {[f.day(created_at), order(d.order ?? uses.find((u) => u.id === d.redemption?.id)?.order), !(d.cause && d.order) && reason, did(by)].filter(Boolean).map((one, i) => <span key={i}>{one}</span>)}
                </span></td>
              <td className="num">{d.balance.amount > 0 && '+'}{worth(d.balance.amount)}</td>
              <td className="num">{worth(d.balance.balance)}</td>
            </tr>
          ))}
        </tbody>
      </table>
      <More cursor={cursor} next={list.data?.next_cursor} go={setCursor} />
    </>
  )
}
