import { useEffect, useState } from 'react'
import { api, unwrap, type Voucher } from '../api/client'
import { debtNote } from '../debt'
import { orderNumberOf } from '../sale-number'
import { withNewer, withOlder, type Entries } from './entries'
import { movement } from './movement'
import { useText } from './text'
import { useLabels, type Format } from './labels'

const pageOf = async (id: string, cursor?: string): Promise<Entries> => {
  const list = await unwrap(api.GET('/portal/v1/codes/{voucherId}/transactions', { params: { path: { voucherId: id }, query: { limit: 50, ...(cursor && { cursor }) } } }))
  return { entries: list.data, next: list.next_cursor }
}

/** A card's transactions, newest first. Reloads when the balance changes. */
export function Statement({ card: { id, gift, loyalty_card: points }, format }: { card: Voucher; format: Format }) {
  const { t } = useText()
  const words = useLabels(format)
  const [read, setRead] = useState<Entries>()
  const [failed, setFailed] = useState(false)
  const balance = (gift ?? points)?.balance
  useEffect(() => {
    let wanted = true
    pageOf(id).then((first) => {
      if (!wanted) return
      setRead((had) => withNewer(had, first))
      setFailed(false)
    }, () => wanted && setFailed(true))
    return () => void (wanted = false)
  }, [id, balance])
  const goOn = (cursor: string) => pageOf(id, cursor).then((older) => {
    setRead((had) => withOlder(had, cursor, older))
    setFailed(false)
  }, () => setFailed(true))
  const next = read?.next
  const entries = read?.entries.filter((e) => e.details.balance.amount !== 0 || e.details.balance.debt_change) // a card that began empty
  const sum = (n: number) => (gift ? format.money(n, gift.currency) : format.count(n))
  const worth = (n: number) => (gift ? sum(n) : t.points(n))
  return (
    <section>
      <h2>{t.statement}</h2>
      {entries?.length === 0 && !next && <p className="dim">{t.noStatement}</p>}
      <table className="statement"><tbody>
        {entries?.map((e) => {
          const { balance: { amount, balance: after, debt_change: debtChange }, order, branch } = e.details
          const number = orderNumberOf(order)
          const at = Date.parse(e.created_at)
          return (
            <tr key={e.id}>
              <td>{words.date(at)}<small>{format.clock(at)}</small></td>
              <td><span>{movement(t, e)}</span><small>{[branch, number && t.order(number)].filter(Boolean).join(', ')}</small>{Boolean(debtChange) && <small>{debtNote(debtChange, t.debt, worth)}</small>}</td>
              <td>{amount < 0 ? '−' : '+'}{sum(Math.abs(amount))}<small>{t.left(sum(after))}</small></td>
            </tr>
          )
        })}
      </tbody></table>
      {failed && <p className="dim" role="status">{t.noNetwork}</p>}
      {next && <button type="button" className="big plain" onClick={() => void goOn(next)}>{t.olderEntries}</button>}
    </section>
  )
}
