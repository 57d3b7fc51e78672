import { Button, CopyButton, Modal } from '@mantine/core'
import { useDisclosure } from '@mantine/hooks'
import { useMutation } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { useState, type FormEvent } from 'react'
import type { Voucher } from '../../api/client'
import * as codes from '../../api/codes'
import { useFormat } from '../../format'
import { Failed, Note } from '../../parts'
import { usePermission } from '../../session'
import { useText } from '../../text'
import { ReasonInput } from './reason-input'

type Props = { card: Voucher; close: () => void }

/** Replaces a lost or stolen card. The dialog stays open after the balance moves. */
export function LostCard({ card }: { card: Voucher }) {
  const { t } = useText()
  const may = usePermission()
  const [open, box] = useDisclosure(false)
  return (
    <>
      {Boolean(card.gift?.balance) && <Button variant="default" onClick={box.open}>{t.lost.button}</Button>}
      <Modal opened={open} onClose={box.close} title={t.lost.title} closeButtonProps={{ 'aria-label': t.close }}>
        {may('balances', 'change') && may('codes', 'change') ? <Replace card={card} close={box.close} /> : <PermissionHint card={card} close={box.close} />}
      </Modal>
    </>
  )
}

function Replace({ card, close }: Props) {
  const { t } = useText()
  const f = useFormat()
  const [reason, setReason] = useState('')
  const replace = useMutation(codes.replaceCard(card.id))
  const submit = (e: FormEvent) => {
    e.preventDefault()
    replace.mutate(reason.trim())
  }
  const next = replace.data
  if (next) {
    return (
      <div className="form">
        <Note tone="ok">
          <b>{t.lost.done(f.money(next.gift?.balance, next.gift?.currency))}</b>
          <p className="big mono">{next.code}</p>
          {next.has_pin && <p>{next.pin ? t.pin.drawn(next.pin) : t.lost.drawPIN}</p>}
        </Note>
        <p>{next.holder_id ? t.lost.passOnHeld : t.lost.passOn}</p>
        <div className="acts end">
          <Button variant="default" onClick={close}>{t.close}</Button>
          <Button autoFocus renderRoot={(props) => <Link to="/codes/$id" params={{ id: next.id }} {...props} />}>{t.lost.toNew}</Button>
        </div>
      </div>
    )
  }
  return (
    <form className="form" onSubmit={submit}>
      <p>{t.lost.lead(f.money(card.gift?.balance, card.gift?.currency))}</p>
      <ReasonInput description={t.lost.reasonHelp} value={reason} onChange={(e) => setReason(e.currentTarget.value)} maxLength={120} data-autofocus />
      {replace.error && <><Failed error={replace.error} /><p>{t.lost.again}</p></>}
      <div className="acts end">
        <Button variant="default" onClick={close}>{t.cancel}</Button>
        <Button type="submit" loading={replace.isPending}>{t.lost.go}</Button>
      </div>
    </form>
  )
}

function PermissionHint({ card, close }: Props) {
  const { t } = useText()
  const f = useFormat()
  const message = t.lost.message(f.money(card.gift?.balance, card.gift?.currency), location.href)
  return (
    <div className="form">
      <p>{t.lost.ask}</p>
      {card.active !== false && <Note tone="warn">{t.lost.stillPays}</Note>}
      <p className="dim breaks">{message}</p>
      <div className="acts end">
        <Button variant="default" onClick={close}>{t.close}</Button>
        {isSecureContext && <CopyButton value={message}>{({ copied, copy }) => <Button onClick={copy} data-autofocus>{copied ? t.tried.copied : t.tried.copy}</Button>}</CopyButton>}
      </div>
    </div>
  )
}
