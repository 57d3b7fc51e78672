import { Button, Modal } from '@mantine/core'
import { useMutation } from '@tanstack/react-query'
import { useState, type FormEvent, type ReactNode } from 'react'
import { isVersionConflict, type Campaign } from '../../api/client'
import * as promotions from '../../api/promotions'
import type { Tier } from '../../api/promotions'
import { Conflict } from '../../conflict'
import { useFormat } from '../../format'
import { Failed } from '../../parts'
import { useText } from '../../text'
import { Outdates } from '../approvals/outdates'
import { useCommonRules } from '../offers/conditions'
import { useFocusInvalid } from '../offers/fields'
import { useOtherZone } from '../offers/other-zone'
import type { Problems } from '../offers/problems'
import { TierFields, tierProblems } from './tier-fields'
import {
  tierChanges,
  tierDiscount,
  tierFormOf,
  tierRules,
  tiersOf,
  tierTerms,
  type TierForm,
  type TierTerms,
} from './tier-form'
import { useTierLabel } from './tier-label'

type Props = { campaign: Campaign; onClose: () => void; onSaved: (tier: Tier) => void }

/** Edits a tier. If another user has changed it, it shows both versions instead of saving. */
export function EditTier({ campaign, tier, onClose, onSaved }: Props & { tier: Tier }) {
  const { t } = useText()
  const f = useFormat()
  const label = useTierLabel()
  const [base, setBase] = useState(tier)
  const [mine, setMine] = useState<TierTerms>()
  const [theirs, setTheirs] = useState<Tier>()

  const showConflict = async () => setTheirs(await promotions.readTier(tier.id))
  const save = useMutation({
    ...promotions.updateTier,
    onSuccess: (result) => (result.isSaved ? onSaved(result.tier) : setTheirs(result.tier)),
    onError: (e) => isVersionConflict(e) && showConflict(),
  })

  const reset = () => {
    setTheirs(undefined)
    save.reset()
  }

  const saveOver = (current: Tier, terms: TierTerms) => {
    const before = tierTerms(tierDiscount(base), tierFormOf(campaign, base, f), f)

    setMine(terms)
    setTheirs(undefined)
    save.mutate({ base: current, changes: tierChanges(before, terms, current) })
  }

  return (
    <Dialog title={t.tiers.edit} onClose={onClose}>
      <TermsForm
        key={promotions.tierVersion(base)}
        campaign={campaign}
        tier={base}
        isLadder={tiersOf(campaign).length > 1}
        isSaving={save.isPending}
        onEdit={reset}
        onSubmit={(terms) => saveOver(base, terms)}
      >
        <Outdates campaigns={[campaign.id]} error={save.error} />
        {save.error && !theirs && <Failed error={save.error} readAnew={showConflict} />}
        {theirs && mine && (
          <Conflict
            title={t.o.changedMeanwhile}
            at={theirs.updated_at}
            theirs={`${theirs.name}: ${label(theirs, tierRules(theirs))}`}
            mine={`${mine.name}: ${label(mine, mine.validation_rules)}`}
            onMine={() => saveOver(theirs, mine)}
            onTheirs={() => {
              setBase(theirs)
              reset()
            }}
          />
        )}
      </TermsForm>
    </Dialog>
  )
}

/** Adds a tier, starting from the discount, rule and dates of the last one. */
export function AddTier({ campaign, onClose, onSaved }: Props) {
  const { t } = useText()
  const [id] = useState(() => crypto.randomUUID())
  const [template] = useState(
    () =>
      ({ action: { discount: { type: 'PERCENT', percent_off: 10 } }, ...tiersOf(campaign).at(-1), name: '' }) as Tier,
  )
  const add = useMutation({ ...promotions.addTier(campaign.id, id), onSuccess: onSaved })

  return (
    <Dialog title={t.tiers.add} onClose={onClose}>
      <TermsForm
        campaign={campaign}
        tier={template}
        isLadder
        isSaving={add.isPending}
        onEdit={add.reset}
        onSubmit={add.mutate}
      >
        <Outdates campaigns={[campaign.id]} error={add.error} />
        {add.error && <Failed error={add.error} />}
      </TermsForm>
    </Dialog>
  )
}

function Dialog(props: { title: string; onClose: () => void; children: ReactNode }) {
  const { t } = useText()

  return <Modal opened size={520} closeOnClickOutside={false} closeButtonProps={{ 'aria-label': t.close }} {...props} />
}

type FormProps = {
  campaign: Campaign
  tier: Tier
  isLadder: boolean
  isSaving: boolean
  onEdit: () => void
  onSubmit: (terms: TierTerms) => void
  /** The outcome of the last attempt to save. */
  children: ReactNode
}

function TermsForm({ campaign, tier, isLadder, isSaving, onEdit, onSubmit, children }: FormProps) {
  const { t } = useText()
  const f = useFormat()
  const rules = useCommonRules()

  const stored = tierDiscount(tier)
  const initial = tierFormOf(campaign, tier, f)
  const [form, setForm] = useState(initial)
  const [wrong, setWrong] = useState<Problems>({})
  const element = useFocusInvalid(wrong)
  useOtherZone(initial, setForm)

  const set = (changes: Partial<TierForm>) => {
    setForm((current) => ({ ...current, ...changes }))
    setWrong({})
    onEdit()
  }

  const submit = async (e: FormEvent) => {
    if (e.target !== e.currentTarget) return // the dialog for a new collection
    e.preventDefault()

    const problems = tierProblems(stored, form, t, f)
    setWrong(problems)
    if (Object.keys(problems).length > 0) return

    const settled = await rules.settled(form)
    if (settled) onSubmit(tierTerms(stored, settled, f))
  }

  return (
    <form ref={element} className="form wide" noValidate onSubmit={(e) => void submit(e)}>
      <TierFields stored={stored} isLadder={isLadder} form={form} wrong={wrong} set={set} />
      {rules.error && <Failed error={rules.error} />}
      {children}
      <div className="acts end">
        <Button type="submit" loading={isSaving || rules.pending}>
          {t.save}
        </Button>
      </div>
    </form>
  )
}
