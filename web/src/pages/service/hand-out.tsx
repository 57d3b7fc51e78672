import { Button, Modal } from '@mantine/core'
import { useDebouncedValue, useDisclosure } from '@mantine/hooks'
import { useMutation } from '@tanstack/react-query'
import { useId, useState, type FormEvent } from 'react'
import * as publications from '../../api/publications'
import { Select } from '../../dropdowns'
import { Failed, Note } from '../../parts'
import { useText } from '../../text'
import { useOffer } from '../offers/terms'
import { useOffers, type Known, type Offer } from './may-get'
import { useWhere } from './names'

/** Gives a customer a code of a campaign, and shows it to who has to read it out. */
export function HandOut({ customer, offer, quiet }: { customer: Known; /** It is chosen at first. */ offer?: Offer | undefined; quiet?: boolean }) {
  const { t } = useText()
  const [open, box] = useDisclosure(false)
  return (
    <>
      <Button variant={quiet ? 'default' : 'filled'} onClick={box.open}>{offer ? t.tried.handItOut : t.desk.handOut}</Button>
      <Modal opened={open} onClose={box.close} title={t.desk.handOut} closeButtonProps={{ 'aria-label': t.close }}><Give customer={customer} offer={offer} close={box.close} /></Modal>
    </>
  )
}

function Give({ customer, offer, close }: { customer: Known; offer: Offer | undefined; close: () => void }) {
  const { t } = useText()
  const offerOf = useOffer()
  const [picked, setPicked] = useState(offer)
  const [key] = useState(() => crypto.randomUUID())
  const where = useWhere()
  const result = useId()
  const [typed, setTyped] = useState('')
  const [text] = useDebouncedValue(typed, 200)
  const { offers, error, loads } = useOffers(customer, text === picked?.campaign.name ? '' : text)
  const chosen = offers.find((o) => o.campaign.id === picked?.campaign.id) ?? picked
  const give = useMutation(publications.give(customer.id, key))
  const submit = (e: FormEvent) => {
    e.preventDefault()
    if (chosen && chosen.state !== 'spent') give.mutate(chosen.campaign.id)
  }
  const code = give.data?.voucher?.code
  if (code) {
    return (
      <>
        <Note tone={give.data?.replayed ? 'warn' : 'ok'}>
          <div id={result}><b>{give.data?.replayed ? t.rq.sameAgain : t.desk.handedOut}</b><p className="big mono">{code}</p>{where(chosen?.campaign)}</div>
        </Note>
        <div className="acts end"><Button ref={focus} data-autofocus aria-describedby={result} onClick={close}>{t.desk.done}</Button></div>
      </>
    )
  }
  const shown = [...(loads ? [] : offers.filter((o) => o !== chosen)), ...(chosen ? [chosen] : [])]
  const options = (spent: boolean) => shown.filter((o) => (o.state === 'spent') === spent).map(({ campaign: c }) => ({ value: c.id, label: c.name })).sort((a, b) => a.label.localeCompare(b.label))
  return (
    <form className="form" onSubmit={submit}>
      <p>{t.desk.handOutLead}</p>
      <Select label={t.desk.pickCampaign} searchable required data-autofocus value={chosen?.campaign.id ?? null} onChange={(id) => setPicked(shown.find((o) => o.campaign.id === id))} onSearchChange={setTyped}
        filter={({ options: all }) => all} data={[...options(false), { group: t.rq.notOffered, items: options(true) }]} nothingFoundMessage={loads ? '…' : t.rq.mayGetNone} />
      {chosen && <Note tone={chosen.notes.length > 0 ? 'warn' : 'plain'}><b>{offerOf(chosen.campaign)}</b>{chosen.notes.map((note) => <p key={note}>{note}</p>)}</Note>}
      {(give.error ?? error) && <Failed error={give.error ?? error} />}
      <div className="acts end">
        <Button variant="default" onClick={close}>{t.cancel}</Button>
        <Button type="submit" loading={give.isPending} disabled={!chosen || chosen.state === 'spent'}>{t.desk.handOut}</Button>
      </div>
    </form>
  )
}

const focus = (at: HTMLElement | null) => at?.focus()
