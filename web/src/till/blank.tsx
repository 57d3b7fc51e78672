import { useState, type FormEvent } from 'react'
import { api, ask, Refused, type Voucher } from '../api/client'
import { newKey } from './acts'
import { Result } from './result'
import { play } from './sound'
import type { Format } from './spent'
import { readSum } from './sum'
import { useText } from './text'
import { isFinal, whyOf, type Trouble } from './trouble'

/** One sale of a card: its name is that of every attempt. If the page is closed meanwhile, the next scan shows what has become of it. */
type Sale = { amount: number; source_id: string }
type Step = { at: 'amount'; refused?: Trouble } | { at: 'asking' | 'unknown' | 'done'; sale: Sale }

const answerMax = 15_000

/** A blank gift card: it is sold for the amount that is typed. */
export function Blank({ card, format, next }: { card: Voucher; format: Format; next: () => void }) {
  const { t } = useText()
  const [text, setText] = useState('')
  const [step, setStep] = useState<Step>({ at: 'amount' })
  const { code } = card
  const currency = card.gift?.currency
  const sum = readSum(text, (typed) => format.amount(typed, currency))
  const sell = async (sale: Sale) => {
    setStep({ at: 'asking', sale })
    try {
      await ask(api.POST('/v1/vouchers/{code}/activation', { params: { path: { code } }, body: sale, signal: AbortSignal.timeout(answerMax) }))
      play('done')
      setStep({ at: 'done', sale })
    } catch (e) {
      const refused = e instanceof Refused && (isFinal(e) || e.status === 401)
      play(refused ? 'refused' : 'wait')
      setStep(refused ? { at: 'amount', refused: e } : { at: 'unknown', sale })
    }
  }
  if (step.at === 'asking') return <Result tone="plain" title={t.looking} code={code} />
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
      <>
        <Result tone="done" sign="yes" title={t.activated} worth={format.money(step.sale.amount, currency)} code={code} />
        <div className="thumb"><button type="button" className="big" onClick={next}>{t.next}</button></div>
      </>
    )
  }
  const error = step.refused?.answer
  return (
    <>
      {error
        ? <Result tone="bad" sign="no" title={t.notActivated} worth={t.notActivatedWhy[error.key] ?? whyOf(t, error)} words code={code} />
        : <Result tone="shown" title={t.blank} code={code}>{t.blankWhy}</Result>}
      <form className="sum" onSubmit={(e: FormEvent) => e.preventDefault()}>
        <label>{t.blankAmount}<input value={text} onChange={(e) => setText(e.currentTarget.value)} inputMode="decimal" autoComplete="off" autoFocus aria-invalid={sum.is === 'unclear'} /></label>
        {sum.is === 'unclear' && <p className="wrong">{format.notMoney(text, t.sumTwo, t.sumOther, currency)}</p>}
      </form>
      <div className="thumb">
        {sum.is === 'clear' && <button type="button" className="big" onClick={() => void sell({ amount: sum.amount, source_id: newKey() })}>{t.activate(format.money(sum.amount, currency))}</button>}
        <button type="button" className="big plain" onClick={next}>{t.notNow}</button>
      </div>
    </>
  )
}
