import { useCallback, useEffect, useRef, useState } from 'react'
import { Refused } from '../api/client'
import { change, exactly, named, type Article } from '../cart/lines'
import { attempt, forget, givingBack, keep, newKey, openActs, settle, tookOff, undoing, type Act, type Place } from './acts'
import { costOf, empty, linesOf, orderFor, type Basket, type Part } from './basket'
import type { Catalog } from './catalog'
import { look, type Answer, type Reward } from './look'
import { play } from './sound'
import { canAsk, type Sum } from './sum'
import { useText } from './text'
import type { Trouble } from './trouble'

export const undoFor = 60_000
const askAgainAfter = 3000

/** What was redeemed last, and can be undone for a minute. */
export type Last = { place?: Place | undefined; redemption: string; code: string; also?: string[] | undefined; off: number; toPay?: number; at: number; reward?: Act['reward']; /** The code that the points have bought. */ gives?: string; /** An earlier attempt had done it. */ already?: boolean; /** What was taken off each line. */ lines?: number[] | undefined }
/** What was asked about the codes. Only a fresh answer is to the cart as it is now. */
export type Asked = { at: 'answer'; answer: Answer | { is: 'failed'; code: string; trouble: Trouble; /** Nobody knows yet whether the text is a code or an article. */ unread?: { scanned: boolean } }; fresh: boolean }
export type Step =
  | { at: 'ready' }
  | { at: 'looking'; code: string }
  | Asked
  | { at: 'acting'; act: Act; sent: boolean; asking: boolean; late: boolean }
  | { at: 'done'; last: Last }
  | { at: 'undone'; code: string }
  | { at: 'unsettled'; act: Act }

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
  const [basket, basketNow, setBasket] = useCurrent<Basket>(() => empty)
  const [last, setLast] = useState<Last | undefined>(() => JSON.parse(localStorage.getItem(storedLast) ?? 'null') ?? undefined)
  const [left, setLeft] = useState(leftActs)
  const [pricing, setPricing] = useState<Article>()
  const [choices, setChoices] = useState<Article[]>([])
  const turn = useRef(0) // an answer to an earlier question is not shown
  const scans = useRef({ waiting: 0, done: Promise.resolve() }) // each is read after the one before: none is lost

  const fail = (e: unknown, code: string, unread?: { scanned: boolean }) => {
    if (e instanceof Refused && e.status === 401) return onSignedOut()
    turn.current++
    setStep({ at: 'answer', answer: { is: 'failed', code, trouble: e instanceof Refused ? e : { status: 0 }, ...(unread && { unread }) }, fresh: true })
    play('refused')
  }

  /** Takes the basket as it is now, and asks what its codes do for it. */
  const show = async (b: Basket, quietly = false) => {
    const mine = ++turn.current
    const [now, code] = [stepNow.current, b.codes.at(-1)?.code]
    setBasket(b)
    if (code === undefined) return setStep({ at: 'ready' })
    setStep(now.at === 'answer' && (quietly || !canAsk(b.sum)) ? { ...now, fresh: false } : { at: 'looking', code })
    if (!canAsk(b.sum)) return
    try {
      const answer = await look(b.codes, orderFor(b, t.cart.other), b.customer)
      if (mine !== turn.current) return
      setStep({ at: 'answer', answer, fresh: true })
      if (!quietly) play(answer.is === 'refused' || (answer.is === 'pin' && answer.wrong) ? 'refused' : answer.is === 'lacks' ? 'wait' : 'valid')
      return answer
    } catch (e) {
      if (mine === turn.current) fail(e, code)
    }
  }

  const run = useCallback(async (act: Act) => {
    const mine = ++turn.current
    const before = stepNow.current
    setPricing(undefined)
    setStep({ at: 'acting', act, sent: before.at === 'acting' && before.sent, asking: true, late: before.at === 'acting' && before.late })
    const outcome = await attempt(act)
    if (mine !== turn.current) { // she went on without the code
      if (outcome.is === 'done' && outcome.redemption) keep(givingBack(outcome.redemption, act))
      return setLeft(leftActs())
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
      const code = act.also?.find((one) => one.toUpperCase() === outcome.error?.resource_id?.toUpperCase()) ?? act.code
      setStep({ at: 'answer', fresh: true, answer: { is: 'refused', code, error: outcome.error } })
    } else if (act.kind === 'undo') {
      play('valid')
      remember(undefined)
      setStep({ at: 'undone', code: act.code })
    } else {
      play('done')
      const r = outcome.redemption
      const lines = r?.order?.items?.map((it) => it.discount_amount ?? 0)
      const done = { place: act.place, redemption: r?.id ?? '', code: act.code, also: act.also, off: tookOff(r, act), toPay: r?.order?.total_amount, at: Date.now(), reward: act.reward, gives: r?.reward?.voucher?.code, already: r?.replayed, lines }
      remember(done)
      setStep({ at: 'done', last: done })
    }
  }, [onSignedOut, setStep, stepNow])

  const remember = (next: Last | undefined) => {
    setLast(next)
    localStorage.setItem(storedLast, JSON.stringify(next ?? null))
  }

  // Who waits for an answer need not ask for it.
  const waiting = step.at === 'acting' && !step.asking ? step.act : undefined
  useEffect(() => {
    if (!waiting) return
    const again = () => void run(waiting)
    const soon = setTimeout(again, askAgainAfter)
    addEventListener('online', again)
    return () => {
      clearTimeout(soon)
      removeEventListener('online', again)
    }
  }, [waiting, run])

  // What was left at a sale is looked after beside the next ones.
  useEffect(() => {
    if (left.length === 0) return
    const soon = setTimeout(() => void Promise.all(left.map(settle)).then(() => setLeft(leftActs())), askAgainAfter)
    return () => clearTimeout(soon)
  }, [left])

  /** The basket to go on with. After a redemption that is the next customer's; points that were spent end no sale. */
  const open = (): Basket => {
    const now = stepNow.current
    if (now.at === 'done' && now.last.reward) return without(basketNow.current, now.last.code)
    return isOver(now) ? empty : basketNow.current
  }

  const add = (article: Article, by = 1) => {
    const { price } = article
    if (stepNow.current.at === 'acting') return
    setChoices([])
    setPricing(price === undefined ? article : undefined)
    const b = open()
    if (price !== undefined) void show({ ...b, lines: change(linesOf(b, t.sumAlone), { ...article, price }, by), sum: undefined, parts: [] }, true)
  }

  /** A code joins those that are good for the sale. Where there is no sum yet, each is only looked at. */
  const hold = (code: string, scanned: boolean) => {
    const now = stepNow.current
    let b = open()
    const had = b.codes.find((c) => c.code === code)
    if (now.at === 'answer' && !['worth', 'failed'].includes(now.answer.is) && !had) b = without(b, now.answer.code)
    if (costOf(b) === undefined && !had) b = { ...b, codes: [], sum: undefined }
    return show({ ...b, codes: had ? b.codes.map((c) => (c === had && scanned ? { code, given: { scanned } } : c)) : [...b.codes, { code, given: scanned ? { scanned } : {} }] })
  }

  const read = async (text: string, scanned: boolean) => {
    if (text.startsWith('cust_')) return void (await show({ ...open(), customer: text })) // on the customer's own page
    const found = await catalog.find(text)
    const article = exactly(found, text)
    if (article) {
      play('valid')
      return add(article)
    }
    const [before, alike] = [open(), scanned ? [] : named(found, text)]
    const answer = await hold(text, scanned)
    if (answer?.is !== 'refused' || answer.error?.key !== 'not_found' || alike.length === 0) return
    setChoices(alike)
    await show(before, true)
  }

  const scan = (said: string, scanned = false) => {
    const text = said.trim()
    const now = stepNow.current
    if (now.at === 'acting' || text === '') return
    setChoices([])
    if (now.at === 'answer') setStep({ ...now, fresh: false })
    scans.current.waiting++
    scans.current.done = scans.current.done.then(() => read(text, scanned)).catch((e: unknown) => {
      setBasket(open())
      fail(e, text, { scanned })
    }).finally(() => scans.current.waiting--)
  }

  /** Begins with the next customer. */
  const next = () => {
    setPricing(undefined)
    setChoices([])
    void show(empty)
  }
  return {
    step, basket, last, left, pricing, choices, next, scan, add, setChoices,
    /** Whether it was sold for the project that this till sells for now. */
    isHere: (one: Last) => one.place?.project === place.project,
    stopPricing: () => setPricing(undefined),
    /** Goes on without a code. A sum was typed for the codes alone, and goes with the last one. */
    drop: (code: string) => {
      const b = without(basket, code)
      void show(b.codes.length + b.lines.length > 0 ? b : empty, true)
    },
    /** Asks about the code that is shown once more, now perhaps with its PIN. */
    again: (pin?: string) => {
      if (step.at !== 'answer') return
      const { answer } = step
      if (answer.is === 'failed' && answer.unread) return scan(answer.code, answer.unread.scanned)
      void show({ ...basket, codes: basket.codes.map((c) => (pin && c.code === answer.code ? { ...c, given: { ...c.given, pin } } : c)) })
    },
    changeSum: (sum: Sum) => void show({ ...basket, sum, parts: [] }, true),
    setParts: (parts: Part[]) => void show({ ...basket, parts }),
    redeem: () => {
      if (step.at !== 'answer' || !step.fresh || scans.current.waiting > 0) return
      const { answer } = step
      if (answer.is === 'points' && answer.chosen) {
        const { code, voucher, chosen } = answer
        return void run({ kind: 'redeem', place, key: newKey(), code, off: 0, reward: { ...chosen, card: voucher.id }, ...(voucher.has_pin && { given: basket.codes.find((c) => c.code === code)?.given }), at: Date.now() })
      }
      if (answer.is !== 'worth') return
      const { code, worth } = answer
      const also = worth.uses.map((u) => u.code).filter((one) => one !== code)
      void run({ kind: 'redeem', place, key: newKey(), code, ...(also.length > 0 && { also }), off: worth.off ?? 0, body: worth.body, at: Date.now() })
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
      if (step.sent || step.asking) keep({ ...step.act, left: true })
      else forget(step.act)
      setLeft(leftActs())
      next()
    },
    undo: (what: Last) => void run(undoing(what.redemption, what)),
  }
}

export type Selling = ReturnType<typeof useSale>

export const isOver = (step: Step) => step.at === 'done' || step.at === 'undone' || step.at === 'unsettled'

const without = (b: Basket, code: string): Basket => ({ ...b, codes: b.codes.filter((c) => c.code !== code) })

const leftActs = () => openActs().filter((a) => a.left)

/** A page that was closed while it waited goes on waiting. */
function begin(): Step {
  const open = openActs().find((a) => !a.left)
  return open ? { at: 'acting', act: open, sent: open.sent ?? true, asking: false, late: true } : { at: 'ready' }
}
