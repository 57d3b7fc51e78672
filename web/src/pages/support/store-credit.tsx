import { Button, Modal } from '@mantine/core'
import { useDisclosure } from '@mantine/hooks'
import { useMutation, useQuery } from '@tanstack/react-query'
import { useRef, useState, type FormEvent } from 'react'
import { withAnnouncement } from '../../api/mutation'
import { chosenProject } from '../../api/client'
import * as codes from '../../api/codes'
import * as projects from '../../api/projects'
import * as sessions from '../../api/session'
import { useFormat } from '../../format'
import { coins } from '../../api/constants'
import { isBelowCoin } from '../../formats'
import { MoneyInput } from '../../money-input'
import { Failed, Note } from '../../parts'
import { useProject, useSession } from '../../session'
import { useText } from '../../text'
import { ReasonInput } from './reason-input'

/** Grants store credit on a gift card. The server enforces the daily limit. */
export function StoreCredit({ card, currency, loud, named }: { /** A card ID, or the owner of a new card. */ card: string | { holder: string }; currency?: string | undefined; /** The page's primary action. */ loud?: boolean; /** The card's label on other pages. */ named?: string }) {
  const { t } = useText()
  const f = useFormat()
  const session = useSession()
  const project = useProject()
  // The limit may change or reset while the page is open.
  const fresh = { enabled: session.goodwill_left !== undefined, staleTime: 0, refetchInterval: 10_000 }
  const [own, limit] = [useQuery({ ...sessions.current, ...fresh }), useQuery({ ...projects.current, ...fresh })]
  const known = own.isFetchedAfterMount && limit.isFetchedAfterMount
  const allowed = session.goodwill_left === undefined || Boolean(project?.goodwill_a_day) // unlimited users need no project limit
  const left = chosenProject() ? undefined : session.goodwill_left // known only for the first project; elsewhere the server rejects the excess
  const [open, box] = useDisclosure(false)
  const [sum, setSum] = useState('')
  const [reason, setReason] = useState('')
  const key = useRef('') // the idempotency key
  const sumField = useRef<HTMLInputElement>(null)
  const amount = f.amount(sum, currency)
  const inCurrency = currency ?? f.currency
  const wrong = sum !== '' && !amount ? f.notMoney(sum, t.desk.sumUnclear, t.otherMoney, currency)
    : isBelowCoin(amount ?? 0, inCurrency) ? t.desk.sumBelowCoin(f.money(coins[inCurrency], inCurrency))
    : left !== undefined && (amount ?? 0) > left ? t.desk.goodwillTooMuch : undefined
  const isNew = typeof card !== 'string'
  const label = isNew ? t.tried.makeCard : t.desk.goodwill
  const give = useMutation({
    ...withAnnouncement(isNew ? codes.creditNewCard(card.holder) : codes.credit(card), (answer) => t.desk.goodwillGiven(f.money(answer.amount, currency), f.money(answer.balance, currency))),
    onSuccess: (answer) => {
      if (!answer.replayed) box.close()
    },
  })
  const begin = () => {
    give.reset()
    setSum('')
    setReason('')
    key.current = crypto.randomUUID()
    box.open()
  }
  const submit = (e: FormEvent) => {
    e.preventDefault()
    if (amount && !wrong) give.mutate({ key: key.current, amount, reason })
    else sumField.current?.focus()
  }
  if (!project || (!known && (!allowed || left === 0))) return null
  if (!allowed) return <span className="dim">{t.desk.goodwillNotYet}</span>
  if (left === 0) return <span className="dim">{t.desk.goodwillNone}</span>
  const title = named ? `${label}: ${named}` : label
  return (
    <>
      <Button variant={loud ? 'filled' : 'default'} aria-label={named && title} onClick={begin}>{label}</Button>
      <Modal opened={open} onClose={box.close} title={title} closeButtonProps={{ 'aria-label': t.close }}>
        <form className="form" onSubmit={submit}>
          {isNew && <p>{t.tried.newCardWhere}</p>}
          <MoneyInput ref={sumField} label={t.amount} description={left === undefined ? undefined : t.desk.goodwillLeft(f.money(left))} value={sum} onText={setSum} error={wrong} required data-autofocus />
          <ReasonInput description={t.desk.goodwillReasonHelp} value={reason} onChange={(e) => setReason(e.currentTarget.value)} />
          {give.error && <Failed error={give.error} />}
          {give.data?.replayed && <Note tone="ok">{t.desk.goodwillAlready}</Note>}
          <div className="acts end">
            <Button variant="default" onClick={box.close}>{give.data ? t.close : t.cancel}</Button>
            {!give.data && <Button type="submit" loading={give.isPending}>{t.desk.goodwill}</Button>}
          </div>
        </form>
      </Modal>
    </>
  )
}
