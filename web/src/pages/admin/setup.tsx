import { Button } from '@mantine/core'
import { useMutation, useQuery } from '@tanstack/react-query'
import { Link, useNavigate } from '@tanstack/react-router'
import { useState, type FormEvent } from 'react'
import type { Project } from '../../api/client'
import * as projects from '../../api/projects'
import { Select } from '../../dropdowns'
import { zones } from '../../formats'
import { Failed, PageHead } from '../../parts'
import { useText } from '../../text'
import { Landing } from '../landing'
import '../offers/offers.css'
import { DefaultsField } from './defaults'

type Form = Pick<Project, 'currency' | 'time_zone' | 'defaults'>

/** Asks a project without data for the settings that are hard to change later. */
export function Setup() {
  const { setup: text } = useText().t
  const { data: project, error, refetch } = useQuery(projects.current)

  if (project && !project.empty) return <Landing />

  return (
    <>
      <PageHead title={text.title} lead={text.lead} />
      {project ? <SetupForm project={project} /> : error && <Failed error={error} again={() => void refetch()} />}
    </>
  )
}

/** Keeps what an operator or a colleague has chosen, and suggests values in place of the server's defaults. */
function suggestionsFor({ currency, time_zone: zone, defaults }: Project): Form {
  const browserZone = Intl.DateTimeFormat().resolvedOptions().timeZone || zone

  return {
    currency,
    time_zone: zone === 'UTC' ? browserZone : zone,
    defaults,
  }
}

/** Includes the current currency, even if the browser does not know it. */
function currencyOptions(current: string, locale: string) {
  const names = new Intl.DisplayNames(locale, { type: 'currency' })
  const codes = new Set([current, ...Intl.supportedValuesOf('currency')])

  return [...codes].toSorted().map((code) => ({ value: code, label: `${code} – ${names.of(code)}` }))
}

function SetupForm({ project }: { project: Project }) {
  const { t, locale } = useText()
  const navigate = useNavigate()

  const [form, setForm] = useState(() => suggestionsFor(project))
  const set = (changes: Partial<Form>) => setForm({ ...form, ...changes })

  const save = useMutation({ ...projects.save, onSuccess: () => navigate({ to: '/home', replace: true }) })
  const submit = (event: FormEvent) => {
    event.preventDefault()
    save.mutate(form)
  }

  return (
    <form className="fields" onSubmit={submit}>
      <Select
        label={t.u.currency}
        description={t.setup.currencyHelp}
        searchable
        allowDeselect={false}
        data={currencyOptions(project.currency, locale)}
        value={form.currency}
        onChange={(currency) => currency && set({ currency })}
        nothingFoundMessage={t.nothingFound}
      />
      <Select
        label={t.u.zone}
        description={t.u.zoneHelp}
        searchable
        allowDeselect={false}
        data={zones(form.time_zone)}
        value={form.time_zone}
        onChange={(zone) => zone && set({ time_zone: zone })}
        nothingFoundMessage={t.nothingFound}
      />
      <DefaultsField value={form.defaults} onChange={(defaults) => set({ defaults })} />
      {save.error && <Failed error={save.error} />}
      <div className="acts">
        <Button type="submit" loading={save.isPending}>
          {t.setup.save}
        </Button>
        <Button variant="default" component={Link} to="/home" replace>
          {t.setup.skip}
        </Button>
      </div>
    </form>
  )
}
