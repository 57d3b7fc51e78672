import { Button, Modal } from '@mantine/core'
import { useDisclosure } from '@mantine/hooks'
import { useMutation } from '@tanstack/react-query'
import { useNavigate } from '@tanstack/react-router'
import { useState } from 'react'
import * as plans from '../../api/promotion-plans'
import { Failed } from '../../parts'
import { useProject } from '../../session'
import { useText } from '../../text'
import { Choice } from '../offers/fields'
import { PlanPreview } from './plan-preview'

/** listed holds the rows of the page if the list has filters that a bulk change lacks. */
type Props = { selected: string[]; search: string; listed: string[] | undefined }

const actions = ['end', 'disable'] as const

/** Ends or disables the selected promotions, or else all that match the search. */
export function BulkChange(props: Props) {
  const { t } = useText()
  const { title } = t.promotionPlan.bulk
  const [isOpen, dialog] = useDisclosure(false)

  return (
    <>
      <Button
        variant="default"
        disabled={props.selected.length === 0 && props.listed?.length === 0}
        onClick={dialog.open}
      >
        {title}
      </Button>
      <Modal
        opened={isOpen}
        onClose={dialog.close}
        size="xl"
        title={title}
        closeButtonProps={{ 'aria-label': t.close }}
      >
        <Steps {...props} />
      </Modal>
    </>
  )
}

function useScope({ selected, search, listed }: Props) {
  const text = useText().t.promotionPlan.bulk

  if (selected.length > 0) return { filter: { ids: selected }, label: text.selected(selected.length) }
  if (listed) return { filter: { ids: listed }, label: text.listed(listed.length) }

  return search ? { filter: { search }, label: text.matching(search) } : { filter: { all: true }, label: text.all }
}

function Steps(props: Props) {
  const { t } = useText()
  const text = t.promotionPlan.bulk
  const scope = useScope(props)
  const [action, setAction] = useState<plans.BulkChange['action']>('end')
  const preview = useMutation(plans.previewBulk)

  if (preview.isSuccess)
    return <Confirmation change={preview.variables} preview={preview.data} onBack={preview.reset} />

  return (
    <div className="form wide">
      <Choice
        label={scope.label}
        value={action}
        onChange={setAction}
        options={actions.map((value) => ({ value, label: text.actions[value], help: text.help[value] }))}
      />
      {preview.error && <Failed error={preview.error} />}
      <div className="acts end">
        <Button loading={preview.isPending} onClick={() => preview.mutate({ action, ...scope.filter })}>
          {t.j.mapping.preview}
        </Button>
      </div>
    </div>
  )
}

const focus = (element: HTMLElement | null) => element?.focus()

function Confirmation({
  change,
  preview: { plan, key },
  onBack,
}: {
  change: plans.BulkChange
  preview: plans.Preview
  onBack: () => void
}) {
  const { t } = useText()
  const text = t.promotionPlan.bulk
  const navigate = useNavigate()
  const hasApprovals = useProject()?.releases.campaigns
  const apply = useMutation({
    ...plans.applyBulk,
    onSuccess: (job) => navigate({ to: '/promotions/plans/$id', params: { id: job.async_action_id } }),
  })

  const { selection } = plan
  const count = plans.changeCount(plan)

  return (
    <div className="form wide" tabIndex={-1} ref={focus}>
      <PlanPreview plan={plan} />
      {count > 0 && <p className="dim">{hasApprovals ? text.undoNeedsApproval : text.canUndo}</p>}
      {apply.error && <Failed error={apply.error} />}
      <div className="acts end">
        <Button variant="default" onClick={onBack}>
          {t.o.back}
        </Button>
        {selection && count > 0 && (
          <Button color="red.8" loading={apply.isPending} onClick={() => apply.mutate({ ...change, selection, key })}>
            {text.confirm[change.action](count)}
          </Button>
        )}
      </div>
    </div>
  )
}
