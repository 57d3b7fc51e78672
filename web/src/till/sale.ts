import { useCallback, useEffect, useRef, useState } from 'react'
import { Refused } from '../api/client'
import { attempt, forget, givingBack, keep, newKey, openActs, settle, tookOff, undoing, type Act, type Place } from './acts'
import { look, type Answer, type Given, type Reward } from './look'
import { play } from './sound'
import { canAsk, type Sum } from './sum'
import type { Trouble } from './trouble'

export const undoFor = 60_000
const askAgainAfter = 3000

/** What was redeemed last, and can be undone for a minute. */
export type Last = { place?: Place | undefined; redemption: string; code: string; off: number; toPay?: number; at: number; reward?: Act['reward']; /** The code that the points have bought. */ gives?: string; /** An earlier attempt had done it. */ already?: boolean }
/** What was asked about a code. Only a fresh answer is to the sum that stands in the field now; a code that was asked about without one may have no field. */
export type Asked = { at: 'answer'; answer: Answer | { is: 'failed'; code: string; trouble: Trouble }; sum?: Sum | undefined; fresh: boolean }
export type Step =
  | { at: 'ready' }
  | { at: 'looking'; code: string }
  | Asked
  | { at: 'acting'; act: Act; sent: boolean; asking: boolean; late: boolean }
  | { at: 'done'; last: Last }
  | { at: 'undone'; code: string }
  | { at: 'unsettled'; act: Act }

const storedLast = 'scrip-till-last'

/** One sale after the other: a scan shows, a press redeems. */
export function useSale(place: Place, onSignedOut: () => void) {
  const [step, setStep] = useState<Step>(() => begin())
  const [customer, setCustomer] = useState<string>()
  const [last, setLast] = useState<Last | undefined>(() => JSON.parse(localStorage.getItem(storedLast) ?? 'null') ?? undefined)
  const [left, setLeft] = useState(leftActs)
  const turn = useRef(0) // an answer to an earlier question is not shown
  const given = useRef<Given>({}) // of the code that is shown

  const show = useCallback(async (code: string, sum: Sum | undefined, customer: string | undefined, typing = false) => {
    const mine = ++turn.current
    const ready = canAsk(sum)
    setStep((now) => (now.at === 'answer' && (typing || !ready) ? { ...now, sum, fresh: false } : { at: 'looking', code }))
    if (!ready) return
    try {
      const answer = await look(code, sum?.is === 'clear' ? sum.amount : undefined, customer, given.current)
      if (mine !== turn.current) return
      setStep({ at: 'answer', answer, sum, fresh: true })
      if (!typing) play(answer.is === 'refused' || (answer.is === 'pin' && answer.wrong) ? 'refused' : 'valid')
    } catch (e) {
      if (mine !== turn.current) return
      if (e instanceof Refused && e.status === 401) return onSignedOut()
      setStep({ at: 'answer', answer: { is: 'failed', code, trouble: e instanceof Refused ? e : { status: 0 } }, sum, fresh: true })
      play('refused')
    }
  }, [onSignedOut])

  const run = useCallback(async (act: Act) => {
    const mine = ++turn.current
    setStep((now) => ({ at: 'acting', act, sent: now.at === 'acting' && now.sent, asking: true, late: now.at === 'acting' && now.late }))
    const outcome = await attempt(act)
    if (mine !== turn.current) { // she went on without the code
      if (outcome.is === 'done' && outcome.redemption) keep(givingBack(outcome.redemption, act))
      return setLeft(leftActs())
    }
    if (outcome.is === 'unknown') {
      if (outcome.signedOut) return onSignedOut()
      setStep((now) => {
        if (now.at === 'acting' && !now.late) play('wait')
        return { at: 'acting', act, sent: outcome.sent, asking: false, late: true }
      })
    } else if (outcome.is === 'unsettled') {
      play('refused')
      setStep({ at: 'unsettled', act })
    } else if (outcome.is === 'refused') {
      play('refused')
      setStep({ at: 'answer', fresh: true, answer: { is: 'refused', code: act.code, error: outcome.error } })
    } else if (act.kind === 'undo') {
      play('valid')
      remember(undefined)
      setStep({ at: 'undone', code: act.code })
    } else {
      play('done')
      const r = outcome.redemption
      const done = { place: act.place, redemption: r?.id ?? '', code: act.code, off: tookOff(r, act), toPay: r?.order?.total_amount, at: Date.now(), reward: act.reward, gives: r?.reward?.voucher?.code, already: r?.replayed }
      remember(done)
      setStep({ at: 'done', last: done })
    }
  }, [onSignedOut])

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

  /** Begins with the next customer. */
  const next = () => {
    turn.current++
    given.current = {}
    setCustomer(undefined)
    setStep({ at: 'ready' })
  }
  const busy = step.at === 'acting'
  return {
    step, customer, last, left,
    /** Whether it was sold for the project that this till sells for now. */
    isHere: (one: Last) => one.place?.project === place.project,
    next,
    scan: (text: string, scanned = false) => {
      const code = text.trim()
      if (busy || code === '') return
      const open = step.at === 'answer' ? step : undefined
      if (code.startsWith('cust_')) { // on the customer's own page
        setCustomer(code)
        if (open?.answer.is === 'needs') void show(open.answer.code, open.sum, code)
        return
      }
      given.current = scanned ? { scanned } : {}
      void show(code, open && codeOf(open.answer) === code ? open.sum : undefined, customer)
    },
    /** Asks about the code that is shown once more, now perhaps with its PIN. */
    again: (pin?: string) => {
      if (step.at !== 'answer') return
      if (pin) given.current = { ...given.current, pin }
      void show(codeOf(step.answer), step.sum, customer)
    },
    changeSum: (sum: Sum) => {
      if (step.at === 'answer') void show(codeOf(step.answer), sum, customer, true)
    },
    redeem: () => {
      if (step.at !== 'answer' || !step.fresh) return
      const { answer } = step
      if (answer.is === 'points' && answer.chosen) {
        const { code, voucher, chosen } = answer
        return void run({ kind: 'redeem', place, key: newKey(), code, off: 0, reward: { ...chosen, card: voucher.id }, ...(voucher.has_pin && { given: given.current }), at: Date.now() })
      }
      if (answer.is !== 'worth') return
      const { worth } = answer
      void run({ kind: 'redeem', place, key: newKey(), code: worth.code, off: worth.off ?? 0, body: worth.body, at: Date.now() })
    },
    /** Shows what a reward costs. A press on the main button spends the points. */
    choose: (chosen: Reward) => setStep((now) => (now.at === 'answer' && now.answer.is === 'points' ? { ...now, answer: { ...now.answer, chosen } } : now)),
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

export const codeOf = (a: Asked['answer']) => (a.is === 'worth' ? a.worth.code : a.code)

const leftActs = () => openActs().filter((a) => a.left)

/** A page that was closed while it waited goes on waiting. */
function begin(): Step {
  const open = openActs().find((a) => !a.left)
  return open ? { at: 'acting', act: open, sent: open.sent ?? true, asking: false, late: true } : { at: 'ready' }
}
