import { Button } from '@mantine/core'
import { useMutation, useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { useState, type FormEvent } from 'react'
import type { Campaign } from '../../api/client'
import * as programs from '../../api/programs'
import { ActionButton } from '../../confirm'
import { useFormat } from '../../format'
import { LeaveGuard } from '../../leave-guard'
import { Failed, Note, Section } from '../../parts'
import { usePermission } from '../../session'
import { useText } from '../../text'
import { UnitInput } from '../../unit-input'
import { useFocusInvalid } from '../offers/fields'
import { ProgramTerms } from '../offers/program'
import '../offers/wizard.css'
import { AddReward } from './add-reward'
import { rewardGroups, type RewardField, type RewardGroup } from './reward-fields'

/** Edits a program's earning rates, and the price and value of its rewards. */
export function RewardSettings({ program }: { program: Campaign }) {
  const { t } = useText()
  const f = useFormat()
  const may = usePermission()
  const terms = useQuery(programs.terms(program))
  const isLoyalty = program.campaign_type === 'LOYALTY_PROGRAM'

  if (isLoyalty && !may('balances', 'change'))
    return (
      <>
        <ProgramTerms campaign={program} />
        <p className="dim pad">{t.wizard.noLoyalty}</p>
      </>
    )
  if (terms.error) return <Failed error={terms.error} again={() => void terms.refetch()} />
  if (!terms.data) return <div aria-busy="true" />

  const groups = rewardGroups(terms.data, { program, t, f })
  return (
    <>
      {groups.length > 0 && (
        <Section title={t.wizard.rewards}>
          <RewardForm groups={groups} reload={terms.refetch} />
        </Section>
      )}
      {isLoyalty && <AddReward program={program} />}
      {isLoyalty && <p className="dim pad">{t.programs.apiOnly}</p>}
    </>
  )
}

function RewardForm({ groups, reload }: { groups: RewardGroup[]; reload: () => Promise<unknown> }) {
  const { t } = useText()
  const [typed, setTyped] = useState<Record<string, string>>({})
  const [invalid, setInvalid] = useState<string[]>([])
  const formElement = useFocusInvalid(invalid)

  // Reloading after a failure leaves only the unsaved fields for the retry.
  const save = useMutation({ ...programs.applyEdits, onSuccess: () => setTyped({}), onError: () => reload() })

  const valueOf = (field: RewardField) => typed[field.id] ?? field.stored
  const changed = groups.flatMap((group) => group.fields).filter((field) => valueOf(field) !== field.stored)

  const edit = (field: RewardField, value: string) => {
    setTyped({ ...typed, [field.id]: value })
    setInvalid([])
    save.reset()
  }

  const submit = (e: FormEvent) => {
    e.preventDefault()

    const edits = changed.map((field) => field.parse(valueOf(field)))
    setInvalid(changed.filter((_, i) => !edits[i]).map((field) => field.id))
    if (edits.every((one) => one !== undefined)) save.mutate(edits)
  }

  return (
    <form ref={formElement} className="fields pad" noValidate onSubmit={submit}>
      {groups.map(({ id, title, fields, campaignId, remove }) => (
        <fieldset key={id} className="field-group">
          <legend>{title}</legend>
          {fields.map((field) => (
            <UnitInput
              key={field.id}
              label={field.label}
              description={field.help}
              unit={field.unit}
              value={valueOf(field)}
              error={invalid.includes(field.id) && field.invalid}
              autoComplete="off"
              onChange={(e) => edit(field, e.currentTarget.value)}
            />
          ))}
          {campaignId && (
            <Link to="/campaigns/$id" params={{ id: campaignId }} search={{ tab: 'settings' }}>
              {t.programs.rewardCampaign}
            </Link>
          )}
          {remove && (
            <div className="acts">
              <ActionButton
                danger
                label={t.programs.removeReward}
                about={title}
                question={t.programs.removeRewardSure(title)}
                change={remove}
              />
            </div>
          )}
        </fieldset>
      ))}

      {save.error && (
        <Failed error={save.error} kept={save.variables.length > 1 ? t.programs.partlySaved : undefined} />
      )}
      {save.isSuccess && <Note tone="ok">{t.o.changed}</Note>}
      {save.isIdle && changed.length > 0 && <LeaveGuard>{t.o.unsavedLost}</LeaveGuard>}
      <div className="acts">
        <Button type="submit" loading={save.isPending}>
          {t.programs.saveRewards}
        </Button>
      </div>
    </form>
  )
}
