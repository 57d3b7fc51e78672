import { ActionIcon } from '@mantine/core'
import { IconArrowDown, IconArrowUp } from '@tabler/icons-react'
import { useText } from './text'

type Move = { name: string; first: boolean; last: boolean; busy?: boolean; move: (by: -1 | 1) => void }

/** Reorders a list item. The buttons stay focusable so that keyboard users keep their position. */
export function MoveButtons({ name, first, last, busy, move }: Move) {
  const { t } = useText()
  const button = (by: -1 | 1, label: string, off: boolean) => (
    <ActionIcon variant="subtle" color="gray" size="lg" aria-label={label} aria-disabled={off || busy} data-disabled={off || undefined} onClick={() => !off && !busy && move(by)}>
      {by < 0 ? <IconArrowUp size={17} stroke={1.6} aria-hidden="true" /> : <IconArrowDown size={17} stroke={1.6} aria-hidden="true" />}
    </ActionIcon>
  )
  return <span className="moves">{button(-1, t.p.moveUp(name), first)}{button(1, t.p.moveDown(name), last)}</span>
}

/** Returns the list with an element moved by one position. */
export function moved<T>(all: readonly T[], at: number, by: -1 | 1): T[] {
  const next = [...all]
  const [item] = next.splice(at, 1)
  return item === undefined ? next : next.toSpliced(at + by, 0, item)
}
