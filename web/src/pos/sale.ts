import { useCallback, useEffect, useRef, useState } from 'react'
import { RequestError, type ApiError, type Voucher } from '../api/client'
import { change, keyOf, type CartItem } from '../cart/lines'
import { saleNumberOf } from '../sale-number'
import { useTyping } from '../typing'
import { retryDelay, attempt, forget, refunding, persist, newKey, redeemedAmount, undoing, type Operation, type Place } from './operations'
import { costOf, empty, isBegun, isLeftOver, isSum, linesOf, orderFor, reopened, without, withoutUnread, withSum, withUnread, type Basket, type Part, type Unread } from './basket'
import { noMatches, type Catalog } from './catalog'
import { readCustomer, type Customer } from './customer'
import { useScanWarnings } from './scan-warnings'
import { useDrafts } from './drafts'
import { saveBasket, loadBasket } from './storage'
import type { LastSale } from './last-sale'
import { useAbandoned } from './abandoned'
import { findSale, lookUp, lookUpAutomatic, resolveCode, type Reward, type Valuation } from './lookup'
import { toRedeem, withoutCodes } from './pricing'
import type { Settle } from './scanner'
import { play } from './sound'
import { begin, isAside, isClosed, isOver, soundOf } from './step'
import { canValidate, type Sum } from './amount'
import { useText } from './text'
import { isCardWrite, type Moved, type Write } from './writes'

export const undoFor = 60_000

const storedLast = 'scrip-till-last'

/** State with a ref, so that async callbacks read the current value. */
function useCurrent<T>(first: () => T) {
  const [value, setValue] = useState(first)
  const now = useRef(value)
  const set = useCallback((next: T) => {
    now.current = next
    setValue(next)
  }, [])
  return [value, now, set] as const
}

/** The sale state machine: a scan previews, and a press redeems. */
export function useSale(place: Place, catalog: Catalog, onSignedOut: () => void) {
  const { t } = useText()
  const [step, stepNow, setStep] = useCurrent(begin)
  const [basket, basketNow, setBasket] = useCurrent(() => loadBasket(place.project))
  const [kept] = useState(basket) // as restored on load
  const [last, lastNow, setLast] = useCurrent<LastSale | undefined>(() => JSON.parse(localStorage.getItem(storedLast) ?? 'null') ?? undefined)
  const { left, free, lookAgain, forgetFree } = useAbandoned()
  const [aside, setAside] = useState<string[]>([]) // codes that were left over when this sale began
  const [unsold, setUnsold] = useState<string>() // a blank card displaced by the next scan
  const [added, setAdded] = useState<string>() // the latest item
  const [unadded, setUnadded] = useState<CartItem>() // an item scanned after a typed total
  const [pricing, setPricing] = useState<CartItem>()
  const [choices, setChoices] = useState(noMatches)
  const drafts = useDrafts()
  const warnings = useScanWarnings()
  const keys = useTyping() // debounces the total
  const turn = useRef(0) // discards stale responses
  const undoneBeside = useRef(false)
  const scans = useRef({ waiting: 0, done: Promise.resolve() }) // scans are queued, so none is lost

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

  /** Sets the basket and validates its codes, waiting for a typed total to be complete. */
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
      if (answer.is === 'points' && answer.voucher.holder_id) setBasket({ ...basketNow.current, customer: { id: answer.voucher.holder_id } })
      setStep({ at: 'answer', answer, fresh: canValidate(b.sum) || !['worth', 'needs', 'lacks'].includes(answer.is) })
      if (!quietly) play(soundOf(answer))
    } catch (e) {
      if (mine === turn.current) fail(e, code)
    }
  }

  const run = useCallback(async (act: Operation) => {
    const mine = ++turn.current
    const before = stepNow.current
    if (!act.reward && !act.write) { // neither ends the sale
      setPricing(undefined)
      drafts.forget()
      setUnadded(undefined)
    }
    warnings.forget()
    setStep({ at: 'acting', act, sent: before.at === 'acting' && before.sent, asking: true, late: before.at === 'acting' && before.late })
    const outcome = await attempt(act)
    if (mine !== turn.current) { // the sale continued without the code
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
    } else if (act.write) {
      showWrite(act.write, outcome.is === 'done' ? outcome.moved : undefined, outcome.is === 'refused' ? outcome.error : undefined)
    } else if (outcome.is === 'refused') {
      play('refused')
      const ofPromotion = act.body?.redeemables.some((r) => r.object === 'promotion_tier' && r.id === outcome.error?.resource_id)
      const isRepriced = outcome.error?.key === 'outdated_copy'
      const code = ofPromotion || isRepriced ? '' : act.also?.find((one) => one.toUpperCase() === outcome.error?.resource_id?.toUpperCase()) ?? act.code
      setStep({ at: 'answer', fresh: true, plain: act.plain, answer: { is: 'refused', code, error: outcome.error } })
    } else if (act.kind === 'undo') {
      play('valid')
      remember(undefined)
      setStep({ at: 'undone', act, moved: outcome.moved, beside: undoneBeside.current })
    } else {
      play('done')
      const r = outcome.redemption
      const lines = r?.order?.items?.map((it) => it.discount_amount ?? 0)
      const [off, toPay] = [redeemedAmount(r, act), r?.order?.total_amount]
      const goods = { lines: basketNow.current.lines, sum: basketNow.current.sum, parts: basketNow.current.parts }
      const done = { place: act.place, redemption: r?.id ?? '', orderId: r?.order?.id, code: act.code, plain: act.plain, also: act.also, off, toPay, discount: act.discount, cards: r?.cards, at: Date.now(), reward: act.reward, gives: r?.reward?.voucher?.code, already: r?.replayed, lines, goods }
      remember(done)
      forgetFree()
      setAside([])
      setStep({ at: 'done', last: done })
    }
  }, [onSignedOut, setStep, stepNow, lookAgain, forgetFree])

  /** Shows the outcome of a write. It has moved nothing if it was rejected. */
  const showWrite = (write: Write, moved: Moved | undefined, error: ApiError | undefined) => {
    play(moved ? 'done' : 'refused')
    if (!moved) return setStep({ at: 'not written', write, error })

    // The last sale's cart and total no longer describe it.
    const isOfLast = !isCardWrite(write) && lastNow.current?.orderId === write.orderId
    if (isOfLast && lastNow.current) remember(write.is === 'return' ? { ...lastNow.current, goods: undefined, toPay: undefined } : undefined)

    if (write.is === 'exchange') setBasket(empty)
    setStep({ at: 'written', write, moved })
  }

  const remember = (next: LastSale | undefined) => {
    setLast(next)
    localStorage.setItem(storedLast, JSON.stringify(next ?? null))
  }

  // Retry automatically while the outcome is unknown.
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
   * Returns the basket to continue with: a new one after a redemption, but not after a reward or
   * undo. A code that was only looked up is dropped.
   */
  const open = (): Basket => {
    const now = stepNow.current
    if (now.at === 'done' && now.last.reward) return without(basketNow.current, now.last.code)
    if (now.at === 'answer' && isAside(now.answer)) return without(basketNow.current, now.answer.code)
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

  /** Reports whether the typed total survives an item scan. Without a code it is discarded. */
  const keepsSum = () => isSum(open()) && isBegun(open())

  /** An item is added to a typed total only after confirmation. */
  const add = (article: CartItem, by = 1) => {
    const { price } = article
    if (stepNow.current.at === 'acting') return
    setChoices(noMatches)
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

  /** Converts the total to lines and adds the item. */
  const addOnTop = (article: CartItem) => {
    const b = open()
    void show({ ...b, lines: linesOf(b, t.sumAlone), sum: undefined, parts: [] }, true)
    add(article)
  }

  /** Adds a code to the sale. It replaces only a declined code. */
  const hold = (code: string, scanned: boolean) => {
    const now = stepNow.current
    let b = current()
    const had = b.codes.find((c) => c.code === code)
    if (now.at === 'answer' && now.answer.is === 'refused' && !had) b = without(b, now.answer.code)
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
    const article = await catalog.identify(text)
    if (article) {
      play(keepsSum() ? 'wait' : 'valid')
      return add(article)
    }
    if (scanned && !text.includes(' ')) return hold(text, scanned)
    const [code, alike] = await Promise.all([resolveCode(text), catalog.search(text)])
    const [best, ...others] = alike.items
    // Only an exact match counts as scanned and skips the PIN.
    if (code !== undefined || !best) return hold(code ?? text, scanned && (code ?? text) === text)
    if (others.length === 0 && !alike.hasMore && !scanned) return add(best)
    setChoices(alike)
    await show(open(), true)
  }

  /** Reports an exact code or item match. Neither lookup counts toward brute-force limits. */
  const knows = async (text: string) => {
    const [code, found] = await Promise.all([resolveCode(text), catalog.identify(text)])
    return code?.toUpperCase() === text.toUpperCase() || found !== undefined
  }

  const scan = (said: string, scanned = false, settle?: Settle, waited?: Unread) => {
    const text = said.trim()
    const now = stepNow.current
    if (now.at === 'acting' || text === '') return
    setChoices(noMatches)
    if (now.at === 'answer' && now.answer.is === 'load' && now.answer.how === 'activation') setUnsold(now.answer.code)
    if (isOver(now)) setUnsold(undefined)
    if (now.at === 'answer') setStep({ ...now, fresh: false })
    scans.current.waiting++
    scans.current.done = scans.current.done.then(async () => {
      if (waited && !basketNow.current.unread?.includes(waited)) return // resolved or removed meanwhile
      warnings.note({})
      const one = await settle?.(knows, warnings.note)
      if (one?.warning.cut) {
        play('refused')
        return show(open(), true)
      }
      await read(one?.text.trim() ?? text, one?.scanned ?? scanned)
      setBasket(withoutUnread(basketNow.current, text)) // also after a manual rescan
    }).catch((e: unknown) => {
      if (!waited) setBasket(withUnread(current(), text, scanned, Date.now()))
      fail(e, text, true)
    }).finally(() => scans.current.waiting--)
  }

  const readAgain = (all: Unread[]) => all.forEach((one) => scan(one.text, one.scanned, undefined, one))

  /** Revalidates the displayed code, optionally with a PIN. */
  const again = (pin?: string, quietly = false) => {
    const [now, b] = [stepNow.current, basketNow.current]
    if (now.at === 'ready') return void show(b, true)
    if (now.at !== 'answer') return
    const { answer } = now
    const unread = (b.unread ?? []).filter((one) => one.cost === costOf(b)) // the others may have been priced manually
    if (answer.is === 'failed' && unread.length > 0) return readAgain(unread)
    void show({ ...b, codes: b.codes.map((c) => (pin && c.code === answer.code ? { ...c, given: { ...c.given, pin } } : c)) }, quietly)
  }

  // Retry network failures after reconnecting.
  const failed = step.at === 'ready' ? step.lookup === 'failed' : step.at === 'answer' && step.fresh && step.answer.is === 'failed'
  useEffect(() => {
    if (!failed) return
    const back = () => again(undefined, true)
    addEventListener('online', back)
    return () => removeEventListener('online', back)
  }, [failed])

  /** Shows a sale by its number, beside the cart. */
  const showSale = async (code: string) => {
    const mine = ++turn.current
    setBasket(open())
    setStep({ at: 'looking', code })

    try {
      const answer = await findSale(code)
      if (mine === turn.current) setStep(answer ? { at: 'answer', answer, fresh: true } : { at: 'ready' })
    } catch (e) {
      if (mine === turn.current) fail(e, code)
    }
  }

  /** Starts the next sale. */
  const next = () => {
    setPricing(undefined)
    drafts.forget()
    warnings.forget()
    setChoices(noMatches)
    setAside([])
    setUnsold(undefined)
    void show(empty)
  }
  /** The action needed to complete the cart. */
  const cartLacks = pricing ? t.priceFirst(pricing.name) : basket.unread?.length ? t.unreadFirst : undefined
  /** Reports whether a sale belongs to the current project. */
  const isHere = (one: LastSale) => one.place?.project === place.project
  const redeemSale = ({ uses, body, off, toPay }: Valuation, code = '', discount?: Operation['discount']) => {
    if (cartLacks) return
    const also = uses.map((u) => u.code).filter((one) => one !== code)
    const hasParent = body.redeemables.length > 1 || body.options?.automatic_promotions
    const key = newKey()
    void run({ kind: 'redeem', place, key, code, ...(hasParent && { also }), off: off ?? 0, ...(off === undefined && { discount }), body: toRedeem(body, key, toPay), at: Date.now() })
  }

  /** Records a cart for which no promotion was found. The server rejects it if one has started since. */
  const recordPlain = () => {
    const order = orderFor(basket, t.cart.other)
    const isPriced = step.at === 'ready' && !step.lookup && !step.automatic
    if (!order || !isPriced || cartLacks || scans.current.waiting > 0) return

    const key = newKey()
    const body = toRedeem(withoutCodes(order, basket.customer), key, costOf(basket))

    void run({ kind: 'redeem', place, key, code: '', plain: true, also: [], off: 0, body, at: Date.now() })
  }

  return {
    warning: warnings.warning, sumNow: () => basketNow.current.sum?.text ?? '',
    step, basket, added, unadded, last, left, free, pricing, drafts, choices, next, scan, add, addOnTop, setChoices, isHere, readAgain, cartLacks, recordPlain,
    dropUnread: (text: string) => {
      const b = withoutUnread(basket, text)
      void show(isBegun(b) ? b : empty, true)
    },
    /** The sale was restored on load and is unchanged. */
    reopened: basket === kept && kept.codes.length > 0 && step.at === 'answer',
    aside: aside.filter((code) => !basket.codes.some((c) => c.code === code)),
    unsold: basket.codes.some((c) => c.code === unsold) ? undefined : unsold,
    /** Sends the write that the displayed card or sale leads to. */
    write: (write: Write) => {
      if (scans.current.waiting > 0 || stepNow.current.at !== 'answer') return

      const { code } = stepNow.current.answer
      setUnsold((was) => (was === code ? undefined : was))
      drafts.set(amountOf(code), '')
      setBasket(open())
      void run({ kind: 'write', place, key: newKey(), code: isCardWrite(write) ? write.card : '', off: 0, write, at: Date.now() })
    },
    /** Asks for the amount to add to the displayed gift card. */
    topUp: (code: string, voucher: Voucher) => {
      turn.current++
      setStep({ at: 'answer', fresh: true, answer: { is: 'load', how: 'top-up', code, voucher } })
    },
    showSale: (orderId: string) => void showSale(saleNumberOf(orderId)),
    stopPricing: () => setPricing(undefined),
    /** Removes a code. anotherComes keeps the total for its replacement. */
    drop: (code: string, anotherComes = false) => {
      const b = anotherComes ? reopened(basket) : without(basket, code)
      if (b.codes.length === 0) drafts.forget(pricing && priceOf(pricing))
      if (!isBegun(b)) warnings.forget()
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
      const b = step.act.reward ? without(basket, step.act.code) : reopened(basket) // the customer has not paid yet
      if (isBegun(b)) void show(b, true)
      else next()
    },
    /** Restores the sale's items, unless another sale has started. */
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

/** The draft name for an item's price. */
export const priceOf = (article: CartItem) => `price ${keyOf(article)}`

/** The draft name for the amount to load onto a card. */
export const amountOf = (code: string) => `amount ${code}`
