import { Button, CopyButton, Modal } from '@mantine/core'
import { useDisclosure } from '@mantine/hooks'
import { IconCheck, IconCode } from '@tabler/icons-react'
import { useMutation } from '@tanstack/react-query'
import { Link, useNavigate, useSearch } from '@tanstack/react-router'
import { useEffect, useState } from 'react'
import { deleteDraft } from '../../api/campaigns'
import { withAnnouncement } from '../../api/mutation'
import { isDuplicate, type Campaign } from '../../api/client'
import { asOpened, DraftChanged, isDraft, isSaved, save, start, storedTerms, inProgress, unsaved, withMetadata, type Saved } from '../../api/drafts'
import { useFormat } from '../../format'
import { Failed, Note, PageHead, stateOf, StatusBadge } from '../../parts'
import { useText } from '../../text'
import { instantOf } from '../../zone'
import { apiCall } from './api-call'
import { useCommonRules } from './conditions'
import { Backtest } from '../backtests/backtest'
import { CodesReplaced, DraftEdited, Launched, useDraft, wantsOtherCodes } from './draft-state'
import { useFocusInvalid } from './fields'
import { blank, codesOf, createOf, formOf, minimumOrderOf, restored, type Form } from '../../offer-form/form'
import { DeleteDraft } from './lifecycle'
import { OfferPicker } from './offer-picker'
import { isProgram } from '../../offer-form/offer-types'
import { useCreateProgram } from './program'
import { Review } from './review'
import { Preflight, usePreflight } from './preflight'
import { problemsOf, type Problems } from './problems'
import { useAnswers, useSummary, useDateTimeLabel } from './summary'
import { useStep } from './step'
import { CodesStep, KindStep, LimitsStep, EligibilityStep } from './steps'
import { Templates } from './templates'
import { ValueStep } from './value-step'
import { CampaignApprovals, useApprovalLabels } from '../approvals/campaign'
import { programProblems } from '../programs/form'
import { ProgramLimits } from '../programs/limits'
import { ProgramReview } from '../programs/review'
import './offers.css'

const last = 6
const forms = [KindStep, ValueStep, EligibilityStep, LimitsStep, CodesStep]
const programForms = [KindStep, ValueStep, ProgramLimits, ProgramReview]
const questions = forms.map((_, i) => i + 1)

/** Loads the draft or source campaign in the URL, then renders the wizard. */
export function NewCampaign() {
  const { t } = useText()
  const f = useFormat()
  const asked = useSearch({ from: '/in/campaigns/new' })
  const [{ draft, from }] = useState(asked) // the wizard updates the URL later
  const named = draft || from
  const { query: known, codes, isLoading } = useDraft(named)
  const c = known.data

  // The wizard must keep its state when a launch creates codes.
  const [hasOpened, setOpened] = useState(false)
  const isReady = c !== undefined && !(draft && (isLoading || known.isFetching))
  if (isReady && !hasOpened) setOpened(true)

  if (known.error && !c) return <Failed error={known.error} again={() => void known.refetch()} />
  if (named && !hasOpened) return <div aria-busy="true" />
  if (!c) {
    const { handed, ...kept } = unsaved.read()
    return <Wizard first={restored(blank, kept)} stored={undefined} offered={Boolean(kept.name) && !handed} />
  }
  const there = formOf(c, f)
  const opened = { ...withMetadata(there, c), ...codes }
  if (draft) return <Wizard first={{ ...opened, ...inProgress.read(c) }} stored={asOpened(c, opened, f.zone, f.amount)} offered={false} />
  return <Wizard first={copyForm(c, there, t.o.copyOf(there.name))} stored={undefined} offered={false} />
}

/** Builds a duplicate's form. A past start becomes "now", and a past end must be re-entered. */
function copyForm(c: Campaign, there: Form, name: string): Form {
  const over = c.expiration_date && Date.parse(c.expiration_date) <= Date.now()
  const begun = c.start_date && Date.parse(c.start_date) <= Date.now()
  return { ...there, name, ...(begun && { begins: 'now' as const, start: blank.start }), ...(over && { ends: '' as const, end: blank.end }), ...(c.vouchers_count === 1 && there.kind === 'each' && { kind: 'shared' as const }) }
}

type Props = { first: Form; stored: Saved | undefined; offered: boolean }

function Wizard({ first, stored, offered }: Props) {
  const { t } = useText()
  const f = useFormat()
  const sentence = useSummary()
  const when = useDateTimeLabel()
  const answers = useAnswers()
  const asking = useApprovalLabels()
  const { draft } = useSearch({ from: '/in/campaigns/new' })
  const navigate = useNavigate({ from: '/campaigns/new' })
  const [form, setForm] = useState(first)
  const [again, setAgain] = useState(offered)
  const [wrong, setWrong] = useState<Problems>({})
  const [saved, setSaved] = useState(stored)
  const [call, box] = useDisclosure(false)
  const body = useFocusInvalid(wrong)
  const common = useCommonRules()
  // A program consists of several objects, so it has no draft and is created after its review.
  const program = isProgram(form.offer)
  const problems = (at: number) => (program ? programProblems : problemsOf)(at, form, t, f)
  const isDone = (at: number) => Object.keys(problems(at)).length === 0
  const open = questions.find((at) => !isDone(at) || (at === 3 && !program && minimumOrderOf(form))) ?? last // the first incomplete step, counting an unsaved minimum
  const stepNames = program ? [...t.o.stepNames.slice(0, 1), t.wizard.rewards, t.limits, t.programs.review] : t.o.stepNames
  const { query: current, codes, isLoading: awaitsCodes } = useDraft(saved?.id)
  const replacesCodes = codes !== undefined && wantsOtherCodes(form, codes)
  const isLaunched = current.data !== undefined && !isDraft(current.data)
  const canReview = saved && !replacesCodes
  const at = useStep(Math.min(open, stepNames.length, canReview ? last : last - 1), saved?.id)
  const set = (changes: Partial<Form>) => {
    const next = { ...form, ...changes }
    setForm(next)
    setWrong({})
    if (saved) inProgress.keep(saved, next)
    else unsaved.keep(next)
  }
  const take = (other: Form) => {
    setAgain(false)
    set(other)
  }
  const anew = () => {
    unsaved.forget()
    setForm(blank)
    setAgain(false)
    void navigate({ search: { step: 1, draft: '', from: '' } })
  }
  const showNameTaken = async (e: Error) => {
    if (!isDuplicate(e)) return
    await navigate({ search: { step: 1, draft, from: '' } })
    setWrong({ name: t.o.nameTaken })
  }
  const newProgram = useCreateProgram(showNameTaken)
  const discard = useMutation({
    ...deleteDraft(saved?.id ?? ''),
    onSuccess: () => {
      setSaved(undefined)
      unsaved.keep(form)
      return navigate({ search: { step: 2, draft: '', from: '' } })
    },
  })
  const keep = useMutation({
    ...save,
    onSuccess: (now, asked) => {
      setSaved(now)
      inProgress.keep(now, asked.form)
      unsaved.forget()
    },
    onError: (e) => (e instanceof DraftChanged ? current.refetch() : showNameTaken(e)),
  })
  const begin = useMutation({
    ...withAnnouncement(start, () => (stateOf({ start_date: createOf(form, f.zone, f.amount).start_date ?? '' }) === 'scheduled' ? t.plan.scheduled : t.plan.started)(form.name.trim())),
    onSuccess: (_, { saved: { id } }) => navigate({ to: '/campaigns/$id', params: { id } }),
    onError: async (e) => {
      await current.refetch() // it may have codes by now
      if (form.kind !== 'shared' || !isDuplicate(e)) return
      await navigate({ search: { step: last - 1, draft, from: '' } })
      setWrong({ text: t.plan.codeTaken })
    },
  })
  // Focus the step's first field, or the step itself.
  useEffect(() => {
    const step = body.current?.querySelector('.fields') ?? body.current
    const field = step?.querySelector<HTMLElement>('input')
    ;(at === last ? body.current : (field?.closest('.choice')?.querySelector<HTMLElement>('input:checked') ?? field ?? body.current))?.focus({ preventScroll: true })
  }, [at, body])
  const go = async (next: number) => {
    const found = problems(at)
    if (next > at && Object.keys(found).length > 0) return setWrong(found)
    begin.reset() // its request for approval may be about other terms
    if (program && saved) return discard.mutate() // the draft is of the previous offer type
    if (program) return next > stepNames.length ? newProgram.create(form) : navigate({ search: { step: next, draft: '', from: '' } })
    const whole = await common.settled(form)
    if (!whole) return undefined // the page shows the error
    if (whole !== form) set(whole)
    const savable = isDone(1) && isDone(2)
    const id = savable ? (await keep.mutateAsync({ form: whole, saved, zone: f.zone, amount: f.amount, replacesCodes }).catch(() => undefined))?.id : draft
    if (savable && !id) return undefined
    return navigate({ search: { step: next, draft: id ?? '', from: '' } })
  }
  const alone = () => {
    set({ exclusive: true })
    keep.mutate({ form: { ...form, exclusive: true }, saved, zone: f.zone, amount: f.amount })
    body.current?.focus({ preventScroll: true }) // the focused button is removed
  }
  // The last step previews and launches the saved draft, even when opened by URL.
  const unkept = !isSaved({ form, saved, zone: f.zone, amount: f.amount })
  const behind = at === last && unkept
  const isSaveIdle = !keep.isPending && !keep.isError
  const needsSave = behind && canReview && !isLaunched
  useEffect(() => {
    if (needsSave && isSaveIdle) keep.mutate({ form, saved, zone: f.zone, amount: f.amount })
  })
  const launch = () => {
    const late = questions.find((step) => !isDone(step)) // its end may have passed while the page was open
    if (late) void go(late).then(() => setWrong(problems(late)))
    else if (saved) begin.mutate({ form, saved })
  }
  const Fields = (program ? programForms : forms)[at - 1]
  const preflight = usePreflight(at === last && !behind ? saved?.id : undefined, { codes: codesOf(form) })
  const begins = form.begins === 'at' && stateOf({ start_date: instantOf(form.start, f.zone) ?? '' }) === 'scheduled' && when(form.start)
  const isSettled = !keep.isPending && !current.isFetching
  const hasOtherTerms = saved && current.data && storedTerms(current.data) !== saved.terms
  const isEdited = at === last && isSettled && hasOtherTerms
  const showsStoredDraft = !isEdited && !behind && isSaveIdle
  const canLaunch = canReview && showsStoredDraft && !awaitsCodes
  const isLaunchExplained = begin.error instanceof DraftChanged || (form.kind === 'shared' && isDuplicate(begin.error))

  if (current.data && isLaunched && !begin.isPending) return <Launched campaign={current.data} />

  return (
    <>
      <PageHead crumb={<Link to="/campaigns" search={{ q: '', page: 1 }}>{t.campaigns}</Link>} title={form.name.trim() || t.o.newCampaign} state={saved && <StatusBadge state="draft" />} lead={sentence(form)}>
        {saved && <DeleteDraft id={saved.id} name={saved.body.name} />}
        {!program && isDone(1) && isDone(2) && <Button variant="default" className="hide-s" leftSection={<IconCode size={16} stroke={1.6} />} onClick={box.open}>{t.o.asCall}</Button>}
      </PageHead>
      {again && !saved && <Note action={<Button variant="default" onClick={anew}>{t.o.beginAnew}</Button>}>{t.o.offeredAgain}</Note>}
      {saved && <CampaignApprovals campaign={saved.id} />}
      <div className="wizard">
        <nav aria-label={t.o.steps}>
          <ol className="steps">
            {stepNames.map((name, i) => {
              const done = i + 1 < stepNames.length && isDone(i + 1) && i + 1 < open
              return (
                <li key={name}>
                  <button type="button" disabled={i + 1 > open} aria-current={i + 1 === at ? 'step' : undefined} onClick={() => void go(i + 1)}>
                    <span className="dot">{done ? <IconCheck size={13} stroke={2.5} aria-hidden="true" /> : i + 1}</span><b>{name}</b>
                  </button>
                  {done && i + 1 !== at && <p className={form.kind === 'shared' && answers(form)[i] === form.text.trim() ? 'typed' : undefined}>{answers(form)[i]}</p>}
                </li>
              )
            })}
          </ol>
          <p className="stepnow" id="step" aria-live="polite">{t.o.stepOf(at, stepNames.length)}: {stepNames[at - 1]}</p>
          <p className="saved" role="status"><span>{saved ? t.o.savedAt(f.clock(saved.at)) : form.name && t.o.keptHere}</span>{saved && unkept && form !== first && at < last && <span className="sub">{t.plan.notInDraft}</span>}</p>
        </nav>
        <form ref={body} tabIndex={-1} aria-labelledby="step" noValidate onSubmit={(e) => { e.preventDefault(); if (at < last) void go(at + 1) }}>
          {Fields && (
            <div className="fields">
              {at === 1 && <OfferPicker form={form} wrong={wrong} set={set} />}
              {at === 1 && !saved && <Templates name={again ? '' : form.name} take={take} copy={(c) => { const there = formOf(c, f); take(copyForm(c, there, t.o.copyOf(there.name))) }} />}
              <Fields form={form} wrong={wrong} set={set} />
              {program && at === stepNames.length && asking && <Note>{t.wizard.programApproval}</Note>}
            </div>
          )}
          {!Fields && <Preflight found={preflight} shared={form.kind === 'shared'} onAlone={alone}>{saved && <Backtest campaignId={saved.id} codes={codesOf(form)} />}<Review form={form} go={(step) => void go(step)} /></Preflight>}
          {codes && replacesCodes && <CodesReplaced codes={codes} keep={() => set(codes)} />}
          {saved && isEdited && <DraftEdited id={saved.id} />}
          {keep.error && !wrong.name && <Failed error={keep.error} />}
          {newProgram.error && !isDuplicate(newProgram.error) && <Failed error={newProgram.error} />}
          {discard.error && <Failed error={discard.error} />}
          {common.error && <Failed error={common.error} />}
          {begin.error && !isLaunchExplained && <Failed error={begin.error} kept={t.plan.draftKept} />}
          <footer className="finish">
            {at > 1 && <Button variant="default" onClick={() => void go(at - 1)}>{t.o.back}</Button>}
            <span className="gap" />
            {at < last && <Button type="submit" loading={keep.isPending || common.pending || discard.isPending || newProgram.isPending}>{at < stepNames.length ? t.o.nextStep : asking ? t.o.keepDraft : t.o.startNow}</Button>}
            {at === last && <Button variant="default" renderRoot={(props) => <Link to="/campaigns/$id" params={{ id: saved?.id ?? '' }} {...props} />}>{t.o.keepDraft}</Button>}
            {at === last && <Button loading={begin.isPending} disabled={!canLaunch} onClick={launch}>{asking?.start ?? (begins ? t.o.startAt(begins) : t.o.startNow)}</Button>}
          </footer>
        </form>
      </div>
      <ApiCall opened={call} onClose={box.close} text={apiCall(form, f.zone, f.amount)} />
    </>
  )
}

function ApiCall({ opened, onClose, text }: { opened: boolean; onClose: () => void; text: string }) {
  const { t } = useText()
  return (
    <Modal opened={opened} onClose={onClose} size="lg" title={t.o.asCall} closeButtonProps={{ 'aria-label': t.close }}>
      <p className="dim">{t.o.asCallHelp}</p>
      <pre className="call mono" tabIndex={0} role="region" aria-label={t.o.asCall}>{text}</pre>
      <div className="acts end"><CopyButton value={text}>{({ copied, copy }) => <Button variant="default" onClick={copy}>{copied ? t.copied : t.copy}</Button>}</CopyButton></div>
    </Modal>
  )
}
