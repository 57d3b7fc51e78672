import { useState, useSyncExternalStore } from 'react'
import { saleNumberOf } from '../sale-number'
import { attempt, forget, onOperations, unsettledOperations, serializedOperations, type Operation } from './operations'
import { tail, useSpent, type Format } from './spent'
import { useText } from './text'
import { isCardWrite, type Write } from './writes'

type ViewProps = { format: Format; /** Names the project if there are several. */ nameOf: (project: string | undefined) => string | undefined; /** The user may roll back others' redemptions. */ mayGiveBack: boolean }

/** Shows failed rollbacks one at a time until each is confirmed. */
export function Unsettled(seen: ViewProps) {
  useSyncExternalStore(onOperations, serializedOperations)
  const [act, ...more] = unsettledOperations()
  return act ? <Notice key={act.key} act={act} more={more.length} {...seen} /> : null
}

function Notice({ act, more, format, nameOf, mayGiveBack }: ViewProps & { act: Operation; more: number }) {
  const { t } = useText()
  const spent = useSpent(format)
  const [asking, setAsking] = useState(false)
  const [said, setSaid] = useState('')
  const { redemption } = act
  const describeWrite = (write: Write) =>
    isCardWrite(write) ? t.perhapsLoaded(tail(write.card), format.money(write.amount, write.currency)) : t.perhapsReturned(saleNumberOf(write.orderId))
  const subject = act.code ? tail(act.code) : t.automatic
  const [notUndone, ...ofSale] = act.plain
    ? [t.saleNotUndone, t.perhapsRecorded, t.perhapsRecordedWhy]
    : [t.notGivenBack(subject), t.perhapsUsed(subject), t.perhapsUsedWhy]
  const [unknown, unknownWhy] = act.write ? [describeWrite(act.write), t.perhapsWrittenWhy] : ofSale
  const giveBack = async () => {
    setAsking(true)
    setSaid('')
    const outcome = await attempt(act)
    setAsking(false)
    if (outcome.is !== 'done') setSaid(outcome.is === 'unknown' ? t.giveBackUnknown : t.giveBackRefused)
  }
  const copy = (id: string) => void navigator.clipboard.writeText(id).then(() => setSaid(t.copied), () => undefined) // the ID remains readable if copying fails
  return (
    <section className="notice" role="alert">
      <h2>{redemption ? notUndone : unknown}</h2>
      <p>{[spent(act), format.time(new Date(act.at).toISOString()), nameOf(act.place?.project)].filter(Boolean).join(' · ')}</p>
      <p>{redemption ? t.notGivenBackWhy : unknownWhy}</p>
      {redemption && <p className="mono">{redemption}</p>}
      <div>
        {redemption && mayGiveBack && <button type="button" disabled={asking} onClick={() => void giveBack()}>{t.giveBack}</button>}
        {redemption && isSecureContext && <button type="button" onClick={() => copy(redemption)}>{t.copyNumber}</button>}
        {/* A double click must not confirm the next notice. */}
        <button type="button" disabled={asking} onClick={(e) => e.detail < 2 && forget(act)}>{t.passedOn}</button>
      </div>
      {said && <p>{said}</p>}
      {more > 0 && <p className="small">{t.moreOfThem(more)}</p>}
    </section>
  )
}
