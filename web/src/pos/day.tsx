import { useEffect, useRef, useState } from 'react'
import { api, unwrap, RequestError } from '../api/client'
import type { components } from '../api/schema'
import type { Formats } from '../formats'
import './day.css'
import { useText } from './text'
import { describeFailure, type Failure } from './failure'

type Sums = components['schemas']['DaySums']
type Line = [what: string, figure: string, kind: 'step' | 'net']

/** Today's totals for the register, or for a cashier without one. Overlays the sale without changing it. */
export function Day({ format, onClose }: { format: Formats; onClose: () => void }) {
  const { t } = useText()
  const box = useRef<HTMLDialogElement>(null)
  const [day, setDay] = useState<Sums>()
  const [failure, setFailure] = useState<Failure>()
  useEffect(() => {
    box.current?.showModal()
    unwrap(api.GET('/v1/till/day')).then(setDay, (e: unknown) => setFailure(e instanceof RequestError ? e : { status: 0 }))
  }, [])
  return (
    <dialog ref={box} className="day" aria-labelledby="day-title" onClose={onClose}>
      <h2 id="day-title">{t.day.today}</h2>
      <div aria-live="polite">
        {failure && <p className="wrong">{describeFailure(t, failure)[0]}</p>}
        {day && <p className="small">{day.till ? `${day.branch}, ${day.till}.` : t.day.noTill} {t.day.asOf(format.time(day.as_of))}</p>}
        {day?.total.length === 0 && <p>{t.day.nothing}</p>}
        {day?.total.map((row) => <Figures key={row.currency} row={row} format={format} />)}
        {day?.total.some((row) => row.redemptions > 0) && <p className="small">{t.day.withoutSum}</p>}
      </div>
      <form method="dialog"><button type="submit" className="big">{t.day.back}</button></form>
    </dialog>
  )
}

function Figures({ row: r, format }: { row: components['schemas']['DayRow']; format: Formats }) {
  const { t } = useText()
  const money = (minor: number) => format.money(minor, r.currency)
  /** The bold figure is net of rollbacks, for the cash book. */
  const net = (label: string, sum: number, undone: string, back: number, rest: string): Line[] =>
    (back === 0 ? [[label, money(sum), 'net']] : [[label, money(sum), 'step'], [undone, `−${money(back)}`, 'step'], [rest, money(sum - back), 'net']])
  const lines: Line[] = [
    ...net(t.day.discounts, r.discount_amount, t.day.discountsBack, r.discount_back_amount, t.discountsNet),
    ...net(t.day.paid, r.gift_amount, t.day.paidBack, r.gift_back_amount, t.paidNet),
    ...net(`${t.day.sold} (${format.count(r.cards_sold)})`, r.sold_amount, t.day.canceled, r.canceled_amount, t.soldNet),
    [t.day.cashRefunds, money(r.refund_amount), 'net'],
    [t.day.redemptions, format.count(r.redemptions), 'step'], [t.day.undone, format.count(r.rollbacks + r.cards_canceled), 'step'],
  ]
  return <dl>{lines.map(([label, figure, kind]) => <div key={label} className={`day-${kind}`}><dt>{label}</dt><dd>{figure}</dd></div>)}</dl>
}
