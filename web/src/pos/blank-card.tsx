import { useEffect, useState, type FormEvent } from 'react'
import { api, unwrap, RequestError, type Voucher } from '../api/client'
import { useIsTyping } from '../typing'
import { newKey } from './operations'
import { cardTerms, type CardTerms } from './card-terms'
import type { Draft } from './drafts'
import { MoneyInput } from './fields'
import { Outcome } from './tap-guard'
import { Result } from './result'
import { play } from './sound'
import type { Format } from './spent'
import { readSum, amountError } from './amount'
import { useText } from './text'
import { isFinal, reasonOf, type Failure } from './failure'

/** Retries share source_id. If the page closes meanwhile, the next scan shows the outcome. */
type Sale = { amount: number; source_id: string }
type Step = { at: 'amount'; refused?: Failure } | { at: 'asking' | 'unknown' | 'done'; sale: Sale }

const requestTimeout = 15_000

/** Sells a blank gift card for an entered amount. */
export function BlankCard({ card, draft, format, goesOn, sells, next }: { card: Voucher; draft: Draft; format: Format; /** The sale has other items. */ goesOn: boolean; sells: (code: string | undefined) => void; next: () => void }) {
  const { t } = useText()
  const { text } = draft
  const [midway, ends] = useIsTyping(text)
  const [step, setStep] = useState<Step>({ at: 'amount' })
  const [terms, setTerms] = useState<CardTerms | 'unknown'>()
  useEffect(() => void cardTerms(card).then(setTerms, () => setTerms('unknown')), [card]) // the sale request reports any error
  const { code } = card
  const currency = card.gift?.currency ?? format.currency
  const sum = readSum(text, (typed) => format.amount(typed, currency))
  const sell = async (sale: Sale) => {
    setStep({ at: 'asking', sale })
    sells(code)
    try {
      await unwrap(api.POST('/v1/vouchers/{code}/activation', { params: { path: { code } }, body: sale, signal: AbortSignal.timeout(requestTimeout) }))
      play('done')
      setStep({ at: 'done', sale })
    } catch (e) {
      const refused = e instanceof RequestError && (isFinal(e) || e.status === 401)
      play(refused ? 'refused' : 'wait')
      if (refused) sells(undefined)
      setStep(refused ? { at: 'amount', refused: e } : { at: 'unknown', sale })
    }
  }
  const leave = <button type="button" className="big plain" onClick={next}>{t.notNow}</button>
  if (step.at === 'asking' || !terms) return <Result tone="plain" title={t.looking} code={code} />
  if (step.at === 'unknown') {
    return (
      <>
        <Result tone="warn" sign="wait" title={t.wait} worth={t.noAnswer} words code={code}>{t.maybeActivated}</Result>
        <div className="thumb"><button type="button" className="big" onClick={() => void sell(step.sale)}>{t.askNow}</button></div>
      </>
    )
  }
  if (step.at !== 'amount') {
    return (
      <Outcome>
        <Result tone="done" sign="yes" title={t.activated} worth={format.money(step.sale.amount, currency)} code={code}>{goesOn && t.cardApart}</Result>
        <div className="thumb"><button type="button" className="big" onClick={next}>{goesOn ? t.day.back : t.nextSale}</button></div>
      </Outcome>
    )
  }
  if (terms !== 'unknown' && (terms.spans.length === 0 || !terms.maySell)) {
    const [title, reason] = terms.spans.length === 0 ? [t.notForSale, t.notForSaleWhy] : [t.sellsNone, t.sellsNoneWhy]
    return <><Result tone="bad" sign="no" title={t.blank} worth={title} words code={code}>{reason}</Result><div className="thumb">{leave}</div></>
  }
  const spans = terms === 'unknown' ? [] : terms.spans
  const money = (minor: number) => format.money(minor, currency)
  const bounds = spans.length > 0 && t.soldFor([...new Set(spans.map((s) => (s.least === s.most ? money(s.least) : t.span(money(s.least), money(s.most)))))].join(', '))
  const fits = sum.is === 'clear' && (spans.length === 0 || spans.some((s) => s.least <= sum.amount && sum.amount <= s.most))
  const error = step.refused?.answer
  return (
    <>
      {error
        ? <Result tone="bad" sign="no" title={t.notActivated} worth={t.notActivatedWhy[error.key] ?? reasonOf(t, error)} words code={code}>{t.moneyBack}</Result>
        : <Result tone="shown" title={t.blank} code={code}>{t.blankWhy}</Result>}
      <form className="sum" onSubmit={(e: FormEvent) => e.preventDefault()}>
        <label>{t.blankAmount}<MoneyInput currency={currency} {...draft.input} autoFocus {...ends} aria-invalid={!midway && sum.is !== 'empty' && !fits} aria-describedby={bounds ? 'bounds' : undefined} /></label>
        {bounds && <p id="bounds" className={!midway && sum.is === 'clear' && !fits ? 'wrong' : 'hint'}>{bounds}</p>}
        {!midway && sum.is === 'unclear' && <p className="wrong" role="alert">{amountError(t, format, text, currency)}</p>}
      </form>
      <div className="thumb">
        {fits && <button type="button" className="big" onClick={() => void sell({ amount: sum.amount, source_id: newKey() })}>{t.activate(format.money(sum.amount, currency))}</button>}
        {leave}
      </div>
    </>
  )
}
