import { useEffect, useState } from 'react'
import { RequestError } from '../api/client'
import { orderOf, unitsOf } from '../cart/lines'
import { isReturnable, nameOf, retainedQuantity, returnedLine } from '../order-lines'
import { paymentRows, priceRows, type Receipt } from '../receipt'
import { isBegun, without } from './basket'
import { Rows, SaleNumber } from './bill'
import { describeFailure, isFinal, type Failure } from './failure'
import { Result } from './result'
import type { Selling } from './sale'
import { Sign } from './sign'
import type { Format } from './spent'
import { useText } from './text'
import { preview, type Moved, type SaleWrite } from './writes'
import { CardMoves, useWriteRejection } from './written'

type Props = { sale: Selling; receipt: Receipt; format: Format }

/** The sale that a sale number denotes. Its items can be returned, or exchanged for those in the cart. */
export function FoundSale({ sale, code, receipt, format }: Props & { code: string }) {
  const { t } = useText()
  const rows = [...priceRows(receipt, t.receipt), ...paymentRows(receipt, t.receipt)]

  return (
    <div className="past-sale">
      <Result tone="plain" title={t.saleStates[receipt.state]}>
        {format.time(receipt.created_at)}
      </Result>
      <Rows rows={rows.map(({ label, amount }) => ({ what: label, much: format.money(amount, receipt.currency) }))} />
      <SaleNumber orderId={receipt.order_id} />
      {receipt.state === 'PAID' && <ReturnForm sale={sale} code={code} receipt={receipt} format={format} />}
      <button type="button" className="big plain" onClick={() => sale.drop(code)}>
        {isBegun(without(sale.basket, code)) ? t.day.back : t.nextSale}
      </button>
    </div>
  )
}

function ReturnForm({ sale, code, receipt, format }: Props & { code: string }) {
  const { t } = useText()
  const [quantities, setQuantities] = useState(() => receipt.items.map(() => 0))
  const [rest, setRest] = useState(false)
  const [exchanges, setExchanges] = useState(false)

  const cart = without(sale.basket, code)
  const hasItemsLeft = receipt.items.some(isReturnable)
  const hasChargesLeft = receipt.charges_amount > 0 && receipt.returned_amount < receipt.amount
  const mayExchange = hasItemsLeft && cart.lines.length > 0 && cart.codes.length === 0 && !sale.cartLacks

  if (!hasItemsLeft && !hasChargesLeft) return <p className="hint">{t.allReturned}</p>

  const items = receipt.items.flatMap((line, i) =>
    quantities[i] ? [{ ...returnedLine(line), quantity: quantities[i] }] : [],
  )
  const common = { order_version: receipt.version, reason: 'till' }
  const exchange = {
    ...common,
    returned_items: items,
    order: orderOf(cart.lines),
    options: { automatic_promotions: true },
  }

  const write: SaleWrite = exchanges
    ? { is: 'exchange', orderId: receipt.order_id, body: exchange }
    : { is: 'return', orderId: receipt.order_id, body: { ...common, items, rest } }

  return (
    <section aria-labelledby="return-title">
      <h2 id="return-title">{t.returnItems}</h2>
      <ul className="lines">
        {receipt.items.map(
          (line, i) =>
            isReturnable(line) && (
              <ReturnedQuantity
                key={i}
                line={line}
                quantity={quantities[i] ?? 0}
                format={format}
                set={(quantity) => setQuantities(quantities.with(i, quantity))}
              />
            ),
        )}
      </ul>
      {hasChargesLeft && !exchanges && (
        <Option label={receipt.items.length > 0 ? t.returnCharges : t.returnWhole} checked={rest} set={setRest} />
      )}
      {mayExchange && (
        <Option label={t.exchangeFor(t.cart.articles(unitsOf(cart.lines)))} checked={exchanges} set={setExchanges} />
      )}
      {hasItemsLeft && !mayExchange && <p className="small">{t.exchangeHelp}</p>}
      {(items.length > 0 || (rest && !exchanges)) && (
        <Confirmation key={JSON.stringify(write)} sale={sale} write={write} format={format} />
      )}
    </section>
  )
}

type QuantityProps = {
  line: Receipt['items'][number]
  quantity: number
  format: Format
  set: (quantity: number) => void
}

/** Steps through a line's units. A weighed line goes back whole. */
function ReturnedQuantity({ line, quantity, format, set }: QuantityProps) {
  const { t } = useText()
  const name = nameOf(line, t.shipping) ?? t.cart.other
  const most = retainedQuantity(line)
  const step = line.measured ? most : 1

  return (
    <li>
      <span className="steps">
        <button
          type="button"
          aria-label={t.keepOne(name)}
          disabled={quantity === 0}
          onClick={() => set(quantity - step)}
        >
          <Sign name="minus" size={18} />
        </button>
        <output>{t.someOf(format.count(quantity), format.count(most))}</output>
        <button
          type="button"
          aria-label={line.measured ? t.takeBackPart(format.count(most), name) : t.takeBackOne(name)}
          disabled={quantity >= most}
          onClick={() => set(quantity + step)}
        >
          <Sign name="plus" size={18} />
        </button>
      </span>
      <b>{name}</b>
    </li>
  )
}

function Option({ label, checked, set }: { label: string; checked: boolean; set: (checked: boolean) => void }) {
  return (
    <label className="option">
      <input type="checkbox" checked={checked} onChange={(e) => set(e.currentTarget.checked)} />
      {label}
    </label>
  )
}

/** Previews a write, and sends it on a press. It must be remounted when the write changes. */
function Confirmation({ sale, write: first, format }: Omit<Props, 'receipt'> & { write: SaleWrite }) {
  const { t } = useText()
  const reasonOfWrite = useWriteRejection()
  const [write, setWrite] = useState(first)
  const [result, setResult] = useState<{ moved?: Moved; failure?: Failure }>({})

  useEffect(() => {
    const abort = new AbortController()
    const show = (next: typeof result) => !abort.signal.aborted && setResult(next)

    preview(write, { signal: abort.signal }).then(
      (moved) => show({ moved }),
      (e: unknown) => show({ failure: e instanceof RequestError ? e : { status: 0 } }),
    )

    return () => abort.abort()
  }, [write])

  const { moved, failure } = result

  if (failure) {
    const isRejected = isFinal(failure)

    return (
      <p className="aside" role="alert">
        {isRejected ? reasonOfWrite(write, failure.answer) : describeFailure(t, failure)[0]}{' '}
        <button type="button" onClick={() => (isRejected ? sale.showSale(write.orderId) : setWrite({ ...write }))}>
          {isRejected ? t.showSale : t.askNow}
        </button>
      </p>
    )
  }

  if (!moved)
    return (
      <button type="button" className="big" disabled>
        {t.looking}
      </button>
    )

  const due = moved.due ?? 0
  const cash = format.money(Math.abs(due), moved.currency)
  const exchangeLabel =
    due > 0 ? t.exchangeAndCollect(cash) : due < 0 ? t.exchangeAndRefund(cash) : t.exchangeNothingDue

  // An exchange insists on the displayed amount, since a promotion may start or end meanwhile.
  const confirmed: SaleWrite =
    write.is === 'exchange' ? { ...write, body: { ...write.body, difference_due: due } } : write

  return (
    <div className="confirmation">
      {moved.cards.length > 0 && (
        <p role="status">
          {t.withThat} <CardMoves moved={moved} format={format} />
        </p>
      )}
      <button type="button" className="big" onClick={() => sale.write(confirmed)}>
        {write.is === 'exchange' ? exchangeLabel : t.returnAndRefund(cash)}
      </button>
    </div>
  )
}
