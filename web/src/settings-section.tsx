import { Switch } from '@mantine/core'
import { IconHelpCircle } from '@tabler/icons-react'
import { useState, type ReactNode } from 'react'
import { useText } from './text'
import './settings-section.css'

/** A titled group of settings. Field descriptions stay hidden until the user selects Help. */
export function SettingsSection({ id, title, disabled, children }: { id: string; title: string; disabled?: boolean; children: ReactNode }) {
  const { t } = useText()
  const [help, setHelp] = useState(false)
  return (
    <section id={id} className={help ? 'settings-section with-help' : 'settings-section'}>
      <header>
        <h2 id={`${id}-title`}>{title}</h2>
        <button type="button" className="link" aria-expanded={help} aria-describedby={`${id}-title`} onClick={() => setHelp(!help)}>
          <IconHelpCircle size={16} stroke={1.6} aria-hidden="true" />{t.navigation.help}
        </button>
      </header>
      <fieldset className="bare" disabled={disabled} aria-labelledby={`${id}-title`}>{children}</fieldset>
    </section>
  )
}

/** A switch that shows its dependent fields while it is on. */
export function Toggle({ label, description, checked, onChange, children }: { label: string; description?: string; checked: boolean; onChange: (on: boolean) => void; children: ReactNode }) {
  return (
    <div role="group" aria-label={label}>
      <Switch label={label} description={description} checked={checked} withThumbIndicator={false} onChange={(e) => onChange(e.currentTarget.checked)} />
      {checked && <div className="dependent-fields">{children}</div>}
    </div>
  )
}
