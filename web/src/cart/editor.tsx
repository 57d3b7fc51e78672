import { ActionIcon, Button } from '@mantine/core'
import { IconMinus, IconPlus } from '@tabler/icons-react'
import { useImperativeHandle, useLayoutEffect, useRef, useState, type KeyboardEvent, type ReactNode, type Ref } from 'react'
import { useChoices } from '../api/choices'
import * as collections from '../api/collections'
import { useLookup } from '../api/lookup'
import * as targets from '../api/targets'
import { useFormat } from '../format'
import { isAmbiguousAmount } from '../formats'
import { MoneyInput } from '../money-input'
import { Picker } from '../picker'
import { useText } from '../text'
import './cart.css'
import { cartItemsOf, change, keyOf, named, ofCollection, other, totalOf, type CartItem, type Line } from './lines'

type Priced = CartItem & { price: number }
/** finish adds the pending item and returns the lines, or undefined if that item has no price. */
export type Editor = { finish: () => Line[] | undefined }
type Adder = { take: () => Priced[] | undefined }

/** A cart editor that can be nested in a form without submitting it. children are extra rows. */
export function CartEditor({ lines, onChange, currency, children, ref }: { lines: Line[]; onChange: (lines: Line[]) => void; currency: string; children?: ReactNode; ref?: Ref<Editor> }) {
  const { t } = useText()
  const f = useFormat()
  const [adding, setAdding] = useState(false)
  const [round, setRound] = useState(0)
  const [announcement, setAnnouncement] = useState('')
  const opener = useRef<HTMLButtonElement>(null)
  const adder = useRef<Adder>(null)
  const containing = useLookup(collections.containing)
  const collectionOf = ({ item }: Line) => [item.sku_id, item.product_id].map((id) => id && containing(id).data).find(Boolean)
  const put = (item: Priced, by: number) => {
    const all = change(lines, item, by)
    const now = all.find((l) => keyOf(l) === keyOf(item))
    setAnnouncement(now ? t.tried.inCart(item.name, f.count(now.quantity)) : t.tried.outOfCart(item.name))
    onChange(all)
    return all
  }
  useImperativeHandle(ref, () => ({
    finish: () => {
      const taken = adder.current ? adder.current.take() : []
      if (!taken?.[0]) return taken && lines
      setAdding(false)
      return put(taken[0], 1)
    },
  }))
  /** With an item pending, Add commits it and starts another. */
  const toggle = () => {
    const taken = adder.current ? adder.current.take() : []
    if (taken?.length === 0) setAdding(!adding)
    if (!taken?.[0]) return
    put(taken[0], 1)
    setRound(round + 1)
  }
  const step = (l: Line, by: number) => {
    if (l.quantity + by === 0) opener.current?.focus() // the line's buttons are removed
    put(l, by)
  }
  return (
    <fieldset className="cart">
      <legend>{t.cart.cart}</legend>
      <ul>
        {lines.map((l) => (
          <li key={keyOf(l)}>
            <span>{l.name}<span className="sub">{[l.of ?? collectionOf(l), f.money(l.price, currency)].filter(Boolean).join(', ')}</span></span>
            <ActionIcon variant="default" aria-label={t.cart.less(l.name)} onClick={() => step(l, -1)}><IconMinus size={16} /></ActionIcon>
            <output aria-label={l.name} aria-live="off">{l.quantity}</output>
            <ActionIcon variant="default" aria-label={t.cart.more(l.name)} onClick={() => step(l, 1)}><IconPlus size={16} /></ActionIcon>
          </li>
        ))}
        {children}
      </ul>
      <p className="hidden" aria-live="polite">{announcement}</p>
      <div className="foot">
        <Button ref={opener} variant="subtle" size="compact-sm" leftSection={<IconPlus size={16} />} aria-expanded={adding} onClick={toggle}>{t.tried.add}</Button>
        {lines.length > 0 && <b className="num"><span className="dim">{t.desk.sum}</span> {f.money(totalOf(lines), currency)}</b>}
      </div>
      {adding && <Add key={round} ref={adder} currency={currency} onAdd={(article) => {
        put(article, 1)
        setAdding(false)
        opener.current?.focus()
      }} />}
    </fieldset>
  )
}

function Add({ currency, onAdd, ref }: { currency: string; onAdd: (article: Priced) => void; ref: Ref<Adder> }) {
  const { t } = useText()
  const f = useFormat()
  const [chosen, setChosen] = useState<CartItem>()
  const [typed, setTyped] = useState('')
  const [pressed, setPressed] = useState(false)
  const priceField = useRef<HTMLInputElement>(null)
  const choices = useChoices(targets.choices)
  const text = choices.search
  const found = choices.items.flatMap((target) =>
    target.object === 'product' ? cartItemsOf([target], [], currency) : [{ ...ofCollection(target), name: t.tried.something(target.name), marks: [] }])
  const all = named([{ ...other(t.tried.somethingElse), marks: [] }, ...found], text)
  // A code may reference a product that is not in the catalog.
  const unknown = text && choices.isCurrent && !choices.hasMore && all.length === 0 ? [{ name: t.tried.byNumber(text), item: { product_id: text } }] : []
  const offered = new Map<string, CartItem>([...all, ...unknown, ...(chosen ? [chosen] : [])].map((a) => [keyOf(a), a]))
  const price = f.amount(typed, currency)
  const priced = () => {
    setPressed(true)
    if (price === undefined) priceField.current?.focus()
    return price === undefined ? undefined : [{ ...(chosen ?? other(t.tried.somethingElse)), price }]
  }
  const add = () => priced()?.forEach(onAdd)
  useImperativeHandle(ref, () => ({ take: () => (chosen || typed.trim() ? priced() : []) }))
  const pick = (key: string | null) => {
    const article = offered.get(key ?? '')
    setChosen(article)
    setTyped(article?.price === undefined || currency !== f.currency ? '' : f.typed(article.price))
    if (article) priceField.current?.focus()
  }
  useLayoutEffect(() => {
    if (document.activeElement === priceField.current) priceField.current?.select() // typing replaces the list price
  }, [chosen])
  const onEnter = (e: KeyboardEvent) => {
    if (e.key !== 'Enter') return
    e.preventDefault()
    if (e.target === priceField.current) add()
  }
  return (
    <div className="adding">
      <Picker label={t.tried.what} choices={choices} options={[...all, ...unknown].map((a) => ({ value: keyOf(a), label: a.name }))} labelOf={() => chosen?.name ?? ''} value={chosen ? keyOf(chosen) : null} onChange={pick}
        placeholder={t.tried.somethingElse} nothingFoundMessage={t.tried.nothingFound} onKeyDown={onEnter} autoFocus />
      <MoneyInput ref={priceField} label={t.tried.price} value={typed} onText={setTyped} onFocus={(e) => e.currentTarget.select()} onKeyDownCapture={onEnter}
        error={pressed && price === undefined && f.notMoney(typed, isAmbiguousAmount(typed) ? t.badAmount : t.desk.sumUnclear, t.otherMoney, currency)} />
      <Button variant="default" onClick={add}>{t.tried.addIt}</Button>
    </div>
  )
}
