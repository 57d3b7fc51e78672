import { Button, Modal } from '@mantine/core'
import { useDisclosure } from '@mantine/hooks'
import { useMutation } from '@tanstack/react-query'
import { useId, useState, type FormEvent } from 'react'
import type { Voucher } from '../../api/client'
import * as publications from '../../api/publications'
import { useBenefitLabel } from '../../benefit'
import { Failed, Note } from '../../parts'
import { Picker } from '../../picker'
import { useText } from '../../text'
import { campaignOption } from '../offers/campaign-picker'
import { useOffer } from '../offers/terms'
import { isAssignable, useOffers, type CustomerData, type Offer } from './eligible-offers'
import { useEligibility, useWarnings, type Eligibility } from './eligibility'

/** Assigns a campaign code to a customer and displays it. */
export function AssignCode({ customer, offer, quiet }: { customer: CustomerData; /** The initial selection. */ offer?: Offer | undefined; quiet?: boolean }) {
  const { t } = useText()
  const [open, box] = useDisclosure(false)
  return (
    <>
      <Button variant={quiet ? 'default' : 'filled'} onClick={box.open}>{offer ? t.tried.handItOut : t.desk.handOut}</Button>
      <Modal opened={open} onClose={box.close} title={t.desk.handOut} closeButtonProps={{ 'aria-label': t.close }}><AssignForm customer={customer} offer={offer} close={box.close} /></Modal>
    </>
  )
}

function AssignForm({ customer, offer, close }: { customer: CustomerData; offer: Offer | undefined; close: () => void }) {
  const { t } = useText()
  const offerOf = useOffer()
  const [picked, setPicked] = useState(offer)
  const [key] = useState(() => crypto.randomUUID())
  const [typed, setTyped] = useState(offer?.campaign.name ?? '')
  const { offers, choices, error, loads } = useOffers(customer)
  const give = useMutation(publications.assign(customer.id, key))
  const fresh = give.isPending ? [] : offers // refetched offers would include the code being assigned
  const chosen = typed === picked?.campaign.name ? (fresh.find((o) => o.campaign.id === picked.campaign.id) ?? picked) : undefined // only the displayed selection
  const submit = (e: FormEvent) => {
    e.preventDefault()
    if (chosen && isAssignable(chosen)) give.mutate(chosen.campaign.id)
  }
  if (give.data?.voucher) return <AssignedCode v={give.data.voucher} again={give.data.replayed} close={close} />
  const shown = offers.map((o) => (o.campaign.id === chosen?.campaign.id ? chosen : o))
  const inState = (...states: Offer['state'][]) => shown.filter((o) => states.includes(o.state)).map((o) => campaignOption(o.campaign)).sort((a, b) => a.label.localeCompare(b.label))
  const groups = (['refused', 'shared', 'had'] as const).flatMap((state) => inState(state).map((option) => ({ ...option, group: t.rq.groups[state] })))
  const pick = (id: string | null) => setPicked([...shown, picked].find((o) => o?.campaign.id === id))
  // A page has its options only once each campaign's eligibility is known.
  const checked = loads || error ? { ...choices, isCurrent: false, loadMore: () => undefined } : choices
  return (
    <form className="form" onSubmit={submit}>
      <p>{t.desk.handOutLead}</p>
      <Picker label={t.desk.pickCampaign} required data-autofocus allowDeselect={false} value={picked?.campaign.id ?? null} onChange={pick} onOptionSubmit={pick} onSearchChange={setTyped}
        choices={checked} options={[...inState('open', 'again'), ...groups]} labelOf={() => picked?.campaign.name ?? ''} nothingFoundMessage={typed.trim() ? t.rq.noneOfName : t.rq.mayGetNone} />
      {chosen && <Note tone={chosen.notes.length > 0 ? 'warn' : 'plain'}><b>{offerOf(chosen.campaign)}</b><AssignedDetails prospect={chosen.prospect} notes={chosen.notes} /></Note>}
      {(give.error ?? error) && <Failed error={give.error ?? error} />}
      <div className="acts end">
        <Button variant="default" onClick={close}>{t.cancel}</Button>
        <Button type="submit" loading={give.isPending} disabled={!chosen || !isAssignable(chosen)}>{chosen?.state === 'refused' ? t.rq.handOutAnyway : t.desk.handOut}</Button>
      </div>
    </form>
  )
}

/** Shows the assigned code. Its eligibility is refetched, because it may have its own conditions. */
function AssignedCode({ v, again, close }: { v: Voucher; again: boolean | undefined; close: () => void }) {
  const { t } = useText()
  const gives = useBenefitLabel()
  const result = useId()
  const warningsOf = useWarnings()
  const { prospect, error, loads } = useEligibility(v)
  const warnings = prospect ? warningsOf(prospect) : []
  return (
    <>
      <Note tone={again || warnings.length > 0 ? 'warn' : 'ok'}>
        <div id={result} aria-busy={loads}><b>{again ? t.rq.sameAgain : t.desk.handedOut}</b><p className="big mono">{v.code}</p><p>{[v.campaign, gives(v)].filter(Boolean).join(': ')}</p><AssignedDetails prospect={prospect} notes={warnings} /></div>
      </Note>
      {error && <Failed error={error} />}
      <div className="acts end"><Button ref={focus} data-autofocus aria-describedby={result} onClick={close}>{t.desk.done}</Button></div>
    </>
  )
}

const AssignedDetails = ({ prospect, notes }: { prospect: Eligibility | undefined; notes: string[] }) => [prospect?.conditions.join(' · '), prospect?.ends.join(' '), ...notes].filter(Boolean).map((part) => <p key={part}>{part}</p>)

const focus = (at: HTMLElement | null) => at?.focus()
