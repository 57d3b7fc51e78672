import { Button, CopyButton } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import type { ReactNode } from 'react'
import * as codes from '../../api/codes'
import { useLookup } from '../../api/lookup'
import * as rewards from '../../api/rewards'
import type { Caller } from '../../api/try'
import { useCouldPay } from '../../code-state'
import { useFormat } from '../../format'
import { useBenefitLabel } from '../../benefit'
import { Failed, Section, stateOf } from '../../parts'
import { usePermission, useSession } from '../../session'
import { useText } from '../../text'
import { StoreCredit } from '../support/store-credit'
import { AssignCode } from '../support/assign-code'
import { useOffers, type Offer } from '../support/eligible-offers'
import { cardSuffix } from '../support/names'

type Props = { caller: Caller | undefined; sentence: string | undefined; /** False for a mistyped or replaced code, which needs no compensation. */ makesUp: boolean; /** The campaign that was tried. */ beside: string | undefined }

/** The remedies that the user's role can offer the customer. */
export function Remedies({ caller, sentence, makesUp, beside }: Props) {
  const { t } = useText()
  const may = usePermission()
  const handsOut = makesUp && may('hand_out', 'change')
  if (!sentence && !handsOut) return null
  return (
    <Section title={caller ? t.tried.canDoFor(caller.name) : t.tried.canDo}>
      <ul className="facts">
        {sentence && (
          <Remedy title={t.tried.tell} text={`“${sentence}”`}>
            {isSecureContext && <CopyButton value={sentence}>{({ copied, copy }) => <Button variant="default" onClick={copy}>{copied ? t.tried.copied : t.tried.copy}</Button>}</CopyButton>}
          </Remedy>
        )}
        {handsOut && (caller ? <AnotherCode caller={caller} beside={beside} /> : <Remedy title={t.tried.anotherOrGoodwill} text={t.tried.anotherWho} />)}
        {makesUp && caller && may('goodwill', 'change') && <OnCards caller={caller} />}
      </ul>
    </Section>
  )
}

const Remedy = ({ title, text, children }: { title: string; text: ReactNode; children?: ReactNode }) => <li><div><b>{title}</b><p>{text}</p></div>{children}</li>

/** Reports whether an offer discounts any cart. */
function fitsAnyCart({ campaign, prospect: { conditions, waits } }: Offer) {
  const d = campaign.voucher?.discount
  return conditions.length + waits.length === 0 && (d?.type === 'AMOUNT' || d?.type === 'PERCENT') && !d.buy
}

function AnotherCode({ caller, beside }: { caller: Caller; beside: string | undefined }) {
  const { t } = useText()
  const gives = useBenefitLabel()
  const all = useOffers(caller)
  const isReward = useLookup(rewards.isReward) // these cost points
  const earned = all.offers.map((o) => isReward(o.campaign.id))
  const loads = all.loads || earned.some((found) => found.isPending)
  const error = all.error ?? all.choices.error ?? earned.find((found) => found.error)?.error
  const offers = all.offers.filter((_, i) => earned[i]?.data === false)
  const [fits] = offers.filter((o) => o.state === 'open' && o.campaign.name !== beside && fitsAnyCart(o)).toSorted((a, b) => a.notes.length - b.notes.length)
  const text = loads ? '…' : fits ? [t.tried.anotherFits(`“${fits.campaign.name}”`, gives(fits.campaign.voucher)), ...fits.prospect.ends, ...fits.notes].join(' ') : !error && t.tried.anotherWhy
  return <Remedy title={t.tried.another} text={text}>{error && <Failed error={error} />}<AssignCode customer={caller} offer={loads ? undefined : fits} quiet /></Remedy>
}

/** Prefers the card with the highest balance, which the customer most likely still has. */
function OnCards({ caller }: { caller: Caller }) {
  const { t } = useText()
  const f = useFormat()
  const may = usePermission()
  const left = useSession().goodwill_left
  const held = useQuery(codes.heldBy(caller.id))
  const couldPay = useCouldPay(held.data?.filter((v) => v.gift) ?? [])
  if (held.error) return <li><Failed error={held.error} again={() => void held.refetch()} /></li>
  const cards = held.data?.filter((v) => v.gift && (v.gift.currency ?? f.currency) === f.currency && stateOf(v) === 'running' && couldPay(v))
  if (!cards) return null
  const [v] = cards.toSorted((a, b) => (b.gift?.balance ?? 0) - (a.gift?.balance ?? 0))
  if (!v) return may('codes', 'change') ? <Remedy title={t.tried.goodwill} text={t.tried.noCardMake}><StoreCredit card={{ holder: caller.id }} /></Remedy> : <Remedy title={t.tried.goodwill} text={t.tried.noCard} />
  const end = cardSuffix(v.id, v.code)
  return (
    <Remedy title={t.tried.goodwillOn(end)} text={[t.tried.cardHas(f.money(v.gift?.balance)), left && t.tried.goodwillLeft(f.money(left)), cards.length > 1 && t.tried.otherCards].filter(Boolean).join(' ')}>
      <StoreCredit key={v.id} card={v.id} named={t.story.card(end)} />
    </Remedy>
  )
}
