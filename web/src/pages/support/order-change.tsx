import { Button, Checkbox, TextInput } from '@mantine/core'
import { useMutation } from '@tanstack/react-query'
import { useRef, useState, type FormEvent } from 'react'
import * as orders from '../../api/orders'
import type { components } from '../../api/schema'
import { useFormat } from '../../format'
import { MoneyInput } from '../../money-input'
import { Note } from '../../parts'
import type { Receipt } from '../../receipt'
import { useText } from '../../text'
import { OrderDialog, OrderFailure, StoreSelect, useStore } from './order-dialog'
import { edited, nameOf, priceOf, quantityFor, retainedQuantity, wholeNumber } from '../../order-lines'
import { ReasonInput } from './reason-input'

type Schemas = components['schemas']
type Props = { order: Schemas['OrderCalculated']; receipt: Receipt }
type Added = { what: string; quantity: string; price: string }

const blank: Added = { what: '', quantity: '1', price: '' }

/** Exchanges order items. The change must match its previewed cost. */
export function ChangeOrder({ offered, ...shown }: Props & { offered: boolean }) {
  const { t } = useText()

  return (
    <OrderDialog title={t.desk.changeOrder} offered={offered}>
      {(close) => <Form {...shown} close={close} />}
    </OrderDialog>
  )
}

function Form({ order, receipt, close }: Props & { close: () => void }) {
  const { t } = useText()
  const f = useFormat()
  const [o] = useState(order) // frozen when the form opens
  const lines = o.items ?? []
  const [keeps, setKeeps] = useState(lines.map((line) => String(retainedQuantity(line))))
  const [added, setAdded] = useState<Added[]>(lines.length > 0 ? [blank] : [])
  const [amount, setAmount] = useState('')
  const [reason, setReason] = useState('')
  const [frees, setFrees] = useState(true)
  const [tried, setTried] = useState(false)
  const store = useStore(receipt)
  const key = useRef('')
  const preview = useMutation({
    ...orders.previewChange(o.id ?? ''),
    onSuccess: () => {
      key.current = crypto.randomUUID()
    },
  })
  const act = useMutation(orders.applyChange(o.id ?? ''))
  const edit = () => {
    preview.reset()
    act.reset()
  }
  const money = (typed: string) => f.amount(typed, o.currency)
  const badMoney = (typed: string) => money(typed) === undefined && f.notMoney(typed, t.desk.sumUnclear, t.otherMoney, o.currency)
  const used = added.filter((a) => a.what.trim() || a.price.trim())
  const wrong = lines.length === 0 ? money(amount) === undefined : keeps.some((typed, n) => quantityFor(lines[n], typed) === undefined) || used.some((a) => !a.what.trim() || !wholeNumber(a.quantity) || money(a.price) === undefined)
  const keepsNothing = lines.length === 0 ? money(amount) === 0 : used.length === 0 && keeps.every((typed, n) => quantityFor(lines[n], typed) === 0)
  const body = () => ({
    reason,
    order_version: o.version,
    store: store.id,
    ...(keepsNothing && frees && { redeemables: [] }),
    ...(!keepsNothing && { options: { automatic_promotions: true } }),
    order: lines.length === 0 ? { amount: money(amount) ?? 0 } : {
      items: [
        ...lines.map((line, n) => edited(line, quantityFor(line, keeps[n] ?? '') ?? 0)),
        ...used.map((a) => ({ product_id: a.what.trim(), quantity: wholeNumber(a.quantity) ?? 1, price: money(a.price) ?? 0 })),
      ],
    },
  })
  const submit = (e: FormEvent) => {
    e.preventDefault()
    setTried(true)
    if (wrong || act.data) return
    if (preview.data) act.mutate({ key: key.current, ...body(), difference_due: preview.data.difference_due ?? 0 })
    else preview.mutate(body())
  }
  const write = (n: number, part: Partial<Added>) => {
    edit()
    setAdded(added.map((a, i) => (i === n ? { ...a, ...part } : a)))
  }
  const done = act.data !== undefined
  const result = act.data ?? preview.data
  return (
    <form className="form wide" onSubmit={submit}>
      <p>{t.desk.changeLead}</p>
      {lines.length === 0 && (
        <MoneyInput label={t.desk.costsNow} description={t.desk.costsBefore(f.money(o.amount, o.currency))} value={amount} error={tried && badMoney(amount)} disabled={done} data-autofocus
          onText={(typed) => { edit(); setAmount(typed) }} />
      )}
      {lines.length > 0 && (
        <table>
          <thead><tr><th>{t.desk.item}</th><th className="num">{t.desk.price}</th><th className="num">{t.desk.keeps}</th></tr></thead>
          <tbody>
            {lines.map((line, n) => retainedQuantity(line) > 0 && (
              <tr key={n}>
                <td>{nameOf(line, t.desk.shipping)}</td>
                <td className="num">{priceOf(line) !== undefined && f.money(priceOf(line), o.currency)}</td>
                <td className="num few">
                  <TextInput aria-label={t.desk.keepsOf(nameOf(line, t.desk.shipping) ?? '')} value={keeps[n] ?? ''} error={quantityFor(line, keeps[n] ?? '') === undefined && (line.measured ? t.desk.badMeasure : t.desk.wholeNumber)} disabled={done} inputMode={line.measured ? 'decimal' : 'numeric'} autoComplete="off"
                    onChange={(e) => { edit(); setKeeps(keeps.with(n, e.currentTarget.value)) }} />
                </td>
              </tr>
            ))}
          </tbody>
        </table>
      )}
      {added.map((a, n) => (
        <div key={n} className="taken">
          <TextInput label={t.desk.takes} description={n === 0 && t.desk.takesHelp} value={a.what} error={tried && !a.what.trim() && a.price.trim() && t.desk.takesHelp} disabled={done} maxLength={255} autoComplete="off" onChange={(e) => write(n, { what: e.currentTarget.value })} />
          <TextInput label={t.desk.quantity} value={a.quantity} error={!wholeNumber(a.quantity) && t.desk.wholeNumber} disabled={done} inputMode="numeric" autoComplete="off" onChange={(e) => write(n, { quantity: e.currentTarget.value })} />
          <MoneyInput label={t.desk.price} value={a.price} error={tried && a.what.trim() && badMoney(a.price)} disabled={done} onText={(price) => write(n, { price })} />
        </div>
      ))}
      {lines.length > 0 && !done && <p><button type="button" className="link" onClick={() => setAdded([...added, blank])}>{t.desk.takesMore}</button></p>}
      {keepsNothing && <Checkbox label={t.desk.freeCodes} description={t.desk.freeCodesHelp} checked={frees} disabled={done} onChange={(e) => { edit(); setFrees(e.currentTarget.checked) }} />}
      <StoreSelect store={{ ...store, choose: (id) => { edit(); store.choose(id) } }} disabled={done} />
      <ReasonInput description={t.desk.reasonHelp} value={reason} disabled={done} onChange={(e) => { edit(); setReason(e.currentTarget.value) }} />
      {result && <AmountDue answer={result} done={done} byCards={Boolean(o.applied_payment_amount)} />}
      <OrderFailure error={act.error ?? preview.error} close={close} />
      <div className="acts end">
        <Button variant="default" onClick={close}>{done ? t.close : t.cancel}</Button>
        {!done && <Button type="submit" loading={preview.isPending || act.isPending}>{preview.data ? t.desk.changeOrder : t.desk.seeCost}</Button>}
      </div>
    </form>
  )
}

/** The amount to charge or refund. */
function AmountDue({ answer, done, byCards }: { answer: Schemas['RedeemResponse']; done: boolean; /** The order was partly paid by gift card. */ byCards: boolean }) {
  const { t } = useText()
  const f = useFormat()
  const { difference_due: due = 0, credits_due: credits = 0, spent_card_amount: spent = 0, order } = answer
  const money = (n: number) => f.money(Math.abs(n), order?.currency)
  return (
    <Note tone={done ? 'ok' : 'plain'}>
      {done && <>{t.desk.orderChanged} </>}
      <b>{due > 0 ? t.desk.stillPays(money(due)) : due < 0 ? t.desk.getsBack(money(due)) : t.desk.evenChange}</b>
      {credits !== 0 && <span className="sub">{credits > 0 ? t.desk.cardsPay(money(credits)) : t.desk.cardsGet(money(credits))}</span>}
      {due < 0 && byCards && <span className="sub">{t.desk.moneyFirst}</span>}
      {spent > 0 && <span className="sub">{t.desk.cardsSpent(money(spent))}</span>}
    </Note>
  )
}
