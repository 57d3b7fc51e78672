import { useEffect, useState, type FormEvent } from 'react'
import { useIsTyping } from '../typing'
import { amountError, readSum } from './amount'
import { cardTerms, type CardTerms } from './card-terms'
import { MoneyInput } from './fields'
import type { LookupResult } from './lookup'
import { Result } from './result'
import { amountOf, type Selling } from './sale'
import type { Format } from './spent'
import { useText } from './text'

type Props = { sale: Selling; answer: LookupResult & { is: 'load' }; format: Format }

/** Asks for the amount that a customer buys for a gift card, which is blank or in use. */
export function CardLoad({ sale, answer: { how, code, voucher: card }, format }: Props) {
  const { t } = useText()
  const draft = sale.drafts.of(amountOf(code))
  const [midway, ends] = useIsTyping(draft.text)
  const [terms, setTerms] = useState<CardTerms | 'unknown'>()

  // The write reports any error.
  useEffect(() => void cardTerms(card).then(setTerms, () => setTerms('unknown')), [card])

  const currency = card.gift?.currency ?? format.currency
  const money = (minor: number) => format.money(minor, currency)
  const [title, help, confirm] =
    how === 'activation'
      ? [t.blank, t.blankWhy, t.activate]
      : [t.onCard(money(card.gift?.balance ?? 0)), t.topUpWhy, t.topUpBy]

  const leave = (
    <button type="button" className="big plain" onClick={() => sale.drop(code)}>
      {t.notNow}
    </button>
  )

  if (!terms) return <Result tone="plain" title={t.looking} code={code} />

  if (terms !== 'unknown' && (terms.spans.length === 0 || !terms.maySell)) {
    const [problem, reason] = terms.spans.length === 0 ? [t.notForSale, t.notForSaleWhy] : [t.sellsNone, t.sellsNoneWhy]

    return (
      <>
        <Result tone="bad" sign="no" title={title} worth={problem} words code={code}>
          {reason}
        </Result>
        <div className="thumb">{leave}</div>
      </>
    )
  }

  const spans = terms === 'unknown' ? [] : terms.spans
  const ranges = new Set(
    spans.map((s) => (s.least === s.most ? money(s.least) : t.span(money(s.least), money(s.most)))),
  )
  const bounds = spans.length > 0 && t.soldFor([...ranges].join(', '))

  const sum = readSum(draft.text, (typed) => format.amount(typed, currency))
  const fits =
    sum.is === 'clear' && (spans.length === 0 || spans.some((s) => s.least <= sum.amount && sum.amount <= s.most))

  return (
    <>
      <Result tone="shown" title={title} code={code}>
        {help}
      </Result>
      <form className="sum" onSubmit={(e: FormEvent) => e.preventDefault()}>
        <label>
          {how === 'activation' ? t.blankAmount : t.topUpAmount}
          <MoneyInput
            currency={currency}
            {...draft.input}
            autoFocus
            {...ends}
            aria-invalid={!midway && sum.is !== 'empty' && !fits}
            aria-describedby={bounds ? 'bounds' : undefined}
          />
        </label>
        {bounds && (
          <p id="bounds" className={!midway && sum.is === 'clear' && !fits ? 'wrong' : 'hint'}>
            {bounds}
          </p>
        )}
        {!midway && sum.is === 'unclear' && (
          <p className="wrong" role="alert">
            {amountError(t, format, draft.text, currency)}
          </p>
        )}
      </form>
      <div className="thumb">
        {fits && (
          <button
            type="button"
            className="big"
            onClick={() => sale.write({ is: how, card: card.code, amount: sum.amount, currency })}
          >
            {confirm(money(sum.amount))}
          </button>
        )}
        {leave}
      </div>
    </>
  )
}
