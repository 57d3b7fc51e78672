import { useEffect, useRef, useState, type FormEvent, type ReactNode } from 'react'
import type { Voucher } from '../api/client'
import { unhandled } from '../unhandled'
import type { Place } from './acts'
import { Blank } from './blank'
import { Camera } from './camera'
import type { Answer } from './look'
import { PIN } from './pin'
import { Result } from './result'
import { codeOf, undoFor, useSale, type Asked, type Last } from './sale'
import { listenToScanner } from './scanner'
import { Sign } from './sign'
import { tail, useSpent, type Format } from './spent'
import { canAsk, readSum } from './sum'
import { useText } from './text'
import { inWords, whyOf } from './trouble'

type Selling = ReturnType<typeof useSale>

/** One screen, one question. The coloured part is the answer: a frame means "shown", a filled field "final". */
export function Sale({ place, format, onSignedOut }: { place: Place; format: Format; onSignedOut: () => void }) {
  const { t } = useText()
  const sale = useSale(place, onSignedOut)
  const [camera, setCamera] = useState(false)
  const field = useRef<HTMLInputElement>(null)
  const scan = useRef(sale.scan)
  scan.current = sale.scan
  const take = (text: string, scanned = true) => {
    if (field.current) field.current.value = ''
    field.current?.blur() // the next key is for what is shown
    setCamera(false)
    scan.current(text, scanned)
  }
  useEffect(() => listenToScanner((text) => take(text), () => field.current), [])
  const typed = (e: FormEvent) => {
    e.preventDefault()
    take(field.current?.value ?? '', false)
  }
  if (camera) return <Camera onScan={take} onClose={() => setCamera(false)} />
  return (
    <>
      <form className="code" onSubmit={typed}>
        <input ref={field} aria-label={t.code} placeholder={t.code} autoCapitalize="characters" autoComplete="off" autoCorrect="off" spellCheck={false} enterKeyHint="go" maxLength={200} />
        <button type="submit">{t.show}</button>
        <button type="button" aria-label={t.camera} title={t.camera} onClick={() => setCamera(true)}><Sign name="camera" size={24} /></button>
      </form>
      <Screen sale={sale} format={format} />
      {sale.left.map((a) => <p key={a.key} className="small" role="status">{t.takingBack(tail(a.code))}</p>)}
    </>
  )
}

function Screen({ sale, format }: { sale: Selling; format: Format }) {
  const { t } = useText()
  const { step } = sale
  const bought = step.at === 'done' && sale.isHere(step.last) ? step.last.gives : undefined
  const next = <button type="button" className={bought ? 'big plain' : 'big'} onClick={sale.next}>{t.next}</button>
  const spent = useSpent(format)
  switch (step.at) {
    case 'ready':
      return (
        <>
          <Result tone="dark" sign="scan" title={t.scan}>{t.scanWhy}{sale.customer && <><br />{t.customerKnown}</>}</Result>
          <Undo last={sale.last} format={format} undo={sale.undo} />
        </>
      )
    case 'looking':
      return <Result tone="plain" title={t.looking} code={step.code} />
    case 'answer':
      return <Shown sale={sale} asked={step} format={format} />
    case 'acting':
      if (!step.late) return <Result tone="plain" title={t.looking} code={step.act.code} />
      return (
        <>
          <Result tone="warn" sign="wait" title={t.wait} worth={t.noAnswer} words code={step.act.code}>{step.sent ? t.maybeUsed : t.notSent}</Result>
          <div className="thumb">
            <button type="button" className="big" disabled={step.asking} onClick={sale.askNow}>{t.askNow}</button>
            {step.act.kind === 'redeem' && <button type="button" className="big plain" onClick={sale.leave}>{t.without}</button>}
          </div>
        </>
      )
    case 'done':
      return (
        <>
          <Result tone="done" sign="yes" title={t.done} worth={spent(step.last)} words={step.last.reward !== undefined} code={step.last.code}>{t.at(format.clock(step.last.at))}{step.last.already && <><br />{t.already}</>}{step.last.reward && <><br />{step.last.reward.name}</>}</Result>
          <Bill sum={step.last.toPay} currency={step.last.place?.currency} format={format} />
          <div className="thumb">{bought && <button type="button" className="big" onClick={() => sale.scan(bought)}>{t.useBought}</button>}{next}<Undo last={step.last} format={format} undo={sale.undo} plain /></div>
        </>
      )
    case 'undone':
      return <><Result tone="plain" sign="back" title={t.undone} code={step.code}>{t.undoneWhy}</Result><div className="thumb">{next}</div></>
    case 'unsettled': // the notice above says what to do
      return <><Result tone="bad" sign="no" title={step.act.kind === 'undo' ? t.refused : t.unsure} code={step.act.code}>{step.act.kind === 'undo' ? t.undoRefused : t.unsureWhy}</Result><div className="thumb">{next}</div></>
    default:
      return unhandled(step, null)
  }
}

/** What a scan has shown. Nothing is used yet, and nothing can be before the answer is to the sum in the field. */
function Shown({ sale, asked, format }: { sale: Selling; asked: Asked; format: Format }) {
  const { t } = useText()
  const gives = useGives(format)
  const { answer, fresh } = asked
  const code = codeOf(answer)
  const leave = <button type="button" className="big plain" onClick={sale.next}>{t.notNow}</button>
  const field = <Sum sale={sale} asked={asked} format={format} key={code} focus={answer.is === 'needs' && answer.what === 'sum'} />
  if (!fresh) {
    const voucher = answer.is === 'worth' ? answer.worth.voucher : answer.is === 'failed' ? undefined : answer.voucher
    return (
      <>
        <Result tone="plain" title={voucher ? (gives(voucher) ?? t.code) : t.sum} code={code}>{t.notYet} {canAsk(asked.sum) ? t.looking : t.sumNeeded}</Result>
        {field}
        <div className="thumb">{leave}</div>
      </>
    )
  }
  if (answer.is === 'failed') {
    const [title, why] = inWords(t, answer.trouble)
    return (
      <>
        <Result tone="plain" sign="wait" title={title} code={code}>{why}</Result>
        {asked.sum && field}
        <div className="thumb"><button type="button" className="big" onClick={() => sale.again()}>{t.askNow}</button></div>
      </>
    )
  }
  if (answer.is === 'refused') {
    const { error, usedAt } = answer
    const why = usedAt ? t.usedAt(format.time(usedAt)) : whyOf(t, error)
    return (
      <>
        <Result tone="bad" sign="no" title={t.refused} worth={why} words code={code}>{error?.validation_rule_id && error.details && <>{error.details}<br /></>}{t.nothingTaken}</Result>
        {asked.sum && field}
        {sale.last?.code === code && sale.isHere(sale.last) && <Undo last={sale.last} format={format} undo={sale.undo} />}
        <div className="thumb"><button type="button" className="big" onClick={sale.next}>{t.next}</button></div>
      </>
    )
  }
  if (answer.is === 'blank') return <Blank key={code} card={answer.voucher} format={format} next={sale.next} />
  if (answer.is === 'pin') return <PIN code={code} wrong={answer.wrong} give={sale.again} leave={leave} />
  if (answer.is === 'points') return <Points sale={sale} answer={answer} leave={leave} format={format} />
  if (answer.is === 'needs') {
    return (
      <>
        <Result tone="shown" title={gives(answer.voucher) ?? t.code} code={code}>{t.notYet} {answer.what === 'sum' ? t.sumNeeded : t.customerNeeded}</Result>
        {field}
        <div className="thumb">{leave}</div>
      </>
    )
  }
  const { worth } = answer
  const off = worth.off === undefined ? undefined : format.money(worth.off)
  return (
    <>
      <Result tone={worth.partly ? 'part' : 'shown'} sign="yes" title={worth.partly ? t.partly : t.valid} worth={off ? `−${off}` : gives(worth.voucher)} words={!off} code={code}>
        {t.notYet} {worth.voucher.gift && worth.off !== undefined ? t.left(format.money((worth.voucher.gift.balance ?? 0) - worth.off, worth.voucher.gift.currency)) : worth.voucher.campaign}
      </Result>
      {field}
      <Bill sum={worth.toPay} format={format} />
      <div className="thumb"><Press label={off ? t.redeemWhat(off) : t.redeem} onPress={sale.redeem} />{leave}</div>
    </>
  )
}

/** A loyalty card: first what its points buy, then what is left of them. */
function Points({ sale, answer: { code, voucher, rewards, chosen }, leave, format }: { sale: Selling; answer: Answer & { is: 'points' }; leave: ReactNode; format: Format }) {
  const { t } = useText()
  const balance = voucher.loyalty_card?.balance ?? 0
  if (chosen) {
    return (
      <>
        <Result tone="shown" sign="yes" title={t.points(format.count(chosen.points))} worth={chosen.name} words code={code}>{t.notYet} {t.left(t.points(format.count(balance - chosen.points)))}</Result>
        <div className="thumb"><Press label={t.redeemWhat(t.points(format.count(chosen.points)))} onPress={sale.redeem} />{leave}</div>
      </>
    )
  }
  return (
    <>
      <Result tone="shown" title={t.points(format.count(balance))} code={code}>{rewards.length > 0 ? t.pointsWhy : t.pointsFew}</Result>
      <div className="thumb">{rewards.map((r) => <button key={r.id} type="button" className="big plain" onClick={() => sale.choose(r)}>{t.rewardFor(r.name, t.points(format.count(r.points)))}</button>)}{leave}</div>
    </>
  )
}

/** The button that uses a code. It has the focus once a scanner has certainly ended its line. */
function Press({ label, onPress }: { label: string; onPress: () => void }) {
  const button = useRef<HTMLButtonElement>(null)
  useEffect(() => {
    const soon = setTimeout(() => {
      if (!(document.activeElement instanceof HTMLInputElement)) button.current?.focus()
    }, 400)
    return () => clearTimeout(soon)
  }, [])
  return <button ref={button} type="button" className="big" onClick={onPress}>{label}</button>
}

function Sum({ sale, asked: { sum, fresh }, format, focus }: { sale: Selling; asked: Asked; format: Format; focus: boolean }) {
  const { t } = useText()
  const field = useRef<HTMLInputElement>(null)
  const text = sum?.text ?? ''
  const bad = sum?.is === 'unclear'
  const submit = (e: FormEvent) => {
    e.preventDefault()
    const button = document.querySelector<HTMLButtonElement>('.thumb .big:not(.plain)')
    if (button) button.focus()
    else if (!fresh && canAsk(sum)) field.current?.blur() // the button takes the focus when it comes
  }
  return (
    <form className="sum" onSubmit={submit}>
      <label>{t.sum}<input ref={field} value={text} onChange={(e) => sale.changeSum(readSum(e.currentTarget.value, format.amount))} inputMode="decimal" autoComplete="off" autoFocus={focus} aria-invalid={bad} aria-describedby={bad ? 'sum-bad' : undefined} /></label>
      {bad && <p id="sum-bad" className="wrong">{format.notMoney(text, t.sumTwo, t.sumOther)}</p>}
    </form>
  )
}

function Bill({ sum, currency, format }: { sum: number | undefined; currency?: string | undefined; format: Format }) {
  const { t } = useText()
  return sum === undefined ? null : <dl className="bill"><dt>{t.toPay}</dt><dd>{format.money(sum, currency)}</dd></dl>
}

function Undo({ last, format, undo, plain }: { last: Last | undefined; format: Format; undo: (last: Last) => void; plain?: boolean }) {
  const { t } = useText()
  const [now, setNow] = useState(Date.now)
  useEffect(() => {
    const every = setInterval(() => setNow(Date.now()), 1000)
    return () => clearInterval(every)
  }, [])
  const spent = useSpent(format)
  const seconds = last ? Math.ceil((last.at + undoFor - now) / 1000) : 0
  if (!last || seconds <= 0) return null
  const button = <button type="button" className="big plain" onClick={() => undo(last)}>{t.undo(Math.min(seconds, undoFor / 1000))}</button>
  return plain ? button : <div className="last"><span>{format.clock(last.at)} <b>{spent(last)}</b> {tail(last.code)}</span>{button}</div>
}

/** What a code gives, where there is no sum to take it off. */
function useGives(format: Format) {
  const { t } = useText()
  return ({ gift, discount: d }: Voucher) => {
    if (gift) return t.onCard(format.money(gift.balance, gift.currency))
    if (!d) return undefined
    switch (d.type) {
      case 'PERCENT':
        return t.off(format.percent(d.percent_off ?? 0))
      case 'AMOUNT':
        return t.off(format.money(d.amount_off, d.currency))
      case 'FIXED':
        return t.priced(format.money(d.fixed_amount, d.currency))
      case 'UNIT':
        return t.free
      default:
        return unhandled(d.type, undefined)
    }
  }
}
