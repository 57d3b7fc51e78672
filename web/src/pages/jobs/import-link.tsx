import { Button } from '@mantine/core'
import { Link } from '@tanstack/react-router'
import type { List } from '../../api/imports'
import { useImportable } from '../../session'
import { useText } from '../../text'

export function ImportLink({ of }: { of: List }) {
  const { t } = useText()
  return useImportable().includes(of) && <Button variant="default" renderRoot={(props) => <Link to="/jobs/import" search={{ campaign: '', of }} {...props} />}>{t.j.importList}</Button>
}
