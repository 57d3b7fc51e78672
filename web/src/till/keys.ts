// Which of the keys before an Enter are a scanner's. It is told from hands by its speed, and in a field for money
// a slow one by what it types. A scan that stalls early looks like a hand and then a scan, so there may be several readings.

/** How soon a key of a scanner follows, in milliseconds: wireless ones need some 30. */
const quickMax = 60
/** No hand types several keys so soon after each other. */
const machineMax = 20
/** The longest pause inside a code, when the air or the tablet is busy. A longer one is a stall. */
export const pauseMax = 200
/** A hand mostly needs longer to get from a sum to the scanner. */
const reachMin = 1000
/** What came before a longer stall is part of a scan only if the shop knows the whole, or no hand can have typed it. */
const stallMax = 3000
/** Of so many quick keys one may come late. Fewer were typed by a quick hand. */
const quickPerPause = 4
/** What is shorter was typed by a quick hand. */
const charsMin = 4
/** So many quick keys before a stall are the start of a scan. Two may be a hand's. */
const startMin = 3
/** The shortest barcode has so many figures. */
const barcodeMin = 8
/** Each reading costs questions to the server. */
const readingsMax = 5

export type Key = { key: string; at: number }
/** The keys from one on, as a scan. Hands can be as quick as a slow scanner, so its text does not count as scanned. */
export type Reading = { from: number; text: string; scanned: boolean }
/** All that the keys may be, the best first, and which of it their times speak for. */
export type Readings = { all: Reading[]; likely: Reading }

/** Reads keys that end with an Enter at that time. It gives undefined for a hand's. isNoSum is for keys that went into a field for money. */
export function readKeys(keys: Key[], end: number, isNoSum: (text: string) => boolean = () => false): Readings | undefined {
  // How long each key, and the Enter, has come after the one before.
  const gaps = [...keys.map((k) => k.at), end].map((at, i) => at - (keys[i - 1]?.at ?? -Infinity))
  const slowFrom = gaps.findLastIndex((gap, i) => gap > reachMin && i < keys.length)
  const readingAt = (from: number) => ({ from, text: keys.slice(from).map((k) => k.key).join(''), scanned: isQuick(gaps.slice(from + 1)) })
  const all = keys.map((_, from) => readingAt(from)).filter(({ from, text, scanned }) => {
    const gap = gaps[from] ?? 0
    return gap > quickMax && text.length >= charsMin && (scanned || (gap > pauseMax && isNoSum(text)))
  })
  const quickFrom = startOf(gaps)
  const afterPause = all.find((r) => r.scanned && r.from === quickFrom) ?? all.findLast((r) => r.scanned && (gaps[r.from] ?? 0) > pauseMax)
  const afterHand = afterPause && !beginsByHand(gaps, afterPause.from) ? undefined : all.find((r) => r.scanned && r.from > (afterPause?.from ?? 0) && isSurelyScan(gaps, r.from))
  const quick = afterHand ?? afterPause
  const slow = all.find((r) => r.from === slowFrom && isNoSum(r.text))
  const likely = quick && !(slow && isEndOf(slow.text, quick.text)) ? quick : slow
  if (!likely) return undefined
  // The scan may have followed the hand's last key at once. Or there was no hand, and a scanner began slowly.
  const others = likely === afterHand ? [readingAt(likely.from + 1), { ...readingAt(Math.max(0, slowFrom)), scanned: false }] : []
  return { likely, all: [...all.filter((r, i) => r === likely || i > all.length - readingsMax), ...others] }
}

/** The best reading that the shop knows, or else the likely one. */
export async function knownOf({ all, likely }: Readings, knows: (text: string) => Promise<boolean>): Promise<Reading> {
  if (all.length === 1) return likely
  const known = await Promise.all(all.map((r) => knows(r.text)))
  return all[known.indexOf(true)] ?? likely
}

/** Reports gaps that no hand makes. One stall does not count. */
function isQuick(gaps: number[]) {
  const quick = gaps.filter((gap) => gap <= quickMax).length
  const late = gaps.length - quick - Number(gaps.some((gap) => gap > pauseMax))
  return quick >= Math.max(1, late) * quickPerPause
}

const isMachine = (gaps: number[]) => gaps.every((gap) => gap <= machineMax)

/** Reports two late keys behind the first one. One may be a scanner's. */
const beginsByHand = (gaps: number[], from: number) => gaps.slice(from + 1, from + 3).every((gap) => gap > quickMax)

/** Without a pause before them, quick keys may be the end of a word that a hand knows well. So a scan is long there, or very quick. */
function isSurelyScan(gaps: number[], from: number) {
  const within = gaps.slice(from + 1)
  return (within[0] ?? 0) <= quickMax && (within.length >= barcodeMin || isMachine(within))
}

/** Where a scan begins by its times alone: behind the last stall, or before it if the keys there are hardly a hand's. */
function startOf(gaps: number[]) {
  const behindStall = (before: number) => gaps.findLastIndex((gap, i) => i < before && gap > pauseMax)
  let from = behindStall(gaps.length)
  while (from > 0) {
    const earlier = behindStall(from)
    const [stall, within] = [gaps[from] ?? 0, gaps.slice(earlier + 1, from)]
    const quick = within.filter((gap) => gap <= quickMax).length
    // One key alone is a hand's if it follows others.
    const few = stall <= reachMin && (within.length > 0 || (gaps[earlier] ?? 0) > reachMin)
    if (stall > stallMax && !isMachine(within)) break
    if (quick < (within.length - quick) * quickPerPause || !(few || from - earlier >= startMin)) break
    from = earlier
  }
  return from
}

/** Reports quick keys that are only the end of a slow scan, and no scan behind a sum. */
function isEndOf(whole: string, end: string) {
  const start = whole.slice(0, -end.length)
  return /\p{L}/u.test(start) || (start !== '' && /^\d+$/.test(whole) && end.length < barcodeMin)
}
