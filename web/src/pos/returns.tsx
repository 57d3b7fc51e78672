import { useRef, useState } from 'react'
import { api, unwrap, RequestError } from '../api/client'
import { amountOf, isMeasured, keyOf, type Line } from '../cart/lines'
import { newKey } from './operations'
import { refundsOf, type LastSale, type Return } from './last-sale'
import { Sign } from './sign'
import type { Format } from './spent'
import { useText } from './text'
import { isFinal, reasonOf } from './failure'
import { useSecondsLeft } from './undo'

const requestTimeout = 10_000

/** The refund due if the customer paid before a return. */
export function Refunds({ last, format }: { last: LastSale; format: Format }) {
  const { t } = useText()
  return <div className="refunds" role="status">{refundsOf(last).map(({ paid, back }) => <dl key={paid} className="bill"><dt>{t.ifPaid(format.money(paid))}</dt><dd>{format.money(back)}</dd></dl>)}</div>
}

/** Returns individual items from the last sale. */
export function Returns({ last, lines, format, onBack }: { last: LastSale; lines: Line[]; format: Format; onBack: (of: LastSale, back: Return) => void }) {
  const { t } = useText()
  const over = useSecondsLeft(last) <= 0 // messages stay visible afterward
  const [announcement, setAnnouncement] = useState('')
  const [confirming, setConfirming] = useState(false)
  const keys = useRef(new Map<number, string>()) // idempotency keys by line, until a response arrives
  const take = async (line: number, sold: Line) => {
    const { name } = sold
    const part: Line = { ...sold, quantity: isMeasured(sold) ? sold.quantity : 1 }
    const headers = { 'Idempotency-Key': keys.current.get(line) ?? newKey() }
    keys.current.set(line, headers['Idempotency-Key'])
    setConfirming(true)
    try {
      const done = await unwrap(api.POST('/v1/redemptions/{redemptionId}/returns', { params: { path: { redemptionId: last.redemption }, header: headers }, headers, body: { items: [{ line, quantity: part.quantity }], reason: 'till' }, signal: AbortSignal.timeout(requestTimeout) }))
      keys.current.delete(line)
      onBack(last, done)
      const onCards = done.redemptions.reduce((sum, r) => sum + Math.abs(r.gift?.amount ?? 0), 0)
      const worth = done.redemptions.reduce((sum, r) => sum + Math.abs(r.discount_amount ?? 0), done.amount + onCards)
      const isRounded = onCards > 0 && Math.abs(worth - amountOf(part)) === 1
      setAnnouncement([t.isBack(name), onCards > 0 && t.returnedToCard(format.money(onCards)), isRounded && t.centRounded].filter(Boolean).join(' '))
    } catch (e) {
      const refused = e instanceof RequestError && isFinal(e)
      if (refused) keys.current.delete(line)
      setAnnouncement(refused ? (reasonOf(t, e.answer) ?? t.giveBackRefused) : t.giveBackUnknown)
    }
    setConfirming(false)
  }
  if (over) return announcement && <p>{announcement}</p>
  return (
    <details className="returns">
      <summary>{t.takeBack}<Sign name="down" size={18} /></summary>
      {lines.map((l, i) => l.price >= 0 && <button key={keyOf(l)} type="button" className="big plain" disabled={confirming || l.quantity === 0} onClick={() => void take(i, l)}>{isMeasured(l) ? t.takeBackPart(format.count(l.quantity), l.name) : t.takeBackOne(l.name)}</button>)}
      <p role="status">{announcement}</p>
    </details>
  )
}
