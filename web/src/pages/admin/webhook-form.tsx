import { Button, Modal, TextInput } from '@mantine/core'
import { useMutation } from '@tanstack/react-query'
import { useState, type FormEvent } from 'react'
import type { components } from '../../api/schema'
import * as webhooks from '../../api/webhooks'
import { MultiSelect } from '../../dropdowns'
import { Failed } from '../../parts'
import { useText } from '../../text'

type Hook = components['schemas']['Webhook']

export const allEvents = '*'

const blank: webhooks.Fields = { target_url: '', events: [allEvents], max_concurrency: 8 }

export function NewWebhook({ project, onCreated }: { project: string; onCreated: (hook: Hook) => void }) {
  const { t } = useText()
  const [open, setOpen] = useState(false)
  const create = useMutation({
    ...webhooks.create(project),
    onSuccess: (hook) => {
      setOpen(false)
      onCreated(hook)
    },
  })

  const start = () => {
    create.reset()
    setOpen(true)
  }

  return (
    <>
      <Button onClick={start}>{t.w.add}</Button>
      <Modal
        opened={open}
        onClose={() => setOpen(false)}
        title={t.w.add}
        centered
        closeButtonProps={{ 'aria-label': t.close }}
      >
        <WebhookForm initial={blank} action={t.w.add} request={create} onSubmit={create.mutate} />
      </Modal>
    </>
  )
}

export function EditWebhook({ project, hook }: { project: string; hook: Hook }) {
  const { t } = useText()
  const [shown, setShown] = useState(blank)
  const [open, setOpen] = useState(false)
  const save = useMutation({ ...webhooks.update(project, hook.id), onSuccess: () => setOpen(false) })

  const start = () => {
    save.reset()
    setShown({
      target_url: hook.target_url,
      events: hook.events,
      max_concurrency: hook.max_concurrency ?? blank.max_concurrency,
    })
    setOpen(true)
  }

  return (
    <>
      <Button variant="default" onClick={start}>
        {t.w.edit}
      </Button>
      <Modal
        opened={open}
        onClose={() => setOpen(false)}
        title={t.w.editTitle}
        centered
        closeButtonProps={{ 'aria-label': t.close }}
      >
        <WebhookForm
          initial={shown}
          action={t.save}
          request={save}
          onSubmit={(edited) => save.mutate(changesOf(shown, edited))}
        />
      </Modal>
    </>
  )
}

/** Returns only the edited fields, to preserve a colleague's changes to the others. */
function changesOf(before: webhooks.Fields, after: webhooks.Fields): Partial<webhooks.Fields> {
  return {
    ...(after.target_url !== before.target_url && { target_url: after.target_url }),
    ...(String(after.events) !== String(before.events) && { events: after.events }),
    ...(after.max_concurrency !== before.max_concurrency && { max_concurrency: after.max_concurrency }),
  }
}

interface FormProps {
  initial: webhooks.Fields
  action: string
  request: { error: unknown; isPending: boolean }
  onSubmit: (fields: webhooks.Fields) => void
}

function WebhookForm({ initial, action, request, onSubmit }: FormProps) {
  const { t } = useText()
  const [url, setURL] = useState(initial.target_url)
  const [events, setEvents] = useState(initial.events)
  const [concurrency, setConcurrency] = useState(String(initial.max_concurrency))

  const submit = (e: FormEvent) => {
    e.preventDefault()
    if (events.length > 0) onSubmit({ target_url: url, events, max_concurrency: Number(concurrency) })
  }

  // "All events" and specific types are mutually exclusive; the latest selection wins.
  const choose = (next: string[]) =>
    setEvents(next.at(-1) === allEvents ? [allEvents] : next.filter((type) => type !== allEvents))

  const types = new Set([...Object.keys(t.w.types), ...initial.events.filter((type) => type !== allEvents)])
  const data = [
    { value: allEvents, label: t.w.every },
    ...Array.from(types, (value) => ({ value, label: t.w.types[value] ?? value })),
  ]
  const labels: Record<string, string> = {
    target_url: t.w.address,
    events: t.w.events,
    max_concurrency: t.w.maxConcurrency,
  }

  return (
    <form className="form" onSubmit={submit}>
      <TextInput
        type="url"
        label={t.w.address}
        description={t.w.addressHelp}
        value={url}
        onChange={(e) => setURL(e.currentTarget.value)}
        autoComplete="off"
        required
        data-autofocus
      />
      <MultiSelect
        label={t.w.events}
        description={t.w.eventsHelp}
        data={data}
        value={events}
        onChange={choose}
        error={events.length === 0 && t.w.eventsMissing}
        searchable
        required
        nothingFoundMessage={t.nothingFound}
      />
      <TextInput
        type="number"
        min={1}
        max={256}
        label={t.w.maxConcurrency}
        description={t.w.maxConcurrencyHelp}
        value={concurrency}
        onChange={(e) => setConcurrency(e.currentTarget.value)}
        required
      />
      {Boolean(request.error) && <Failed error={request.error} labelOf={(field) => labels[field]} />}
      <Button type="submit" loading={request.isPending}>
        {action}
      </Button>
    </form>
  )
}
