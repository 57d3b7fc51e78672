// Which of the keys before an Enter are a scanner's. It is told from hands by its speed, and in a field for money
// a slow one by what it types. A scan that stalls early looks like a hand and then a scan, so there may be several readings.

/** How soon a key of a scanner follows, in milliseconds: wireless ones need some 30. */
const quickMax = 60
/** The longest pause inside a code, when the air or the tablet is busy. A longer one is a stall. */
export const pauseMax = 200
/** A hand mostly needs longer to get from a sum to the scanner. */
const reachMin = 1000
/** What came before a longer stall is no part of a scan. */
export const stallMax = 3000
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
/** All that the keys may be, the longest first, and which of it their times speak for. */
export type Readings = { all: Reading[]; likely: Reading }

/** Reads keys that end with an Enter at that time. It gives undefined for a hand's. isNoSum is for keys that went into a field for money. */
export function readKeys(keys: Key[], end: number, isNoSum: (text: string) => boolean = () => false): Readings | undefined {
  // How long each key, and the Enter, has come after the one before.
  const gaps = [...keys.map((k) => k.at), end].map((at, i) => at - (keys[i - 1]?.at ?? -Infinity))
  const [first, slowFrom] = [gaps.findLastIndex((gap) => gap > stallMax), gaps.findLastIndex((gap, i) => gap > reachMin && i < keys.length)]
  const all = keys.flatMap((_, from) => {
    const [gap, text] = [gaps[from] ?? 0, keys.slice(from).map((k) => k.key).join('')]
    if (from < first || gap <= quickMax || text.length < charsMin) return []
    const scanned = isQuick(gaps.slice(from + 1))
    return scanned || (gap > pauseMax && isNoSum(text)) ? [{ from, text, scanned }] : []
  })
  const quickFrom = startOf(gaps)
  const quick = all.find((r) => r.scanned && r.from === quickFrom) ?? all.findLast((r) => r.scanned && (gaps[r.from] ?? 0) > pauseMax)
  const slow = all.find((r) => r.from === slowFrom && isNoSum(r.text))
  const likely = quick && !(slow && isEndOf(slow.text, quick.text)) ? quick : slow
  return likely && { likely, all: all.filter((r, i) => r === likely || i > all.length - readingsMax) }
}

/** The longest reading that the shop knows, or else the likely one. */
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
    if (stall > stallMax || quick < (within.length - quick) * quickPerPause || !(few || from - earlier >= startMin)) break
    from = earlier
  }
  return from
}

/** Reports quick keys that are only the end of a slow scan, and no scan behind a sum. */
function isEndOf(whole: string, end: string) {
  const start = whole.slice(0, -end.length)
  return /\p{L}/u.test(start) || (start !== '' && /^\d+$/.test(whole) && end.length < barcodeMin)
}
