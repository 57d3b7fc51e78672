import { useMediaQuery } from '@mantine/hooks'
import { useEffect, useRef, useState, type FormEvent, type RefObject } from 'react'
import { keyOf } from '../cart/lines'
import { unhandled } from '../unhandled'
import { codesOf, type Place } from './operations'
import { costOf, isBegun } from './basket'
import { Camera } from './camera'
import { Cart } from './cart'
import { noMatches, useCatalog } from './catalog'
import { ScanWarnings } from './scan-warnings'
import { sumDraft } from './drafts'
import { focusAfter } from './fields'
import type { Entered } from './new-till'
import { useOnline } from './online'
import { Outcome, TapGuard } from './tap-guard'
import { RecordSale } from './plain-sale'
import { Result } from './result'
import { useSale, type Selling } from './sale'
import { listenToScanner, type Settle } from './scanner'
import { AutomaticDiscounts } from './automatic'
import { Bill, SaleNumber } from './bill'
import { ScanResult, TopUp } from './scan-result'
import { Sign } from './sign'
import { tail, useCardsLeft, useSpent, type Format } from './spent'
import { isClosed, isOver, isUnknown, type Step } from './step'
import { isNotAmount, readSum } from './amount'
import { useText } from './text'
import { Undo, Undone } from './undo'
import { SaleCustomer } from './customer-prompt'
import { Continue, NotWritten, Written } from './written'

/** The product search debounce, in milliseconds. */
const searchAfter = 300
const choicesMax = 6

/** The cart and result. Outlined results are previews; filled ones are final. */
export function Sale({ place, format, first, onSignedOut }: { place: Place; format: Format; /** Input entered before mounting, returned only once. */ first: () => Entered | undefined; onSignedOut: () => void }) {
  const { t } = useText()
  const catalog = useCatalog(place.currency, useOnline())
  const sale = useSale(place, catalog, onSignedOut)
  const [camera, setCamera] = useState(false)
  const field = useRef<HTMLInputElement>(null)
  const soon = useRef(0)
  const entered = useRef(false) // the listed items were requested with Enter
  const beforeCamera = useRef('') // the field's text
  const scan = useRef(sale.scan)
  scan.current = sale.scan
  const clear = () => {
    clearTimeout(soon.current)
    if (field.current) field.current.value = ''
  }
  const take = (text: string, scanned = true, settle?: Settle) => {
    clearTimeout(soon.current)
    entered.current = true
    field.current?.blur() // the next key acts on the result
    setCamera(false)
    scan.current(text, scanned, settle)
  }
  useEffect(() => listenToScanner(take, () => field.current, { isNoSum: (text) => isNotAmount(text, format), drafts: withSumOf(sale, format) }), [])
  useEffect(() => {
    const one = first()
    if (one) take(one.text, one.scanned)
  }, [])
  useEffect(() => {
    if (entered.current) document.querySelector<HTMLElement>('.choices button')?.focus()
  }, [sale.choices])
  useFocusRecovery(sale.step, sale.basket.lines)
  useMisread(sale, field)
  const typed = (e: FormEvent) => {
    e.preventDefault()
    const text = field.current?.value ?? ''
    clear()
    take(text, false)
  }
  const toCamera = () => {
    beforeCamera.current = field.current?.value ?? ''
    setCamera(true)
  }
  const search = (text: string) => {
    clearTimeout(soon.current)
    entered.current = false
    if (text.length < 2) return sale.setChoices(noMatches)
    // Enter repeats the search and reports any error.
    soon.current = setTimeout(() => void catalog.search(text).then((found) => field.current?.value.trim() === text && sale.setChoices(found), () => undefined), searchAfter)
  }
  const { items: choices, hasMore } = sale.choices
  const wide = useMediaQuery('(min-width: 900px)')
  const toField = () => field.current?.focus()
  const onPriced = () => matchMedia('(pointer: fine)').matches && toField() // a tablet would open its keyboard
  if (camera) return <Camera onScan={take} onClose={() => setCamera(false)} />
  return (
    <div className="sale">
      <div className="counter">
        <form className="code" onSubmit={typed}>
          <input ref={field} defaultValue={beforeCamera.current} aria-label={t.field} placeholder={wide ? `${t.fieldShort}: ${t.field}` : t.fieldShort} onChange={(e) => search(e.currentTarget.value.trim())} autoCapitalize="characters" autoComplete="off" autoCorrect="off" spellCheck={false} enterKeyHint="go" maxLength={200} />
          <button type="submit">{t.show}</button>
          <button type="button" aria-label={t.camera} title={t.camera} onClick={toCamera}><Sign name="camera" size={24} /></button>
        </form>
        <p className="unseen" role="status">{choices.length > 0 && (hasMore ? t.manyFound : t.found(t.cart.articles(choices.length)))}</p>
        {choices.length > 0 && (
          <ul className="choices">
            {choices.slice(0, choicesMax).map((a) => (
              <li key={keyOf(a)}>
                <button type="button" onClick={() => {
                  clear()
                  onPriced()
                  sale.add(a)
                }}><span>{a.name}</span>{a.price !== undefined && <b>{format.money(a.price)}</b>}</button>
              </li>
            ))}
            {(hasMore || choices.length > choicesMax) && <li className="small">{hasMore ? t.manyFound : t.typeOn(choices.length - choicesMax)}</li>}
          </ul>
        )}
        {sale.basket.customer && <SaleCustomer who={sale.basket.customer} forget={isClosed(sale.step) || sale.step.at === 'acting' ? undefined : () => sale.name(undefined)} />}
        <Cart sale={sale} catalog={catalog} format={format} onPriced={onPriced} />
      </div>
      <TapGuard className="verdict">
        {sale.reopened && <p className="aside" aria-live="assertive">{t.stillOpen(sale.basket.codes.map((c) => tail(c.code)).join(', '))} <button type="button" onClick={sale.next}>{t.newSale}</button></p>}
        {sale.aside.length > 0 && <p className="aside" role="status">{t.setAside(sale.aside.map(tail).join(', '))}</p>}
        <ScanWarnings warning={sale.warning} customer={sale.basket.customer} />
        <Unread sale={sale} />
        <Unadded sale={sale} format={format} />
        {sale.unsold && <p className="aside" role="status">{t.stillBlank(tail(sale.unsold))}</p>}
        <Screen sale={sale} format={format} toField={toField} />
        {[...new Set(sale.left.flatMap(codesOf))].map((code) => <p key={code} className="small" role="status">{t.takingBack(tail(code))}</p>)}
        {sale.free.filter((code) => !sale.basket.codes.some((c) => c.code === code)).map((code) => <p key={code} className="small" role="status">{t.isFree(tail(code))}</p>)}
      </TapGuard>
    </div>
  )
}

/** The inputs that a scan may type into. The total also outlives its field. */
function withSumOf({ drafts, sumNow, typeSum }: Selling, format: Format) {
  return {
    get: (name: string) => (name === sumDraft ? sumNow() : drafts.get(name)),
    set: (name: string, text: string) => {
      if (name !== sumDraft) drafts.set(name, text)
      else if (text !== sumNow()) typeSum(readSum(text, format.amount))
    },
  }
}

/** Unanswered scans. A single one is omitted while it is the displayed result. */
function Unread({ sale }: { sale: Selling }) {
  const { t } = useText()
  const { step, basket: { unread = [] } } = sale
  const isResult = step.at === 'looking' || (step.at === 'answer' && step.answer.is === 'failed' && step.answer.unread)
  if (unread.length <= Number(isResult)) return null
  return (
    <p className="aside" role="status">
      {t.unread(unread.length)} <button type="button" onClick={() => sale.readAgain(unread)}>{t.readAgain}</button>
      {unread.map(({ text }, i) => <span key={i}> <button type="button" onClick={() => sale.dropUnread(text)}>{t.takeOut(tail(text))}</button></span>)}
    </p>
  )
}

/** An item that the typed total may already include. */
function Unadded({ sale, format }: { sale: Selling; format: Format }) {
  const { t } = useText()
  const article = sale.unadded
  if (!article) return null
  const said = article.price === undefined ? article.name : `${article.name}, ${format.money(article.price)}`
  return <p className="aside" role="status">{t.notAdded(said)} <button type="button" onClick={() => sale.addOnTop(article)}>{t.addOnTop(format.money(costOf(sale.basket)))}</button></p>
}

/** Keeps an unknown typed code in the field for correction. */
function useMisread({ step, basket }: Selling, field: RefObject<HTMLInputElement | null>) {
  const text = step.at === 'answer' && step.fresh && isUnknown(step.answer) ? basket.codes.find((c) => c.code === step.answer.code && !c.given.scanned)?.code : undefined
  useEffect(() => {
    const input = field.current
    if (text === undefined || !input || input.value !== '') return
    input.value = text
    return () => {
      if (input.value === text) input.value = ''
    }
  }, [text, field])
}

/** Restores focus after the focused element is removed. */
function useFocusRecovery(step: Step, lines: unknown) {
  const give = (to: string) => document.activeElement === document.body && document.querySelector<HTMLElement>(to)?.focus({ preventScroll: true })
  // After a press, focus the result, where a second Enter does nothing.
  const atRest = step.at === 'ready' || isOver(step) ? step.at : undefined
  useEffect(() => {
    if (atRest) give('.verdict h1')
  }, [atRest, lines])
  // After a result such as a decline, focus the next action.
  useEffect(() => {
    if (step.at !== 'answer' || !step.fresh) return
    const soon = setTimeout(() => give('.verdict .thumb button'), focusAfter)
    return () => clearTimeout(soon)
  }, [step])
}

function Screen({ sale, format, toField }: { sale: Selling; format: Format; toField: () => void }) {
  const { t } = useText()
  const online = useOnline()
  const { step, basket } = sale
  const bought = step.at === 'done' && sale.isHere(step.last) ? step.last.gives : undefined
  const next = <button type="button" className={bought ? 'big plain' : 'big'} onClick={sale.next}>{t.nextSale}</button>
  const spent = useSpent(format)
  const cardsLeft = useCardsLeft(format)
  switch (step.at) {
    case 'ready':
      if (step.automatic) {
        return <>{sale.last && <Undo last={sale.last} format={format} undo={sale.undo} />}<AutomaticDiscounts sale={sale} valuation={step.automatic} pending={step.lookup === 'pending'} format={format} /></>
      }
      return (
        <>
          {sale.last && <Undo last={sale.last} format={format} undo={sale.undo} />}
          {online
            ? <Result tone="dark" sign="scan" title={t.scan}>{t.scanWhy}</Result>
            : <Result tone="plain" sign="offline" title={t.noNetwork}>{t.noCodesNow}</Result>}
          {online && step.lookup === 'failed' && <p className="aside" role="status">{t.automaticFailed} <button type="button" onClick={() => sale.again()}>{t.askNow}</button></p>}
          {(!online || basket.undone || step.lookup !== 'pending') && <Bill toPay={costOf(basket)} label={sale.cartLacks ? t.sumSoFar : t.toPay} format={format} />}
          {basket.undone && isBegun(basket) && <p className="hint">{t.cartStays}</p>}
          {isBegun(basket) && (
            <div className="thumb">
              {online && step.lookup !== 'failed' && <RecordSale sale={sale} pending={step.lookup === 'pending'} format={format} />}
              <button type="button" className="big plain" onClick={sale.next}>{t.emptyCart}</button>
            </div>
          )}
        </>
      )
    case 'looking':
      return <Result tone="plain" title={t.looking} code={step.code} />
    case 'answer':
      return <><ScanResult sale={sale} asked={step} format={format} toField={toField} /><TopUp sale={sale} asked={step} /></>
    case 'acting': {
      if (!step.late) return <Result tone="plain" title={t.looking} code={step.act.code} />
      const unconfirmed = step.act.write ? t.maybeWritten : step.act.plain ? t.maybeRecorded : step.sent ? t.maybeUsed : t.notSent
      return (
        <Outcome key="late">
          <Result tone="warn" sign="wait" title={t.wait} worth={t.noAnswer} words code={step.act.code} also={step.act.also}>{step.act.kind === 'undo' ? t.maybeUndone : unconfirmed}</Result>
          <div className="thumb">
            <button type="button" className="big" disabled={step.asking} onClick={sale.askNow}>{t.askNow}</button>
            {step.act.kind === 'redeem' && <button type="button" className="big plain" onClick={sale.leave}>{step.act.plain ? t.withoutRecording : t.without}</button>}
          </div>
        </Outcome>
      )
    }
    case 'done': {
      const { last } = step
      const orderId = last.reward ? undefined : last.orderId
      return (
        <Outcome key="done">
          <Undo last={sale.last ?? last} format={format} undo={sale.undo} alone />
          <Result tone="done" sign="yes" title={last.plain ? t.recorded : t.done} worth={spent(last)} words={last.off === 0 || last.reward !== undefined} code={last.code} also={last.also}>{t.at(format.clock(last.at))}{last.cards && <><br />{cardsLeft(last.cards, last.place?.currency)}</>}{last.discount && <><br />{t.takeItOff}</>}{last.already && !last.plain && <><br />{t.already}</>}{last.reward && <><br />{last.reward.name}</>}</Result>
          <Bill toPay={last.toPay} currency={last.place?.currency} format={format} />
          {orderId && <SaleNumber orderId={orderId} />}
          <div className="thumb">{bought && <button type="button" className="big" onClick={() => sale.scan(bought)}>{t.useBought}</button>}{next}{orderId && basket.lines.length > 0 && <button type="button" className="big plain quiet" onClick={() => sale.showSale(orderId)}>{t.takeBack}</button>}</div>
        </Outcome>
      )
    }
    case 'written':
      return <Outcome key="written"><Written sale={sale} write={step.write} moved={step.moved} format={format} /></Outcome>
    case 'not written':
      return <Outcome key="not written"><NotWritten sale={sale} write={step.write} error={step.error} /></Outcome>
    case 'undone':
      return <Outcome key="undone"><Undone act={step.act} moved={step.moved} format={format} />{!step.beside && isBegun(basket) && <p className="hint">{t.cartStays}</p>}<div className="thumb">{step.beside ? <button type="button" className="big" onClick={sale.goOn}>{t.day.back}</button> : next}</div></Outcome>
    case 'unsettled': { // the notice above says what to do
      if (step.act.write) return <Outcome key="unsettled"><Result tone="bad" sign="no" title={t.unsure} code={step.act.code} /><div className="thumb"><Continue sale={sale} /></div></Outcome>

      const notUndone = step.act.plain ? t.stillRecorded : t.undoRefused
      return <Outcome key="unsettled"><Result tone="bad" sign="no" title={step.act.kind === 'undo' ? t.refused : t.unsure} code={step.act.code}>{step.act.kind === 'undo' ? notUndone : t.unsureWhy}</Result><div className="thumb">{next}</div></Outcome>
    }
    default:
      return unhandled(step, null)
  }
}
