import { useRef, type FormEvent, type ReactNode } from 'react'
import type { Voucher } from '../api/client'
import { capital, cartLabels, type Requirement } from '../cart/labels'
import { useIsTyping } from '../typing'
import { costOf, isBegun, restOf, nextRequirement, without, withoutUnread } from './basket'
import { Bill, Rows, useRedeemLabel } from './bill'
import { CardLoad } from './card-load'
import { customMessage } from './decisive'
import { sumDraft, type Draft } from './drafts'
import { MoneyInput, useFocusSoon } from './fields'
import type { LookupResult, Use } from './lookup'
import { useOnline } from './online'
import { FoundSale } from './past-sale'
import { PIN } from './pin'
import { Result } from './result'
import { undoFor, type Selling } from './sale'
import { promotionRows, tail, useCardsLeft, type Format } from './spent'
import { isUnknown, type Lookup } from './step'
import { canValidate, readSum, amountError } from './amount'
import { useText } from './text'
import { describeFailure, reasonOf } from './failure'
import { Undo } from './undo'
import { CustomerPrompt } from './customer-prompt'

type ViewProps = { sale: Selling; format: Format }
type Of<Is> = LookupResult & { is: Is }

/** Previews a scan. Redeeming is possible only when the result matches the current cart. */
export function ScanResult({ sale, asked: { answer, fresh, plain }, format, toField }: ViewProps & { asked: Lookup; toField: () => void }) {
  const { t } = useText()
  const w = useLabels(format)
  const redeemLabel = useRedeemLabel(format)
  const online = useOnline()
  const { basket, drafts } = sale
  const { code } = answer
  const voucher = answer.is === 'failed' ? undefined : answer.voucher
  const unread = answer.is === 'failed' && answer.unread
  const goesOn = isBegun((unread ? withoutUnread : without)(basket, code))
  const leaveWords = !goesOn ? t.notNow : unread ? t.leaveScan : voucher?.gift ? t.leaveCard : t.leaveCode
  const leave = <button type="button" className="big plain quiet" onClick={() => (unread ? sale.dropUnread : sale.drop)(code)}>{leaveWords}</button>
  const ask = answer.is === 'lacks' ? nextRequirement(basket, answer.needs) : undefined
  const field = basket.lines.length === 0 && <><Sum sale={sale} fresh={fresh} given={ask !== undefined} format={format} focus={costOf(basket) === undefined} />{voucher?.gift && <RestOfLast sale={sale} format={format} />}</>
  const all = answer.is === 'failed' ? [] : (answer.held ?? [])
  const lacksPIN = (u: Use) => u.voucher.has_pin && basket.codes.some((c) => c.code === u.code && !c.given.scanned && (!c.given.pin || answer.is === 'pin'))
  const held = all.length > 1 && <Rows rows={all.map((u) => ({ what: w.nameOf(u.voucher), much: lacksPIN(u) ? '' : (w.worth(u.voucher) ?? ''), drop: () => sale.drop(u.code) }))} />
  /** The total field keeps its position, and thus its focus, across results. */
  const screen = (result: ReactNode, below: ReactNode, sum: ReactNode = field) => <>{result}{sum}{below}</>
  const asks = !sale.typesSum && canValidate(basket.sum)
  if (!fresh && answer.is === 'refused') { // never shown as valid while the next input is checked
    return screen(<Result tone="plain" title={asks ? t.looking : t.sum}>{!asks && t.sumNeeded}</Result>, <div className="thumb">{leave}</div>, basket.sum ? field : null)
  }
  if (!fresh) {
    const title = answer.is === 'pin' ? t.pinNeeded : voucher ? (w.worth(voucher) ?? t.code) : t.sum
    return screen(<Result tone="plain" title={title} code={code}>{t.notYet} {asks ? t.looking : t.sumNeeded}</Result>, <div className="thumb">{leave}</div>)
  }
  switch (answer.is) {
    case 'failed': {
      const away = answer.trouble.status === 0
      const [title, reason] = away && online ? [t.noServer, t.soonAgain] : describeFailure(t, answer.trouble)
      return screen(<Result tone="plain" sign={away ? 'offline' : 'wait'} title={title} code={code}>{reason} {t.saleGoesOn} {unread && t.ifArticle}</Result>,
        <><Bill toPay={costOf(basket)} label={basket.unread?.length && basket.lines.length > 0 ? t.sumSoFar : t.toPayWithout} format={format} /><div className="thumb"><button type="button" className="big" onClick={() => sale.again()}>{t.askNow}</button>{leave}</div></>, basket.sum ? field : null)
    }
    case 'refused': {
      const own = answer.said ?? customMessage(answer.error)
      const reason = isUnknown(answer) && basket.lines.length > 0 ? t.nothingLikeIt : w.refusal(answer)
      const saleTitle = plain ? t.notRecorded : t.automaticDeclined
      return screen(
        <>
          {sale.last && <Undo last={sale.last} format={format} undo={sale.undo} />}
          {answer.coveredBy
            ? <Result tone="plain" title={t.notNeeded} worth={voucher && w.worth(voucher)} words code={code}>{t.coveredBy(answer.coveredBy.map((u) => w.nameOf(u.voucher)).join(', '))} {t.nothingTaken}</Result>
            : <Result tone="bad" sign="no" title={code ? t.refused : saleTitle} worth={reason} words code={code} whole={isUnknown(answer)}>{own && <>{own}<br /></>}{t.nothingTaken}{answer.holderOf && ` ${t.forHolder(tail(answer.holderOf))}`}{isUnknown(answer) && basket.codes.length > 1 && !basket.customer && ` ${t.noShopNumbers}`}</Result>}
        </>,
        <div className="thumb"><button type="button" className="big" onClick={() => sale.drop(code, !goesOn)}>{!code ? t.recalculate : goesOn ? t.goOnWithout : t.next}</button></div>, basket.sum ? field : null)
    }
    case 'sale':
      return <FoundSale key={answer.receipt.version} sale={sale} code={code} receipt={answer.receipt} format={format} />
    case 'load':
      return <CardLoad key={code} sale={sale} answer={answer} format={format} />
    case 'pin':
      return <PIN code={code} wrong={answer.wrong} draft={drafts.of(`pin ${code}`)} held={held} give={sale.again} leave={leave} />
    case 'points':
      return <Points sale={sale} answer={answer} leave={leave} format={format} />
    case 'needs': {
      const result = <Result tone="plain" sign="ask" title={w.worth(answer.voucher) ?? t.code} code={code}>{answer.needs.map((n, i) => <span key={i}>{w.need(n)}.<br /></span>)}{t.notYet} {answer.what === 'sum' ? t.sumNeeded : t.customerNeeded}</Result>
      if (answer.what === 'customer') return screen(result, <>{held}<CustomerPrompt draft={drafts.of('who')} unusable={basket.customer !== undefined} give={sale.name} leave={leave} /></>)
      return screen(result, <>{held}<div className="thumb"><button type="button" className="big" onClick={() => document.querySelector<HTMLElement>('form.sum input')?.focus()}>{t.typeSum}</button>{leave}</div></>)
    }
    case 'lacks': {
      if (!ask) return screen(<UnmetRequirement answer={answer} format={format} />, <><Parts sale={sale} format={format} />{held}<Bill rows={w.inCart(answer)} toPay={costOf(basket)} label={all.length > 1 ? t.toPayWithoutAll : t.toPayNow} format={format} /><div className="thumb"><button type="button" className="big" onClick={toField}>{t.scanMore}</button>{leave}</div></>)
      const title = ask.need.of && ask.need.kind !== 'no_item' ? t.cart.onlyFor(w.names(ask.goods, 'conjunction')) : t.cart.notFor(w.names(ask.goods, 'conjunction'))
      return screen(<Result tone="plain" sign="ask" title={title} code={code}>{[answer.voucher.campaign, w.worth(answer.voucher)].filter(Boolean).join(': ')}</Result>,
        <>{held}<Part key={ask.first.id} draft={drafts.of(`part ${ask.first.id}`)} of={w.names(ask.goods)} rest={restOf(basket)} format={format} give={(amount) => sale.setParts([...basket.parts, { goods: ask.first, amount }])} leave={leave} /></>)
    }
    case 'worth': {
      const { uses, promotions, toPay } = answer.worth
      const rows = uses.length + promotions.length > 1 ? [{ what: t.cart.cart, much: format.money(costOf(basket)) }, ...promotionRows(promotions, format), ...uses.map((u) => ({ what: w.nameOf(u.voucher), much: u.off ? `−${format.money(u.off)}` : w.gives(u.voucher.discount), drop: () => sale.drop(u.code) }))] : []
      const first = sale.cartLacks
      return screen(<Valid answer={answer} format={format} />, (
        <>
          <Parts sale={sale} format={format} />
          <Bill rows={rows} toPay={toPay} label={first ? t.sumSoFar : uses.length > 1 || answer.voucher.gift ? t.stillToPay : t.toPay} format={format} />
          <div className="thumb">{first ? <p className="aside" role="status">{first}</p> : <Press label={redeemLabel(toPay)} onPress={sale.redeem} />}{leave}</div>
        </>
      ))
    }
  }
}

/** Offers a top-up for a gift card whose balance is being checked, outside a sale. */
export function TopUp({ sale, asked: { answer, fresh } }: { sale: Selling; asked: Lookup }) {
  const { t } = useText()
  const isEmpty = answer.is === 'refused' && answer.error?.key === 'gift_amount_exceeded'
  const card = answer.is === 'worth' || answer.is === 'needs' || isEmpty ? answer.voucher : undefined
  if (!fresh || !card?.gift || !card.campaign_id || costOf(sale.basket) !== undefined) return null

  return <button type="button" className="big plain quiet" onClick={() => sale.topUp(answer.code, card)}>{t.topUp}</button>
}

/** Shows the total discount, and describes the gift cards or the only code. */
function Valid({ answer: { code, voucher, worth }, format }: { answer: Of<'worth'>; format: Format }) {
  const { t } = useText()
  const w = useLabels(format)
  const cardsLeft = useCardsLeft(format)
  const { gift } = voucher
  const off = worth.uses.find((u) => u.code === code)?.off
  const also = worth.uses.map((u) => u.code).filter((one) => one !== code)
  const cards = worth.uses.flatMap((u) => (u.voucher.gift && u.off !== undefined ? [{ code: u.code, amount: u.off, left: (u.voucher.gift.balance ?? 0) - u.off }] : []))
  const [only] = cards.length === 1 ? cards : []
  const ofCard = also.length > 0 ? (only?.left === 0 ? t.paysLast(format.money(only.amount)) : cardsLeft(cards)) : gift && off !== undefined && (off === gift.balance ? t.allOnCard : t.left(format.money((gift.balance ?? 0) - off, gift.currency)))
  return (
    <Result tone="shown" sign="yes" title={t.valid} worth={worth.off ? `−${format.money(worth.off)}` : w.worth(voucher)} words={!worth.off} code={code} also={also}>
      {also.length > 0 && Boolean(worth.off) && `${also.length > 1 ? t.together : t.bothTogether} `}
      {worth.off === undefined && voucher.discount?.type === 'PERCENT' && `${t.noSumNoCount} `}
      {ofCard && also.length > 0 ? <>{ofCard} {t.notYet}</> : <>{t.notYet} {ofCard || (also.length === 0 && voucher.campaign)}</>}
    </Result>
  )
}

/** A valid code whose cart requirement is not met. */
function UnmetRequirement({ answer: { code, voucher, needs: [first, ...more] }, format }: { answer: Of<'lacks'>; format: Format }) {
  const { t } = useText()
  const w = useLabels(format)
  const [much = '', of] = first ? w.missing(first) : []
  const rest = [of, more.length > 0 && t.andAlso(w.lacks(more))].filter(Boolean).join(' ')
  return <Result tone="part" sign="sand" title={t.cart.notYet} worth={capital(much)} words code={code}>{rest && `${rest}. `}{t.thenGives(w.worth(voucher) ?? '')} {t.nothingTaken}</Result>
}

/** Prompts for the part of a typed total that a code applies to. */
function Part({ draft, of, rest, format, give, leave }: { draft: Draft; of: string; rest: number; format: Format; give: (amount: number) => void; leave: ReactNode }) {
  const { t } = useText()
  const { text } = draft
  const field = useFocusSoon<HTMLInputElement>()
  const sum = readSum(text, format.amount)
  const [midway, ends] = useIsTyping(text)
  const wrong = sum.is === 'unclear' ? amountError(t, format, text) : sum.is === 'clear' && sum.amount > rest ? t.moreThanSum(format.money(rest)) : undefined
  const answer = (amount: number) => {
    draft.end()
    give(amount)
  }
  const submit = (e: FormEvent) => {
    e.preventDefault()
    if (!wrong && sum.is !== 'empty') answer(sum.is === 'clear' ? sum.amount : 0)
  }
  return (
    <form className="part" onSubmit={submit}>
      <label>{t.howMuchOf(format.money(rest), of)}<MoneyInput currency={format.currency} ref={field} {...draft.input} required {...ends} aria-invalid={!midway && wrong !== undefined} /></label>
      {!midway && wrong && <p className="wrong" role="alert">{wrong}</p>}
      <div className="pair"><button type="button" className="big plain" onClick={() => answer(rest)}>{t.allOfIt}</button><button type="button" className="big plain" onClick={() => answer(0)}>{t.nothingOfIt}</button></div>
      <div className="thumb"><button type="submit" className="big">{t.showGives}</button>{leave}</div>
    </form>
  )
}

/** The entered subtotals, with a button to change them. */
function Parts({ sale, format }: ViewProps) {
  const { t } = useText()
  const { parts } = sale.basket
  if (parts.length === 0) return null
  return <p className="parts"><span>{parts.map((p) => `${p.goods.name}: ${format.money(p.amount)}`).join(', ')}</span><button type="button" onClick={() => sale.setParts([])}>{t.changePart}</button></p>
}

/** A loyalty card's rewards, then its remaining points. */
function Points({ sale, answer: { code, voucher, rewards, chosen }, leave, format }: ViewProps & { answer: Of<'points'>; leave: ReactNode }) {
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
      <Result tone="shown" title={t.points(format.count(balance))} code={code}>{voucher.holder_id && `${t.holderAttached} `}{rewards.length > 0 ? t.pointsWhy : t.pointsFew}</Result>
      <div className="thumb">{voucher.holder_id && <button type="button" className="big" onClick={sale.goOn}>{t.withHolder}</button>}{rewards.map((r) => <button key={r.id} type="button" className="big plain" onClick={() => sale.choose(r)}>{t.rewardFor(r.name, t.points(format.count(r.points)))}</button>)}{leave}</div>
    </>
  )
}

/** The redeem button. */
function Press({ label, onPress }: { label: string; onPress: () => void }) {
  return <button ref={useFocusSoon<HTMLButtonElement>()} type="button" className="big" aria-describedby="to-pay" onClick={onPress}>{label}</button>
}

/** given collapses the total while a subtotal is requested. */
function Sum({ sale, fresh, given, format, focus }: ViewProps & { fresh: boolean; given: boolean; focus: boolean }) {
  const { t } = useText()
  const field = useRef<HTMLInputElement>(null)
  const { sum } = sale.basket
  const text = sum?.text ?? ''
  const [midway, ends] = useIsTyping(text)
  const bad = !midway && sum?.is === 'unclear'
  const submit = (e: FormEvent) => {
    e.preventDefault()
    sale.endSum()
    const next = document.querySelector<HTMLElement>('form.part input, .thumb .big:not(.plain)')
    if (next) next.focus()
    else if (!fresh && canValidate(sum)) field.current?.blur() // the result takes focus
  }
  return (
    <form className={given ? 'sum given' : 'sum'} onSubmit={submit} onBlur={sale.endSum}>
      <label>
        {t.sum}
        {given && sum?.is === 'clear' && <span className="said" aria-hidden="true"><b>{format.money(sum.amount)}</b> <u>{t.changePart}</u></span>}
        <MoneyInput currency={format.currency} ref={field} data-draft={sumDraft} value={text} onChange={(e) => sale.typeSum(readSum(e.currentTarget.value, format.amount))} autoFocus={focus} {...ends} aria-invalid={bad} aria-describedby={bad ? 'sum-bad' : undefined} />
      </label>
      {bad && <p id="sum-bad" className="wrong" role="alert">{amountError(t, format, text)}</p>}
    </form>
  )
}

/** A card scanned just after Redeem may be meant for that sale's balance due. */
function RestOfLast({ sale, format }: ViewProps) {
  const { t } = useText()
  const { last, basket } = sale
  const rest = last?.toPay
  if (!last || !rest || basket.sum || !sale.isHere(last) || Date.now() - last.at > undoFor) return null
  return <p className="aside" aria-live="polite">{t.newSaleBegun} <button type="button" onClick={() => sale.changeSum(readSum(format.field(rest), format.amount))}>{t.payRest(format.money(rest))}</button></p>
}

function useLabels(format: Format) {
  const { t } = useText()
  const w = cartLabels(t.cart, format)
  return {
    ...w,
    need: (n: Requirement) => (n.kind === 'first_order' ? t.firstOnly : w.need(n)),
    /** A code's benefit when there is no total. */
    worth: ({ gift, discount }: Voucher) => (gift ? t.onCard(format.money(gift.balance, gift.currency)) : w.gives(discount) || undefined),
    nameOf: (v: Voucher) => (v.gift ? `${t.giftCard} ${tail(v.code)}` : (v.campaign ?? tail(v.code))),
    inCart: ({ needs }: Of<'lacks'>) => needs.flatMap((n) => (n.of && n.actual !== undefined ? [{ what: t.inCart(w.names(n.of)), much: w.measure(n, n.actual) }] : [])),
    /** The decline reason, with its date if any. */
    refusal: ({ error, usedAt, voucher: v }: Of<'refused'>) => {
      if (usedAt) return t.usedAt(format.time(usedAt))
      if (error?.key === 'voucher_expired' && v?.expiration_date && Date.parse(v.expiration_date) <= Date.now()) return t.cart.endedAt(format.end(v.expiration_date))
      if (error?.key === 'voucher_not_active' && v?.start_date && Date.parse(v.start_date) > Date.now()) return t.cart.beginsAt(format.time(v.start_date))
      return reasonOf(t, error)
    },
  }
}
