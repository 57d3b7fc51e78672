import { Button, Modal } from '@mantine/core'
import { useMutation } from '@tanstack/react-query'
import { useState, type FormEvent } from 'react'
import { sendTest } from '../../api/events'
import { Select } from '../../dropdowns'
import { useFormat } from '../../format'
import { Failed, Note } from '../../parts'
import { useServerMessage } from '../../server-message'
import { useText } from '../../text'

/** Sends a sample event and shows the response. */
export function TestEvent({ receiver, events }: { receiver: string; events: string[] }) {
  const { t } = useText()
  const f = useFormat()
  const serverMessage = useServerMessage()
  const [open, setOpen] = useState(false)
  const wanted = events.find((type) => type in t.w.types) ?? 'redemption.succeeded'
  const [type, setType] = useState(wanted)
  const send = useMutation(sendTest(receiver))
  const result = send.data?.receivers[0]
  const submit = (e: FormEvent) => {
    e.preventDefault()
    send.mutate(type)
  }
  return (
    <>
      <Button variant="default" onClick={() => { send.reset(); setOpen(true) }}>{t.w.test}</Button>
      <Modal opened={open} onClose={() => setOpen(false)} title={t.w.test} centered closeButtonProps={{ 'aria-label': t.close }}>
        <form className="form" onSubmit={submit}>
          <p>{t.w.testHelp}</p>
          <Select label={t.w.events} data={Object.entries(t.w.types).map(([value, label]) => ({ value, label }))} value={type} onChange={(next) => next && setType(next)} allowDeselect={false} data-autofocus />
          {send.error && <Failed error={send.error} />}
          {result && (result.error ? <Note tone="bad">{serverMessage(result.error)}</Note> : <Note tone="ok">{t.w.tested(f.count(result.duration_ms))}</Note>)}
          <Button type="submit" loading={send.isPending}>{t.w.testSend}</Button>
        </form>
      </Modal>
    </>
  )
}
