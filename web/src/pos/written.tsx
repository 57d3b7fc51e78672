// The outcomes of returns, exchanges and card sales.
import type { ApiError } from '../api/client'
import { isBegun } from './basket'
import { Bill, SaleNumber } from './bill'
import { ofBranch } from './branch'
import { reasonOf } from './failure'
import { Result } from './result'
import type { Selling } from './sale'
import { tail, type Format } from './spent'
import { useText } from './text'
import { isCardWrite, type Moved, type Write } from './writes'

type Props = { sale: Selling; write: Write; format: Format }

/** Describes what gift cards get or pay. */
export function CardMoves({ moved, format }: { moved: Moved; format: Format }) {
  const { t } = useText()

  return moved.cards.map(({ code, amount }) => {
    const money = format.money(Math.abs(amount), moved.currency)
    const credit = code ? t.backOnCard(money, tail(code)) : t.returnedToCard(money)

    return (
      <span key={code ?? ''}>
        {amount > 0 ? credit : t.takenFromCard(money)}
        <br />
      </span>
    )
  })
}

/** The cash to refund or collect. */
export function CashDue({ moved: { due, currency }, format }: { moved: Moved; format: Format }) {
  const { t } = useText()
  if (due === undefined) return null

  return <Bill toPay={Math.abs(due)} label={due > 0 ? t.toPay : t.refund} currency={currency} format={format} />
}

export function Written({ sale, write, moved, format }: Props & { moved: Moved }) {
  const { t } = useText()

  if (isCardWrite(write)) {
    return (
      <>
        <Result
          tone="done"
          sign="yes"
          title={t.written[write.is]}
          worth={format.money(write.amount, write.currency)}
          code={write.card}
        >
          {moved.balance !== undefined && `${t.newBalance(format.money(moved.balance, write.currency))} `}
          {isBegun(sale.basket) && t.cardApart}
        </Result>
        <div className="thumb">
          <Continue sale={sale} />
        </div>
      </>
    )
  }

  return (
    <>
      <Result tone="done" sign="back" title={t.written[write.is]}>
        <CardMoves moved={moved} format={format} />
      </Result>
      <CashDue moved={moved} format={format} />
      <SaleNumber orderId={write.orderId} />
      <div className="thumb">
        <Continue sale={sale} />
      </div>
    </>
  )
}

export function NotWritten({ sale, write, error }: Omit<Props, 'format'> & { error: ApiError | undefined }) {
  const { t } = useText()
  const reasonOfWrite = useWriteRejection()

  return (
    <>
      <Result tone="bad" sign="no" title={t.notWritten[write.is]} worth={reasonOfWrite(write, error)} words>
        {isCardWrite(write) ? t.moneyBack : t.nothingRefunded}
      </Result>
      <div className="thumb">
        {!isCardWrite(write) && (
          <button type="button" className="big" onClick={() => sale.showSale(write.orderId)}>
            {t.showSale}
          </button>
        )}
        <Continue sale={sale} />
      </div>
    </>
  )
}

/** Returns a function that explains why a write, or its preview, was rejected. */
export function useWriteRejection() {
  const { t } = useText()

  return (write: Write, error: ApiError | undefined): string | undefined => {
    const reasons = isCardWrite(write) ? t.notActivatedWhy : t.notReturnedWhy
    const isPastWindow = error?.details?.includes('rollback_window_seconds')

    return (
      ofBranch(error, t.day) ?? (isPastWindow ? t.pastReturnWindow : (reasons[error?.key ?? ''] ?? reasonOf(t, error)))
    )
  }
}

export function Continue({ sale }: { sale: Selling }) {
  const { t } = useText()
  const goesOn = isBegun(sale.basket)

  return (
    <button type="button" className="big" onClick={goesOn ? sale.goOn : sale.next}>
      {goesOn ? t.day.back : t.nextSale}
    </button>
  )
}
