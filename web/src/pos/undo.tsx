import { useEffect, useState } from 'react'
import { codesOf, type Operation } from './operations'
import type { LastSale } from './last-sale'
import { Result } from './result'
import { undoFor } from './sale'
import { Sign } from './sign'
import { tail, useSpent, type Format } from './spent'
import { useText } from './text'
import type { Moved } from './writes'
import { CashDue } from './written'

/** Returns the seconds left to undo a sale. */
function useSecondsLeft(last: LastSale) {
  const [now, setNow] = useState(Date.now)
  useEffect(() => {
    const every = setInterval(() => setNow(Date.now()), 1000)
    return () => clearInterval(every)
  }, [])
  return Math.min(Math.ceil((last.at + undoFor - now) / 1000), undoFor / 1000)
}

/** Undoes the last sale within a minute. Placed away from the redeem button. */
export function Undo({ last, format, undo, alone }: { last: LastSale; format: Format; undo: (last: LastSale) => void; /** The sale itself is on the screen. */ alone?: boolean }) {
  const { t } = useText()
  const seconds = useSecondsLeft(last)
  const spent = useSpent(format)
  if (seconds <= 0) return null
  return (
    <div className="last">
      <span>{!alone && <>{format.clock(last.at)} <b>{last.plain ? t.recorded : spent(last)}</b>{last.toPay !== undefined && `, ${t.wasToPay(format.money(last.toPay, last.place?.currency))}`}<span className="small">{codesOf(last).map(tail).join(', ')}</span></>}</span>
      <button type="button" className="big plain" onClick={() => undo(last)}><Sign name="back" size={18} />{t.undo(seconds)}</button>
    </div>
  )
}

/** Shows each code's refund, and the cash. moved is unknown if someone else has undone the sale. */
export function Undone({ act, moved, format }: { act: Operation; moved: Moved | undefined; format: Format }) {
  const { t } = useText()
  const currency = act.place?.currency
  const describe = (code: string) => {
    const card = moved?.cards.find((c) => c.code?.toUpperCase() === code.toUpperCase())
    return act.reward ? t.pointsBack(format.count(act.reward.points), tail(code)) : card ? t.backOnCard(format.money(card.amount, currency), tail(code)) : t.usableAgain(tail(code))
  }
  return (
    <>
      <Result tone="plain" sign="back" title={t.undone}>{codesOf(act).map((code) => <span key={code}>{describe(code)}<br /></span>)}</Result>
      {moved?.due ? <><CashDue moved={{ ...moved, currency }} format={format} /><p className="small">{t.refundIfPaid}</p></> : null}
    </>
  )
}
