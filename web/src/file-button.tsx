import { Button } from '@mantine/core'
import { useMutation } from '@tanstack/react-query'
import { readOnly } from './api/mutation'
import { Failed } from './parts'
import { useText } from './text'
import { asideButton } from './theme'

/** Downloads a file, loading its content first if needed. It renders before the data so that no click is lost. */
export function FileButton({ label, save, quiet, aside }: { label: string; save: () => Promise<void>; quiet?: boolean; /** A secondary action. */ aside?: boolean }) {
  const { t } = useText()
  const saving = useMutation(readOnly((asPressed: typeof save) => asPressed()))
  return (
    <>
      <Button variant={quiet ? 'default' : 'filled'} {...(aside && asideButton)} loading={saving.isPending} onClick={() => saving.mutate(save)}>{label}</Button>
      <span className="hidden" aria-live="polite">{saving.isSuccess && t.fileSaved}</span>
      {saving.error && <Failed error={saving.error} />}
    </>
  )
}
