import { Button, Modal, TextInput } from '@mantine/core'
import { useMutation, useQuery } from '@tanstack/react-query'
import { useState, type FormEvent } from 'react'
import * as campaigns from '../../api/campaigns'
import * as exports from '../../api/exports'
import { Failed, Note } from '../../parts'
import { useText } from '../../text'
import { Choice } from '../offers/fields'
import '../offers/offers.css'
import { ReserveHelp, WithManyUses } from './exports'
import { contentOf } from './multi-use'
import { useUnavailableCodes, useWaitingForCodes } from './unavailable-codes'

type Props = { list: exports.Create; onClose: () => void; onMade: () => unknown }

/**
 * Asks whether exported codes should be reserved for external distribution. list is the export
 * without reservation.
 */
export default function ReserveCodes({ list, onClose, onMade }: Props) {
  const { t } = useText()
  const campaign = list.parameters?.campaign_id ?? ''
  const found = useQuery({ ...exports.reservations(campaign), enabled: campaign !== '', staleTime: 0 })
  const shared = useQuery({ ...campaigns.one(campaign), enabled: campaign !== '' }).data?.type === 'STANDALONE'
  const [answer, setAnswer] = useState<'yes' | 'no' | ''>('')
  const [purpose, setPurpose] = useState('')
  const [open, setOpen] = useState(false)
  const [many, setMany] = useState(false)
  const ofOne = shared ? undefined : found.data // individual codes only
  const reservations = ofOne && contentOf(ofOne, many).count > 0 ? ofOne : undefined
  const notFree = useUnavailableCodes()(ofOne)
  const waiting = useWaitingForCodes(campaign)
  const file: exports.Create = reservations && answer === 'yes' ? { exported_object: 'voucher', keep_codes: true, purpose, parameters: { campaign_id: campaign } } : list
  const make = useMutation({ ...exports.create({ ...file, ...(found.data && contentOf(found.data, many).singleUse && { single_use_only: true }) }), onSuccess: onMade })
  const submit = (e: FormEvent) => {
    e.preventDefault()
    if (reservations && !answer) setOpen(true)
    else make.mutate()
  }
  return (
    <Modal opened onClose={onClose} title={t.rq.makeFile} centered closeButtonProps={{ 'aria-label': t.close }}>
      <form className="form" onSubmit={submit}>
        {!campaign && <p>{t.rq.keepNeedsCampaign}</p>}
        {found.data && !reservations && (notFree ? <Note tone="warn"><b>{t.rq.noneFree}</b> {notFree} {t.rq.listHasThem}</Note> : <p>{t.rq.keepNoHelp}</p>)}
        {reservations && (
          <Choice label={t.rq.keepQuestion(contentOf(reservations, many).count)} value={answer} onChange={setAnswer} error={open && !answer ? t.rq.keepChoose : undefined} options={[
            { value: 'yes', label: t.rq.keepYes, more: (
              <>
                <p className="sub"><ReserveHelp kept={reservations} /> {list.parameters?.filters && t.rq.keepAll}</p>
                {waiting && <Note tone="warn">{waiting}</Note>}
                <TextInput mt={8} label={t.rq.purpose} value={purpose} maxLength={100} autoComplete="off" onChange={(e) => setPurpose(e.currentTarget.value)} />
              </>
            ) },
            { value: 'no', label: t.rq.keepNo, help: notFree ? `${t.rq.keepNoHelp} ${notFree} ${t.rq.listHasThem}` : t.rq.keepNoHelp },
          ]} />
        )}
        {found.data && !shared && <WithManyUses kept={found.data} ticked={many} onTick={setMany} />}
        {(found.error ?? make.error) && <Failed error={found.error ?? make.error} />}
        <div className="acts end">
          <Button variant="default" onClick={onClose}>{t.cancel}</Button>
          <Button type="submit" loading={make.isPending} disabled={found.isLoading}>{notFree && !reservations ? t.rq.makeList : t.rq.make}</Button>
        </div>
      </form>
    </Modal>
  )
}
