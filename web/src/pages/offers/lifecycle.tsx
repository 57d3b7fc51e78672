import { Button, Menu, Modal, TextInput } from '@mantine/core'
import { IconChevronDown } from '@tabler/icons-react'
import { useMutation } from '@tanstack/react-query'
import { useNavigate } from '@tanstack/react-router'
import { useRef, useState, type FormEvent } from 'react'
import * as campaigns from '../../api/campaigns'
import { isDuplicate, type Campaign } from '../../api/client'
import { ActionButton } from '../../confirm'
import { Failed, stateOf } from '../../parts'
import { useText } from '../../text'
import { Outdates } from '../approvals/outdates'

type Action = 'rename' | 'end' | 'archive' | 'unarchive' | 'enableStores' | 'disableStores'

function actionsOf(c: Campaign): Action[] {
  const actions: Action[] = ['rename']
  if (c.campaign_type === 'PROMOTION') actions.push(c.in_store ? 'disableStores' : 'enableStores')
  if (c.creation_status === 'DRAFT') return actions
  if (stateOf({ ...c, active: true }) === 'running') actions.push('end')
  if (c.archived) actions.push('unarchive')
  else if (['ended', 'paused'].includes(stateOf(c))) actions.push('archive')
  return actions
}

export function CampaignActions({ campaign }: { campaign: Campaign }) {
  const { wizard: w } = useText().t
  const [action, setAction] = useState<Action>()
  const button = useRef<HTMLButtonElement>(null)
  const close = () => {
    setAction(undefined)
    button.current?.focus() // the menu item that opened the dialog is gone
  }
  return (
    <>
      <Menu position="bottom-end" withInitialFocusPlaceholder={false} returnFocus={!action}>
        <Menu.Target><Button ref={button} variant="default" rightSection={<IconChevronDown size={14} aria-hidden="true" />}>{w.actionsMenu}</Button></Menu.Target>
        <Menu.Dropdown>{actionsOf(campaign).map((one) => <Menu.Item key={one} onClick={() => setAction(one)}>{w.actions[one]}</Menu.Item>)}</Menu.Dropdown>
      </Menu>
      {action && <ActionDialog campaign={campaign} action={action} close={close} />}
    </>
  )
}

function ActionDialog({ campaign: c, action, close }: { campaign: Campaign; action: Action; close: () => void }) {
  const { t } = useText()
  const w = t.wizard
  const [name, setName] = useState(c.name)
  const save = useMutation({ ...campaigns.save(c.id), onSuccess: close })
  const updates = {
    rename: { name: name.trim() }, end: { end_now: true },
    archive: { archived: true }, unarchive: { archived: false },
    enableStores: { in_store: true }, disableStores: { in_store: false },
  }
  const nameError = name.trim() ? isDuplicate(save.error) && t.o.nameTaken : t.o.needsName
  const submit = (e: FormEvent) => {
    e.preventDefault()
    if (name.trim()) save.mutate(updates[action])
  }
  const rename = (next: string) => {
    setName(next)
    save.reset()
  }
  return (
    <Modal opened onClose={close} centered returnFocus={false} title={w.actions[action]} closeButtonProps={{ 'aria-label': t.close }}>
      <form className="form" noValidate onSubmit={submit}>
        {action === 'rename' && <TextInput label={t.o.campaignName} value={name} error={nameError} maxLength={200} data-autofocus onChange={(e) => rename(e.currentTarget.value)} />}
        <p>{w.consequences[action]} {action === 'end' && (c.voucher?.gift ?? c.voucher?.loyalty_card) && <b>{w.endsBalances}</b>}</p>
        <Outdates campaigns={[c.id]} error={save.error} />
        {save.error && !nameError && <Failed error={save.error} />}
        <div className="acts end">
          <Button variant="default" onClick={close}>{t.cancel}</Button>
          <Button type="submit" color={action === 'end' ? 'red.8' : undefined} loading={save.isPending}>{w.actions[action]}</Button>
        </div>
      </form>
    </Modal>
  )
}

export function DeleteDraft({ id, name }: { id: string; name: string }) {
  const { wizard: w } = useText().t
  const navigate = useNavigate()
  return <ActionButton label={w.deleteDraft} question={w.confirmDelete(name)} danger change={campaigns.deleteDraft(id)} then={() => navigate({ to: '/campaigns', search: { q: '', page: 1 } })} />
}
