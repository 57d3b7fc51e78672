// The parts that the dialogs for an order's refunds share.
import { Button, Modal } from '@mantine/core'
import { useDisclosure } from '@mantine/hooks'
import { useMutation, useQuery } from '@tanstack/react-query'
import { useState, type ReactNode } from 'react'
import * as branches from '../../api/branches'
import { RequestError } from '../../api/client'
import * as orders from '../../api/orders'
import { Select } from '../../dropdowns'
import { Failed, Note } from '../../parts'
import type { Receipt } from '../../receipt'
import { useText } from '../../text'

type DialogProps = {
  title: string
  /** An open dialog stays when this becomes false, as it may through the dialog's own write. */
  offered: boolean
  children: (close: () => void) => ReactNode
}

/** A button and its dialog. */
export function OrderDialog({ title, offered, children }: DialogProps) {
  const { t } = useText()
  const [opened, dialog] = useDisclosure(false)

  return (
    <>
      {offered && (
        <Button variant="default" onClick={dialog.open}>
          {title}
        </Button>
      )}
      <Modal
        opened={opened}
        onClose={dialog.close}
        size="lg"
        title={title}
        closeButtonProps={{ 'aria-label': t.close }}
      >
        {children(dialog.close)}
      </Modal>
    </>
  )
}

/** Holds the store whose daily totals get a refund. It starts as that of the sale. An empty ID is the online store. */
export function useStore(receipt: Receipt) {
  const all = useQuery(branches.all)
  const [chosen, setChosen] = useState<string>()

  const open = all.data?.filter((store) => store.active)
  const isClosed = open !== undefined && !open.some(({ id }) => id === receipt.branch_id)

  return {
    id: chosen ?? (isClosed ? '' : (receipt.branch_id ?? '')),
    open: open ?? [],
    choose: (id: string) => setChosen(id),
  }
}

export function StoreSelect({ store, disabled }: { store: ReturnType<typeof useStore>; disabled: boolean }) {
  const { t } = useText()
  if (store.open.length === 0) return null

  return (
    <Select
      label={t.br.branch}
      description={t.returns.storeHelp}
      value={store.id}
      data={[{ value: '', label: t.br.webShop }, ...store.open.map(({ id, name }) => ({ value: id, label: name }))]}
      allowDeselect={false}
      disabled={disabled}
      onChange={(id) => store.choose(id ?? '')}
    />
  )
}

/** Shows why a write failed. If the order has changed since the dialog opened, it offers the current one. */
export function OrderFailure({ error, close }: { error: Error | null; close: () => void }) {
  const { t } = useText()
  const reload = useMutation({ ...orders.reload, onSuccess: close })
  if (!error) return null

  const isOutdated = error instanceof RequestError && error.answer?.key === 'outdated_copy'
  if (!isOutdated) return <Failed error={error} />

  return (
    <Note
      tone="bad"
      action={
        <Button variant="default" loading={reload.isPending} onClick={() => reload.mutate()}>
          {t.returns.showCurrent}
        </Button>
      }
    >
      {t.returns.outdated}
    </Note>
  )
}
