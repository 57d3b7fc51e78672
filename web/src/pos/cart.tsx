import { useState, type FormEvent } from 'react'
import { amountOf, deposit, isDeposit, keyOf, ofCollection, other, unitsOf, type CartItem } from '../cart/lines'
import { useIsTyping } from '../typing'
import { costOf, linesOf } from './basket'
import type { Catalog } from './catalog'
import type { Draft } from './drafts'
import { MoneyInput } from './fields'
import { Quantity } from './quantity'
import { priceOf, type Selling } from './sale'
import { Sign } from './sign'
import type { Format } from './spent'
import { isClosed } from './step'
import { readSum, amountError } from './amount'
import { useText } from './text'

/** Collection buttons that fit beside "Other". The rest are collapsed. */
const buttonsMax = 11

/** The cart with per-line discounts. Collapsed to one row on phones. */
export function Cart({ sale, catalog, format, onPriced }: { sale: Selling; catalog: Catalog; format: Format; onPriced: () => void }) {
  const { t } = useText()
  const [open, setOpen] = useState(false)
  const [all, setAll] = useState(false)
  const [weighedKey, setWeighedKey] = useState<string>()
  const { basket, step, pricing } = sale
  const lines = linesOf(basket, basket.parts.length > 0 ? t.cart.other : t.sumAlone)
  const cost = costOf(basket)
  const offs = step.at === 'answer' && step.fresh && step.answer.is === 'worth' ? step.answer.worth.lines : step.at === 'done' ? step.last.lines : step.at === 'ready' && !step.lookup ? step.automatic?.lines : undefined
  const fixed = isClosed(step) || step.at === 'acting' || basket.lines.length === 0
  const weighed = fixed ? undefined : lines.find((l) => keyOf(l) === weighedKey)
  const { loaded: collections, total } = catalog.collections
  const showMore = () => (all ? catalog.loadMoreCollections() : setAll(true))
  const shown = all || collections.length <= buttonsMax ? collections : collections.slice(0, buttonsMax - 1)
  return (
    <section className={open ? 'cart open' : 'cart'} aria-label={t.cart.cart}>
      <button type="button" className="fold" aria-expanded={open} onClick={() => setOpen(!open)}>
        <span>{basket.lines.length > 0 ? t.cart.articles(unitsOf(lines)) : cost === undefined ? t.noArticles : t.sumAlone}</span>
        {cost !== undefined && <b>{format.money(cost)}</b>}
        <Sign name="down" size={18} />
      </button>
      <ul className="lines">
        {lines.map((l, i) => l.quantity > 0 && (
          <li key={keyOf(l)}>
            {fixed ? <span>{format.count(l.quantity)}</span> : <span className="steps"><button type="button" aria-label={t.cart.less(l.name)} onClick={() => sale.add(l, -1)}><Sign name="minus" size={18} /></button><button type="button" className="quantity" aria-label={t.changeQuantity(l.name, format.count(l.quantity))} onClick={() => setWeighedKey(keyOf(l))}>{format.count(l.quantity)}</button><button type="button" aria-label={t.cart.more(l.name)} onClick={() => sale.add(l)}><Sign name="plus" size={18} /></button></span>}
            <span><b>{l.name}</b>{l.of && <span className="small">{l.of}</span>}</span>
            <span className="cost">{format.money(amountOf(l))}{Boolean(offs?.[i]) && <span className="off">−{format.money(offs?.[i])}</span>}</span>
          </li>
        ))}
      </ul>
      {cost === undefined ? <p className="hint">{t.cartEmpty}</p> : <p className="total" role={basket.lines.length > 0 ? 'status' : undefined /* a typed total changes with each key */}>{t.cart.cart} <b>{format.money(cost)}</b>{basket.lines.length > 0 && <span className="unseen">, {t.cart.articles(unitsOf(lines))}. {sale.added && t.added(sale.added)}</span>}</p>}
      {weighed && !pricing && <Quantity key={weighedKey} line={weighed} done={(quantity) => {
        setWeighedKey(undefined)
        if (quantity !== undefined) sale.add(weighed, quantity - weighed.quantity)
        onPriced()
      }} />}
      {pricing ? <Price key={keyOf(pricing)} article={pricing} draft={sale.drafts.of(priceOf(pricing))} format={format} done={(priced) => {
        sale.drafts.set(priceOf(pricing), '')
        if (priced) sale.add(priced)
        else sale.stopPricing()
        if (basket.codes.length > 0) setOpen(false) // reveals the result on phones
        onPriced()
      }} /> : !weighed && (
        <div className="quick" role="group" aria-labelledby="quick">
          <h2 id="quick">{t.noBarcode}</h2>
          {[...shown.map(ofCollection), other(t.cart.other), ...(basket.lines.length > 0 ? [deposit(t.deposit)] : [])].map((a) => <button key={keyOf(a)} type="button" disabled={step.at === 'acting'} onClick={() => sale.add(a)}><Sign name="plus" size={18} />{a.name}</button>)}
          {shown.length < total && <button type="button" onClick={showMore}>{t.cart.others(total - shown.length)}</button>}
        </div>
      )}
    </section>
  )
}

/** Prompts for an unpriced item's price. */
function Price({ article, draft, format, done }: { article: CartItem; draft: Draft; format: Format; done: (priced?: CartItem) => void }) {
  const { t } = useText()
  const { text } = draft
  const sum = readSum(text, format.amount)
  const [midway, ends] = useIsTyping(text)
  const bad = !midway && sum.is === 'unclear'
  const submit = (e: FormEvent) => {
    e.preventDefault()
    if (sum.is === 'clear') done({ ...article, price: isDeposit(article) ? -sum.amount : sum.amount })
  }
  return (
    <form className="price" onSubmit={submit} onKeyDown={(e) => e.key === 'Escape' && done()}>
      <label>{t.howMuch(article.name)}<MoneyInput currency={format.currency} {...draft.input} autoFocus required {...ends} aria-invalid={bad} /></label>
      {bad && <p className="wrong" role="alert">{amountError(t, format, text)}</p>}
      <div className="pair"><button type="submit" className="big plain">{t.addLine}</button><button type="button" className="big plain" onClick={() => done()}>{t.cancel}</button></div>
    </form>
  )
}
