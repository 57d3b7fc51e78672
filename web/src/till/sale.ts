import { useCallback, useEffect, useRef, useState } from 'react'
import { RequestError } from '../api/client'
import { change, exactly, keyOf, named, type CartItem } from '../cart/lines'
import { useTyping } from '../typing'
import { retryDelay, attempt, forget, refunding, persist, newKey, redeemedAmount, undoing, type Operation, type Place } from './operations'
import { costOf, empty, isBegun, isLeftOver, isSum, linesOf, orderFor, reopened, without, withoutUnread, withSum, withUnread, type Basket, type Part, type Unread } from './basket'
import type { Catalog } from './catalog'
import { readCustomer, type Customer } from './customer'
import { useScanWarnings } from './scan-warnings'
import { useDrafts } from './drafts'
import { saveBasket, loadBasket } from './storage'
import { afterReturn, type LastSale, type Return } from './last-sale'
import { useAbandoned } from './abandoned'
import { lookUp, lookUpAutomatic, resolveCode, type Reward, type Valuation } from './lookup'
import type { Settle } from './scanner'
import { play } from './sound'
import { begin, isClosed, isOver, isUnknown, soundOf } from './step'
import { canValidate, type Sum } from './amount'
import { useText } from './text'

export const undoFor = 60_000

const storedLast = 'scrip-till-last'

/** A state that those who wait for the server read as it is now. */
function useCurrent<T>(first: () => T) {
  const [value, setValue] = useState(first)
  const now = useRef(value)
  const set = useCallback((next: T) => {
    now.current = next
    setValue(next)
  }, [])
  return [value, now, set] as const
}

/** One sale after the other: a scan shows, a press redeems. */
export function useSale(place: Place, catalog: Catalog, onSignedOut: () => void) {
  const { t } = useText()
  const [step, stepNow, setStep] = useCurrent(begin)
  const [basket, basketNow, setBasket] = useCurrent(() => loadBasket(place.project))
  const [kept] = useState(basket) // as the page has found it
  const [last, lastNow, setLast] = useCurrent<LastSale | undefined>(() => JSON.parse(localStorage.getItem(storedLast) ?? 'null') ?? undefined)
  const { left, free, lookAgain, forgetFree } = useAbandoned()
  const [aside, setAside] = useState<string[]>([]) // codes that were left over when this sale began
  const [unsold, setUnsold] = useState<string>() // a blank card whose place the next scan has taken
  const selling = useRef<string>(undefined) // the blank card that is activated, or may be
  const [added, setAdded] = useState<string>() // the article that came last
  const [unadded, setUnadded] = useState<CartItem>() // it came when the sale was a sum
  const [pricing, setPricing] = useState<CartItem>()
  const [choices, setChoices] = useState<CartItem[]>([])
  const drafts = useDrafts()
  const doubts = useScanWarnings()
  const keys = useTyping() // of the sum
  const turn = useRef(0) // an answer to an earlier question is not shown
  const undoneBeside = useRef(false)
  const scans = useRef({ waiting: 0, done: Promise.resolve() }) // each is read after the one before: none is lost

  const fail = (e: unknown, code: string, unread = false) => {
    if (e instanceof RequestError && e.status === 401) return onSignedOut()
    turn.current++
    setStep({ at: 'answer', answer: { is: 'failed', code, trouble: e instanceof RequestError ? e : { status: 0 }, unread }, fresh: true })
    play('refused')
  }

  const showAutomatic = async (b: Basket) => {
    const [mine, now, order] = [turn.current, stepNow.current, orderFor(b, t.cart.other)]
    if (!order) return setStep({ at: 'ready' })
    setStep({ at: 'ready', automatic: now.at === 'ready' ? now.automatic : undefined, lookup: 'pending' })
    try {
      const automatic = await lookUpAutomatic(order, b.customer)
      if (mine === turn.current) setStep({ at: 'ready', automatic })
    } catch (e) {
      if (e instanceof RequestError && e.status === 401) onSignedOut()
      else if (mine === turn.current) setStep({ at: 'ready', lookup: 'failed' })
    }
  }

  /** Takes the basket as it is now, and asks what its codes do for it. A sum that is being typed is asked about once it is whole. */
  const show = async (b: Basket, quietly = false, typed = false) => {
    const mine = ++turn.current
    const [now, code] = [stepNow.current, b.codes.at(-1)?.code]
    setBasket(b)
    if (!isSum(b)) setUnadded(undefined)
    if (code === undefined) return void showAutomatic(b)
    setStep(now.at === 'answer' && (quietly || !canValidate(b.sum)) ? { ...now, fresh: false } : { at: 'looking', code })
    if (typed) await keys.over()
    if (mine !== turn.current || (typed && !canValidate(b.sum))) return
    try {
      const answer = await lookUp(b.codes, orderFor(b, t.cart.other), b.customer)
      if (mine !== turn.current) return
      setStep({ at: 'answer', answer, fresh: canValidate(b.sum) || !['worth', 'needs', 'lacks'].includes(answer.is) })
      if (!quietly) play(soundOf(answer))
    } catch (e) {
      if (mine === turn.current) fail(e, code)
    }
  }

  const run = useCallback(async (act: Operation) => {
    const mine = ++turn.current
    const before = stepNow.current
    if (!act.reward) { // points end no sale
      setPricing(undefined)
      drafts.forget()
      setUnadded(undefined)
    }
    doubts.forget()
    setStep({ at: 'acting', act, sent: before.at === 'acting' && before.sent, asking: true, late: before.at === 'acting' && before.late })
    const outcome = await attempt(act)
    if (mine !== turn.current) { // she went on without the code
      if (outcome.is === 'done' && outcome.redemption) persist(refunding(outcome.redemption, act))
      return lookAgain()
    }
    if (outcome.is === 'unknown') {
      if (outcome.signedOut) return onSignedOut()
      if (stepNow.current.at === 'acting' && !stepNow.current.late) play('wait')
      setStep({ at: 'acting', act, sent: outcome.sent, asking: false, late: true })
    } else if (outcome.is === 'unsettled') {
      play('refused')
      setStep({ at: 'unsettled', act })
    } else if (outcome.is === 'refused') {
      play('refused')
      const ofPromotion = act.body?.redeemables.some((r) => r.object === 'promotion_tier' && r.id === outcome.error?.resource_id)
      const code = ofPromotion ? '' : act.also?.find((one) => one.toUpperCase() === outcome.error?.resource_id?.toUpperCase()) ?? act.code
      setStep({ at: 'answer', fresh: true, answer: { is: 'refused', code, error: outcome.error } })
    } else if (act.kind === 'undo') {
      play('valid')
      remember(undefined)
      setStep({ at: 'undone', act, beside: undoneBeside.current })
    } else {
      play('done')
      const r = outcome.redemption
      const lines = r?.order?.items?.map((it) => it.discount_amount ?? 0)
      const [off, toPay] = [redeemedAmount(r, act), r?.order?.total_amount]
      const goods = { lines: basketNow.current.lines, sum: basketNow.current.sum, parts: basketNow.current.parts }
      const done = { place: act.place, redemption: r?.id ?? '', code: act.code, also: act.also, off, toPay, cost: toPay === undefined ? undefined : toPay + off, discount: act.discount, cards: r?.cards, at: Date.now(), reward: act.reward, gives: r?.reward?.voucher?.code, already: r?.replayed, lines, goods }
      remember(done)
      forgetFree()
      setAside([])
      setStep({ at: 'done', last: done })
    }
  }, [onSignedOut, setStep, stepNow, lookAgain, forgetFree])

  const remember = (next: LastSale | undefined) => {
    setLast(next)
    localStorage.setItem(storedLast, JSON.stringify(next ?? null))
  }

  // Who waits for an answer need not ask for it.
  const waiting = step.at === 'acting' && !step.asking ? step.act : undefined
  useEffect(() => {
    if (!waiting) return
    const again = () => void run(waiting)
    const soon = setTimeout(again, retryDelay)
    addEventListener('online', again)
    return () => {
      clearTimeout(soon)
      removeEventListener('online', again)
    }
  }, [waiting, run])

  /**
   * The basket to go on with. After a redemption that is the next customer's; points that were spent end no sale, nor does Undo.
   * A blank card is no part of it: once it is sold, it would pay. Nor is a text that is no code.
   */
  const open = (): Basket => {
    const now = stepNow.current
    if (now.at === 'done' && now.last.reward) return without(basketNow.current, now.last.code)
    if (now.at === 'answer' && (now.answer.is === 'blank' || isUnknown(now.answer))) return without(basketNow.current, now.answer.code)
    return isClosed(now) ? empty : basketNow.current
  }

  /** The basket that a scan goes into. */
  const current = (): Basket => {
    const b = open()
    if (!isLeftOver(b, Date.now())) return b
    setAside([...b.codes.map((c) => c.code), ...(b.unread ?? []).map((one) => one.text)])
    drafts.forget(pricing && priceOf(pricing))
    return empty
  }

  useEffect(() => saveBasket(place.project, open()), [basket, step])
  useEffect(() => {
    if (stepNow.current.at === 'ready') void show(basketNow.current, true)
  }, [])

  /** Reports a sum that stays when an article comes: one without a code is over. */
  const keepsSum = () => isSum(open()) && isBegun(open())

  /** An article never comes on top of a sum, until somebody says so. */
  const add = (article: CartItem, by = 1) => {
    const { price } = article
    if (stepNow.current.at === 'acting') return
    setChoices([])
    const ifTyped = (was: CartItem | undefined) => (was && drafts.get(priceOf(was)) ? was : undefined)
    if (keepsSum()) {
      setPricing(ifTyped)
      setUnadded(article)
      return void show(open(), true)
    }
    setPricing(price === undefined ? article : ifTyped)
    if (price === undefined) return
    setAdded(by > 0 ? article.name : undefined)
    const b = current()
    void show({ ...b, lines: change(b.lines, { ...article, price }, by), sum: undefined, parts: [], scannedAt: Date.now() }, true)
  }

  /** Makes lines of the sum, and adds the article to them. */
  const addOnTop = (article: CartItem) => {
    const b = open()
    void show({ ...b, lines: linesOf(b, t.sumAlone), sum: undefined, parts: [] }, true)
    add(article)
  }

  /** A code joins the sale, before the sum or after it. It takes the place of one that was refused, or of a look at points, and of no other. */
  const hold = (code: string, scanned: boolean) => {
    const now = stepNow.current
    let b = current()
    const had = b.codes.find((c) => c.code === code)
    if (now.at === 'answer' && ['refused', 'points'].includes(now.answer.is) && !had) b = without(b, now.answer.code)
    if (b.sum?.is === 'empty' && !had) b = { ...b, sum: undefined }
    const codes = had ? b.codes.map((c) => (c === had && scanned ? { code, given: { scanned } } : c)) : [...b.codes, { code, given: scanned ? { scanned } : {} }]
    return show({ ...b, codes, scannedAt: Date.now() })
  }

  const name = (customer: Customer | undefined) => {
    drafts.set('who', '')
    return show({ ...current(), customer, scannedAt: Date.now() })
  }

  const read = async (text: string, scanned: boolean) => {
    const customer = readCustomer(text)
    if (customer) return (await resolveCode(text)) ? hold(text, scanned) : name(customer) // a code may look like an address
    const found = await catalog.find(text)
    const article = exactly(found, text)
    if (article) {
      play(keepsSum() ? 'wait' : 'valid')
      return add(article)
    }
    if (scanned && !text.includes(' ')) return hold(text, scanned)
    const [code, alike] = [await resolveCode(text), named(found, text)]
    // Only the very text counts as scanned, and so needs no PIN.
    if (code !== undefined || alike.length === 0) return hold(code ?? text, scanned && (code ?? text) === text)
    if (alike[0] && alike.length === 1 && !scanned) return add(alike[0])
    setChoices(alike)
    await show(open(), true)
  }

  /** Reports the very text of a code or an article. Neither question counts as a guess. */
  const knows = async (text: string) => {
    const [code, found] = await Promise.all([resolveCode(text), catalog.find(text)])
    return code?.toUpperCase() === text.toUpperCase() || exactly(found, text) !== undefined
  }

  const scan = (said: string, scanned = false, settle?: Settle, waited?: Unread) => {
    const text = said.trim()
    const now = stepNow.current
    if (now.at === 'acting' || text === '') return
    setChoices([])
    if (now.at === 'answer' && now.answer.is === 'blank' && selling.current !== now.answer.code) setUnsold(now.answer.code)
    if (isOver(now)) setUnsold(undefined)
    if (now.at === 'answer') setStep({ ...now, fresh: false })
    scans.current.waiting++
    scans.current.done = scans.current.done.then(async () => {
      if (waited && !basketNow.current.unread?.includes(waited)) return // it was read or taken out meanwhile
      doubts.note({})
      const one = await settle?.(knows, doubts.note)
      if (one?.doubt.cut) {
        play('refused')
        return show(open(), true)
      }
      await read(one?.text.trim() ?? text, one?.scanned ?? scanned)
      setBasket(withoutUnread(basketNow.current, text)) // also if she has scanned it again herself
    }).catch((e: unknown) => {
      if (!waited) setBasket(withUnread(current(), text, scanned, Date.now()))
      fail(e, text, true)
    }).finally(() => scans.current.waiting--)
  }

  const readAgain = (all: Unread[]) => all.forEach((one) => scan(one.text, one.scanned, undefined, one))

  /** Asks about the code that is shown once more, now perhaps with its PIN. */
  const again = (pin?: string, quietly = false) => {
    const [now, b] = [stepNow.current, basketNow.current]
    if (now.at === 'ready') return void show(b, true)
    if (now.at !== 'answer') return
    const { answer } = now
    const unread = (b.unread ?? []).filter((one) => one.cost === costOf(b)) // of the others she may have typed the price
    if (answer.is === 'failed' && unread.length > 0) return readAgain(unread)
    void show({ ...b, codes: b.codes.map((c) => (pin && c.code === answer.code ? { ...c, given: { ...c.given, pin } } : c)) }, quietly)
  }

  // What failed for want of a network is asked again when that is back.
  const failed = step.at === 'ready' ? step.lookup === 'failed' : step.at === 'answer' && step.fresh && step.answer.is === 'failed'
  useEffect(() => {
    if (!failed) return
    const back = () => again(undefined, true)
    addEventListener('online', back)
    return () => removeEventListener('online', back)
  }, [failed])

  /** Begins with the next customer. */
  const next = () => {
    setPricing(undefined)
    drafts.forget()
    doubts.forget()
    setChoices([])
    setAside([])
    setUnsold(undefined)
    void show(empty)
  }
  /** What the cashier has to do before the cart is whole. */
  const cartLacks = pricing ? t.priceFirst(pricing.name) : basket.unread?.length ? t.unreadFirst : undefined
  /** Whether it was sold for the project that this till sells for now. */
  const isHere = (one: LastSale) => one.place?.project === place.project
  const redeemSale = ({ uses, body, off }: Valuation, code = '', discount?: Operation['discount']) => {
    if (cartLacks) return
    const also = uses.map((u) => u.code).filter((one) => one !== code)
    void run({ kind: 'redeem', place, key: newKey(), code, ...(body.redeemables.length > 1 && { also }), off: off ?? 0, ...(off === undefined && { discount }), body, at: Date.now() })
  }
  return {
    doubt: doubts.doubt, sumNow: () => basketNow.current.sum?.text ?? '',
    step, basket, added, unadded, last, left, free, pricing, drafts, choices, next, scan, add, addOnTop, setChoices, isHere, readAgain, cartLacks,
    dropUnread: (text: string) => {
      const b = withoutUnread(basket, text)
      void show(isBegun(b) ? b : empty, true)
    },
    /** The sale is from before the page was opened, and nobody has touched it since. */
    reopened: basket === kept && kept.codes.length > 0 && step.at === 'answer',
    aside: aside.filter((code) => !basket.codes.some((c) => c.code === code)),
    unsold: basket.codes.some((c) => c.code === unsold) ? undefined : unsold,
    /** Notes that a blank card is being activated, or with undefined that this was refused. */
    sells: (code: string | undefined) => {
      selling.current = code
      setUnsold((was) => (was === code ? undefined : was))
    },
    stopPricing: () => setPricing(undefined),
    /** Goes on without a code. If another is to come in place of the only one, the sum waits for that. */
    drop: (code: string, anotherComes = false) => {
      const b = anotherComes ? reopened(basket) : without(basket, code)
      if (b.codes.length === 0) drafts.forget(pricing && priceOf(pricing))
      if (!isBegun(b)) doubts.forget()
      void show(isBegun(b) ? b : empty, true)
    },
    again, name: (customer: Customer | undefined) => void name(customer),
    changeSum: (sum: Sum) => void show(withSum(basket, sum), true),
    typeSum: (sum: Sum) => void show(withSum(basketNow.current, sum), true, true),
    endSum: keys.end,
    typesSum: keys.typing,
    setParts: (parts: Part[]) => {
      setUnadded(undefined)
      void show({ ...basket, parts, earlier: undefined })
    },
    redeem: () => {
      if (scans.current.waiting > 0) return
      if (step.at === 'ready' && step.automatic && !step.lookup) return redeemSale(step.automatic)
      if (step.at !== 'answer' || !step.fresh) return
      const { answer } = step
      if (answer.is === 'points' && answer.chosen) {
        const { code, voucher, chosen } = answer
        return void run({ kind: 'redeem', place, key: newKey(), code, off: 0, reward: { ...chosen, card: voucher.id }, ...(voucher.has_pin && { given: basket.codes.find((c) => c.code === code)?.given }), at: Date.now() })
      }
      if (answer.is === 'worth') redeemSale(answer.worth, answer.code, answer.voucher.discount ?? undefined)
    },
    /** Shows what a reward costs. A press on the main button spends the points. */
    choose: (chosen: Reward) => {
      if (step.at === 'answer' && step.answer.is === 'points') setStep({ ...step, answer: { ...step.answer, chosen } })
    },
    askNow: () => {
      if (step.at === 'acting') void run(step.act)
    },
    leave: () => {
      if (step.at !== 'acting') return
      if (step.sent || step.asking) persist({ ...step.act, left: true })
      else forget(step.act)
      lookAgain()
      const b = step.act.reward ? without(basket, step.act.code) : reopened(basket) // she has not paid yet
      if (isBegun(b)) void show(b, true)
      else next()
    },
    /** An article is back. The answer may come when the next sale has begun. */
    returned: (of: LastSale, back: Return) => {
      if (lastNow.current?.redemption !== of.redemption) return
      const now = afterReturn(lastNow.current, back)
      remember(now)
      if (stepNow.current.at !== 'done') return
      setBasket({ ...basketNow.current, ...now.goods })
      setStep({ at: 'done', last: now })
    },
    /** The goods of the sale are on the counter again, unless another sale is begun there. */
    undo: (what: LastSale) => {
      const counter = step.at === 'answer' ? without(basket, step.answer.code) : open()
      undoneBeside.current = isBegun(counter)
      const goods = isHere(what) && !what.reward ? what.goods : undefined
      setBasket(undoneBeside.current ? counter : reopened({ ...empty, ...goods, customer: step.at === 'done' ? basket.customer : undefined }))
      void run(undoing(what.redemption, what))
    },
    goOn: () => void show(open(), true),
  }
}

export type Selling = ReturnType<typeof useSale>

/** The name of the draft for an article's price. */
export const priceOf = (article: CartItem) => `price ${keyOf(article)}`
