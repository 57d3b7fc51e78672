import { Button } from '@mantine/core'
import { useMutation, useQueries } from '@tanstack/react-query'
import { useState, type FormEvent } from 'react'
import * as campaigns from '../../api/campaigns'
import { isVersionConflict, type Campaign } from '../../api/client'
import { quiet } from '../../api/mutation'
import * as rules from '../../api/rules'
import { useFormat } from '../../format'
import { LeaveGuard } from '../../leave-guard'
import { Failed, Note, Section } from '../../parts'
import { usePermission } from '../../session'
import { useText } from '../../text'
import { Outdates } from '../approvals/outdates'
import { useFocusInvalid } from '../offers/fields'
import type { Form } from '../../offer-form/form'
import { OtherLimits } from '../offers/limit-fields'
import { problemsOf, type Problems } from '../offers/problems'
import { ProgramTerms } from '../offers/program'
import { ReloadedNotice, versionOf } from '../offers/reloaded'
import { NameForCustomers } from '../offers/steps'
import { rulesOf, useConditions } from '../offers/terms'
import { DiscountField } from '../offers/value-step'
import { hasSimpleDiscount, limitProblems, programChanges, programFormOf } from './form'
import { useFriendRules } from './friend-rules'
import { ProgramLimits } from './limits'
import { RewardSettings } from './reward-settings'

/** Edits a program. Its rewards are separate objects, which are saved and approved on their own. */
export function ProgramSettings({ campaign }: { campaign: Campaign }) {
  const { t } = useText()
  const may = usePermission()
  const [initialRules] = useState(() => rulesOf(campaign)) // waiting for later ones would discard edits
  const known = useQueries({ queries: initialRules.map(rules.byId) })
  const failed = known.find((rule) => rule.error)

  if (!may('offers', 'change'))
    return (
      <>
        <p className="dim pad">{t.programs.readOnly}</p>
        <ProgramTerms campaign={campaign} />
      </>
    )
  if (failed) return <Failed error={failed.error} again={() => void failed.refetch()} />
  if (known.some((rule) => rule.isPending)) return <div aria-busy="true" />

  return (
    <div className="cols settings">
      <div>
        <Section title={t.programs.program}>
          <ProgramForm campaign={campaign} />
        </Section>
      </div>
      <div>
        <RewardSettings program={campaign} />
      </div>
    </div>
  )
}

function ProgramForm({ campaign }: { campaign: Campaign }) {
  const { t } = useText()
  const f = useFormat()
  const [stored, setStored] = useState(campaign) // the version being edited
  const [edits, setEdits] = useState<Partial<Form>>({})
  const [wrong, setWrong] = useState<Problems>({})
  const formElement = useFocusInvalid(wrong)

  const friendRules = useFriendRules(rulesOf(stored))
  const otherConditions = useConditions().of(friendRules.others)
  const form = { ...programFormOf(stored, f), ...friendRules.fields, ...edits }
  const editsDiscount = hasSimpleDiscount(stored, f)
  const expiresYearly = stored.voucher?.loyalty_card?.expiration_rules?.period_type === 'FIXED_DAY_OF_YEAR'

  const reload = async () => setStored(await campaigns.read(campaign.id))
  const save = useMutation({
    ...quiet(campaigns.save(campaign.id)),
    onSuccess: (saved) => {
      setStored(saved)
      setEdits({})
    },
    onError: (e) => isVersionConflict(e) && reload(),
  })

  const set = (changes: Partial<Form>) => {
    setEdits({ ...edits, ...changes })
    setWrong({})
    save.reset()
  }

  const submit = async (e: FormEvent) => {
    e.preventDefault()

    const { reward: _savedSeparately, ...discountProblems } = problemsOf(2, form, t, f)
    const problems = { ...(editsDiscount && discountProblems), ...limitProblems(form, t, f, true) }
    setWrong(problems)
    if (Object.keys(problems).length > 0) return

    const ruleIds = await friendRules.resolve(form)
    if (!ruleIds) return

    const changes = programChanges(stored, form, f)
    const rulesChanged = String(ruleIds.toSorted()) !== String(rulesOf(stored).toSorted())
    if (rulesChanged) changes.validation_rules = ruleIds.length > 0 ? ruleIds : null
    save.mutate({ ...changes, ...versionOf(stored) })
  }

  const step = { form, wrong, set }
  const error = friendRules.error ?? save.error

  return (
    <form ref={formElement} className="fields pad" noValidate onSubmit={(e) => void submit(e)}>
      <NameForCustomers {...step} />
      {editsDiscount && (
        <fieldset className="field-group">
          <legend>{t.wizard.friendGets}</legend>
          <DiscountField {...step} />
        </fieldset>
      )}
      <ProgramLimits {...step} />
      {expiresYearly && <p className="dim">{t.programs.expiresYearly}</p>}
      <OtherLimits form={form} />
      {otherConditions && <p className="dim">{t.programs.otherConditions(otherConditions)}</p>}
      <p className="dim">{t.going.limitsCount}</p>

      <Outdates campaigns={[campaign.id]} error={save.error} />
      {isVersionConflict(error) ? (
        <ReloadedNotice campaign={stored} />
      ) : (
        error && <Failed error={error} readAnew={reload} />
      )}
      {save.isSuccess && <Note tone="ok">{t.o.changed}</Note>}
      {save.isIdle && Object.keys(edits).length > 0 && <LeaveGuard>{t.o.unsavedLost}</LeaveGuard>}
      <div className="acts">
        <Button type="submit" loading={save.isPending || friendRules.isPending}>
          {t.save}
        </Button>
      </div>
    </form>
  )
}
